using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Running;

namespace Procedures.Api.Tests.Papers;

/// <summary>Who is competent in discipline depends on the person and on the ballots; the papers follow the case.</summary>
public sealed class DisciplinePaperTests
{
    private const int Province = 1,
        Commune = 2,
        Cell = 5;

    [Theory]
    [InlineData("member-discipline/scenarios/10-expelled.json", Cell, "cell-hearing KL-2", "cell-hearing KL-3")]
    [InlineData(
        "member-discipline/scenarios/10-expelled.json",
        Commune,
        "hearing KL-2",
        "hearing KL-3",
        "submit-to-body KL-7",
        "decision KL-8"
    )]
    [InlineData("member-discipline/scenarios/04-secretary-of-the-cell.json", Province, "hearing KL-2", "hearing KL-3")]
    [InlineData(
        "organisation-discipline/scenarios/16-dissolved.json",
        Province,
        "hearing KL-2",
        "submit-to-body KL-7",
        "announce KL-9"
    )]
    [InlineData(
        "discipline-appeal/scenarios/09-expulsion-annulled.json",
        Province,
        "receive-appeal KN-1",
        "hearing KL-2"
    )]
    [InlineData("discipline-appeal/scenarios/14-reduced.json", Commune, "receive-appeal KN-1", "hearing KL-2")]
    [InlineData("suspension/scenarios/15-ninety-days.json", Commune, "watch-end ĐC-1G")]
    public void A_paper_bears_the_name_of_the_body_that_has_the_case(
        string scenario,
        int issuer,
        params string[] papers
    )
    {
        var issuers = ScenarioPapers
            .Of(scenario)
            .ToLookup(paper => $"{paper.Step} {paper.Code}", paper => paper.Issuer.Value);
        foreach (var paper in papers)
            issuers[paper].Distinct().ShouldBe([issuer], paper);
    }

    [Theory]
    [InlineData(14, 7, "14/21", "ít nhất 2/3")]
    [InlineData(7, 14, "11/21", "trên 1/2")]
    public void The_counting_minutes_record_the_threshold_of_the_grade_that_was_reached(
        int expulsion,
        int warning,
        string needed,
        string share
    )
    {
        var papers = ScenarioPapers.Of(
            "member-discipline",
            """ "clock": "2026-09-07", "subject": { "official": 5 }, "scene": { "officials": 21 } """,
            $$"""
            { "do": "open" }, { "do": "go", "to": "cell-vote" },
            { "do": "complete", "step": "cell-vote", "grades": { "expulsion": {{expulsion}}, "warning": {{warning}}, "of": 21 } }
            """
        );

        var minutes = papers.Single(paper => paper.Template == "discipline-counting").Html;
        minutes.ShouldContain($"Phải đạt</th><td>{needed}</td>");
        minutes.ShouldContain($"Tỷ lệ phải đạt: {share}");
        minutes.ShouldContain("theo Quy định số 21-QĐ/TW");
        var ofMeeting = papers.Single(paper => paper.Template == "discipline-minutes").Html;
        ofMeeting.ShouldContain("phải kỷ luật: 21 tán thành, 0 không tán thành");
    }

    [Fact]
    public void A_decision_of_the_inspection_commission_has_its_letterhead_and_a_number_of_its_book()
    {
        var papers = ScenarioPapers.Of(
            "member-discipline",
            """ "clock": "2026-09-07", "subject": { "official": 5 } """,
            """
            { "do": "open" }, { "do": "go", "to": "cell-vote", "with": { "open-discipline": { "duty": "assigned-above" } } },
            { "do": "complete", "step": "cell-vote", "grades": { "warning": 20, "of": 20 } },
            { "do": "go", "to": "announce" }
            """
        );

        var decision = papers.Single(paper => paper.Code == "KL-8");
        decision.Number.ShouldBe("01-QĐ/UBKT");
        decision.Html.ShouldMatch("(?s)ỦY BAN KIỂM TRA.*01-QĐ/UBKT.*T/M ỦY BAN KIỂM TRA");
    }

    [Fact]
    public void A_removal_names_the_offices_that_it_ends() =>
        ScenarioPapers
            .ToTheEnd(Path.Combine(ScenarioPapers.Folder, "member-discipline/scenarios/03-may-only-propose.json"))
            .ShouldContain(paper =>
                paper.Html.Contains("<strong>cách chức Chi ủy viên Chi bộ Mẫu 01</strong>", StringComparison.Ordinal)
            );

