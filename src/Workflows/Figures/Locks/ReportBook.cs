using System.Collections.Frozen;
using Procedures.Figures.Forms;
using Procedures.Organisations;

namespace Procedures.Figures.Locks;

/// <summary>The figures that organisations have locked or entered by hand for a period.</summary>
/// <param name="Locked">the figures of each organisation that has locked</param>
/// <param name="Typed">the numbers entered by hand because they cannot be counted, by organisation</param>
/// <param name="Closed">each organisation's number of members at the close of the previous period</param>
public sealed record ReportedFacts(
    IReadOnlyDictionary<OrganisationId, IReadOnlyDictionary<string, FigureNumber>> Locked,
    ILookup<OrganisationId, FigureEntry> Typed,
    IReadOnlyDictionary<OrganisationId, long> Closed
) { }

/// <summary>
/// The figures that organisations report for a period. Locked figures do not change, whatever is entered later. The figures of the
/// organisation above are the register's own count, corrected by the differences in the reports below. So the total is always the sum of
/// the reports.
/// </summary>
public sealed class ReportBook(PeriodBook register, ReportedFacts facts)
{
    private readonly Dictionary<OrganisationId, IReadOnlyDictionary<string, FigureNumber>> reported = [];
    private readonly Dictionary<OrganisationId, bool> differing = [];
    private readonly ILookup<OrganisationId, OrganisationId> merged = FindMergedUnits(register, facts);

    public PeriodBook Register => register;

    public bool IsLocked(OrganisationId unit) => facts.Locked.ContainsKey(unit);

    /// <summary>The organisations that have locked.</summary>
    public IEnumerable<OrganisationId> Locked => facts.Locked.Keys;

    /// <summary>Returns the organisations that locked and were then merged into this one. When this one locks, it reports for them.</summary>
    public IEnumerable<OrganisationId> MergedInto(OrganisationId unit) =>
        IsLocked(unit)
            ? []
            : facts.Locked.Keys.Where(organisation =>
                register.Tree.Find(organisation) is { Successor: not null } ended
                && !ended.Exists(register.On)
                && FinalSuccessorOf(ended, register.Tree) == unit
            );

    private static OrganisationId FinalSuccessorOf(Organisation ended, OrganisationDirectory tree)
    {
        var last = ended;
        while (last.Successor is { } next && tree.Find(next) is { } found)
            last = found;
        return last.Id;
    }

    public IEnumerable<OrganisationId> Below(OrganisationId unit) =>
        ReportingUnits.Below(unit, register.Tree, register.On);

    /// <summary>The figures of an organisation: as it has locked them, else as they would be locked now.</summary>
    public IReadOnlyDictionary<string, FigureNumber> GetFigures(OrganisationId unit) =>
        facts.Locked.TryGetValue(unit, out var locked) ? locked
        : reported.TryGetValue(unit, out var known) ? known
        : reported[unit] = Compute(unit);

    /// <summary>
    /// Returns by how much today's count exceeds the locked figure. Null if it is not locked, has not changed, or was entered by hand.
    /// </summary>
    public long? ChangeSinceLocking(OrganisationId unit, string figure) =>
        figure != MovementForm.Opening
        && facts.Locked.TryGetValue(unit, out var locked)
        && locked.GetValueOrDefault(figure).N is { } lockedCount
        && !facts.Typed[unit].Any(entry => entry.Figure == figure)
        && register.Count(unit).TryGetValue(figure, out var now)
        && now.IsKnown
        && now.N != lockedCount
            ? now.N - lockedCount
            : null;

    /// <summary>Returns the entry of a number that was entered by hand, with its source.</summary>
    public FigureEntry? FindManualEntry(OrganisationId unit, string figure) =>
        facts.Typed[unit].LastOrDefault(entry => entry.Figure == figure);

