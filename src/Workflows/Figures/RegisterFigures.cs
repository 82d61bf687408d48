using System.Collections.Frozen;
using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>All figures that come from the register alone, for any unit and any period.</summary>
/// <param name="Profiles">the profiles that cells have entered</param>
public sealed record RegisterFigures(
    MemberBook Members,
    OrganisationDirectory Tree,
    IReadOnlyDictionary<OrganisationId, CellProfile> Profiles
)
{
    /// <summary>The minimum number of full members in a cell; 0: no minimum is set.</summary>
    public int LeastOfficials { get; init; }

    /// <summary>How many seats the congress of an organisation has set for its committee.</summary>
    public IReadOnlyDictionary<OrganisationId, int> Seats { get; init; } = FrozenDictionary<OrganisationId, int>.Empty;

    public Dictionary<string, FigureNumber> Count(OrganisationId unit, FigurePeriod period) =>
        Count(unit, period, CountsOf(unit, period));

    /// <summary>Counts the members of a unit and their changes in a period.</summary>
    public MemberCounts CountsOf(OrganisationId unit, FigurePeriod period) =>
        MemberCounts.Count(Members, period, 1, (cell, day) => Tree.IsWithin(cell, unit, day) ? 0 : -1)[0];

    /// <param name="counts">the unit's member counts, if the caller already has them</param>
    public Dictionary<string, FigureNumber> Count(OrganisationId unit, FigurePeriod period, MemberCounts counts)
    {
        // Before the register began, its members are unknown. Its organisations are unknown too, because most have no
        // start date.
        var firstKnownDay = FirstKnownDay(unit, period);
        var knowsTree = Tree.Find(unit)?.Exists(period.Last) == true && !(firstKnownDay > period.Last);
        var figures = knowsTree ? TreeCounts.Count(unit, Tree, period.Last, Profiles) : [];
        var isKnown = firstKnownDay <= period.Last;
        figures[Figure.Members] = isKnown ? new(counts.Members) : FigureNumber.Unknown;
        figures[Figure.Admitted] = FigureNumber.FromEvents(counts.Admitted, period, firstKnownDay);
        figures[Figure.AdmittedDecided] = FigureNumber.FromEvents(counts.AdmittedDecided, period, firstKnownDay);
        figures[Figure.StruckOff] = FigureNumber.FromEvents(counts.StruckOff, period, firstKnownDay);
        if (LeastOfficials > 0 && isKnown && figures.TryGetValue(Figure.Cells, out var cells))
            figures[Figure.SmallCells] = new(SmallCells(unit, period).Count(), cells.N);
        if (Seats.Count > 0 && Tree.WithinAt(unit, period.Last).Any(Seats.ContainsKey))
            figures[Figure.VacantSeats] = new(Vacancies(unit, period.Last).Count());
        return figures;
    }

    /// <summary>Whether the register knows the members of a unit in a period, or in some of its days.</summary>
    public bool IsKnown(OrganisationId unit, FigurePeriod period) => FirstKnownDay(unit, period) <= period.Last;

    /// <summary>The first day on which the register knows members of a unit; null: it knows none.</summary>
    public DateOnly? FirstKnownDay(OrganisationId unit, FigurePeriod period) =>
        Members.FirstKnownDay(Tree.WithinAt(unit, period.Last));

    /// <summary>A note that the data is partial. Null unless the register began within the period.</summary>
    public Text? PartialNote(OrganisationId unit, FigurePeriod period) =>
        FirstKnownDay(unit, period) is { } day && day > period.First && day <= period.Last
            ? new(
                $"{FigureNumber.Partial.Vi}: sổ đảng viên có từ {day.Print()}",
                $"{FigureNumber.Partial.En}: the register begins on {day.Print()}"
            )
            : null;

    /// <summary>The people that a figure counts; empty where it counts none.</summary>
    public IEnumerable<(CountedMember Who, DateOnly Day)> People(
        string figure,
        OrganisationId unit,
        FigurePeriod period
    ) =>
        figure switch
        {
            Figure.Members => Members
                .On(period.Last)
                .Where(member => Tree.IsWithin(member.Cell, unit, period.Last))
                .Select(member => (member, period.Last)),
            Figure.Admitted => Moves(unit, period, MemberMoves.Admitted),
            Figure.StruckOff => Moves(unit, period, MemberMoves.StruckOff, MemberMoves.StruckOffProbationary),
            Figure.AdmittedDecided => Members
                .Decided(period)
                .Where(decision => Tree.IsWithin(decision.Who.Cell, unit, decision.Day)),
            _ => [],
        };

    /// <summary>The organisations that a figure counts; empty where it counts none.</summary>
    public IEnumerable<OrganisationId> Organisations(string figure, OrganisationId unit, FigurePeriod period) =>
        figure switch
        {
            Figure.SmallCells => SmallCells(unit, period),
            Figure.VacantSeats => Vacancies(unit, period.Last).Select(vacancy => vacancy.Organisation),
            _ => TreeCounts
                .Within(unit, Tree, period.Last)
                .Where(organisation =>
                    TreeCounts.CountedIn(organisation, unit, Tree, period.Last, Profiles).Contains(figure)
                )
                .Select(organisation => organisation.Id),
        };

    /// <summary>Returns the villages from the cells' profiles.</summary>
    public IEnumerable<(OrganisationId Cell, Village Village)> Villages(OrganisationId unit, DateOnly day)
    {
        foreach (var cell in TreeCounts.Within(unit, Tree, day))
        foreach (var village in Profiles.GetValueOrDefault(cell.Id)?.Villages ?? [])
            yield return (cell.Id, village);
    }

    /// <summary>
    /// Returns the organisations whose committee has fewer members than their congress decided, with the vacant seats. Includes the unit
    /// itself.
    /// </summary>
    public IEnumerable<(OrganisationId Organisation, int Seats, int Vacant)> Vacancies(
        OrganisationId unit,
        DateOnly day
    )
    {
        foreach (var organisation in Tree.WithinAt(unit, day))
            if (
                Seats.TryGetValue(organisation, out var seats)
                && seats - Tree.Committee(organisation, day).Length is > 0 and var vacant
            )
                yield return (organisation, seats, vacant);
    }

    /// <summary>
    /// Returns the cells with at most one full member above the minimum. Cells without any members are unknown and are left out.
    /// </summary>
    private IEnumerable<OrganisationId> SmallCells(OrganisationId unit, FigurePeriod period)
    {
        var within = TreeCounts
            .Within(unit, Tree, period.Last)
            .Where(organisation => OrganisationTypes.IsCell(Tree.TypeAt(organisation.Id, period.Last)))
            .Select(organisation => organisation.Id)
            .ToHashSet();
        return Members
            .ForPeriod(period)
            .Cells.Where(cell => cell.Members - cell.Probationary <= LeastOfficials + 1 && within.Contains(cell.Cell))
            .Select(cell => cell.Cell);
    }

    private IEnumerable<(CountedMember Who, DateOnly Day)> Moves(
        OrganisationId unit,
        FigurePeriod period,
        params string[] kinds
    ) =>
        Members
            .ForPeriod(period)
            .Moves.Where(move => kinds.Contains(move.Kind) && Tree.IsWithin(move.Cell, unit, move.Day))
            .Select(move => (move.Who, move.Day));
}