    [Fact]
    public void A_decision_states_the_verified_facts_and_a_hearing_names_whose_statement_it_records()
    {
        var papers = ScenarioPapers.Of(
            "member-discipline",
            """ "clock": "2026-09-07", "subject": { "official": 5 } """,
            """
            { "do": "open" },
            { "do": "go", "to": "cell-vote", "with": {
                "open-discipline": { "summary": "Bị tố bỏ họp năm kỳ" },
                "verify": { "facts": [ { "fact": "Bỏ họp hai kỳ" }, { "fact": "Nộp đảng phí muộn" } ] },
                "cell-hearing": { "statement": "Tôi đi làm xa" } } },
            { "do": "complete", "step": "cell-vote", "grades": { "warning": 20, "of": 20 },
              "expect": { "form": { "cell-decision": { "violation": "Bỏ họp hai kỳ\nNộp đảng phí muộn" } } } },
            { "do": "go", "to": "tell-state-body" }
            """
        );

        var decision = papers.Single(paper => paper.Code == "KL-8");
        decision.Html.ShouldMatch("(?s)Bỏ họp hai kỳ.*Nộp đảng phí muộn");
        decision.Html.ShouldNotContain("Bị tố");
        papers
            .Single(paper => paper.Code == "KL-3")
            .Html.ShouldMatch("Ý kiến của đồng chí Đảng viên 0005: .*Tôi đi làm xa");
        papers.Single(paper => paper.Code == "KL-9").Html.ShouldContain($"Quyết định số {decision.Number}");
        papers.Single(paper => paper.Code == "BC-KL").Html.ShouldContain("Kính gửi:</em> Đảng ủy");
    }

    [Fact]
    public void A_secretary_who_is_replaced_on_the_day_of_their_own_paper_stays_its_signer()
    {
        var province = ScenarioPapers.ProvinceAfter("member-discipline/scenarios/01-added-up-to-a-warning.json");
        var @case = province.Cases[0];
        var paper = SimulatedPapers
            .List(province, ScenarioPapers.Citations)
            .First(printed => printed.Paper.Definition.Code == "KL-8")
            .Paper;
        var issuingEntry = @case.Entries.Single(entry => entry.Number == paper.Entry);
        var before = province.Organisations;
        var post = before.PostsOf(issuingEntry.Person!.Value, paper.Date).First();
        var successor = post with { Id = int.MaxValue, Person = new(int.MaxValue), From = paper.Date };

        var after = before.Replacing([], [post.EndedBefore(paper.Date), successor]);

        new PaperSigner(paper, @case.State, before).WasReplacedAfter(issuingEntry).ShouldBeFalse();
        new PaperSigner(paper, @case.State, after).WasReplacedAfter(issuingEntry).ShouldBeTrue();
    }

    [Fact]
    public void The_correction_of_a_restricted_paper_is_marked_like_the_paper()
    {
        var province = ScenarioPapers.ProvinceAfter("member-discipline/scenarios/10-expelled.json");
        var (_, decision, writer) = SimulatedPapers
            .List(province, ScenarioPapers.Citations)
            .Last(printed => printed.Paper.Definition.Code == "KL-8");
        var amendment = new PaperAmendment(decision.Number!, "200", "20", "Gõ nhầm");
        var correction = decision with { Correction = new(decision, amendment.Reason, Step: null, amendment) };

        Print(MergeFieldRevision.ByIssuer).ShouldContain("HẠN CHẾ");
        Print(MergeFieldRevision.First).ShouldNotContain("HẠN CHẾ");

        string Print(MergeFieldRevision revision) =>
            CorrectionSheet.Print(
                correction,
                writer.Build(),
                ScenarioPapers.Templates,
                definition: null!,
                context: null!,
                revision
            );
    }

    [Theory]
    [InlineData("10-expelled", "Giả định về thẩm quyền của cấp trên;")]
    [InlineData(
        "04-secretary-of-the-cell",
        "Giả định: cấp ủy không quyết định cách chức, khai trừ cấp ủy viên cùng cấp"
    )]
    public void A_decision_uses_the_competence_rule_for_the_person_concerned(string scenario, string basis) =>
        ScenarioPapers
            .Of($"member-discipline/scenarios/{scenario}.json")
            .Where(paper => paper.Code == "KL-8")
            .SelectMany(paper => paper.Assumed)
            .ShouldContain(words => words.StartsWith(basis, StringComparison.Ordinal));
}
