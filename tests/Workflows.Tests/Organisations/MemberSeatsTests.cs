using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Organisations;

/// <summary>Somebody has a seat in the committee of cell 6.</summary>
public sealed class MemberSeatsTests
{
    private static readonly DateOnly Elected = new(2026, 1, 27),
        Died = new(2026, 10, 6);
    private static readonly BodyMember Seat = new(
        ATree.Id(6),
        "cell-committee",
        ATree.Person(900),
        "Lò Văn Mẫu",
        Elected
    );

    private static MemberFacts FactsOf(BodyMember seat, int cell)
    {
        var record = new MemberRecord(
            seat.Person,
            seat.Name,
            new(1976, 9, 17),
            "male",
            "kinh",
            MemberStates.Official,
            ATree.Id(cell)
        );
        var history = new MemberRow(record, Elected, null, Instant.StartOf(Elected), "import");
        return new MemberFacts(
            ATree.Directory(bodies: [seat]),
            new(Rules.ShippedRules.Book, null, Died),
            Died,
            Instant.StartOf(Died),
            [history],
            null,
            "act 1"
        );
    }

    [Theory]
    [InlineData(3, 7, false)]
    [InlineData(3, 9, true)]
    [InlineData(2, 9, false)]
    public void A_move_ends_only_the_seats_in_committees_that_are_left_behind(int committee, int toCell, bool ends)
    {
        var seat = Seat with { Organisation = ATree.Id(committee), Body = Bodies.FullCommittee };
        var movedOn = new DateOnly(2026, 9, 1);
        var move = new MoveMember(seat.Person, ATree.Id(toCell), movedOn, new("12-GGT", movedOn));

        var decision = MemberActs.Decide(move, FactsOf(seat, cell: 6));

        decision.Refusal.ShouldBeNull();
        decision.Seats.Contains(seat.EndedBefore(movedOn)).ShouldBe(ends);
    }

    [Theory]
    [InlineData(7, false)]
    [InlineData(9, true)]
    public void A_move_out_of_a_committee_ends_its_secretarys_post_until_it_is_undone(int toCell, bool ends)
    {
        var facts = FactsOf(Seat with { Person = ATree.Person(104) }, cell: 6);
        var post = facts.Directory.AllPostsOf(ATree.Person(104)).Single();
        var movedOn = new DateOnly(2026, 9, 1);

        var moved = MemberActs.Decide(
            new MoveMember(post.Person, ATree.Id(toCell), movedOn, new("12-GGT", movedOn)),
            facts
        );
        var undone = MemberActs.Decide(
            new AmendMember(post.Person, MemberEvent.Move, From: null, "Nhầm người"),
            facts with
            {
                Directory = facts.Directory.Replacing([], moved.Posts),
                History = [.. facts.History, .. moved.Added],
            }
        );

        moved.Posts.ShouldBe(ends ? [post.EndedBefore(movedOn)] : []);
        undone.Posts.ShouldBe(ends ? [post] : []);
    }

    [Theory]
    [InlineData(6)]
    [InlineData(7)]
    public void A_seat_ends_when_its_holder_dies_in_any_cell(int cell)
    {
        var decision = MemberActs.Decide(new EndMember(Seat.Person, MemberStates.Deceased, Died), FactsOf(Seat, cell));

        decision.Refusal.ShouldBeNull();
        decision.Seats.ShouldBe([Seat.EndedBefore(Died)]);
    }

    [Fact]
    public void A_seat_ends_when_the_cell_is_dissolved()
    {
        var lastDay = new DateOnly(2026, 3, 9);
        var tree = ATree.Directory(bodies: [Seat]);

        var merged = tree.Replacing(
            [tree.Get(Seat.Organisation) with { Dissolved = lastDay, Successor = ATree.Id(7) }],
            []
        );

        merged.SeatsOf(Seat.Person, lastDay).ShouldBe([Seat]);
        merged.SeatsOf(Seat.Person, lastDay.AddDays(1)).ShouldBeEmpty();
    }
}
