using Procedures.Figures;
using Procedures.Organisations;
using Procedures.Workflows.Tests.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Each figure agrees with the list behind it.</summary>
public sealed class RegisterFiguresTests
{
    private static readonly FigurePeriod Year = FigurePeriod.Year(2026);
    private static readonly DateOnly Decided = new(2026, 12, 20),
        Joined = new(2027, 1, 9);
    private static readonly OrganisationId Province = new(1),
        Small = new(6),
        Enough = new(12);

    /// <summary>A cell of four full members and somebody whose admission was decided in December, and one of five.</summary>
    private static RegisterFigures Register()
    {
        var people = Enumerable
            .Range(1, 9)
            .Select(person => new CountedMember(
                new(person),
                new(2025, 12, 1),
                DateOnly.MaxValue,
                MemberStates.Official,
                person <= 4 ? Small : Enough
            )
            {
                JoinDate = new(2000, 1, 1),
            });
        var admitted = new CountedMember(new(10), Joined, DateOnly.MaxValue, MemberStates.Probationary, Small)
        {
            JoinDate = Joined,
            DecisionDate = Decided,
        };
        return new(
            MemberBook.From([.. people, admitted]),
            ATree.Directory(),
            new Dictionary<OrganisationId, CellProfile>()
        )
        {
            LeastOfficials = 3,
        };
    }

    [Fact]
    public void No_cell_is_counted_for_a_year_before_the_register_began()
    {
        Register().Count(Province, FigurePeriod.Year(2025)).ShouldContainKey(Figure.Cells);
        Register().Count(Province, FigurePeriod.Year(2024)).ShouldNotContainKey(Figure.Cells);
    }

    [Fact]
    public void Cells_that_may_soon_be_too_small_to_meet_are_counted_and_named()
    {
        var register = Register();
        foreach (var period in new[] { Year, FigurePeriod.Year(2027) })
        {
            register.Count(Province, period)[Figure.SmallCells].N.ShouldBe(1, "a probationer does not help");
            register.Organisations(Figure.SmallCells, Province, period).ShouldBe([Small]);
        }
        register.Count(new(11), Year)[Figure.SmallCells].N.ShouldBe(0);
        (register with { LeastOfficials = 0 }).Count(Province, Year).ShouldNotContainKey(Figure.SmallCells);
    }

    [Fact]
    public void Admissions_are_counted_separately_by_ceremony_and_by_decision()
    {
        var register = Register();
        var next = FigurePeriod.Year(2027);
        (
            register.Count(Province, Year)[Figure.AdmittedDecided].N,
            register.Count(Province, Year)[Figure.Admitted].N
        ).ShouldBe((1, 0));
        (
            register.Count(Province, next)[Figure.AdmittedDecided].N,
            register.Count(Province, next)[Figure.Admitted].N
        ).ShouldBe((0, 1));
        register
            .People(Figure.AdmittedDecided, Province, Year)
            .Single()
            .ShouldSatisfyAllConditions(
                admitted => admitted.Who.Person.Value.ShouldBe(10),
                admitted => admitted.Day.ShouldBe(Decided)
            );
    }

    [Fact]
    public void The_list_of_organisations_is_as_long_as_its_figure()
    {
        var register = Register();
        var figures = Register().Count(Province, Year);
        foreach (var figure in new[] { Figure.Committees, Figure.Grassroots, Figure.Cells })
            register.Organisations(figure, Province, Year).Count().ShouldBe((int)figures[figure].N!, figure);
    }
}
