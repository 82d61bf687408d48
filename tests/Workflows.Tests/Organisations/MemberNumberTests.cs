using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Running;
using Procedures.Workflows.Tests.Running;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>No two people get the same member number.</summary>
public sealed class MemberNumberTests
{
    private const string Number = "000123-GL";
    private static readonly OrganisationId Cell = ATree.Id(6);

    private static MemberRecord Holder(int person, string name, string state = MemberStates.Official) =>
        new(new(person), name, new DateOnly(1990, 1, 1), "male", "kinh", state, Cell) { MemberNumber = Number };

    [Theory]
    [InlineData("Bình", MemberStates.Official, true)]
    [InlineData("An", MemberStates.Official, true)]
    [InlineData("Bình", MemberStates.Deceased, true)]
    [InlineData("Bình", MemberStates.Out, false)]
    [InlineData("An", MemberStates.Elsewhere, false)]
    public void A_number_is_taken_unless_its_entry_was_removed_or_its_holder_returns(
        string name,
        string state,
        bool isTaken
    ) => MemberNumberRule.IsTaken(Holder(1, "An"), [Holder(2, name, state)]).ShouldBe(isTaken);

    [Fact]
    public void A_step_refuses_a_used_number_at_its_field()
    {
        var workflow = new WorkflowBuilder()
            .Task("open")
            .Task(
                "record",
                """
                {
                  "fields": [{ "id": "no", "type": "text", "vi": "Số lý lịch" }],
                  "effects": [{ "kind": "member-record-made", "memberNumber": "no", "recordDate": "today" }]
                }
                """
            )
            .Finish("done")
            .Lines("open > record, record > done");
        var @case = ACase.Of(workflow);
        @case.SubjectState = MemberStates.Probationary;
        @case.NumberedMembers = [Holder(7, "Bình")];
        @case.Completes("open");

        var refusal = @case.Refuses(@case.Completing("record", data: """{"no":"000123-gl"}"""), "register-refuses");

        refusal.Errors.Keys.ShouldBe(["no"]);
        @case.Completes("record", data: """{"no":"000124-GL"}""");
        @case.Events.OfType<RegisterChanged>().ShouldHaveSingleItem();
    }

    [Fact]
    public void A_list_gives_a_number_only_to_its_holder_or_to_the_first_line_with_it()
    {
        var people = new KnownPeople();
        people.Add(
            new(1),
            new(Personal: 11, Card: 0, Number: 101, Name: 1, Plain: 1, Born: null),
            Cell,
            isMember: true
        );
        var holder = new FoundPerson(FoundBy.Number, new(1), 0, []);
        var other = new FoundPerson(FoundBy.Name, new(2), 0, []);

        people.TryClaimNumber(101, holder).ShouldBeTrue();
        people.TryClaimNumber(101, other).ShouldBeFalse();
        people.TryClaimNumber(101, FoundPerson.Nobody).ShouldBeFalse();
        people.TryClaimNumber(102, other).ShouldBeTrue();
        people.TryClaimNumber(102, FoundPerson.Nobody).ShouldBeFalse();
    }
}
