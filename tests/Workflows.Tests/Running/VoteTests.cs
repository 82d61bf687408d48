using System.Text.Json.Nodes;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Votes;
using Procedures.Workflows.Tests.Organisations;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Votes in a running case: twenty in the base, fourteen needed.</summary>
public sealed class VoteTests
{
    private static WorkflowBuilder Procedure =>
        new WorkflowBuilder()
            .Vote("vote")
            .Task("yes")
            .Task("no")
            .Finish("done")
            .Lines("vote > yes, vote.not-reached > no, vote.no-meeting > no, yes > done, no > done");

    /// <summary>A secret ballot of everybody on Sunday 1-3-2026; member 203 has no account, the deputy 102 has one.</summary>
    internal static string Sheet(
        int @for,
        int against,
        int present = 20,
        int secondPerson = 203,
        int? valid = null,
        string on = "2026-03-01"
    ) =>
        $$"""{"meetingDate":"{{on}}","chair":101,"minutesTaker":204,"form":"secret-ballot","present":{{present}},"issued":{{present}},"collected":{{present}},"valid":{{valid ?? @for + against}},"for":{{@for}},"against":{{against}},"secondPerson":{{secondPerson}}}""";

    [Theory]
    [InlineData(14, 6, 20, "reached", "yes")]
    [InlineData(13, 7, 20, "not-reached", "no")]
    [InlineData(13, 0, 13, "no-meeting", "no")]
    public void The_result_is_computed_from_the_counts(int @for, int against, int present, string outcome, string then)
    {
        var @case = Of(Procedure);
        var answer = @case.Completes("vote", data: Sheet(@for, against, present)).Answer;
        answer.Outcome.ShouldBe(outcome);
        answer.Explanation.ShouldNotBeNull().En.ShouldContain("14");
        @case.OpenSteps.ShouldBe(then);
        @case.State.Visits["vote"].Vote.ShouldNotBeNull().Counted.Length.ShouldBe(20);
        @case.State.RulesUsed.ShouldContain(rule => rule.StartsWith("vote.cell.admit@"));
    }

    [Fact]
    public void The_votes_against_may_be_left_out_only_if_everybody_present_is_in_favour()
    {
        var @case = Of(Procedure);

        @case.RefusesAt("against", @case.Completing("vote", data: WithoutAgainst(Sheet(19, 1))));
        @case.Completes("vote", data: WithoutAgainst(Sheet(20, 0))).Answer.Outcome.ShouldBe("reached");

        static string WithoutAgainst(string sheet)
        {
            var counts = JsonNode.Parse(sheet)!.AsObject();
            counts.Remove("against");
            return counts.ToJsonString();
        }
    }

    [Fact]
    public void Choosing_the_outcome_by_hand_is_refused()
    {
        var @case = Of(Procedure);
        @case.Refuses(@case.Completing("vote", "reached", data: Sheet(13, 7)), "computed-outcome");
    }

    [Fact]
    public void Counts_that_do_not_add_up_are_refused_at_their_field()
    {
        var @case = Of(Procedure);
        @case.Refuses(@case.Completing("vote", data: Sheet(14, 6, valid: 19)), "invalid").Errors.ShouldNotBeEmpty();
        @case.RefusesAt("present", @case.Completing("vote", data: Sheet(15, 6, present: 21))).ShouldContain("20");
        @case.OpenSteps.ShouldBe("vote");
    }

    [Theory]
    [InlineData("for", "14.9")]
    [InlineData("present", "99999999999")]
    [InlineData("against", "\"sáu\"")]
    public void Fractional_huge_and_non_numeric_counts_are_refused_at_their_field(string field, string count)
    {
        var sheet = JsonNode.Parse(Sheet(14, 6))!.AsObject();
        sheet[field] = JsonNode.Parse(count);
        var @case = Of(Procedure);
        @case.Refuses(@case.Completing("vote", data: sheet.ToJsonString()), "invalid").Errors.Keys.ShouldBe([field]);
    }

