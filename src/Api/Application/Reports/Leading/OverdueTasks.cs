using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>One person's overdue tasks, the oldest first.</summary>
internal sealed record AssigneeTasks(OverdueAssignee Assignee, IReadOnlyList<OverdueItem> Items)
{
    public PersonId Person => Assignee.Person;

    /// <summary>The person is responsible as the head of a unit. The tasks may be assigned to others.</summary>
    public bool IsHead { get; init; }

    /// <summary>The person with the most tasks comes first. Work in a shared queue counts for each of its assignees.</summary>
    public static AssigneeTasks[] Group(IEnumerable<OverdueItem> items) =>
        [
            .. from item in items
            from assignee in item.Assignees.DistinctBy(assignee => assignee.Person)
            group (assignee, item) by assignee.Person into assigned
            orderby assigned.Count() descending
            let mainPost = assigned.GroupBy(pair => pair.assignee.Role).MaxBy(ofRole => ofRole.Count())!
            select new AssigneeTasks(mainPost.First().assignee, [.. assigned.Select(pair => pair.item)]),
        ];
}

/// <summary>The overdue tasks of one unit, as a line of a summary.</summary>
/// <param name="Days">how many working days the oldest task is overdue</param>
internal sealed record OverdueGroup(OverdueFilter Filter, IReadOnlyList<OverdueItem> Items, int Days)
{
    public AssigneeTasks? MainAssignee => AssigneeTasks.Group(Items).FirstOrDefault();

    public string PlaceName(ViewContext context) =>
        context.Say(Filter.PlaceName(context.Organisation(Filter.Unit).Name));
}

/// <summary>The overdue tasks of a unit and of every unit below it, at one moment.</summary>
internal sealed class OverdueTasks(IEnumerable<OverdueItem> items, ReferenceData referenceData, DateOnly today)
{
    private readonly ByUnit<OverdueItem> byPath = new(items, item => item.UnitPath);

    public int Count(OverdueFilter filter) => Within(filter.Unit).Count(filter.Matches);

    /// <summary>Returns the overdue tasks that a unit is responsible for, without those waiting at a higher level.</summary>
    public OverdueGroup? WaitingIn(OrganisationId unit)
    {
        var filter = new OverdueFilter(unit) { WhereHeld = true };
        return Within(unit).Where(filter.Matches).ToArray() is [_, ..] assigned ? GroupOf(filter, assigned) : null;
    }

    /// <summary>The oldest first.</summary>
    public OverdueItem[] List(OverdueFilter filter) =>
        [.. Within(filter.Unit).Where(filter.Matches).OrderBy(SortKeyOf)];

    /// <summary>A group for each unit directly below, and one for the unit's own cases. The largest comes first.</summary>
    public OverdueGroup[] Below(OrganisationId unit)
    {
        var top = referenceData.Directory.PathAt(unit, today);
        return LargestFirst(
            from item in Within(unit)
            group item by UnitPaths.ChildPathTowards(top, item.UnitPath) into below
            select GroupOf(new(UnitPaths.Last(below.Key)) { Itself = below.Key == top }, [.. below])
        );
    }

    /// <summary>Groups by where the work waits: in a unit directly below, in the unit itself, or above it.</summary>
    public OverdueGroup[] ByResponsibleUnit(OverdueFilter filter)
    {
        var top = referenceData.Directory.PathAt(filter.Unit, today);
        return LargestFirst(
            Within(filter.Unit).Where(filter.Matches).GroupBy(PartOf).Select(part => GroupOf(part.Key, [.. part]))
        );

        OverdueFilter PartOf(OverdueItem item)
        {
            var path = OverdueFilter.ResponsibleUnitPath(item);
            if (path.Length < top.Length)
                return filter with { HeldAbove = true };
            var unit = UnitPaths.Last(UnitPaths.ChildPathTowards(top, path));
            return filter with { Unit = unit, Itself = unit == filter.Unit, WhereHeld = true };
        }
    }

    public OverdueGroup[] BySteps(OverdueGroup group) =>
        LargestFirst(
            group
                .Items.GroupBy(OverdueFilter.StepOf)
                .Select(step => GroupOf(group.Filter with { Step = step.Key }, [.. step]))
        );

    public Text ProcedureName(OverdueItem item) => referenceData.Definitions.Find(item.Case.DefinitionVersion)!.Name;

    /// <summary>In working days. Work that is late only by days off counts as one day late. 0 until it is due.</summary>
    public int DaysLate(OverdueItem item) =>
        item.Due >= today
            ? 0
            : Math.Max(1, referenceData.CalendarOf(item.Case.Organisation, today).WorkingDaysBetween(item.Due, today));

    public Text StepName(OverdueItem item) =>
        NameOf(item.Of, referenceData.Definitions.Find(item.Case.DefinitionVersion)!);

    public static Text NameOf(string stepOrSpan, Definition definition) =>
        definition.Nodes.GetValueOrDefault(stepOrSpan)?.Label
        ?? definition.Spans.FirstOrDefault(span => span.Id == stepOrSpan)?.Name
        ?? definition.Name;

    /// <summary>The order of every list of overdue tasks.</summary>
    public static (int Day, string Number, int Deadline) SortKeyOf(OverdueItem item) =>
        (item.Due.DayNumber, item.Case.Number, item.Deadline);

    private OverdueGroup GroupOf(OverdueFilter filter, OverdueItem[] tasks) =>
        new(filter, tasks, DaysLate(tasks.MinBy(item => item.Due)!));

    private static OverdueGroup[] LargestFirst(IEnumerable<OverdueGroup> groups) =>
        [.. groups.OrderByDescending(group => (group.Items.Count, group.Days))];

    private IEnumerable<OverdueItem> Within(OrganisationId unit) => byPath[referenceData.Directory.PathAt(unit, today)];
}
