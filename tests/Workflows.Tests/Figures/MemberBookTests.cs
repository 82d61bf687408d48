using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Who is counted on a day, who came and who went.</summary>
public sealed class MemberBookTests
{
    private static readonly OrganisationId Cell = new(1),
        Other = new(2);
    private static readonly DateOnly FirstList = new(2026, 12, 17);

    private static MemberRecord Member(
        int person,
        string state,
        DateOnly? joined = null,
        OrganisationId? cell = null
    ) => new(new(person), $"Hồ Văn Mẫu {person}", new(1980, 5, 1), "male", "kinh", state, cell ?? Cell, joined);

    private static MemberRow Row(MemberRecord record, DateOnly from, DateOnly? to = null, DateOnly? recorded = null) =>
        new(record, from, to, Instant.StartOf(recorded ?? from), "import");

    private static MemberBook Book(params IEnumerable<MemberRow> rows) =>
        MemberBook.From(
            rows.GroupBy(row => row.Person)
                .SelectMany(person => CountedMember.ListFromHistory([.. person], new Instant(long.MaxValue)))
        );

    private static readonly MemberRow Old = Row(Member(1, MemberStates.Official, new(1999, 9, 2)), FirstList);

    private static (string, DateOnly)[] Moves(MemberBook book, FigurePeriod period) =>
        [.. book.Moves(period).Select(move => (move.Kind, move.Day)).Order()];

    [Fact]
    public void Members_of_the_first_import_count_as_no_movement()
    {
        var book = Book(Old);
        book.On(new(2026, 12, 31)).Count().ShouldBe(1);
        book.On(new(2026, 12, 16)).ShouldBeEmpty();
        book.Moves(FigurePeriod.Year(2026)).ShouldBeEmpty();
        book.FirstKnownDay([Cell, Other]).ShouldBe(FirstList);
        book.FirstKnownDay([Other]).ShouldBeNull();
    }

    [Fact]
    public void A_new_full_member_in_a_later_import_counts_as_an_arrival()
    {
        var book = Book(Old, Row(Member(2, MemberStates.Official, new(2010, 1, 5)), new(2027, 6, 30)));
        Moves(book, FigurePeriod.HalfYear(2027, 1)).ShouldBe([(MemberMoves.Arrived, new(2027, 6, 30))]);
    }

    [Fact]
    public void A_probationary_member_in_a_later_import_counts_as_admitted_on_the_ceremony_date()
    {
        var joined = new DateOnly(2026, 11, 19);
        var book = Book(Old, Row(Member(2, MemberStates.Probationary, joined), joined, recorded: new(2027, 6, 30)));
        Moves(book, FigurePeriod.Year(2026)).ShouldBe([(MemberMoves.Admitted, joined)]);
        book.On(new(2026, 12, 31)).Count().ShouldBe(2);
        book.Moves(FigurePeriod.HalfYear(2027, 1)).ShouldBeEmpty();
    }

    [Fact]
    public void A_ceremony_of_which_the_year_alone_is_known_counts_in_the_year_and_in_none_of_its_halves()
    {
        var book = Book(
            Old,
            Row(
                Member(2, MemberStates.Probationary, new(2027, 1, 1)) with
                {
                    JoinKnown = KnownPart.Year,
                },
                new(2027, 1, 1)
            )
        );
        book.Moves(FigurePeriod.Year(2027)).Length.ShouldBe(1);
        book.Moves(FigurePeriod.HalfYear(2027, 1)).ShouldBeEmpty();
        book.Moves(FigurePeriod.HalfYear(2027, 2)).ShouldBeEmpty();
    }

    [Fact]
    public void A_struck_off_member_returns_as_restored_or_as_readmitted()
    {
        var joined = new DateOnly(1999, 9, 2);
        MemberRow[] gone = [Old, Row(Member(1, MemberStates.StruckOff, joined), new(2027, 2, 1))];
        var restored = Book([.. gone, Row(Member(1, MemberStates.Official, joined), new(2027, 5, 1))]);
        Moves(restored, FigurePeriod.HalfYear(2027, 1))
            .ShouldBe([(MemberMoves.Restored, new(2027, 5, 1)), (MemberMoves.StruckOff, new(2027, 2, 1))]);
        restored.On(new(2027, 6, 1)).Single().Readmitted.ShouldBeFalse();
        var anew = Book([.. gone, Row(Member(1, MemberStates.Probationary, new(2030, 3, 3)), new(2030, 3, 3))]);
        Moves(anew, FigurePeriod.Year(2030)).ShouldBe([(MemberMoves.Admitted, new(2030, 3, 3))]);
        anew.On(new(2030, 6, 1)).Single().Readmitted.ShouldBeTrue();
    }

