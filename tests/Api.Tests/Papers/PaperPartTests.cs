using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using Procedures.Definitions;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Api.Tests.Papers;

/// <summary>The parts of a paper are filled from its case. <see cref="PaperForm"/> checks only that they are there.</summary>
public sealed class PaperPartTests
{
    private const string Winter = """ "clock": "2026-01-05", "scene": {} """;

    private static string TextOf(IEnumerable<ScenarioPapers.ScenarioPaper> papers, string template)
    {
        var html = papers.Last(paper => paper.Template == template).Html;
        return new HtmlParser().ParseDocument(html.Replace("<br>", " ")).Body!.TextContent;
    }

    private static IReadOnlyList<ScenarioPapers.ScenarioPaper> Admission(string steps) =>
        ScenarioPapers.Of("admission", Winter, $$"""{ "do": "open" }, {{steps}}""");

    /// <summary>The meeting of January, announced for the third at half past seven in the evening.</summary>
    private static IReadOnlyList<ScenarioPapers.ScenarioPaper> Meeting(string heldOn, string more = "") =>
        ScenarioPapers.Of(
            "cell-meeting",
            """ "clock": "2026-12-23", "scene": {} """,
            $$"""
            { "at": "2026-12-24" },
            { "do": "complete", "step": "meeting", "data": { "plannedOn": "2027-01-03", "time": "7h30 tối", "place": "Nhà rông", "guests": "trưởng thôn" } },
            { "at": "{{heldOn}}", "do": "complete", "step": "meeting", "data": { "meetingDate": "{{heldOn}}", "length": "90" {{more}} } }
            """
        );

    [Fact]
    public void The_minutes_of_a_meeting_have_the_hours_the_tasks_and_the_vote_that_were_recorded()
    {
        var papers = Meeting(
            "2027-01-03",
            """, "motions": [ { "motion": "resolution", "for": 18, "against": 2 } ], "tasks": [ { "task": "Làm đường" } ]"""
        );

        var minutes = TextOf(papers, "meeting-minutes");

        minutes.ShouldContain("tháng 01 năm 2027");
        minutes.ShouldContain("Thời gian: 19 giờ 30, ngày 03/01/2027; họp trong 90 phút.");
        minutes.ShouldContain("Địa điểm: Nhà rông.");
        minutes.ShouldContain("Chi bộ có 20 đảng viên chính thức");
        minutes.ShouldContain("Khách mời: trưởng thôn.");
        minutes.ShouldContain("- Làm đường.");
        minutes.ShouldContain("18 đồng chí tán thành, 2 không tán thành; đạt tỷ lệ quy định.");
        minutes.ShouldContain("kết thúc lúc 21 giờ.");
    }

    [Fact]
    public void A_meeting_on_another_day_does_not_take_the_hour_of_its_invitation() =>
        TextOf(Meeting("2027-01-04"), "meeting-minutes").ShouldContain("Thời gian: bắt đầu lúc ………, ngày 04/01/2027");

    [Fact]
    public void Minutes_print_no_vote_that_nobody_entered()
    {
        var papers = Meeting("2027-01-03", """, "allInFavour": false, "motions": []""");

        TextOf(papers, "meeting-minutes").ShouldNotContain("tán thành");
    }

    [Theory]
    [InlineData(""" "for": 20, "of": 20 """, true)]
    [InlineData(""" "form": "member-card", "for": 20, "against": 0, "noOpinion": 0 """, false)]
    public void The_person_who_confirms_a_vote_does_not_sign_as_its_teller(string vote, bool hasTeller)
    {
        var papers = Admission(
            $$"""{ "do": "go", "to": "cell-vote" }, { "do": "complete", "step": "cell-vote", "vote": { {{vote}} } }"""
        );

        var minutes = TextOf(papers, "vote-minutes");

        minutes.ShouldContain("Người xác nhận kết quả: ");
        minutes.Contains("kiểm phiếu", StringComparison.OrdinalIgnoreCase).ShouldBe(hasTeller);
        minutes.ShouldNotContain("NGƯỜI KIỂM PHIẾU(ký)");
    }

    [Fact]
    public void A_teller_who_was_named_signs_the_minutes()
    {
        var papers = Admission(
            """
            { "do": "go", "to": "cell-vote" },
            { "do": "complete", "step": "cell-vote", "vote": { "for": 20, "of": 20 },
              "data": { "teller": "@official-9" } }
            """
        );

        TextOf(papers, "vote-minutes").ShouldContain("NGƯỜI KIỂM PHIẾU(ký)");
    }

