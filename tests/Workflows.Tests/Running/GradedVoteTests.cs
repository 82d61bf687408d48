using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Ballots with several grades in a running case: a cell of twenty that may only propose, fourteen of whom have to come.</summary>
public sealed class GradedVoteTests
{
    private const string Cell =
        """ "body":{"kind":"cell-meeting","of":"cell"},"threshold":"sample.majority","quorum":"quorum.cell" """;

    private static ACase Opened(
        string more = "",
        string grades = "sample.grades",
        int subject = Applicant,
        string lines = "vote > done"
    )
    {
        var drawn = new WorkflowBuilder()
            .GradedVote("vote", $$"""{ {{Cell}}, "grades":"{{grades}}"{{more}} }""")
            .Finish("done")
            .Lines(lines);
        var @case = Unopened(drawn.Read(), subject: subject);
        @case.Rules = SampleGrades.Book;
        @case.Open();
        return @case;
    }

    private static string Sheet(string votes, int present = 17, string more = "") =>
        $$"""{"meetingDate":"2026-03-01","chair":101,"minutesTaker":204,"present":{{present}},"votes":{{votes}},"tellers":[{"member":205},{"member":206}],"secondPerson":203{{more}}}""";

    private static Value Found(ACase @case, string path) =>
        Value.GetValue(@case.State.Visits["vote"].Record!.Value, path);

    [Theory]
    [InlineData("""{"excellent":12,"good":4,"completed":1}""", "excellent", "majority", 12)]
    [InlineData("""{"excellent":5,"good":7,"completed":4,"not-completed":1}""", "good", "accumulated", 12)]
    public void A_cell_proposes_the_grade_that_its_votes_come_to(string votes, string grade, string how, int sum)
    {
        var @case = Opened();
        @case.Completes("vote", data: Sheet(votes)).Answer.Outcome.ShouldBe("proposed");
        (Found(@case, "grade").Print(), Found(@case, "how").Print(), Found(@case, "sum").Number).ShouldBe(
            (grade, how, sum)
        );
        (
            Found(@case, "base").Number,
            Found(@case, "needed").Number,
            Found(@case, "presentNeeded").Number,
            Found(@case, "valid").Number
        ).ShouldBe((20, 11, 14, 17));
        Found(@case, "votes.completed").IsEmpty.ShouldBeFalse();
        @case.State.IsClosed.ShouldBeTrue();
    }

    [Theory]
    [InlineData(204, true)]
    [InlineData(9999, false)]
    public void The_minute_taker_of_the_same_day_is_proposed_only_if_the_form_accepts_them(int person, bool isProposed)
    {
        var @case = Opened(""","sharesMeeting":true""");
        @case.SameMeeting = new("KN 2026/0001", JsonElement.Parse($$"""{"minutesTaker":{{person}}}"""));

        var prefill = @case.Preview("vote", "{}").Prefill;

        Value.GetValue(prefill, "minutesTaker").Whole.ShouldBe(isProposed ? person : null);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("""{"member":204,"state":"exempt"}""", 0)]
    public void An_exempt_member_is_prefilled_as_the_roll_of_the_day_has_them(string absentee, int rows)
    {
        var prefill = WithExemptMember(absentee).Preview("vote", "{}").Prefill;

        Value.GetValue(prefill, "alsoPresent").Items.Length.ShouldBe(rows);
    }

    [Fact]
    public void A_page_cannot_leave_out_an_exempt_member_whom_the_roll_of_the_day_has_present()
    {
        var @case = WithExemptMember(absentee: "");
        var sheet = @case.Completing("vote", data: Sheet("""{"excellent":0,"good":17,"completed":0}""", present: 17));

        @case.RefusesAt("alsoPresent", sheet with { IsFromPage = true }).ShouldContain("204");
    }

    [Fact]
    public void Without_a_roll_the_minutes_state_no_absence()
    {
        var @case = WithExemptMember(absentee: "");
        @case.SameMeeting = null;

        @case.Completes("vote", data: Sheet("""{"excellent":0,"good":17,"completed":0}""", present: 17));

        Found(@case, "notCounted").ToJson()![0]!["reason"]!.ToString().ShouldBe("được miễn công tác và sinh hoạt đảng");
    }

    [Fact]
    public void A_vote_that_follows_its_meeting_into_an_exemption_counts_the_member_whom_the_roll_has_present()
    {
        var @case = Opened();
        @case.Completes("vote", data: Sheet("""{"excellent":0,"good":17,"completed":0}"""));
        @case.Roll = [.. @case.Roll.Select(member => member with { Exempt = member.Person.Value == 207 })];

        @case.Does(MovedDay() with { SameDayMeeting = JsonElement.Parse("""{"present":17,"roll":[]}""") });

        Found(@case, "base").Number.ShouldBe(20);
    }

