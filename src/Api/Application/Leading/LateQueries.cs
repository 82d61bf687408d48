using Procedures.Api.Application.Figures;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Figures;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Leading;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Leading;

/// <summary>Lists overdue tasks with their assignees, for a viewer who sees the unit.</summary>
public sealed class LateQueries(
    LateWorkStore store,
    UrgingStore followUps,
    ProvinceSums sums,
    ReferenceDataCache referenceData,
    CaseClock clock,
    Views views
)
{
    private const int PageSize = 50;

    /// <summary>The unit asked for, else the highest that the viewer sees. Null where the viewer sees neither.</summary>
    public LateFilter? FilterFor(Viewer viewer, int? unit) =>
        FigureQueries.UnitOf(viewer, unit, views.Context(viewer, Language.Vietnamese)) is { } seen ? new(seen) : null;

    /// <param name="filter">from <see cref="FilterFor"/></param>
    public async Task<int> CountAsync(LateFilter filter) => (await ShownAsync(filter.Unit)).Count(filter);

    /// <param name="filter">from <see cref="FilterFor"/></param>
    public async Task<LateListView> ListAsync(Viewer viewer, LateFilter filter, string? cursor, Language language)
    {
        var context = views.Context(viewer, language);
        var late = await ShownAsync(filter.Unit);
        var all = late.List(filter);
        LateItem[] page = [.. After(cursor, all).Take(PageSize)];
        var next =
            page is [.., var last] && last != all[^1]
                ? Cursor.Write(last.Due.DayNumber, last.Case.Number, last.Deadline)
                : null;

        var history = await followUps.OfAsync(page);
        var followedUpToday = await followUps.UrgedOnAsync(
            context.Today,
            page.SelectMany(item => item.Holders).Select(holder => holder.Person)
        );
        return new(context.Organisation(filter.Unit), all.Length, [.. page.Select(WithActions)], next)
        {
            Holder = filter.Holder is { } person && all.Length > 0 ? NameOf(all[0], person) : null,
            MayAct = context.ToActOn(all, filter).Any(),
        };

        LateRowView WithActions(LateItem item)
        {
            var ofCase = filter with { Case = item.Case.Id, Step = LateFilter.StepOf(item) };
            var subordinates = context.ToActOn([item], filter).SingleOrDefault()?.Holders ?? [];
            return Row(item, late, context) with
            {
                Urgings = [.. UrgingWords.Latest(history[(item.Case.Id, item.Deadline)], item, context)],
                UrgeAddress = subordinates.Any(holder => !followedUpToday.Contains(holder.Person))
                    ? ofCase.UrgeAddress
                    : null,
                HandOverAddress = subordinates is [var first, ..]
                    ? (ofCase with { Holder = first.Person }).HandOverAddress
                    : null,
            };
        }

        static string NameOf(LateItem item, PersonId person) =>
            item.Holders.First(holder => holder.Person == person).Name;
    }

    /// <summary>For pages. A large province's result is cached for a minute, or until an overdue task ends.</summary>
    internal async Task<LateWork> ShownAsync(OrganisationId unit) =>
        unit == referenceData.Current.Directory.Root
            ? await sums.ForLeadersAsync(
                unit,
                () => ReadAsync(unit, clock.Today),
                await store.VersionAsync(clock.Today)
            )
            : await ReadAsync(unit, clock.Today);

    /// <summary>For commands and emails, which never use the cache.</summary>
    internal async Task<LateWork> ReadAsync(OrganisationId unit, DateOnly today)
    {
        var current = referenceData.Current;
        return new(await store.WithinAsync(current.Directory.ReachAt(unit, today), today), current, today);
    }

    internal void Forget() => sums.Forget<LateWork>(referenceData.Current.Directory.Root);

    internal async Task<LateHolderView[]> HoldersAsync(
        IReadOnlyList<HeldWork> holders,
        LateFilter filter,
        LateWork late,
        ViewContext context
    )
    {
        var followedUpToday = await followUps.UrgedOnAsync(context.Today, holders.Select(assigned => assigned.Person));
        return [.. holders.Select(View)];

        LateHolderView View(HeldWork assigned)
        {
            var personFilter = assigned.IsHead
                ? new(assigned.Holder.Organisation)
                : filter with
                {
                    Holder = assigned.Person,
                };
            var post =
                $"{context.Role(assigned.Holder.Role)}, {context.Organisation(assigned.Holder.Organisation).Label}";
            var isLed = assigned.IsHead || context.ToActOn(assigned.Items, personFilter).Any();
            return new(
                assigned.Person.Value,
                assigned.Holder.Name,
                post,
                assigned.Items.Count,
                late.DaysLate(assigned.Items[0]),
                personFilter.Address
            )
            {
                UrgeAddress = isLed ? personFilter.UrgeAddress : null,
                IsUrgedToday = isLed && followedUpToday.Contains(assigned.Person),
                AwayUntil = context.Organisations.AbsenceOf(assigned.Person, context.Today)?.To,
            };
        }
    }

    internal static LateRowView Row(LateItem item, LateWork late, ViewContext context) =>
        new(
            Case: item.Case.Id.ToString(),
            Number: item.Case.Number,
            Subject: context.CaseName(item.Case.SubjectName, item.Case.Organisation),
            Place: context.Organisation(item.Case.Organisation).Label,
            Step: context.Say(late.StepName(item)),
            Due: item.Due,
            Days: late.DaysLate(item)
        )
        {
            Holders =
            [
                .. item.Holders.Select(holder => $"{holder.Name}, {context.RoleWithin(holder.Role)}").Distinct(),
            ],
        };

    private static IEnumerable<LateItem> After(string? cursor, LateItem[] items) =>
        Cursor.Read(cursor, 3) is [var day, var number, var id]
        && int.TryParse(day, out var due)
        && int.TryParse(id, out var deadline)
            ? items.SkipWhile(item => LateWork.PlaceOf(item).CompareTo((due, number, deadline)) <= 0)
            : items;
}