    [Fact]
    public void A_vote_with_an_empty_base_is_refused()
    {
        var @case = Of(Procedure);
        @case.Roll = [.. @case.Roll.Select(member => member with { VotingFrom = new DateOnly(2026, 3, 2) })];
        @case
            .RefusesAt("present", @case.Completing("vote", data: Sheet(14, 6)))
            .ShouldContain("Nobody is eligible to vote");
    }

    [Fact]
    public void Where_a_committee_has_no_standing_committee_it_votes_itself()
    {
        var @case = Unopened(
            new WorkflowBuilder()
                .Vote(
                    "vote",
                    """{"body":{"kind":"standing-committee","of":"grassroots"},"threshold":"vote.standing","quorum":"quorum.committee"}"""
                )
                .Finish("done")
                .Lines("vote > done")
                .Read()
        );
        @case.Seats =
        [
            .. Enumerable
                .Range(301, 9)
                .Select(id => new BodyMember(
                    ATree.Id(3),
                    Bodies.FullCommittee,
                    new PersonId(id),
                    $"Ủy viên {id}",
                    new DateOnly(2025, 7, 1)
                )),
        ];
        @case.Open();
        @case.Completes(
            "vote",
            data: Sheet(7, 2, present: 9, secondPerson: 303).Replace("101", "301").Replace("204", "302")
        );
        @case.State.Visits["vote"].Vote.ShouldNotBeNull().Counted.Length.ShouldBe(9);
    }

    [Fact]
    public void The_example_of_a_ballot_names_somebody_else_as_the_second_person()
    {
        var @case = Of(Procedure);
        @case.Preview("vote", "{}").Examples.GetProperty("secondPerson").GetInt32().ShouldBe(102);
        @case.Refuses(@case.Completing("vote", data: Sheet(14, 6, secondPerson: 101)), "second-person");
    }

    // 294-QĐ/TW, 9.3.2
    [Fact]
    public void A_suspended_member_is_not_in_the_base_and_the_subject_is()
    {
        var @case = Unopened(Procedure.Read(), subject: 220);
        @case.Roll =
        [
            .. @case.Roll.Select(member => member.Person.Value == 219 ? member with { Suspended = true } : member),
        ];
        @case.Open();
        @case.Completes("vote", data: Sheet(12, 6, present: 18));
        var vote = @case.State.Visits["vote"].Vote.ShouldNotBeNull();
        (vote.Base, vote.Needed).ShouldBe((19, 13));
        vote.Excluded.ShouldBe([new ExcludedVoter(new PersonId(219), ExclusionReasons.Suspended)]);
        vote.Counted.ShouldContain(new PersonId(220));
    }

    [Fact]
    public void A_second_person_with_an_account_confirms()
    {
        var @case = Of(Procedure);
        var answer = @case.Completes("vote", data: Sheet(14, 6, secondPerson: 102)).Answer;
        answer.Outcome.ShouldBeNull();
        answer.ConfirmWorkItem.ShouldBe(@case.Item("vote").Id);
        @case.Item("vote").Assignees.Select(assignee => assignee.Person).ShouldBe([Deputy.Person!.Value]);
        @case.Refuses(@case.Completing("vote", "confirm", Secretary), "not-yours");
        @case.Refuses(@case.Completing("vote", "confirm", Officer), "not-yours");
        @case.Refuses(@case.Completing("vote", "approve", Deputy), "unknown-outcome");
        @case.Completes("vote", "confirm", Deputy).Answer.Outcome.ShouldBe("reached");
        @case.OpenSteps.ShouldBe("yes");
    }