    private Dictionary<string, FigureNumber> Compute(OrganisationId unit)
    {
        var counted = register.Count(unit);
        var figures = counted.ToDictionary(pair => pair.Key, pair => pair.Value.Number, StringComparer.Ordinal);
        OrganisationId[] below = [.. Below(unit).Concat(merged[unit]).Where(MayDifferFromRegister)];
        var unitsBelow = Below(unit).Count();
        foreach (
            var figure in below
                .SelectMany(organisation => GetFigures(organisation).Keys)
                .Distinct()
                .Where(figure => IsSumOfUnitsBelow(figure, counted))
                .ToArray()
        )
        {
            // a figure that appears only when it counts somebody is zero if it is missing
            var ownCount = counted.TryGetValue(figure, out var found)
                ? found
                : new(0, null, counted[Figure.Members].IsKnown);
            var reportsBelow = below
                .Select(organisation =>
                    (
                        Reported: GetFigures(organisation).GetValueOrDefault(figure),
                        Counted: register.Count(organisation).GetValueOrDefault(figure)
                    )
                )
                .Where(entry => entry.Reported.IsKnown)
                .ToArray();
            // a figure that the register cannot count is still known if every organisation below has reported it
            if (ownCount.IsKnown || reportsBelow.Length > 0 && reportsBelow.Length >= unitsBelow)
                figures[figure] = new(
                    ownCount.N + reportsBelow.Sum(entry => entry.Reported.N!.Value - entry.Counted.N),
                    ownCount.Of + reportsBelow.Sum(entry => (entry.Reported.Of ?? 0) - (entry.Counted.Of ?? 0))
                );
        }
        foreach (var entry in facts.Typed[unit])
        {
            figures[entry.Figure] = new(entry.Number, figures.GetValueOrDefault(entry.Figure).Of);
            // a count by hand includes the members about whom the register knows nothing
            if (DetailGroup.FindUnknownFigure(entry.Figure) is { } unknown)
                figures[unknown] = new(0);
        }
        if (facts.Closed.TryGetValue(unit, out var closed))
            figures[MovementForm.Opening] = new(closed);
        // if increases or decreases were entered by hand, they must add up without an adjustment
        if (
            !facts.Typed[unit].Any(entry => MovementForm.IsPartOfBalance(entry.Figure))
            && MovementBalance.Build(figures).Off is not (null or 0) and var difference
        )
            figures[MovementForm.Adjusted] = new(difference);
        return figures;
    }

    /// <summary>
    /// Checks whether a figure is the sum of the same figure in the organisations below. Moves within the province are not, because some
    /// are between those organisations. The board's own figures are counted separately.
    /// </summary>
    private static bool IsSumOfUnitsBelow(string figure, IReadOnlyDictionary<string, CountedFigure> counted) =>
        !MovementForm.IsMoveWithinProvince(figure)
        && figure != MovementForm.Adjusted
        && (counted.ContainsKey(figure) || Figure.Find(figure) is null);

    /// <summary>Checks whether an organisation's report may differ from what the register counts today.</summary>
    private bool MayDifferFromRegister(OrganisationId unit) =>
        differing.TryGetValue(unit, out var known)
            ? known
            : differing[unit] =
                IsLocked(unit)
                || facts.Typed[unit].Any()
                || facts.Closed.ContainsKey(unit)
                || merged[unit].Any()
                || Below(unit).Any(MayDifferFromRegister);

    /// <summary>
    /// Finds organisations that were merged with effect before the period's end, after both sides had locked. The organisation above adds
    /// up both reports.
    /// </summary>
    private static ILookup<OrganisationId, OrganisationId> FindMergedUnits(PeriodBook register, ReportedFacts facts)
    {
        var tree = register.Tree;
        var on = register.On;
        return facts
            .Locked.Keys.Where(unit => tree.Find(unit) is not null && !ReportingUnits.IsReportingUnit(unit, tree, on))
            .Select(unit => (Unit: unit, Into: FindLockedSuccessor(unit)))
            .Where(entry => entry.Into is not null)
            .ToLookup(
                entry =>
                    tree.AncestorsAt(entry.Into!.Value, on)
                        .FirstOrDefault(above => ReportingUnits.IsReportingUnit(above, tree, on)),
                entry => entry.Unit
            );

        OrganisationId? FindLockedSuccessor(OrganisationId unit)
        {
            for (
                var next = tree.Get(unit).Successor;
                next is { } organisation && tree.Find(organisation) is { } found;
                next = found.Successor
            )
                if (facts.Locked.ContainsKey(organisation))
                    return organisation;
            return null;
        }
    }
}