    [Theory]
    [InlineData("", 20)]
    [InlineData("""{"member":207,"state":"excused"}""", 19)]
    public void A_vote_whose_own_date_is_corrected_into_an_exemption_goes_by_the_roll(string absentee, int @base)
    {
        var @case = Opened();
        @case.Completes("vote", data: Sheet("""{"excellent":0,"good":17,"completed":0}"""));
        @case.Roll = [.. @case.Roll.Select(member => member with { Exempt = member.Person.Value == 207 })];
        @case.SameMeeting = new("SH 2026/0001", JsonElement.Parse($$"""{"present":17,"roll":[{{absentee}}]}"""));

        var events = @case.Does(MovedDay() with { IsFollowUp = false }).Events;

        var proposed = events.OfType<CorrectionProposed>().ShouldHaveSingleItem().Correction;
        Value.GetValue(proposed.Record!.Value, "base").Number.ShouldBe(@base);
    }

    [Fact]
    public void A_day_before_an_exemption_does_not_strike_the_member_off_those_who_came()
    {
        var @case = WithExemptMember(absentee: "");
        var came = ""","alsoPresent":[{"member":204}]""";
        @case.Completes("vote", data: Sheet("""{"excellent":0,"good":17,"completed":0}""", more: came));
        @case.Roll = [.. @case.Roll.Select(member => member with { Exempt = false })];

        @case.Does(MovedDay());

        Value.GetValue(@case.State.Visits["vote"].Data, "alsoPresent").IsEmpty.ShouldBeFalse();
    }

    private static CorrectStep MovedDay() =>
        new("vote", JsonElement.Parse("""{"meetingDate":"2026-02-28"}"""), "Ghi nhầm")
        {
            By = Secretary,
            IsFollowUp = true,
        };

    private static ACase WithExemptMember(string absentee)
    {
        var @case = Opened(""","sharesMeeting":true""");
        @case.Roll = [.. @case.Roll.Select(member => member with { Exempt = member.Person.Value == 204 })];
        @case.SameMeeting = new("SH 2026/0001", JsonElement.Parse($$"""{"present":17,"roll":[{{absentee}}]}"""));
        return @case;
    }

    [Fact]
    public void The_cell_votes_again_if_no_grade_has_enough_votes()
    {
        // seven ballots are spoilt; a week later sixteen came
        var @case = Opened();
        var answer = @case
            .Completes(
                "vote",
                data: Sheet(
                    """{"excellent":6,"good":3,"completed":1}""",
                    more: ""","issued":17,"collected":17,"valid":10"""
                )
            )
            .Answer;
        (answer.Outcome, @case.OpenSteps).ShouldBe(("none-reached", "vote"));
        answer.Explanation!.Vi.ShouldContain("Không mức nào đủ 11/20 phiếu");
        @case
            .Completes("vote", data: Sheet("""{"excellent":5,"good":9,"completed":2}""", present: 16))
            .Answer.Outcome.ShouldBe("proposed");
        (Found(@case, "grade").Print(), Found(@case, "sum").Number).ShouldBe(("good", 14));
    }

    [Fact]
    public void Without_a_quorum_there_is_no_meeting()
    {
        var @case = Opened();
        var answer = @case.Completes("vote", data: Sheet("[]", present: 13)).Answer;
        (answer.Outcome, @case.OpenSteps).ShouldBe(("no-meeting", "vote"));
        answer.Explanation!.Vi.ShouldBe("Cần có mặt 14/20; có mặt 13, thiếu 1: không đủ điều kiện họp.");
    }

    [Fact]
    public void Votes_that_do_not_add_up_are_refused()
    {
        var @case = Opened();
        var refused = @case.Refuses(@case.Completing("vote", data: Sheet("""{"excellent":12,"good":4}""")), "invalid");
        refused
            .Errors["votes"]
            .Single()
            .Vi.ShouldBe("Người xin vào Đảng 500: cộng các mức được 16, phải bằng 17 phiếu hợp lệ; đồng chí đếm lại.");
        @case
            .RefusesAt("present", @case.Completing("vote", data: Sheet("""{"excellent":21}""", present: 21)))
            .ShouldContain("20");
    }