    [Fact]
    public void A_member_who_changes_cell_is_counted_once_on_each_day()
    {
        var book = Book(Old, Row(Member(1, MemberStates.Official, new(1999, 9, 2), Other), new(2027, 3, 1)));
        book.On(new(2027, 2, 28)).Single().Cell.ShouldBe(Cell);
        book.On(new(2027, 3, 1)).Single().Cell.ShouldBe(Other);
        var move = book.Moves(FigurePeriod.Year(2027)).ShouldHaveSingleItem();
        (move.Kind, move.From, move.To).ShouldBe((MemberMoves.Moved, Cell, Other));
    }

    [Fact]
    public void Members_who_leave_the_province_or_die_are_no_longer_counted()
    {
        var book = Book(
            Old,
            Row(Member(1, MemberStates.Elsewhere, new(1999, 9, 2)), new(2027, 3, 1)),
            Row(Member(2, MemberStates.Official, new(1970, 1, 1)), FirstList),
            Row(Member(2, MemberStates.Deceased, new(1970, 1, 1)), new(2027, 4, 1))
        );
        Moves(book, FigurePeriod.Year(2027))
            .ShouldBe([(MemberMoves.Deceased, new(2027, 4, 1)), (MemberMoves.Departed, new(2027, 3, 1))]);
        book.On(new(2027, 4, 1)).ShouldBeEmpty();
    }

    [Fact]
    public void A_correction_applies_to_past_dates_and_temporary_members_are_not_counted()
    {
        var corrected = Row(
            Member(1, MemberStates.Official, new(1999, 9, 2), Other),
            FirstList,
            recorded: new(2027, 7, 1)
        );
        Book(Old, corrected).On(new(2026, 12, 31)).Single().Cell.ShouldBe(Other);
        Book(Row(Member(3, MemberStates.Official) with { TemporaryHere = true }, FirstList))
            .On(new(2027, 1, 1))
            .ShouldBeEmpty();
    }

    [Fact]
    public void Changed_histories_replace_the_old_ones_in_a_copy_of_the_book()
    {
        MemberRow[] rows =
        [
            .. Enumerable
                .Range(1, 5_000)
                .Select(person => Row(Member(person, MemberStates.Official, new(2000, 1, 1)), FirstList)),
        ];
        var book = Book(rows);
        // a few changes are kept as an overlay, and many rebuild the book
        foreach (var count in new[] { 1, 3_000 })
        {
            PersonId[] people = [.. Enumerable.Range(1, count).Select(person => new PersonId(person))];
            var changed = book.WithHistories(
                people,
                people.SelectMany(person =>
                    CountedMember.ListFromHistory(
                        [rows[person.Value - 1], Row(Member(person.Value, MemberStates.Left), new(2027, 1, 1))],
                        new Instant(long.MaxValue)
                    )
                )
            );
            changed.On(new(2027, 1, 1)).Count().ShouldBe(5_000 - count);
            changed.On(FirstList).Count().ShouldBe(5_000);
            changed.Moves(FigurePeriod.Year(2027)).Length.ShouldBe(count);
        }
        book.On(new(2027, 1, 1)).Count().ShouldBe(5_000);
    }

    [Fact]
    public void Age_is_counted_in_full_years_or_from_the_birth_year_alone()
    {
        CountedMember Born(DateOnly day, KnownPart known) =>
            CountedMember
                .ListFromHistory(
                    [Row(Member(1, MemberStates.Official) with { BirthDate = day, BirthKnown = known }, FirstList)],
                    new Instant(long.MaxValue)
                )
                .Single();
        Born(new(1976, 12, 31), KnownPart.Day).AgeOn(new(2026, 12, 31)).ShouldBe(50);
        Born(new(1977, 1, 1), KnownPart.Day).AgeOn(new(2026, 12, 31)).ShouldBe(49);
        Born(new(1976, 1, 1), KnownPart.Year).AgeOn(new(2026, 6, 30)).ShouldBe(50);
    }
}
