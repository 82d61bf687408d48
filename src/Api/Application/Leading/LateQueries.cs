using Procedures.Api.Application.Figures;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Figures;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Leading;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Leading;

/// <summary>Lists late work with its holders, for a viewer who sees the unit.</summary>
public sealed class LateQueries(
    LateWorkStore store,
    UrgingStore urgings,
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

        var history = await urgings.OfAsync(page);
        var urgedToday = await urgings.UrgedOnAsync(
            context.Today,
            page.SelectMany(item => item.Holders).Select(holder => holder.Person)
        );
        return new(context.Organisation(filter.Unit), all.Length, [.. page.Select(WithActs)], next)
        {
            Holder = filter.Holder is { } person && all.Length > 0 ? NameOf(all[0], person) : null,
            MayAct = context.ToActOn(all, filter).Any(),
        };

        LateRowView WithActs(LateItem item)
        {
            var ofCase = filter with { Case = item.Case.Id, Step = LateFilter.StepOf(item) };
            var led = context.ToActOn([item], filter).SingleOrDefault()?.Holders ?? [];
            return Row(item, late, context) with
            {
                Urgings = [.. UrgingWords.Latest(history[(item.Case.Id, item.Deadline)], item, context)],
                UrgeAddress = led.Any(holder => !urgedToday.Contains(holder.Person)) ? ofCase.UrgeAddress : null,
                HandOverAddress = led is [var first, ..]
                    ? (ofCase with { Holder = first.Person }).HandOverAddress
                    : null,
            };
        }

        static string NameOf(LateItem item, PersonId person) =>
            item.Holders.First(holder => holder.Person == person).Name;
    }

    /// <summary>For pages. The late work of a large province is cached for a minute, or until some of it ends.</summary>
    internal async Task<LateWork> ShownAsync(OrganisationId unit) =>
        unit == referenceData.Current.Directory.Root
            ? await sums.ForLeadersAsync(
                unit,
                () => ReadAsync(unit, clock.Today),
                await store.VersionAsync(clock.Today)
            )
            : await ReadAsync(unit, clock.Today);

    /// <summary>For acts and mails, which never use the cache.</summary>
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
        var urgedToday = await urgings.UrgedOnAsync(context.Today, holders.Select(held => held.Person));
        return [.. holders.Select(View)];

        LateHolderView View(HeldWork held)
        {
            var own = held.IsHead ? new(held.Holder.Organisation) : filter with { Holder = held.Person };
            var post = $"{context.Role(held.Holder.Role)}, {context.Organisation(held.Holder.Organisation).Label}";
            var isLed = held.IsHead || context.ToActOn(held.Items, own).Any();
            return new(
                held.Person.Value,
                held.Holder.Name,
                post,
                held.Items.Count,
                late.DaysLate(held.Items[0]),
                own.Address
            )
            {
                UrgeAddress = isLed ? own.UrgeAddress : null,
                IsUrgedToday = isLed && urgedToday.Contains(held.Person),
                AwayUntil = context.Organisations.AbsenceOf(held.Person, context.Today)?.To,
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
