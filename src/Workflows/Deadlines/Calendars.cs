using System.Collections.Concurrent;
using System.Collections.Frozen;
using Procedures.Organisations;

namespace Procedures.Deadlines;

/// <summary>A day that somebody entered to override the calendar files.</summary>
/// <param name="Organisation">the edit applies to this organisation and all below it; null: to the whole province</param>
/// <param name="Row">what the day is; null: the inherited row is removed, and the day follows the Monday-to-Friday week</param>
public sealed record CalendarEdit(OrganisationId? Organisation, DateOnly Day, CalendarRow? Row);

/// <summary>
/// The calendars of a province: the files, the days entered for everybody, and the days entered for an organisation and
/// all below it. The entry nearest to an organisation wins. Immutable: a what-if creates a new instance.
/// </summary>
public sealed class Calendars
{
    private readonly FrozenDictionary<OrganisationId, ImmutableArray<CalendarEdit>> editsByOrganisation;
    private readonly ConcurrentDictionary<string, WorkingCalendar> mergedCache = [];

    /// <exception cref="ArgumentException">Two edits of one organisation and day.</exception>
    public Calendars(WorkingCalendar files, IEnumerable<CalendarEdit> edits)
    {
        Files = files;
        Edits = [.. edits.OrderBy(edit => edit.Day).ThenBy(edit => edit.Organisation?.Value ?? 0)];
        if (Edits.DistinctBy(edit => (edit.Organisation, edit.Day)).Count() != Edits.Length)
            throw new ArgumentException("Each date can be entered only once per organisation.", nameof(edits));
        Province = files.WithEdits([.. Edits.Where(edit => edit.Organisation is null)]);
        editsByOrganisation = Edits
            .Where(edit => edit.Organisation is not null)
            .GroupBy(edit => edit.Organisation!.Value)
            .ToFrozenDictionary(group => group.Key, group => group.ToImmutableArray());
    }

    /// <summary>One calendar for everybody.</summary>
    public static Calendars From(WorkingCalendar calendar) => new(calendar, []);

    /// <summary>The calendar from the shipped files, without edits.</summary>
    public WorkingCalendar Files { get; }

    /// <summary>Every entered day, by day.</summary>
    public ImmutableArray<CalendarEdit> Edits { get; }

    /// <summary>The calendar of the organisations that have no days of their own.</summary>
    public WorkingCalendar Province { get; }

    /// <summary>Returns an organisation's calendar, by its place in the tree on a day. An unknown organisation gets the province's.</summary>
    public WorkingCalendar Get(OrganisationId organisation, OrganisationDirectory tree, DateOnly on)
    {
        if (editsByOrganisation.Count == 0 || tree.Find(organisation) is null)
            return Province;
        var layers = tree.AncestorsAt(organisation, on)
            .Reverse()
            .Append(organisation)
            .Where(editsByOrganisation.ContainsKey)
            .ToArray();
        return layers.Length == 0
            ? Province
            : mergedCache.GetOrAdd(string.Join('/', layers), _ =>
                layers.Aggregate(Province, (calendar, layer) => calendar.WithEdits(editsByOrganisation[layer]))
            );
    }

    /// <summary>Whether the day may be a working day anywhere. False for a weekend or holiday for which no organisation has an entry.</summary>
    public bool IsWorkedAnywhere(DateOnly day) =>
        Province.IsWorkingDay(day) || editsByOrganisation.Values.Any(edits => edits.Any(edit => edit.Day == day));

    /// <summary>Returns a copy with this edit, which replaces any edit of the same organisation and day.</summary>
    public Calendars With(CalendarEdit edit) =>
        new(Files, [.. Edits.Where(other => !Matches(other, edit.Organisation, edit.Day)), edit]);

    /// <summary>Returns a copy without the edit of this organisation and day.</summary>
    public Calendars Without(OrganisationId? organisation, DateOnly day) =>
        new(Files, Edits.Where(other => !Matches(other, organisation, day)));

    /// <summary>Returns the edit of the day for exactly this organisation, not an inherited one.</summary>
    public CalendarEdit? EditOf(OrganisationId? organisation, DateOnly day) =>
        Edits.FirstOrDefault(edit => Matches(edit, organisation, day));

    private static bool Matches(CalendarEdit edit, OrganisationId? organisation, DateOnly day) =>
        edit.Organisation == organisation && edit.Day == day;
}
