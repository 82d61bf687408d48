using Procedures.Overrides;
using static Procedures.Workflows.Tests.Overrides.Office;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Overrides;

public sealed class OverrideFileTests
{
    private const string Admit = "vote.cell.admit";

    private static OverrideEntry ThreeQuarters =>
        Entry(1, Admit, "01-09-2026", Change(Look("01-08-2026"), Admit, "01-09-2026", ("part", 3), ("whole", 4)));

    [Fact]
    public void An_exported_override_can_be_imported_and_is_recognised_the_second_time()
    {
        var file = OverrideFile.Write(Look("01-10-2026", ThreeQuarters).Layer, "Tỉnh ủy", Day("01-10-2026"));

        var line = OverrideFile.Read("quy-dinh.json", file, Look("02-10-2026")).ShouldHaveSingleItem();
        line.Fault.ShouldBeNull();
        line.IsKnown.ShouldBeFalse();
        line.Basis.ShouldBe(ThreeQuarters.Basis);
        var taken = new OverrideEntry(1, line.Kind, line.Key, line.From, line.To, line.Content)
        {
            Basis = line.Basis,
            State = line.State,
            Reason = line.Reason,
        };
        Look("02-10-2026", taken)
            .Rules.GetValue(Admit, Day("01-09-2026"))
            .Threshold.Threshold.Vi.ShouldBe("ít nhất 3/4");

        OverrideFile
            .Read("quy-dinh.json", file, Look("02-10-2026", taken))
            .ShouldHaveSingleItem()
            .IsKnown.ShouldBeTrue();
    }

    [Fact]
    public void Importing_an_edited_rule_file_takes_only_the_changed_rules()
    {
        var shipped = Files.ReadFolder("rules", ".json").First(file => file.Name == "deadlines").Text;
        OverrideFile.Read("deadlines.json", shipped, Look("01-10-2026")).ShouldBeEmpty();

        // the shipped 45 working days are those of 294-QĐ/TW, 4.3.1
        var byHand = shipped
            .Replace(
                "trong 45 ngày làm việc kể từ nghị quyết",
                "trong 40 ngày làm việc kể từ nghị quyết",
                StringComparison.Ordinal
            )
            .Replace(
                "\"amount\": 45, \"unit\": \"working-days\"}, \"countedFrom\": \"resolutionDate\"",
                "\"amount\": 40, \"unit\": \"working-days\"}, \"countedFrom\": \"resolutionDate\"",
                StringComparison.Ordinal
            );
        var lines = OverrideFile.Read("deadlines.json", byHand, Look("01-10-2026"));
        lines.Select(line => line.Key).Distinct().ShouldBe(["admission.decide"]);
        lines.ShouldAllBe(line => line.Fault == null && !line.IsKnown);
    }

    [Fact]
    public void Importing_an_edited_template_keeps_its_name()
    {
        var shipped = Files.ReadFolder("templates", ".html").First(file => file.Name == "ballot").Text;
        OverrideFile.Read("ballot.html", shipped, Look("01-10-2026")).ShouldBeEmpty();
        var line = OverrideFile
            .Read("ballot.html", shipped + "<p>Phiếu do đơn vị in.</p>\n", Look("01-10-2026"))
            .ShouldHaveSingleItem();
        (line.Kind, line.Key, line.From).ShouldBe(("template", "ballot", Day("01-10-2026")));
        line.Content!.Value.GetProperty("vi")
            .GetString()
            .ShouldBe(
                OverrideKinds
                    .Find("template")!
                    .ReadShippedItems(Files)["ballot"][0]
                    .Content.GetProperty("vi")
                    .GetString()
            );
    }

    [Theory]
    [InlineData("quy-dinh.json", "{}")]
    [InlineData("quy-dinh.json", "[]")]
    [InlineData("quy-dinh.json", "{ \"entries\": [] }")]
    [InlineData("thu.txt", "Kính gửi")]
    public void An_unrelated_file_is_refused(string name, string text) =>
        Should.Throw<FormatException>(() => OverrideFile.Read(name, text, Look("01-10-2026")));

    [Fact]
    public void An_unusable_entry_is_reported_with_the_reason()
    {
        var file = OverrideFile.Write(
            OverrideSet.Empty.With(
                ThreeQuarters with
                {
                    Key = "cell.min-official",
                },
                ThreeQuarters with
                {
                    Number = 2,
                    Kind = "anthem",
                }
            ),
            "Tỉnh ủy",
            Day("01-10-2026")
        );
        OverrideFile
            .Read("quy-dinh.json", file, Look("02-10-2026"))
            .Select(line => line.Fault?.Vi)
            .ShouldBe([
                "Quy định này là “Một số”, không phải “Tỷ lệ cần đạt”.",
                "Phiên bản này không có loại nội dung “anthem”.",
            ]);
    }
}
