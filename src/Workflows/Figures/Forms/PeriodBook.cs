using System.Collections.Frozen;
using Procedures.Organisations;

namespace Procedures.Figures.Forms;

/// <summary>A count of register records for one line of a form.</summary>
/// <param name="Place">the organisation in which the records were entered</param>
/// <param name="Figure">the id of its line</param>
public readonly record struct NotedFigure(OrganisationId Place, string Figure, long Count);

/// <summary>What a period's forms are counted from.</summary>
/// <param name="On">the day on which states are counted: the period's last day, or today while the period runs</param>
public sealed record PeriodFacts(
    FigurePeriod Period,
    DateOnly On,
    MemberBook Members,
    OrganisationDirectory Tree,
    FormBands Bands
)
{
    /// <summary>The grades that a rating of the reported year may have, best first.</summary>
    public ImmutableArray<(string Id, Text Name)> Grades { get; init; } = [];
    public ImmutableArray<NotedFigure> Noted { get; init; } = [];
    public IReadOnlyDictionary<PersonId, AdmittedPerson> Admissions { get; init; } =
        FrozenDictionary<PersonId, AdmittedPerson>.Empty;
}

/// <summary>
/// Computes the figures of a period's forms for any organisation, from today's register, and caches them.
/// </summary>
public sealed class PeriodBook
{
    private readonly PeriodFacts facts;
    private readonly Dictionary<OrganisationId, List<CountedMember>> membersByCell = [];
    private readonly FrozenDictionary<OrganisationId, int> openingCounts;
    private readonly ILookup<OrganisationId, NotedFigure> noted;
    private readonly UnitMoves moves;
    private readonly Dictionary<OrganisationId, IReadOnlyDictionary<string, CountedFigure>> figuresByUnit = [];
    private readonly Dictionary<OrganisationId, DateOnly?> firstDayByCell = [];

    public PeriodBook(PeriodFacts facts)
    {
        this.facts = facts;
        openingCounts = CountOpeningMembers().ToFrozenDictionary();
        noted = facts.Noted.ToLookup(figure => figure.Place);
        moves = UnitMoves.From(facts.Members, facts.Period, facts.Tree);
    }

    public FigurePeriod Period => facts.Period;
    public DateOnly On => facts.On;
    public OrganisationDirectory Tree => facts.Tree;

    /// <summary>Every figure of every form for an organisation and all below it.</summary>
    public IReadOnlyDictionary<string, CountedFigure> Count(OrganisationId unit)
    {
        if (figuresByUnit.TryGetValue(unit, out var known))
            return known;
        var tree = facts.Tree;
        OrganisationId[] within = [.. tree.WithinAt(unit, facts.On)],
            withinAtStart = [.. tree.WithinAt(unit, facts.Period.First.AddDays(-1))];
        var unitFacts = new UnitFacts(
            unit,
            facts.Period,
            facts.On,
            facts.Bands,
            [.. facts.Grades.Select(grade => grade.Id)]
        )
        {
            Members = MembersOf(within),
            Opening = withinAtStart.Sum(organisation => openingCounts.GetValueOrDefault(organisation)),
            Begins = facts.Members.FirstKnownDay(within.Union(withinAtStart)),
            Moves = moves,
            Organisations =
            [
                .. within
                    .Select(tree.Get)
                    .Where(organisation => organisation.Exists(facts.On))
                    .Select(organisation =>
                        (
                            organisation,
                            tree.TypeAt(organisation.Id, facts.On),
                            TreeCounts.KindOf(organisation, tree, facts.On)
                        )
                    ),
            ],
            GrassrootsAdmitting = moves.AdmittedIn(unit).Select(GrassrootsOf).Distinct().Count(),
            Noted = within
                .SelectMany(organisation => noted[organisation])
                .GroupBy(figure => figure.Figure)
                .ToFrozenDictionary(same => same.Key, same => same.Sum(figure => figure.Count)),
            Admissions = facts.Admissions,
        };
        var tally = new FormTally();
        foreach (var form in ReportForm.All)
            form.Count(unitFacts, tally);
        return figuresByUnit[unit] = tally.ToFigures();
    }

    /// <summary>
    /// Copies only the members that are asked for, so that a commune's form does not copy all members of the province.
    /// </summary>
    private CountedMember[] MembersOf(OrganisationId[] organisations)
    {
        var missing = organisations
            .Where(id => !membersByCell.ContainsKey(id))
            .ToDictionary(id => id, _ => new List<CountedMember>());
        foreach (var member in missing.Count == 0 ? [] : facts.Members.On(facts.On))
            missing.GetValueOrDefault(member.Cell)?.Add(member);
        foreach (var (cell, members) in missing)
            membersByCell[cell] = members;
        return [.. organisations.SelectMany(id => membersByCell[id])];
    }

    /// <summary>
    /// Counts each cell's members at the start of the period. Uses the day before, or the cell's first list if that starts on the first
    /// day.
    /// </summary>
    private Dictionary<OrganisationId, int> CountOpeningMembers()
    {
        var first = facts.Period.First;
        var listed = facts
            .Members.On(first)
            .Where(member => member.From == first && member.JoinDate != first && BeginsOn(member.Cell, first))
            .ToDictionary(member => member.Person, member => member.Cell);
        var counts = new Dictionary<OrganisationId, int>();
        foreach (var member in facts.Members.On(first.AddDays(-1)))
        {
            // the member came from another cell
            listed.Remove(member.Person);
            counts[member.Cell] = counts.GetValueOrDefault(member.Cell) + 1;
        }
        foreach (var cell in listed.Values)
            counts[cell] = counts.GetValueOrDefault(cell) + 1;
        return counts;
    }

    private bool BeginsOn(OrganisationId cell, DateOnly day) =>
        firstDayByCell.TryGetValue(cell, out var known)
            ? known == day
            : (firstDayByCell[cell] = facts.Members.FirstKnownDay([cell])) == day;

    private OrganisationId GrassrootsOf(MemberMove move) =>
        facts
            .Tree.AncestorsAt(move.Cell, move.Day)
            .Prepend(move.Cell)
            .FirstOrDefault(
                organisation => OrganisationTypes.IsGrassroots(facts.Tree.TypeAt(organisation, move.Day)),
                move.Cell
            );
}
