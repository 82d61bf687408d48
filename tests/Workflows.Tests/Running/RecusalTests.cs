using System.Text.Json;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;
using Procedures.Workflows.Tests.Rules;
using static Procedures.Workflows.Tests.Running.ACase;

namespace Procedures.Workflows.Tests.Running;

/// <summary>Nobody has a duty in a vote about themselves. The secretary 101, the deputy 102 and 103 have accounts.</summary>
public sealed class RecusalTests
{
    private const string OnSheet = """
        { "body":{"kind":"cell-meeting","of":"cell"},"threshold":"sample.majority","quorum":"quorum.cell",
          "grades":"sample.grades","together":{"sheet":"sitting"},
          "who":[{"role":"cell-secretary","of":"cell","own":true}] }
        """;

    private static ACase VoteOn(int subject)
    {
        var workflow = new WorkflowBuilder().GradedVote("vote", OnSheet).Finish("done").Lines("vote > done");
        var @case = Unopened(workflow.Read(), subject: subject);
        @case.Rules = SampleGrades.Book;
        @case.Roll = @case.Roll.SetItem(@case.Roll.Length - 1, @case.Roll[^1] with { Person = new PersonId(103) });
        @case.Open(Actor.Clock);
        return @case;
    }

    private static string Sheet(int second = 102, int? standIn = null, string? confirmation = null) =>
        JsonSerializer.Serialize(
            new
            {
                meetingDate = "2026-03-01",
                chair = 203,
                minutesTaker = 204,
                present = 17,
                votes = new { good = 17 },
                tellers = new[] { new { member = 205 } },
                secondPerson = second,
                standIn,
                confirmation,
            }
        );

    private static int AssigneeOf(ACase @case) => @case.Item("vote").Assignees.Single().Person.Value;

    [Fact]
    public void The_stand_in_confirms_the_vote_on_the_second_person()
    {
        var @case = VoteOn(102);

        @case.Completes("vote", data: Sheet(standIn: 103));

        AssigneeOf(@case).ShouldBe(103);
    }

    [Fact]
    public void A_stand_in_is_not_passed_on_as_the_meetings_own_second_person()
    {
        var state = VoteOn(102).State;
        SharedMeeting CopyWith(int second) =>
            new("", CoveredDuties.MeetingOf(state, JsonElement.Parse(Sheet(second, standIn: 103)), null, null));
        var usual = CopyWith(second: 102);
        var covered = CopyWith(second: 103);

        CoveredDuties.Choose([covered, usual]).ShouldBeSameAs(usual);
        var alone = CoveredDuties.Choose([covered])!.Sheet.EnumerateObject().Select(field => field.Name);
        alone.ShouldBe(["chair", "minutesTaker", "present"], ignoreOrder: true);
    }

    [Fact]
    public void A_copy_of_a_meeting_without_its_covered_duties_is_what_earlier_releases_stored()
    {
        var form = JsonElement.Parse(
            Sheet(second: 103, standIn: 103).Replace("{\"meetingDate", "{\"place\":\"Nhà <văn hóa>\",\"meetingDate")
        );

        var copy = CoveredDuties.MeetingOf(VoteOn(102).State, form, null, null);

        CoveredDuties.WithoutCoveredList(copy).GetRawText().ShouldBe(VoteSheetFields.MeetingOf(form).GetRawText());
    }

    [Theory]
    [InlineData(null)]
    [InlineData(102)]
    public void The_vote_on_the_second_person_needs_somebody_else_as_stand_in(int? standIn)
    {
        var @case = VoteOn(102);

        var error = @case.RefusesAt("secondPerson", @case.Completing("vote", data: Sheet(standIn: standIn)));

        error.ShouldEndWith("Choose someone else as the stand-in.");
    }

    [Fact]
    public void A_page_asks_whether_a_stand_in_without_an_account_has_signed()
    {
        var @case = VoteOn(102);
        var sent = @case.Completing("vote", data: Sheet(standIn: 207)) with { IsFromPage = true };

        @case.Preview("vote", Sheet(standIn: 207)).NotAsked.ShouldNotContain("confirmation");
        @case.RefusesAt("confirmation", sent).ShouldContain("Đảng viên 207");
    }

    [Fact]
    public void A_count_that_an_earlier_release_gave_to_the_person_concerned_can_only_be_returned()
    {
        var @case = VoteOn(300);
        @case.Completes("vote", data: Sheet());
        var aboutHer = @case.State with { Subject = @case.Subject with { Person = Deputy.Person } };

        var confirmed = @case.Decide(@case.Completing("vote", "confirm", Deputy), aboutHer);
        var returned = @case.Decide(@case.Completing("vote", "dispute", Deputy, comment: "Về tôi"), aboutHer);

        confirmed.ShouldBeOfType<Refused>().Refusal.Code.ShouldBe(Refusal.PersonConcerned.Code);
        returned.ShouldBeOfType<Accepted>();
    }

    [Fact]
    public void The_stand_in_enters_the_vote_on_the_typist_and_starts_with_what_was_typed()
    {
        var @case = VoteOn(101);

        @case.Completes("vote", data: Sheet(standIn: 103));

        AssigneeOf(@case).ShouldBe(103);
        (@case.Item("vote").Pending, @case.Item("vote").IsPassedOn).ShouldBe((null, true));
        @case.Completes("vote", by: Person(103), data: @case.Preview("vote", "{}").Prefill.GetRawText());
        @case.Item("vote").Pending!.EnteredBy.ShouldBe(new PersonId(103));
        AssigneeOf(@case).ShouldBe(102);
    }

    [Fact]
    public void Where_nobody_else_has_an_account_the_vote_on_the_typist_needs_the_second_signature()
    {
        var @case = VoteOn(101);

        @case.RefusesAt("confirmation", @case.Completing("vote", data: Sheet(206, 207, "not-given")));
        @case.Completes("vote", data: Sheet(206, 207, "on-paper"));

        @case.State.IsClosed.ShouldBeTrue();
    }

    [Theory]
    [InlineData("chair")]
    [InlineData("minutesTaker")]
    [InlineData("secondPerson")]
    public void A_correction_gives_no_duty_to_the_person_concerned(string duty)
    {
        var @case = VoteOn(210);
        @case.Completes("vote", data: Sheet(206, confirmation: "on-paper"));
        var change = JsonElement.Parse($$"""{"{{duty}}":210}""");

        var error = @case.RefusesAt(duty, new CorrectStep("vote", change, "Gõ nhầm") { By = Secretary });

        error.ShouldContain("is the person concerned");
    }
}
