using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reports.Figures;
using Procedures.Api.Storage.Reports.Leading;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>Lists overdue tasks with their assignees, for a viewer who sees the unit.</summary>
[Singleton]
public sealed class OverdueQueries(
    OverdueTaskStore store,
    FollowUpStore followUps,
    ReferenceDataCache referenceData,
    CaseClock clock,
    ViewContexts views
)
{
    private const int PageSize = 50;

    /// <summary>A filter for the requested unit, by default the viewer's highest. Null if they may not see it.</summary>
    public OverdueFilter? FilterFor(Viewer viewer, int? unit) =>
        FigureQueries.UnitOf(viewer, unit, views.Context(viewer, Language.Vietnamese)) is { } visibleUnit
            ? new(visibleUnit)
            : null;

    /// <summary>The filter in the address of a page. Null if the viewer may not see its unit.</summary>
    public OverdueFilter? FilterFromAddress(Viewer viewer, ListFilter address) =>
        FilterFor(viewer, address.Number("organisation"))?.NarrowedBy(address);

    /// <param name="filter">from <see cref="FilterFor"/></param>
    public async Task<int> CountAsync(OverdueFilter filter) => (await ReadAsync(filter.Unit)).Count(filter);

    /// <param name="filter">from <see cref="FilterFor"/></param>
    public async Task<LateListView> ListAsync(Viewer viewer, OverdueFilter filter, string? cursor, Language language)
    {
        var context = views.Context(viewer, language);
        var late = await ReadAsync(filter.Unit);
        var all = late.List(filter);
        OverdueItem[] page = [.. SkipToCursor(cursor, all).Take(PageSize)];
        var next =
            page is [.., var last] && last != all[^1]
                ? Cursor.Write(last.Due.DayNumber, last.Case.Number, last.Deadline)
                : null;

        var history = await followUps.ListAsync(page);
        var followedUpToday = await followUps.FollowedUpOnAsync(
            context.Today,
            page.SelectMany(item => item.Assignees).Select(assignee => assignee.Person)
        );
        return new(context.Organisation(filter.Unit), all.Length, [.. page.Select(WithActions)], next)
        {
            Holder = filter.Holder is { } person && all.Length > 0 ? NameOf(all[0], person) : null,
            MayAct = context.FilterActionable(all, filter).Any(),
        };

        LateRowView WithActions(OverdueItem item)
        {
            var caseFilter = filter with { Case = item.Case.Id, Step = OverdueFilter.StepOf(item) };
            var subordinates = context.FilterActionable([item], filter).SingleOrDefault()?.Assignees ?? [];
            return ToRowView(item, late, context) with
            {
                Urgings = [.. FollowUpWords.DescribeLatest(history[(item.Case.Id, item.Deadline)], item, context)],
                UrgeAddress = subordinates.Any(assignee => !followedUpToday.Contains(assignee.Person))
                    ? caseFilter.FollowUpAddress
                    : null,
                HandOverAddress = subordinates is [var first, ..]
                    ? (caseFilter with { Holder = first.Person }).HandOverAddress
                    : null,
                Rating = CellRatings.IsCellRating(referenceData.Current.Definitions.Find(item.Case.DefinitionVersion)!)
                    ? new(item.Case.Organisation) { Step = caseFilter.Step, Holder = filter.Holder }
                    : null,
            };
        }

        static string NameOf(OverdueItem item, PersonId person) =>
            item.Assignees.First(assignee => assignee.Person == person).Name;
    }

    internal Task<OverdueTasks> ReadAsync(OrganisationId unit) => ReadAsync(unit, clock.Today);

    internal async Task<OverdueTasks> ReadAsync(OrganisationId unit, DateOnly today)
    {
        var current = referenceData.Current;
        return new(await store.WithinAsync(current.Directory.PathPrefixAt(unit, today), today), current, today);
    }

    /// <summary>
    /// Returns the tasks that can be followed up, normally the overdue ones. If the filter names one case, and nobody
    /// whom the viewer leads is late with the selected tasks, it returns the tasks that are not yet overdue.
    /// </summary>
    internal async Task<OverdueTasks> ReadForFollowUpAsync(OverdueFilter filter, ViewContext context)
    {
        var late = await ReadAsync(filter.Unit, context.Today);
        if (filter.Case is not { } id || context.FilterActionable(late.List(filter), filter).Any())
            return late;
        // a task under several deadlines counts once, with the earliest
        var running = (await store.ListForCasesAsync([id], context.Today))
            .Where(filter.Matches)
            .DistinctBy(item => string.Join(' ', item.Assignees.Select(assignee => assignee.WorkItem)));
        return new(running, referenceData.Current, context.Today);
    }

    internal Task<List<OverdueItem>> StatutoryAheadAsync(DateOnly today) => store.StatutoryAheadAsync(today);

    internal async Task<LateHolderView[]> AssigneesAsync(
        IReadOnlyList<AssigneeTasks> assignees,
        OverdueFilter filter,
        OverdueTasks late,
        ViewContext context
    )
    {
        var followedUpToday = await followUps.FollowedUpOnAsync(
            context.Today,
            assignees.Select(assigned => assigned.Person)
        );
        return [.. assignees.Select(ToView)];

        LateHolderView ToView(AssigneeTasks assigned)
        {
            var personFilter = assigned.IsHead
                ? new(assigned.Assignee.Organisation)
                : filter with
                {
                    Holder = assigned.Person,
                };
            var post =
                $"{context.Role(assigned.Assignee.Role, assigned.Assignee.Organisation)}, {context.Organisation(assigned.Assignee.Organisation).Label}";
            var isLed = assigned.IsHead || context.FilterActionable(assigned.Items, personFilter).Any();
            return new(
                assigned.Person.Value,
                assigned.Assignee.Name,
                post,
                assigned.Items.Count,
                late.DaysLate(assigned.Items[0]),
                personFilter.Address
            )
            {
                UrgeAddress = isLed ? personFilter.FollowUpAddress : null,
                IsUrgedToday = isLed && followedUpToday.Contains(assigned.Person),
                AwayUntil = context.Organisations.AbsenceOf(assigned.Person, context.Today)?.To,
            };
        }
    }

    internal static LateRowView ToRowView(OverdueItem item, OverdueTasks late, ViewContext context) =>
        new(
            Case: item.Case.Id.ToString(),
            Number: item.Case.Number,
            Subject: context.CaseName(item.Case),
            Place: context.Organisation(item.Case.Organisation).Label,
            Step: context.Say(late.StepName(item)),
            Due: item.Due,
            Days: late.DaysLate(item)
        )
        {
            Holders =
            [
                .. item
                    .Assignees.Select(assignee => $"{assignee.Name}, {context.RoleInSentence(assignee.Role)}")
                    .Distinct(),
            ],
        };

    private static IEnumerable<OverdueItem> SkipToCursor(string? cursor, OverdueItem[] items) =>
        Cursor.Read(cursor, 3) is [var day, var number, var id]
        && int.TryParse(day, out var due)
        && int.TryParse(id, out var deadline)
            ? items.SkipWhile(item => OverdueTasks.SortKeyOf(item).CompareTo((due, number, deadline)) <= 0)
            : items;
}
