using System.Text.Json;
using Procedures.Checks;
using Procedures.Definitions;
using static Procedures.Workflows.Tests.Overrides.Office;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Overrides;

public sealed class OwnRuleTests
{
    private const string Admit = "vote.cell.admit";

    [Fact]
    public void Two_thirds_become_three_quarters_from_a_day_and_votes_before_it_count_by_the_old_value()
    {
        var look = Look("01-08-2026");
        var book = Look(
            "01-10-2026",
            Entry(1, Admit, "01-09-2026", Change(look, Admit, "01-09-2026", ("part", 3), ("whole", 4)))
        ).Rules;

        book.GetValue(Admit, Day("31-08-2026")).Threshold.Threshold.VotesNeeded(20).ShouldBe(14);
        var now = book.GetValue(Admit, Day("01-09-2026"));
        now.Threshold.Threshold.VotesNeeded(20).ShouldBe(15);
        now.Vi.ShouldBe("Kết nạp: ít nhất 3/4 đảng viên chính thức của chi bộ tán thành");
        now.Basis!.InFull.ShouldBe("Quy định số 300-QĐ/TW, ngày 1-8-2026 của Ban Chấp hành Trung ương, điểm 5");
        book.Find(now.Recorded).ShouldBe(now);
    }

    [Fact]
    public void A_value_that_was_replaced_is_still_found_by_the_cases_that_used_it()
    {
        var look = Look("01-08-2026");
        var first = Change(look, Admit, "01-09-2026", ("part", 3), ("whole", 4));
        var second = Change(look, Admit, "01-09-2026", ("part", 4), ("whole", 5));
        var book = Look(
            "01-10-2026",
            Entry(1, Admit, "01-09-2026", first),
            Entry(2, Admit, "01-09-2026", second)
        ).Rules;
        book.GetValue(Admit, Day("01-09-2026")).Threshold.Threshold.Vi.ShouldBe("ít nhất 4/5");
        book.Find($"{Admit}@own.1")!.Threshold.Threshold.Vi.ShouldBe("ít nhất 3/4");
        // one override, and the shipped versions before, under and after 06-HD/TW, 3.6b
        book.All.Count(value => value.Id == Admit).ShouldBe(4);
    }

    /// <summary>Whatever a rule holds can be opened and entered again without a change.</summary>
    [Fact]
    public void Every_shipped_rule_survives_a_round_trip_through_its_form()
    {
        foreach (var value in Files.Rules.All)
        {
            var look = Look("01-08-2026");
            var read = Change(
                look,
                value.Id,
                value.From.ToString("dd-MM-yyyy", System.Globalization.CultureInfo.InvariantCulture)
            );
            read.Errors.ShouldBeEmpty(
                $"{value}: {string.Join(" ", read.Errors.Select(error => $"{error.Path} {error.Sentence.Vi}"))}"
            );
            var before = look.Find(Office.Rules, value.Id)!.On(value.From)!.Content;
            JsonElement.DeepEquals(read.Content!.Value, before).ShouldBeTrue($"{value}\n{before}\n{read.Content}");
        }
    }

    [Theory]
    [InlineData(
        "admission.decide",
        "amount",
        40, // differs from the 45 of 294-QĐ/TW, 4.3.1
        "Cấp có thẩm quyền quyết định kết nạp trong 40 ngày làm việc kể từ nghị quyết của chi bộ"
    )]
    [InlineData("cell.min-official", "count", 5, "Chi bộ họp xét phải có ít nhất 5 đảng viên chính thức")]
    public void The_number_in_the_sentence_follows_the_new_value(
        string rule,
        string field,
        int value,
        string sentence
    ) =>
        Change(Look("01-08-2026"), rule, "01-09-2026", (field, value))
            .Content!.Value.GetProperty("vi")
            .GetString()
            .ShouldBe(sentence);

    [Fact]
    public void A_description_that_cannot_be_updated_automatically_must_be_rewritten()
    {
        var read = Change(Look("01-08-2026"), "return.pauses-span", "01-09-2026", ("on", true));
        read.Errors.ShouldHaveSingleItem().Sentence.Vi.ShouldBe("Đề nghị viết lại cho khớp giá trị mới.");
        Change(
            Look("01-08-2026"),
            "return.pauses-span",
            "01-09-2026",
            ("on", true),
            ("sentence", "Trả hồ sơ để bổ sung thì dừng thời hạn pháp định")
        )
            .Errors.ShouldBeEmpty();
    }

    [Fact]
    public void A_share_above_one_is_refused_at_its_field()
    {
        var error = Change(Look("01-08-2026"), Admit, "01-09-2026", ("part", 4)).Errors.ShouldHaveSingleItem();
        error.Path.ShouldBe("part");
        error.Sentence.Vi.ShouldBe("4/3 lớn hơn cả tổng số; đề nghị xem lại.");
    }

    [Fact]
    public void The_uses_of_a_rule_include_indirect_ones()
    {
        var look = Look("01-08-2026");
        var drawing = new WorkflowGraph(
            WorkflowDocument.Parse(
                File.ReadAllText(Path.Combine(Scenarios.Shipped.Folder, "admission", "workflow.json"))
            ),
            new(look.Rules, look.Competence)
        );
        string[] Steps(string rule) =>
            [.. Office.Rules.FindUsages(drawing, rule).Select(use => use.Node).OfType<string>().Distinct()];
        Steps(Admit).ShouldNotBeEmpty();
        // the vote base is used through the threshold, and the standing committee's threshold through the competence table
        Steps("vote.base.cell").ShouldContain(Steps(Admit)[0]);
        Steps("vote.standing").ShouldNotBeEmpty();
        Steps("rating.bands").ShouldBeEmpty();
    }
}
