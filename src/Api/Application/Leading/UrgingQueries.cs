using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Leading;
using Procedures.Api.Storage.Rules;

namespace Procedures.Api.Application.Leading;

/// <summary>Somebody who would be urged, with the work that it is about.</summary>
/// <param name="IsHead">is urged as the head of a unit, also about work that others hold</param>
public sealed record UrgingReceiver(LateHolderView Holder, IReadOnlyList<LateRowView> Items, bool IsHead);

/// <param name="IsCut">there is more late work than one urging can cover</param>
public sealed record UrgingPreview(IReadOnlyList<UrgingReceiver> Receivers, bool IsCut);

/// <summary>An urging as its receiver sees it, with the work that is still late and still theirs or their unit's.</summary>
/// <param name="OthersHoldSome">the receiver leads people who hold some of the work, and can urge them</param>
public sealed record OwnUrging(Urging Urging, IReadOnlyList<LateRowView> Items, bool OthersHoldSome);

public sealed class UrgingQueries(
    LateQueries late,
    LateWorkStore lateItems,
    UrgingStore urgings,
    ReferenceDataCache referenceData,
    Views views
)
{
    /// <summary>One act writes to at most this many cases, because other acts wait for it.</summary>
    public const int MostItems = 200;

    public async Task<UrgingPreview> PreviewAsync(Viewer viewer, LateFilter filter, Language language)
    {
        var context = views.Context(viewer, language);
        var work = await late.ShownAsync(filter.Unit);
        var all = Candidates(work, filter, context);
        var urgedToday = await urgings.UrgedOnAsync(context.Today, all.Select(held => held.Person));
        HeldWork[] waiting = [.. all.Where(held => !urgedToday.Contains(held.Person))];
        HeldWork[] fitting = [.. Fitting(waiting)];
        HeldWork[] shown = [.. fitting, .. Fitting(all.Except(waiting))];

        var holders = await late.HoldersAsync(shown, filter, work, context);
        var receivers = holders.Zip(shown, (holder, held) =>
            new UrgingReceiver(
                holder,
                [.. held.Items.Select(item => LateQueries.Row(item, work, context))],
                held.IsHead
            )
        );
        return new([.. receivers], IsCut: waiting.Sum(held => held.Items.Count) > MostItems);
    }

    /// <summary>The latest first. Work that was urged twice is listed under the later urging.</summary>
    public async Task<IReadOnlyList<OwnUrging>> OwnAsync(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        var own = new List<OwnUrging>();
        var seen = new HashSet<(CaseId, int)>();
        foreach (var urging in await urgings.OpenAsync(viewer.Person))
        {
            if (urging.Figures.Count > 0)
            {
                var shownDays = Thresholds.Of(referenceData.Current, context.Today).UrgingDays;
                var isRecent = (urging.PromisedDay ?? urging.Day) >= context.Today.AddDays(-shownDays);
                if (isRecent && context.AnswersFor(urging.Figures[0]))
                    own.Add(new(urging, [], OthersHoldSome: false));
                continue;
            }
            var urged = await lateItems.UrgedAsync(urging, context.Today);
            LateItem[] items =
            [
                .. urged.Where(item => context.AnswersFor(item) && seen.Add((item.Case.Id, item.Deadline))),
            ];
            var work = new LateWork(items, referenceData.Current, context.Today);
            var othersHoldSome = items.Any(item => item.Holders.Any(holder => context.MayActOn(item, holder)));
            if (items.Length > 0)
                own.Add(new(urging, [.. items.Select(item => LateQueries.Row(item, work, context))], othersHoldSome));
        }
        return own;
    }

    /// <summary>Whom the viewer may urge. Somebody who has just left the post is not among them, even before the work has moved on.</summary>
    internal static HeldWork[] Candidates(LateWork work, LateFilter filter, ViewContext context)
    {
        var holders = HeldWork.Of(context.ToActOn(work.List(filter), filter)).Where(held => !HasLeft(held.Holder));
        return filter.GoesToHeads ? new UnitHeads(filter.Unit, context).Gather(holders) : [.. holders];

        bool HasLeft(LateHolder holder) =>
            context
                .Organisations.LostPostsOf(holder.Person, context.Today)
                .Contains((holder.Role, holder.Organisation));
    }

    /// <summary>
    /// Takes holders with all their work while it fits into one act. For a holder who alone has too much, takes the oldest work.
    /// </summary>
    internal static IEnumerable<HeldWork> Fitting(IEnumerable<HeldWork> holders)
    {
        var room = MostItems;
        foreach (var held in holders)
        {
            room -= Math.Min(held.Items.Count, MostItems);
            if (room < 0)
                yield break;
            yield return held with
            {
                Items = [.. held.Items.Take(MostItems)],
            };
        }
    }
}