    [Fact]
    public void The_decision_prints_the_native_place_that_was_entered_with_the_CV()
    {
        var papers = Admission(
            """{ "do": "go", "to": "ceremony", "with": { "cv": { "nativePlace": "xã Ia Mẫu" }, "decision": { "nativePlace": null } } }"""
        );

        TextOf(papers, "cell-resolution").ShouldContain("Quê quán: xã Ia Mẫu;");
        TextOf(papers, "admission-decision").ShouldContain("quê quán xã Ia Mẫu,");
    }

    [Fact]
    public void A_chair_who_is_also_named_as_minutes_taker_signs_once()
    {
        var papers = Meeting("2027-01-03", """, "chair": "@official-1", "minutesTaker": "@official-1" """);

        var minutes = TextOf(papers, "meeting-minutes");

        minutes.ShouldContain("thư ký ghi biên bản: ……");
        // 05-HD/VPTW names the signers of minutes
        minutes.ShouldContain("NGƯỜI GHI BIÊN BẢN(ký, ghi rõ họ tên)");
    }

    [Fact]
    public void A_vote_in_writing_is_not_called_a_meeting_in_its_minutes_or_in_the_decision()
    {
        var papers = ScenarioPapers.Of(
            "leaving",
            """ "clock": "2027-03-01", "subject": { "official": 5 } """,
            """
            { "do": "open" },
            { "do": "go", "to": "decision-vote" },
            { "do": "complete", "step": "decision-vote", "vote": { "form": "written-opinion", "for": 6, "of": 9 } },
            { "do": "complete", "step": "decision" }
            """
        );

        var minutes = TextOf(papers, "vote-minutes");
        var decision = TextOf(papers, "leaving-decision");

        minutes.ShouldNotMatch("họp|[Hh]ội nghị|có mặt");
        minutes.ShouldContain("6/9 (66,67 %)");
        new PaperForm(papers.Last(paper => paper.Template == "vote-minutes").Html).Faults.ShouldBeEmpty();
        decision.ShouldMatch(@"biểu quyết bằng văn bản ngày [\d/]+ \(6/9 đồng chí tán thành\)\.");
    }

    [Fact]
    public void An_admission_decision_has_the_home_town_that_was_typed_at_its_step()
    {
        var papers = Admission(
            """
            { "do": "go", "to": "decision" },
            { "do": "complete", "step": "decision", "data": { "nativePlace": "xã Ia Mẫu" } }
            """
        );

        TextOf(papers, "admission-decision").ShouldContain("quê quán xã Ia Mẫu,");
    }

    [Fact]
    public void A_submission_has_the_number_that_was_typed_and_names_the_body_that_decides()
    {
        var papers = Admission(
            """
            { "do": "go", "to": "submit-to-body" },
            { "do": "complete", "step": "submit-to-body", "outcome": "submit", "data": { "submissionNo": "7" } }
            """
        );

        var submission = TextOf(papers, "submission");

        submission.ShouldContain("Số 07-TTr/BTC");
        submission.ShouldContain("Kính trình: Ban thường vụ Đảng ủy");
    }

    [Fact]
    public void No_template_prints_the_meeting_of_a_vote_that_may_be_taken_in_writing()
    {
        var faults =
            from use in Uses()
            from vote in use.Definition.Nodes.Values.OfType<Vote>()
            where !vote.Body.IsCell && (vote.Forms.IsEmpty || vote.Forms.Contains(VoteSheetFields.WrittenOpinion))
            let name = use.Paper.Of.Contains(vote.Id) ? "step" : vote.Id
            let meeting = new Regex($@"(họp|[Hh]ội nghị|có mặt)[^.;<]*\{{\{{{name}\.(meetingDate|present)\}}")
            where meeting.IsMatch(use.Text) && !use.Text.Contains($"{name}.vote.written")
            select $"{use.Paper.Template}: {vote.Id}";

        faults.Distinct().ShouldBeEmpty();
    }

    [Fact]
    public void The_number_that_a_step_asks_for_its_paper_is_printed()
    {
        var faults =
            from use in Uses()
            from step in use.Paper.Of.Select(use.Definition.Nodes.GetValueOrDefault).OfType<HumanStep>()
            where step is not Intake && step.Issues is null
            from field in step.Fields
            where Regex.IsMatch(field.Label.Vi, "^Số (tờ trình|văn bản|phiếu báo|thông báo|quyết định)")
            where field.Id != use.Paper.NumberField && !use.Text.Contains($"step.{field.Id}")
            select $"{use.Paper.Template}: {field.Id}";

        faults.ShouldBeEmpty();
    }

    /// <summary>Every paper of the shipped workflows, with the text of its template.</summary>
    private static IEnumerable<(Definition Definition, PrintedPaper Paper, string Text)> Uses() =>
        from definition in ScenarioPapers.All
        from paper in definition.Papers
        select (definition, paper, ScenarioPapers.Templates.TextOf(paper.Template));
}