    [Fact]
    public void A_member_being_graded_needs_a_stand_in_to_take_the_minutes()
    {
        var @case = Opened(subject: 204);
        var refused = @case.Refuses(@case.Completing("vote", data: Sheet("""{"good":17}""")), "invalid");
        refused
            .Errors["minutesTaker"]
            .Single()
            .Vi.ShouldStartWith("Đồng chí Người xin vào Đảng 204 là người được xét nên không chủ trì, ghi biên bản");
        @case
            .Completes("vote", data: Sheet("""{"good":17}""", more: ""","standIn":207"""))
            .Answer.Outcome.ShouldBe("proposed");
        Value.GetValue(@case.State.Visits["vote"].Data, "minutesTaker").Number.ShouldBe(207);
        Found(@case, "base").Number.ShouldBe(20, "the subject counts too: 294-QĐ/TW, 9.3.2");
    }

    [Fact]
    public void On_a_shared_sheet_one_ballot_lists_everybody_and_a_teller_does_not_count_their_own_row()
    {
        var @case = Opened(""","together":{"sheet":"sitting"}""", subject: 205);
        @case.Completes("vote", data: Sheet("""{"good":17}"""));
        Found(@case, "base").Number.ShouldBe(20);
        Value.GetValue(@case.State.Visits["vote"].Data, "tellers.member").Print().ShouldBe("206");
    }

    [Fact]
    public void A_listed_member_gets_the_listed_grade_unless_voted_on_separately()
    {
        const string list = ""","together":{"sheet":"decision","list":true}""";
        var listed = Opened(list);
        listed.Completes("vote", data: Sheet("[]", more: ""","listed":"good","listFor":16,"listAgainst":1"""));
        (Found(listed, "grade").Print(), Found(listed, "how").Print(), Found(listed, "sum").Number).ShouldBe(
            ("good", "list", 16)
        );
        var apart = Opened(list);
        apart.Completes("vote", data: Sheet("""{"excellent":11,"good":6}"""));
        (Found(apart, "grade").Print(), Found(apart, "how").Print()).ShouldBe(("excellent", "majority"));
        Opened(list)
            .Completes("vote", data: Sheet("[]", more: ""","listed":"good","listFor":10,"listAgainst":7"""))
            .Answer.Outcome.ShouldBe("none-reached");
    }

    [Fact]
    public void A_member_over_the_quota_gets_the_next_lower_grade()
    {
        var @case = Opened(
            ""","quota":{"rule":"sample.quota","grade":"excellent","group":{"value":"ngoài hệ thống chính trị"}}"""
        );
        var quota = @case.Preview("vote", Sheet("""{"excellent":12,"good":5}""")).Sheet!.Quota.ShouldNotBeNull();
        (quota.Refuses, quota.Row.Group, quota.Row.Grade, quota.Cap.Allowed(63)).ShouldBe(
            (true, "ngoài hệ thống chính trị", "excellent", 12)
        );
        @case.Completes("vote", data: Sheet("""{"excellent":12,"good":5}""", more: ""","down":true"""));
        (Found(@case, "grade").Print(), Found(@case, "how").Print()).ShouldBe(("good", "quota"));
    }

    [Theory]
    [InlineData(null, 2)] // admission is decided above the grassroots committee
    [InlineData("prizes", 6)] // no table names who decides it
    public void A_quota_is_counted_within_the_deciding_organisation(string? matter, int organisation)
    {
        const string quota = """ "quota":{"rule":"sample.quota","grade":"excellent","group":{"value":"thôn"}} """;
        var drawn = new WorkflowBuilder()
            .GradedVote("vote", $$"""{ {{Cell}}, "grades":"sample.grades",{{quota}} }""")
            .Approval("check", $$"""{ {{quota}} }""")
            .Finish("done")
            .Lines("vote.proposed > check, vote.decided > check, check > done");
        if (matter is not null)
            drawn.With("matter", $"\"{matter}\"");
        var @case = Unopened(drawn.Read());
        @case.Rules = SampleGrades.Book;
        @case.Open();
        @case
            .Preview("vote", Sheet("""{"excellent":17}"""))
            .Sheet!.Quota.ShouldNotBeNull()
            .Within.ShouldBe(new OrganisationId(organisation));
        @case.Completes("vote", data: Sheet("""{"excellent":17}"""));
        @case.Preview("check", "{}").Sheet!.Quota.ShouldNotBeNull().Within.ShouldBe(new OrganisationId(organisation));
    }

    [Fact]
    public void A_quota_that_cannot_be_counted_says_why()
    {
        var drawn = new WorkflowBuilder()
            .GradedVote(
                "vote",
                $$"""{ {{Cell}}, "grades":"sample.grades","quota":{"rule":"sample.quota","grade":"excellent","group":{"value":"thôn"},"within":"decider"} }"""
            )
            .Finish("done")
            .Lines("vote.decided > done")
            .With("matter", "\"prizes\"");
        var @case = Unopened(drawn.Read());
        @case.Rules = SampleGrades.Book;
        @case.Open();
        var offer = @case.Preview("vote", Sheet("""{"excellent":17}"""));
        offer.Sheet!.Quota.ShouldBeNull();
        offer.Trouble!.Vi.ShouldContain("thẩm quyền");
        offer.Sheet.Ballot.ShouldNotBeNull("the votes can be typed all the same");
    }

