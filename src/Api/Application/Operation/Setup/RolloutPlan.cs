using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>What a change does to one group.</summary>
internal sealed record GroupChange(Topic Group, OrganisationId[] Units, bool LaterUnits, UnitSwitch To);

/// <summary>
/// Works out the rollout and the start dates after a change. The preview and the command use the same plan.
/// </summary>
internal sealed class RolloutPlan
{
    private readonly ReferenceData before;
    private readonly DateOnly today;
    private readonly bool fromNextPeriod;
    private readonly bool opensAtOnce;
    private readonly OrganisationId[] allUnits;
    private readonly List<GroupChange> moves = [];
    private readonly Dictionary<string, FirstDay?> changedFirstDays = [];
    private readonly Dictionary<string, FirstDay> joining = [];
    private RolloutSwitches switchboard;
    private ImmutableDictionary<string, FirstDay> firstDays;

    /// <param name="change">it has passed its check</param>
    public RolloutPlan(RolloutChange change, ReferenceData before, DateOnly today)
    {
        this.before = before;
        this.today = today;
        fromNextPeriod = change.FromNextPeriod;
        opensAtOnce = change.OpensAtOnce;
        switchboard = before.Switchboard;
        firstDays = before.FirstDays;
        allUnits = RolloutSwitches.UnitsOn(today, before.Directory);
        foreach (var move in MovesOf(change))
            Apply(move);
    }

    /// <summary>The requested changes, without those that have no effect.</summary>
    public IReadOnlyList<GroupChange> Moves => moves;

    /// <summary>
    /// The start dates that change, by procedure. Null: the procedure no longer opens cases automatically.
    /// </summary>
    public IReadOnlyDictionary<string, FirstDay?> ChangedFirstDays => changedFirstDays;

    /// <summary>By procedure, the start date for only those units that this change switches on.</summary>
    public IReadOnlyDictionary<string, FirstDay> Joining => joining;

    public ProcedureUse After => new(switchboard, firstDays, before.Definitions, before.Directory);

    /// <summary>The groups that have a procedure, in the order in which lists show them.</summary>
    public static IEnumerable<Topic> GroupsOf(DefinitionCatalogue definitions) =>
        Topic.All.Intersect(definitions.PublishedOrSwitchedOff.Select(definition => definition.Topic));

    private IEnumerable<GroupChange> MovesOf(RolloutChange change)
    {
        var cellsByGroup = change.Cells!.ToLookup(cell => cell.Group);
        var groupsWithProcedures = GroupsOf(before.Definitions).ToHashSet();
        foreach (var group in Topic.All)
        {
            RolloutCell[] cells = [.. cellsByGroup[group.Id]];
            var laterUnits = cells.Any(cell => cell.Units is null || cell.LaterUnits);
            OrganisationId[] chosen =
            [
                .. allUnits.Where(unit => cells.Any(cell => cell.Units?.Contains(unit.Value) != false)),
            ];
            if (cells.Length > 0)
                yield return new(group, chosen, laterUnits, change.ToUnitSwitch(today));
            if (change.RestOff && groupsWithProcedures.Contains(group))
                yield return new(group, [.. allUnits.Except(chosen)], !laterUnits, UnitSwitch.Off);
        }
    }

    private void Apply(GroupChange move)
    {
        var switches = switchboard.Get(move.Group);
        var changesDefault = move.LaterUnits && switches.Usual.AsOf(today) != move.To;
        var hasChanged = changesDefault || move.Units.Any(unit => switches.Get(unit).AsOf(today) != move.To);
        foreach (var definition in before.Definitions.Published.Where(definition => definition.Topic == move.Group))
            hasChanged |= MoveFirstDay(definition, move);
        if (!hasChanged)
            return;

        if (changesDefault)
            switches = switches.WithUsual(move.To, allUnits);
        switchboard = switchboard.With(move.Group, switches.With(move.Units, move.To));
        moves.Add(move);
    }

    /// <returns>whether the procedure's start dates have changed</returns>
    private bool MoveFirstDay(Definition definition, GroupChange move)
    {
        var old = firstDays.GetValueOrDefault(definition.Id);
        OrganisationId[] units = [.. move.Units.Where(unit => !IsAlreadyOpening(unit))];
        if (units.Length == 0)
            return false;

        var moved = old?.Without(units, before.Directory, today);
        if (move.To.IsOn)
        {
            joining[definition.Id] = FirstDayOf(units, move);
            moved = joining[definition.Id].CombineWith(moved);
        }
        if (JsonSerializer.Serialize(moved) == JsonSerializer.Serialize(old))
            return false;
        changedFirstDays[definition.Id] = moved;
        firstDays = moved is null ? firstDays.Remove(definition.Id) : firstDays.SetItem(definition.Id, moved);
        return true;

        // A unit that already opens these cases keeps its start date, and so keeps the running period.
        bool IsAlreadyOpening(OrganisationId unit) =>
            move.To == UnitSwitch.On
            && before.InUse.IsInUse(definition.Id, unit, today)
            && old?.Opens(unit, period: null, before.Directory, today) == true;
    }

    private FirstDay FirstDayOf(OrganisationId[] units, GroupChange move)
    {
        var firstDay = new FirstDay(move.To.From ?? today)
        {
            FromNextPeriod = fromNextPeriod,
            OpensEarlierPlans = opensAtOnce,
        };
        // A list of pilot units cannot include units that are founded later, and the province in that list would mean
        // all units. In both cases, list the exceptions instead.
        return move.LaterUnits || units.Contains(before.Directory.Root)
            ? firstDay with
            {
                Except = [.. allUnits.Except(units)],
            }
            : firstDay with
            {
                Pilots = units,
            };
    }
}