    [Fact]
    public void A_second_person_who_counted_otherwise_sends_the_sheet_back_with_the_reason()
    {
        var @case = Of(Procedure);
        @case.Completes("vote", data: Sheet(14, 6, secondPerson: 102));
        @case.Refuses(@case.Completing("vote", "dispute", Deputy), "reason-missing");
        @case.Completes("vote", "dispute", Deputy, comment: "Tôi đếm được 13");
        @case.Item("vote").Pending.ShouldBeNull();
        @case.Item("vote").Returned.ShouldNotBeNull().Reason.ShouldBe("Tôi đếm được 13");
        @case.Completes("vote", data: Sheet(13, 7, secondPerson: 102));
        @case.Completes("vote", "confirm", Deputy).Answer.Outcome.ShouldBe("not-reached");
    }

    [Fact]
    public void A_disputed_count_returns_to_the_delegate_and_the_current_holders()
    {
        Position[] posts =
        [
            .. ATree.Posts.Where(post => post.Id != 1),
            ATree.Post(1, 101, 6, Roles.CellSecretary, to: new(2026, 3, 2)),
            ATree.Post(20, 120, 6, Roles.CellSecretary, new(2026, 3, 3)),
        ];
        var borrower = Person(103);
        var @case = Of(Procedure, posts);
        @case.Does(
            new Procedures.Running.Delegate(@case.Item("vote").Id, ATree.Person(103), "Bận họp") { By = Secretary }
        );
        @case.Completes("vote", by: borrower, data: Sheet(14, 6, secondPerson: 102));

        @case.On("03-03-2026").Completes("vote", "dispute", Deputy, comment: "Tôi đếm được 13");

        @case.Item("vote").Assignees.Select(holder => holder.Person.Value).ShouldBe([120, 103]);
    }

    [Fact]
    public void The_person_who_enters_the_count_cannot_confirm_it()
    {
        var @case = Of(Procedure);
        @case
            .Refuses(@case.Completing("vote", data: Sheet(14, 6, secondPerson: 101)), "second-person")
            .Errors.Keys.ShouldBe(["secondPerson"]);
    }

    [Fact]
    public void A_committee_that_has_lost_the_case_cannot_ask_its_members_in_writing()
    {
        var @case = Of(
            new WorkflowBuilder()
                .Vote(
                    "decide",
                    """{"body":"proposer","threshold":"competence","quorum":"quorum.committee","who":[{"role":"committee-secretary","of":"grassroots"}]}"""
                )
                .Finish("done")
                .Lines("decide > done, decide.not-reached > done, decide.no-meeting > done")
        );
        var cellOfOtherCommune = new OrganisationId(14);
        @case.Does(new MoveCase(cellOfOtherCommune, "Chuyển sinh hoạt", @case.Today) { By = CommitteeSecretary });

        @case
            .Refuses(
                new AskInWriting(@case.Item("decide").Id, CaseJson.Empty) { By = CommitteeSecretary },
                "not-in-writing"
            )
            .Sentence.Vi.ShouldStartWith("Thẩm quyền đã chuyển");
    }

    [Fact]
    public void A_vote_is_discarded_and_rerouted_if_another_body_has_become_competent()
    {
        var @case = Unopened(
            new WorkflowBuilder()
                .Task("prepare")
                .Vote(
                    "propose",
                    """{"body":"proposer","threshold":"competence","quorum":"quorum.committee","reroute":"prepare","who":[{"role":"committee-secretary","of":"grassroots"}]}"""
                )
                .Finish("done")
                .Lines("prepare > propose, propose > done, propose.not-reached > done, propose.no-meeting > done")
                .Read()
        );
        @case.On("20-07-2026").Open();
        @case.Completes("prepare");
        @case.Item("propose").Bodies.ShouldNotBeNull().Case.ShouldBe("a");
        var answer = @case
            .On("28-07-2026")
            .Completes("propose", by: CommitteeSecretary, data: Sheet(14, 6, on: "2026-07-27"))
            .Answer;
        answer.Outcome.ShouldBe(Answer.Rerouted);
        @case.OpenSteps.ShouldBe("prepare");
        @case.State.Visits.ShouldNotContainKey("propose");
        @case.Completes("prepare");
        @case.Item("propose").Bodies.ShouldNotBeNull().Case.ShouldBe("d");
    }
}