    [Fact]
    public void A_preliminary_question_can_end_the_vote_without_a_ballot()
    {
        const string question = ""","question":{"vi":"Thi hành kỷ luật","en":"Discipline"}""";
        var no = Opened(question, "sample.discipline", lines: "vote > done, vote.none > done");
        no.Completes("vote", data: Sheet("[]", more: ""","for":10,"against":6,"noOpinion":1"""))
            .Answer.Outcome.ShouldBe("none");
        var yes = Opened(question, "sample.discipline", lines: "vote > done, vote.none > done");
        yes.Completes(
                "vote",
                data: Sheet("""{"expulsion":6,"warning":6,"none":5}""", more: ""","for":11,"against":6,"noOpinion":0""")
            )
            .Answer.Outcome.ShouldBe("proposed");
        (Found(yes, "grade").Print(), Found(yes, "sum").Number).ShouldBe(
            ("warning", 12),
            "votes for expulsion flow down"
        );
        yes.State.Visits["vote"].Outcome.ShouldBe("proposed");
    }

    [Fact]
    public void The_page_shows_what_is_needed_and_the_result_while_it_is_typed()
    {
        var offered = Opened()
            .Preview("vote", Sheet("""{"excellent":7,"good":7,"completed":3}"""))
            .Sheet.ShouldNotBeNull();
        var ballot = offered.Ballot.ShouldNotBeNull();
        (ballot.Base, ballot.Needed, ballot.PresentNeeded, ballot.Decides, ballot.Grades.Length).ShouldBe(
            (20, 11, 14, false, 4)
        );
        offered.Result!.Vi.ShouldBe(
            "Cần 11/20 phiếu; Xuất sắc 7 phiếu, cộng dồn đến mức Tốt được 14 phiếu. Kết quả: xếp loại Hoàn thành tốt nhiệm vụ"
        );
    }

    [Fact]
    public void The_voting_body_decides_a_matter_that_is_not_in_the_competence_table()
    {
        var drawn = new WorkflowBuilder()
            .GradedVote("vote", $$"""{ {{Cell}}, "grades":"sample.grades" }""")
            .Finish("done")
            .Lines("vote.decided > done")
            .With("matter", "\"prizes\"");
        var @case = Unopened(drawn.Read());
        @case.Rules = SampleGrades.Book;
        @case.Open();
        @case.Completes("vote", data: Sheet("""{"excellent":17}""")).Answer.Outcome.ShouldBe("decided");
    }

    [Fact]
    public void A_body_that_may_only_propose_cannot_decide_even_if_no_other_path_exists()
    {
        var @case = Opened(lines: "vote.decided > done");
        @case
            .Refuses(@case.Completing("vote", data: Sheet("""{"good":17}""")), "invalid")
            .Errors["votes"]
            .Single()
            .Vi.ShouldBe(
                "Hội nghị chi bộ chỉ được đề nghị, không được quyết định Hoàn thành tốt nhiệm vụ trong hồ sơ này."
            );
    }

    [Fact]
    public void A_scenario_can_give_the_votes_of_each_grade()
    {
        var example = JsonNode
            .Parse(
                """{"present":20,"issued":20,"collected":20,"valid":20,"votes":[{"grade":"excellent","count":20}]}"""
            )!
            .AsObject();
        Opened()
            .Definition.Step("vote")
            .ApplyShortForm(
                example,
                JsonNode
                    .Parse("""{"excellent":6,"good":3,"completed":1,"invalid":7,"meetingDate":"2026-11-22"}""")!
                    .AsObject()
            );
        example
            .ToJsonString()
            .ShouldBe(
                """{"present":17,"issued":17,"collected":17,"valid":10,"votes":[{"grade":"excellent","count":6},{"grade":"good","count":3},{"grade":"completed","count":1}],"meetingDate":"2026-11-22"}"""
            );
    }

    [Fact]
    public void The_example_values_are_accepted()
    {
        var @case = Opened(
            ""","quota":{"rule":"sample.quota","grade":"excellent","group":{"value":"x"}},"together":{"sheet":"decision","list":true}"""
        );
        var example = @case.Preview("vote", "{}").Examples;
        @case.Completes("vote", data: JsonSerializer.Serialize(example)).Answer.Outcome.ShouldBe("proposed");
    }
}
