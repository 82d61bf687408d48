using System.Text.RegularExpressions;

namespace Procedures.Api.Tests.Papers;

/// <summary>Papers of a congress, printed from the scenarios that come with its workflow.</summary>
[Trait("group", "slow")]
public sealed class CongressPaperTests
{
    private static readonly Lazy<IReadOnlyList<ScenarioPapers.ScenarioPaper>> Afterwards = new(() =>
        ScenarioPapers.Of("branch-congress/scenarios/21-who-leads-afterwards.json")
    );

    [Fact]
    public void The_decision_to_ratify_leaves_out_people_who_are_not_ratified() =>
        ScenarioPapers
            .Of("branch-congress/scenarios/16-not-ratified.json")
            .Last(paper => paper.Code == "QĐ-CY")
            .Html.ShouldContain("đến ngày 15/05/2032, trừ người không được chuẩn y nêu dưới danh sách:");

    [Fact]
    public void A_congress_that_was_postponed_is_submitted_and_approved_for_its_new_day()
    {
        Afterwards.Value.ShouldContain(paper =>
            paper.Code == "TTr-D" && paper.Html.Contains("dự kiến họp ngày 29/05/2027", StringComparison.Ordinal)
        );
        Afterwards.Value.ShouldContain(paper =>
            paper.Code == "YK-D" && paper.Html.Contains("dự kiến ngày 29/05/2027", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_secretary_who_is_elected_again_is_not_new()
    {
        var report = ScenarioPapers
            .Of("branch-congress/scenarios/01-from-calendar-to-ratified-committee.json")
            .First(paper => paper.Template == "result-report")
            .Html;

        report.ShouldMatch("<td>Đảng viên 0001</td>.*<td>tái cử</td>");
        report.ShouldContain("<td>mới</td>");
    }

    [Theory, InlineData("NQ-ĐH"), InlineData("TTr-CY"), InlineData("QĐ-CY")]
    public void The_papers_of_a_congress_state_the_same_term(string code) =>
        ScenarioPapers
            .Of("branch-congress/scenarios/01-from-calendar-to-ratified-committee.json")
            .First(paper => paper.Code == code)
            .Html.ShouldContain("nhiệm kỳ 2027–2032, từ ngày 15/05/2027 đến ngày 15/05/2032");

    [Fact]
    public void Somebody_of_the_new_committee_other_than_the_chair_certifies_the_resolution()
    {
        var resolutions = Directory
            .GetFiles(Path.Combine(ScenarioPapers.Folder, "branch-congress", "scenarios"), "?1-*")
            .SelectMany(ScenarioPapers.Of)
            .Where(paper => paper.Code == "NQ-ĐH");

        var certified = resolutions
            .Select(paper => Regex.Match(paper.Html, "chữ ký của đồng chí (.*?)</em>.*BÍ THƯ.*<strong>(.*?)</strong>"))
            .Where(block => block.Success)
            .ToList();

        certified.ShouldNotBeEmpty();
        certified.ShouldAllBe(block => block.Groups[1].Value != block.Groups[2].Value);
    }

    [Fact]
    public void A_ballot_names_the_post_and_the_cell() =>
        Afterwards
            .Value.First(paper => paper.Code == "PB" && paper.Step == "elect-secretary")
            .Html.ShouldContain("bí thư chi bộ – Chi bộ Mẫu 01, nhiệm kỳ 2027–2032");

    [Fact]
    public void The_minutes_of_a_cell_without_a_committee_mention_no_committee_seats() =>
        Afterwards
            .Value.Where(paper => paper.Code == "BB-ĐH")
            .Select(paper => paper.Html.Contains("Số lượng chi ủy viên: ", StringComparison.Ordinal))
            .ShouldBe([true, false, true]);
}
