using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>Sorts the units into the columns of the rollout table, and names each column.</summary>
internal sealed class RolloutColumns(
    ReferenceData current,
    RolloutGroupView[] groups,
    DateOnly today,
    Language language
)
{
    /// <summary>
    /// Returns the province's own column, then the units that are to be shown separately, then the others with the
    /// smallest column first.
    /// </summary>
    /// <param name="units">the province's own offices come first</param>
    public RolloutColumnView[] Build(IReadOnlyList<RolloutUnit> units, IReadOnlyCollection<int> separateUnits)
    {
        var unitsByIsSeparate = units.Skip(1).ToLookup(unit => separateUnits.Contains(unit.Id));
        var others = GroupIntoColumns(unitsByIsSeparate[false]).OrderBy(column => column.Units.Count).ToList();
        if (others.FindLastIndex(HasDefaultSwitches) is >= 0 and var defaultIndex)
            others[defaultIndex] = AsDefaultColumn(
                others[defaultIndex],
                isAll: others[defaultIndex].Units.Count == units.Count - 1
            );
        return [.. GroupIntoColumns([units[0]]), .. GroupIntoColumns(unitsByIsSeparate[true]), .. others];
    }

    private IEnumerable<RolloutColumnView> GroupIntoColumns(IEnumerable<RolloutUnit> units) =>
        from unit in units
        let cells = groups.Select(@group => CellOf(@group, new OrganisationId(unit.Id))).ToArray()
        group (Unit: unit, Cells: cells) by string.Join(' ', cells.AsEnumerable()) into alike
        let first = alike.First()
        select new RolloutColumnView(
            NameOf(first.Unit, others: alike.Count() - 1),
            [.. alike.Select(member => member.Unit.Id)],
            LaterUnits: false,
            first.Cells
        );

    private RolloutCellView CellOf(RolloutGroupView group, OrganisationId unit)
    {
        var unitSwitch = SwitchesOf(group).Get(unit).AsOf(today);
        if (!unitSwitch.IsOn)
            return new(group.Id, RolloutStates.Off, From: null, LacksFirstDay: false);
        var automaticProcedures = group.Procedures.Where(procedure =>
            procedure is { OpensByItself: true, AwaitsOrder: false }
        );
        var lacksFirstDay = automaticProcedures.Any(procedure =>
            !current.InUse.FirstDayHasCome(procedure.Id, unit, unitSwitch.From ?? today)
        );
        return new(
            group.Id,
            unitSwitch.From is null ? RolloutStates.On : RolloutStates.From,
            unitSwitch.From,
            lacksFirstDay
        );
    }

    /// <summary>Whether the column has the switches that a newly founded unit gets.</summary>
    private bool HasDefaultSwitches(RolloutColumnView column) =>
        groups
            .Select(SwitchesOf)
            .All(switches => switches.Get(new(column.Units[0])).AsOf(today) == switches.Usual.AsOf(today));

    private RolloutColumnView AsDefaultColumn(RolloutColumnView column, bool isAll)
    {
        if (column.Units.Count == 1)
            return column with { LaterUnits = true };
        var name = isAll ? new Text("Mọi đơn vị", "All units") : new Text("Các đơn vị còn lại", "Other units");
        return column with { Name = name.In(language), LaterUnits = true };
    }

    private string NameOf(RolloutUnit first, int others) =>
        others == 0
            ? first.Name
            : new Text($"{first.Name} và {others} nơi khác", $"{first.Name} and {others} more").In(language);

    private GroupSwitches SwitchesOf(RolloutGroupView group) => current.Switchboard.Get(Topic.Find(group.Id));
}
