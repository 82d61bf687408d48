using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Overrides;
using static Procedures.Workflows.Tests.Organisations.ATree;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>Overrides of the competence table. An override replaces all rows of a matter from a date.</summary>
public sealed class OwnCompetenceTests
{
    private static readonly OverrideKind Kind = OverrideKinds.Find("competence")!;
    private static readonly Shipped Files = new(
        System
            .IO.Directory.EnumerateFiles(Path.GetDirectoryName(RulesFile("competence.json"))!)
            .ToDictionary(file => $"rules/{Path.GetFileName(file)}", File.ReadAllText)
    );
    private static readonly DateOnly NewYear = new(2027, 1, 1);

    private static OverrideContext Look(OverrideSet? layer = null) =>
        new(
            Files,
            layer ?? OverrideSet.Empty,
            Files.Rules,
            Files.Competence.ApplyOverrides(layer ?? OverrideSet.Empty),
            NewYear
        );

    private static JsonElement Now(string matter, DateOnly on) => Look().Find(Kind, matter)!.On(on)!.Content;

    [Fact]
    public void A_row_is_described_with_its_bodies_thresholds_conditions_date_and_legal_basis()
    {
        var rows = Kind.DescribeContent("admission", Now("admission", BeforeReform), Look()).Vi.Split('\n');
        // 294-QĐ/TW, 4.3.2c puts a row for committees directly under the province before this one
        rows[2]
            .ShouldBe(
                "3. Ban chấp hành cấp cơ sở đề nghị (ít nhất 2/3), ban thường vụ cấp trên trực tiếp quyết định (trên 1/2); khi cấp cơ sở là đảng bộ cơ sở và cấp trên trực tiếp: có ban thường vụ."
                    + " Từ 08/04/2026. Căn cứ: Quy định số 294-QĐ/TW, ngày 26-5-2025 của Ban Chấp hành Trung ương, điểm 4.3.2b."
            );
        Kind.DescribeContent("member-discipline", Now("member-discipline", AfterReform), Look())
            .Vi.ShouldContain(
                "Hội nghị chi bộ (trên 1/2) quyết định cảnh cáo, khiển trách và đề nghị khai trừ, cách chức"
            );
    }

    [Fact]
    public void The_shipped_table_has_one_period_for_each_change_of_regulation() =>
        Look()
            .Find(Kind, "admission")!
            .Laid.Select(stretch => (stretch.From, stretch.To))
            .ShouldBe([
                (new DateOnly(2016, 7, 25), new DateOnly(2025, 6, 8)),
                (new DateOnly(2025, 6, 9), new DateOnly(2025, 6, 30)), // 06-HD/TW, 3.7b
                (new DateOnly(2025, 7, 1), new DateOnly(2026, 4, 7)), // 294-QĐ/TW, 4.3.2
                (new DateOnly(2026, 4, 8), BeforeReform),
                (AfterReform, null),
            ]);

    [Fact]
    public void Saving_an_unchanged_form_keeps_the_content()
    {
        foreach (var thing in Look().All(Kind))
        foreach (var stretch in thing.Laid)
            JsonElement
                .DeepEquals(
                    Read(thing.Key, stretch.Content, Kind.BuildInitialValues(thing.Key, stretch.Content, Look())),
                    stretch.Content
                )
                .ShouldBeTrue($"{thing.Key} from {stretch.From}");
    }

    [Fact]
    public void An_override_applies_from_its_start_date_and_only_to_its_matter()
    {
        var form = Kind.BuildInitialValues("admission", Now("admission", NewYear), Look());
        var first = form["rows"]![0]!;
        first["bodies"]![0]!["body"] = "full-committee";
        first["bodies"]![0]!["rule"] = "vote.full-committee";
        first["basis"] = "Quyết định số 12-QĐ/TU, ngày 15-12-2026";
        var layer = OverrideSet.Empty.With(
            new OverrideEntry(
                1,
                "competence",
                "admission",
                NewYear,
                null,
                Read("admission", Now("admission", NewYear), form)
            )
        );
        var table = Files.Competence.ApplyOverrides(layer);
        var tree = ATree.Directory();
        table.For("admission", Id(6), NewYear.AddDays(-1), tree).DeciderBody.ShouldBe("standing-committee");
        var found = table.For("admission", Id(6), NewYear, tree);
        (found.DeciderBody, found.DeciderRule, found.Basis).ShouldBe(
            ("full-committee", "vote.full-committee", "Quyết định số 12-QĐ/TU, ngày 15-12-2026")
        );
        // only this matter
        table.For("recognition", Id(6), NewYear, tree).DeciderBody.ShouldBe("standing-committee");
    }

    [Fact]
    public void Rows_can_be_reordered_in_the_form()
    {
        var now = Now("commendation", NewYear);
        var form = Kind.BuildInitialValues("commendation", now, Look());
        var rows = form["rows"]!.AsArray();
        // the row for everybody else comes first
        rows[^1]!["place"] = 1;
        Kind.DescribeContent("commendation", Read("commendation", now, form), Look())
            .Vi.Split('\n')[0]
            .ShouldStartWith("1. Ban thường vụ cấp cơ sở quyết định");
    }

    [Fact]
    public void A_grade_that_no_body_may_decide_is_refused_at_its_row()
    {
        var now = Now("member-discipline", NewYear);
        var form = Kind.BuildInitialValues("member-discipline", now, Look());
        var row = form["rows"]!.AsArray().Index().First(indexed => indexed.Item!["bodies"]!.AsArray().Count > 1);
        foreach (var body in row.Item!["bodies"]!.AsArray())
        {
            body!["may"] = "by-grade";
            body["decides"] = new JsonArray("warning");
            body["proposes"] = new JsonArray("expulsion");
        }
        var error = Kind.Read("member-discipline", JsonSerializer.SerializeToElement(form), now, Look())
            .Errors.ShouldHaveSingleItem();
        error.Path.ShouldBe($"rows[{row.Index}].bodies");
        error.Sentence.Vi.ShouldBe("Chưa có tập thể nào được quyết định khai trừ.");
    }

    [Theory]
    [InlineData("""{ "rows": [] }""", "Nội dung này không phải là thẩm quyền của một việc.")]
    [InlineData(
        """{ "rows": [{ "case": "x", "matters": ["admission"], "when": [], "bodies": [{ "of": "cell", "body": "cell-meeting", "rule": "vote.discipline", "may": "propose" }], "state": "assumed", "basis": "x" }] }""",
        "Dòng 1: chưa có tập thể nào được quyết định."
    )]
    [InlineData(
        """{ "rows": [{ "case": "x", "matters": ["admission"], "when": [], "decider": { "of": "cell", "body": "cell-meeting", "rule": "vote.nowhere" }, "state": "assumed", "basis": "x" }] }""",
        "Dòng 1: không có tỷ lệ biểu quyết “vote.nowhere”."
    )]
    public void Imported_rows_are_validated_too(string content, string message) =>
        Kind.FindContentError("admission", JsonElement.Parse(content), Look())!.Vi.ShouldBe(message);

    private static JsonElement Read(string matter, JsonElement now, JsonObject form)
    {
        var read = StandaloneForm.Read(
            Kind.BuildForm(matter, now, Look()),
            JsonSerializer.SerializeToElement(form),
            NewYear
        );
        read.Errors.ShouldBeEmpty();
        var content = Kind.Read(matter, read.Data, now, Look());
        content.Errors.ShouldBeEmpty();
        return content.Content!.Value;
    }
}
