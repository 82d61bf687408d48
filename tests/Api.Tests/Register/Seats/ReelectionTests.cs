using Procedures.Api.Tests.Operation.Setup;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Register.Seats;

public sealed class ReelectionTests
{
    [Fact]
    public void A_member_who_is_elected_again_keeps_a_seat_that_was_entered_with_the_end_of_its_term()
    {
        var congress = new DateOnly(2027, 6, 1);
        var cell = SampleRegister.At("52.201.002");
        var seat = new BodyMember(
            cell,
            Bodies.CellCommittee,
            new(18),
            "Hoàng Văn Quân",
            new(2025, 7, 1),
            new(2027, 6, 30)
        );
        var tree = new OrganisationDirectory(1, SampleRegister.Seed(congress).Organisations, [], [], [seat]);
        var election = new SeatsSet(Body: seat.Body, From: congress, Rows: [new(seat.Person, seat.Name)])
        {
            Organisation = cell,
        };

        var after = tree.With(election.ComputeChange(TreeContext.Create(tree, Instant.StartOf(congress))));

        after.Committee(cell, new(2027, 7, 1)).ShouldHaveSingleItem().Person.ShouldBe(seat.Person);
    }
}
