using System.Text.Json.Serialization;
using Procedures.Api.Storage.Database;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Rules;

/// <summary>One switch of the switchboard: off, on from a date, or on.</summary>
/// <param name="From">the first day on which it is on; null: it has no start date</param>
public sealed record UnitSwitch(bool IsOn, DateOnly? From = null)
{
    public static readonly UnitSwitch Off = new(IsOn: false);
    public static readonly UnitSwitch On = new(IsOn: true);

    public bool IsOnAt(DateOnly day) => IsOn && !(day < From);

    /// <summary>A switch whose day has come is simply on.</summary>
    public UnitSwitch AsOf(DateOnly today) => IsOnAt(today) ? On : this;
}

/// <summary>The switches of one group of procedures.</summary>
/// <param name="Usual">the switch of every unit that has none of its own, also of units that are founded later</param>
/// <param name="Units">by the unit's id</param>
public sealed record GroupSwitches(UnitSwitch Usual, ImmutableSortedDictionary<int, UnitSwitch> Units)
{
    public static readonly GroupSwitches AllOn = new(UnitSwitch.On, ImmutableSortedDictionary<int, UnitSwitch>.Empty);

    /// <summary>Whether a unit has the group switched on, now or from a date.</summary>
    [JsonIgnore]
    public bool IsOnSomewhere => Usual.IsOn || Units.Values.Any(unit => unit.IsOn);

    public UnitSwitch Get(OrganisationId unit) => Units.GetValueOrDefault(unit.Value, Usual);

    public GroupSwitches With(IEnumerable<OrganisationId> units, UnitSwitch to) =>
        this with
        {
            Units = Units.SetItems(units.Select(unit => KeyValuePair.Create(unit.Value, to))),
        };

    /// <summary>Changes the switch of units that are founded later. The units of today keep theirs.</summary>
    public GroupSwitches WithUsual(UnitSwitch to, IEnumerable<OrganisationId> unitsOfToday) =>
        new(to, Units.SetItems(unitsOfToday.Select(unit => KeyValuePair.Create(unit.Value, Get(unit)))));
}

/// <summary>
/// Which unit uses which group of procedures. A unit is an organisation directly below the province, with all below it. The province's own
/// offices are a unit too. A group that nobody has switched is on everywhere.
/// </summary>
/// <param name="Groups">by the id of the <see cref="Topic"/></param>
public sealed record RolloutSwitches(ImmutableSortedDictionary<string, GroupSwitches> Groups)
{
    public static readonly RolloutSwitches Untouched = new(ImmutableSortedDictionary<string, GroupSwitches>.Empty);

    private const string SettingName = "switchboard";
    private static readonly Statement Read = new($"select value from settings where name = '{SettingName}'");

    [JsonIgnore]
    public bool IsUntouched => Groups.IsEmpty;

    public GroupSwitches Get(Topic group) => Groups.GetValueOrDefault(group.Id, GroupSwitches.AllOn);

    public RolloutSwitches With(Topic group, GroupSwitches switches) => new(Groups.SetItem(group.Id, switches));

    /// <summary>The province's own offices come first.</summary>
    public static OrganisationId[] UnitsOn(DateOnly day, OrganisationDirectory directory) =>
        [directory.Root, .. directory.ChildrenAt(directory.Root, day)];

    public static OrganisationId UnitOf(OrganisationId organisation, OrganisationDirectory directory, DateOnly day)
    {
        if (directory.Find(organisation) is null)
            return organisation;
        return directory.AncestorsAt(organisation, day) is [.., var unit, _] ? unit : organisation;
    }

    /// <summary>Finds nothing while the switchboard is untouched.</summary>
    public static Query BuildReadQuery(Action<RolloutSwitches> found) =>
        new(Read.With(), row => found(JsonSerializer.Deserialize<RolloutSwitches>(row.Text(0))!));

    /// <summary>The switchboard is reference data, so the same commit must invalidate the reference data.</summary>
    public Call BuildStoreCall() => SettingStore.BuildSetCall(SettingName, JsonSerializer.Serialize(this));
}
