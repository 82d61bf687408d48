using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Register;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>The agenda of a sitting, and what may be put on it.</summary>
[Singleton]
public sealed class SittingQueries(
    CaseStore cases,
    OpenVotes votes,
    CaseDryRun dryRun,
    MemberStore members,
    ViewContexts views
)
{
    /// <summary>Finds a sitting. Null if the viewer sees no such case, or if the case is not a sitting.</summary>
    internal async Task<Sitting?> FindAsync(Viewer viewer, CaseId id) =>
        (await cases.StatesAsync(viewer.ForReads(), [id])).GetValueOrDefault(id) is { } state
            ? Sitting.Find(state, views.Definition(state))
            : null;

    public async Task<SittingAgendaView?> AgendaAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await FindAsync(viewer, id) is not { } sitting)
            return null;
        if (sitting.Step.TakesVotes && (sitting.Items.IsEmpty || !sitting.HasResults))
            return null;
        var context = views.Context(viewer, language);
        var seat = sitting.SeatOn(context.Today, context.Organisations);
        var open =
            sitting.IsRecorded || sitting.Case.IsClosed
                ? null
                : votes.StillOpenIn(await votes.CasesOfAsync(sitting, seat));
        // a corrected name changes in the case but not in the stored item, so read the current cases
        var current = await cases.StatesAsync(
            viewer.ForReads(),
            [.. sitting.Items.Select(item => item.Case).Distinct()]
        );
        var typed = sitting.HasResults && open is not null ? await EnteredValuesAsync(sitting, open, context) : [];
        var restrictedCases = sitting.Step.TakesVotes
            ? []
            : await votes.RestrictedCasesAsync(viewer, seat, sitting.Day ?? context.Today);

        return new(
            CaseViews.Reference(sitting.Case, views.Definition(sitting.Case), context),
            context.Organisations.Bodies.LabelOf(seat.Body).In(context.Language),
            sitting.Day,
            Items: [.. sitting.Items.Select(ViewOf)],
            Restricted:
            [
                .. restrictedCases
                    .SelectMany(state => PlacedIn(state, sitting, context))
                    .OrderBy(item => item.Position),
            ]
        )
        {
            IsRecorded = sitting.IsRecorded,
            IsSitting = sitting.Step.IsSitting,
            NeedsReason = sitting.Holding is not null,
            MayAdd =
                sitting.TakesItems
                && (
                    await MayChangeAgendaAsync(sitting, context)
                    || (await votes.RestrictedAsync(viewer, sitting, seat)).Count > 0
                ),
        };

        SittingItemView ViewOf(AgendaItem item, int index)
        {
            var late = item.LateReason is { } reason
                ? context.Say($"Bổ sung: {reason}", $"Added late: {reason}")
                : null;
            var name = current.GetValueOrDefault(item.Case)?.Name ?? item.Name;
            var view = SittingItemView.From(item with { Name = name }, context) with
            {
                Position = item.PlaceAt(index),
                Note = typed.GetValueOrDefault(item.Key()) ?? late,
            };
            if (item.IsVoted)
                return view.WithResult(item.Result, context);
            if (open?.ContainsKey(item.Key()) == false)
                return view.WithResult(ItemResult.Gone, context);
            return sitting.HasResults ? view.WithResult(item.Result, context) : view;
        }
    }

    /// <summary>
    /// Lists the waiting votes. Before the agenda is sent: the votes of all bodies that may be chosen. Afterwards: the votes of the
    /// sitting's body that are not on the agenda.
    /// </summary>
    public async Task<WaitingVotesView?> WaitingAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await FindAsync(viewer, id) is not { } sitting)
            return null;
        var context = views.Context(viewer, language);
        var waiting = await MayChangeAgendaAsync(sitting, context) ? await WaitingAsync(sitting, context) : [];
        if (!sitting.TakesItems)
            return new(waiting, []);

        var seat = sitting.SeatOn(context.Today, context.Organisations);
        var others = waiting
            .Where(item => item.Bodies.Contains(seat.Body))
            .ExceptBy(sitting.Items.Select(ItemRows.Key), item => item.Id);
        var restricted = await votes.RestrictedAsync(viewer, sitting, seat);
        return new([.. others], [.. restricted.Select(vote => AnonymousItem(vote.Case, vote.Item.Id, context))]);
    }

    internal async Task<IReadOnlyList<SittingItemView>> WaitingAsync(Sitting sitting, ViewContext context)
    {
        var tree = context.Organisations;
        if (sitting.Step.TakesVotes)
        {
            var waitingVotes = await votes.WaitingForAsync(sitting, sitting.SeatOn(context.Today, tree));
            return [.. waitingVotes.Select(vote => SittingItemView.From(vote.ToAgendaItem(), context))];
        }
        var bodiesOf = tree.Bodies.All.ToLookup(body => sitting.SeatOn(context.Today, tree, body));
        var waiting = await votes.WaitingAsync(sitting.SeatOn(context.Today, tree).Organisation);
        return
        [
            .. waiting.Select(found =>
                SittingItemView.From(found.Vote.ToAgendaItem(), context) with
                {
                    Bodies = [.. bodiesOf[found.Seat]],
                    Note = NoteOf(found.Vote, context),
                    IsProposed = !found.Vote.Step.VotesOnList,
                }
            ),
        ];
    }

    /// <summary>Returns the typed values of each item that has its own count, for the second person to confirm.</summary>
    private async Task<Dictionary<WorkItemKey, string>> EnteredValuesAsync(
        Sitting sitting,
        Dictionary<WorkItemKey, UncountedVote> open,
        ViewContext context
    )
    {
        var typed = new Dictionary<WorkItemKey, string>();
        foreach (var item in sitting.Items)
        {
            if (
                item.Entry is not { } entry
                || ItemRows.TreatmentOf(entry) != ItemTreatments.Separate
                || !open.TryGetValue(item.Key(), out var vote)
            )
                continue;
            var fields = vote.Step.Fields.RemoveAll(field =>
                field.Private || SittingFields.FilledForAllItems.Contains(field.Id)
            );
            var unnamed = FormMembers.WithoutKnownName([(fields, entry)], context).ToArray();
            var withNames =
                unnamed.Length == 0
                    ? context
                    : context with
                    {
                        Members = await members.NamesAsync(context.Viewer.ForReads(), unnamed),
                    };
            var filled = FieldViews
                .Build(fields, FormSources.None with { Values = entry }, withNames)
                .Where(field => field.ValueWords is { Length: > 0 });
            typed[item.Key()] = string.Join("; ", filled.Select(field => $"{field.Label}: {field.ValueWords}"));
        }
        return typed;
    }

    private async Task<bool> MayChangeAgendaAsync(Sitting sitting, ViewContext context)
    {
        var by = Actors.FromViewer(context.Viewer, sitting.Case.Organisation, context);
        return await dryRun.RefusalOfAsync(
            sitting.Case,
            new ChangeAgenda(sitting.Case.Version, sitting.Items) { By = by }
        )
            is null;
    }

    /// <summary>The votes of a restricted case that have, or had, a place at the sitting.</summary>
    private IEnumerable<SittingItemView> PlacedIn(CaseState state, Sitting sitting, ViewContext context)
    {
        foreach (var item in state.WorkItems.Values.Where(item => item.Sitting?.Case == sitting.Case.Id))
            yield return AnonymousItem(state, item.Id, context) with
            {
                Position = item.Sitting!.Item,
            };
        if (sitting.Items.Any(item => item.Case == state.Id))
            yield break;
        foreach (var visit in state.Visits.Values.Where(visit => visit.Sitting?.Case == sitting.Case.Id))
            yield return AnonymousItem(state, 0, context) with
            {
                Position = visit.Sitting!.Item,
                Result = context.Say("Đã ghi ở biên bản riêng", "Recorded in separate minutes"),
            };
    }

    /// <summary>An agenda is often on a shared screen, so a restricted item shows only its number.</summary>
    private SittingItemView AnonymousItem(CaseState state, int workItem, ViewContext context) =>
        new(
            new(state.Id, workItem),
            state.Number,
            context.Say(views.Definition(state).Name),
            context.Say("Hồ sơ hạn chế", "Restricted case")
        );

    private static string? NoteOf(UncountedVote vote, ViewContext context) =>
        vote.Item switch
        {
            { PutOffTo: { } day } => context.Say($"Đã hoãn đến {day.Print()}", $"Postponed until {day.Print()}"),
            { MustBeDiscussed: true } => context.Say("Có đề nghị thảo luận", "Discussion requested"),
            _ => vote.Case.Subject.Person is null ? null : context.Organisation(vote.Case.Organisation).Name,
        };
}
