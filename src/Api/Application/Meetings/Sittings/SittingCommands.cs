using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Database;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <param name="Items">tasks of votes that wait for the sitting's body</param>
/// <param name="Reason">needed after the invitation</param>
/// <param name="Before">for restricted items: the number of the item that follows them; null: they come last</param>
public sealed record AddItemsRequest(IReadOnlyList<WorkItemKey>? Items, string? Reason, int? Before = null);

/// <summary>The commands of a sitting that affect other cases: its agenda and its result. Each is one transaction.</summary>
[Singleton]
public sealed class SittingCommands(
    SittingQueries sittings,
    OpenVotes votes,
    AgendaItemCommands itemCommands,
    CaseRunner runner,
    CaseDryRun dryRun,
    NamedLocks locks,
    ViewContexts views
)
{
    private static readonly Refusal NotWaiting = Refusal.ForField(
        SittingFields.Items,
        "not-waiting",
        new(
            "Có hồ sơ không còn chờ tập thể này biểu quyết. Đề nghị xem lại danh sách.",
            "One of the cases is no longer awaiting a vote by this body. Check the list again."
        )
    );

    private static readonly Refusal UnanimityNotConfirmed = Refusal.Invalid(
        SittingFields.NoObjection,
        "Đề nghị đánh dấu “tất cả tán thành”, hoặc xét riêng từng hồ sơ.",
        "Tick the box to confirm that all voted in favour, or consider each case separately."
    );

    private static readonly Refusal NoSecondPerson = Refusal.Invalid(
        MeetingFields.SecondPerson,
        "Buổi họp có biểu quyết hồ sơ. Đề nghị chọn người xác nhận kết quả.",
        "The meeting voted on a case. Choose the person who will confirm the results."
    );

    /// <summary>What completing a task does to the agenda.</summary>
    /// <param name="Calls">null: the agenda stays as it is</param>
    /// <param name="Writes">no confirmation is outstanding, so the items are written into their cases</param>
    private sealed record Plan(AgendaItemCommand[]? Calls = null, bool Writes = false, Refusal? Refusal = null)
    {
        /// <summary>The sitting's own form, as the engine has read it.</summary>
        public JsonElement Form { get; private init; }

        public static Plan Create(Result<AgendaItemCommand[]> calls, bool writes, JsonElement form) =>
            new(calls.Value, writes, calls.Refusal) { Form = form };
    }

    /// <summary>Completes work in a sitting's case, and with it its agenda or its items.</summary>
    /// <param name="alsoWrite">runs further commands in the same commit</param>
    internal async Task<CommandResult> CompleteAsync(
        Sitting sitting,
        WorkItem work,
        CompleteWorkItem command,
        ViewContext context,
        Idempotency? idempotency,
        Func<RunCommand, Task>? alsoWrite = null
    )
    {
        command = command with { Version = command.Version ?? work.Version };
        var plan = await PlanAsync(sitting, work, command, context);

        var agenda = plan is { Calls: { } tried, Writes: false } ? await itemCommands.DryRunAsync(tried, context) : [];
        var toWrite = plan is { Calls: { } planned, Writes: true } ? planned : [];
        var restrictedUpdates = plan.Writes
            ? await itemCommands.CommandsForRestrictedVotesAsync(sitting, plan.Form, context.Viewer)
            : [];
        var result = await itemCommands.GuardAsync(toWrite, context, guarded =>
            runner.RunUnlessLastRefusedAsync(
                runCommand => ChangeAgendaAsync(guarded, runCommand),
                sitting.Case.Id,
                command,
                idempotency
            )
        );
        var faulty = agenda.Where(item =>
            result is RunResult.Done && item.Result is { Fate: ItemResult.Open, Note: not null }
        );
        return CaseCommands.Result(result) with { Unrecorded = [.. faulty.Select(UnrecordedLineOf)] };

        async Task<Refusal?> ChangeAgendaAsync(AgendaItemCommand[] guarded, RunCommand runCommand)
        {
            if (alsoWrite is not null && plan.Refusal is null)
                await alsoWrite(runCommand);
            if (plan.Calls is null)
                return plan.Refusal;
            foreach (var call in guarded.Where(call => call.FollowUp is not null))
                if (await runCommand(call.Item.Case, call.FollowUp!) is RunResult.Refused)
                    return Refusal.StaleVersion;
            foreach (var (restricted, update) in restrictedUpdates)
                await runCommand(restricted, update);
            if (plan.Writes)
                agenda = await AgendaItemCommands.WriteAsync(guarded, command.By, runCommand);
            return CaseCommands
                .Result(
                    await runCommand(
                        sitting.Case.Id,
                        new ChangeAgenda(sitting.Case.Version, agenda) { By = command.By }
                    )
                )
                .Refusal;
        }
    }

    /// <summary>The items as completing would leave them, or why it would be refused. Nothing is written.</summary>
    public async Task<(IReadOnlyList<SittingItemView> Items, Refusal? Refusal)> DryRunAsync(
        Viewer viewer,
        WorkItemKey key,
        CompleteRequest request,
        Language language
    )
    {
        if (
            await sittings.FindAsync(viewer, key.Case) is not { } sitting
            || !sitting.Case.WorkItems.TryGetValue(key.Item, out var work)
        )
            return ([], Refusal.AlreadyDone);
        var context = views.Context(viewer, language);
        var by = Actors.For(viewer, sitting.Case, work, context);
        var plan = await PlanAsync(sitting, work, CompleteRequests.ToCommand(key, request, by), context);
        var items = await itemCommands.DryRunAsync(plan.Calls ?? [], context);
        var results = items.Select(
            (item, index) =>
                SittingItemView.From(item, context).WithResult(item.Result, context) with
                {
                    Position = item.PlaceAt(index),
                }
        );
        return ([.. results], plan.Refusal);
    }

    /// <summary>Adds ordinary items at the end of an agenda, and gives restricted ones a place in their own cases.</summary>
    public Task<Refusal?> AddAsync(Viewer viewer, CaseId id, AddItemsRequest request) =>
        locks.WithLockAsync($"agenda {id}", () => AddUnderLockAsync(viewer, id, request));

    private async Task<Refusal?> AddUnderLockAsync(Viewer viewer, CaseId id, AddItemsRequest request)
    {
        if (await sittings.FindAsync(viewer, id) is not { } sitting)
            return Refusals.NotFound;
        if (!sitting.TakesItems)
            return Sitting.AgendaClosed;
        if (request.Items is not { Count: > 0 } wanted)
            return Refusal.Invalid(SittingFields.Items, "Đề nghị chọn ít nhất một hồ sơ.", "Choose at least one case.");

        var context = views.Context(viewer, Language.Vietnamese);
        var seat = sitting.SeatOn(context.Today, context.Organisations);
        var restricted = (await votes.RestrictedAsync(viewer, sitting, seat))
            .Where(vote => wanted.Contains(vote.Key))
            .ToArray();
        var ordinary = wanted.Except(restricted.Select(vote => vote.Key)).Except(sitting.Items.Select(ItemRows.Key));
        if (await ChooseAsync(sitting, seat, [.. ordinary]) is not { } added)
            return NotWaiting;

        var commands = new List<(CaseId, Command)>();
        if (added.Length > 0)
        {
            var by = Actors.FromViewer(viewer, seat.Organisation, context);
            var change = new ChangeAgenda(sitting.Case.Version, [.. sitting.Items, .. added], request.Reason)
            {
                By = by,
            };
            commands.Add((id, change));
        }
        foreach (var (state, item, _) in restricted)
        {
            var by = Actors.For(viewer, state, item, context);
            var before = request.Before ?? int.MaxValue;
            commands.Add((state.Id, new PlaceAtSitting(item.Id, id, before, request.Reason) { By = by }));
        }
        return await runner.RunUnlessAnyRefusedAsync(_ => Task.FromResult(new ManyCommands(commands, [])));
    }

    private static UnrecordedLine UnrecordedLineOf(AgendaItem item) =>
        new(item.Key(), item.Name, new("invalid", item.Result!.Note!.Vi, item.Result.Note.En));

    private async Task<Plan> PlanAsync(Sitting sitting, WorkItem work, CompleteWorkItem command, ViewContext context)
    {
        var decision = await dryRun.TryAsync(sitting.Case, command);
        if (decision is not Accepted accepted)
            return new(Refusal: ((Refused)decision).Refusal);
        var after = sitting with { Case = accepted.State };
        var rows = ItemRows.List(command.Data);

        if (work.Step == sitting.Step.AgendaStep)
        {
            var chosen = await ChooseAsync(after, after.SeatOn(context.Today, context.Organisations), [.. rows.Keys]);
            return chosen is null
                ? new(Refusal: NotWaiting)
                : new([.. sitting.Voted.Concat(chosen).Select(item => new AgendaItemCommand(item))]);
        }
        var isWritten = accepted.Events.Any(@event =>
            @event is WorkItemCompleted { Outcome: Meeting.Held or Meeting.NoMeeting }
        );
        if (work != sitting.Holding || !(isWritten || after.HasResults))
            return new();
        if (work.Pending is { } pending)
            return Plan.Create(
                await itemCommands.PlanAsync(sitting, after.Form, TypistOf(pending), pending.Passages, context),
                isWritten,
                after.Form
            );

        var items = sitting.Items;
        if (sitting.Step.TakesVotes)
        {
            var called = ItemRows.CalledIn(command.Data);
            if (called.Length > 0 && Value.GetValue(after.Form, MeetingFields.SecondPerson).IsEmpty)
                return new(Refusal: NoSecondPerson);
            if (await ChooseAsync(after, after.SeatOn(context.Today, context.Organisations), called) is not { } taken)
                return new(Refusal: NotWaiting);
            // arrivals and departures refer to the numbers in the form, where a vote may have been left out
            var numbered = taken.Select(item =>
                item with
                {
                    Place = sitting.LastPlaceVoted + rows.IndexOf(item.Key()) + 1,
                }
            );
            items = [.. sitting.Voted, .. numbered];
        }
        else if (rows.Keys.Except(items.Select(ItemRows.Key)).Any())
            return new(Refusal: NotWaiting);
        if (
            rows.Values.Any(row => ItemRows.TreatmentOf(row) == ItemTreatments.Block)
            && Value.GetValue(after.Form, SittingFields.NoObjection).YesNo != true
        )
            return new(Refusal: UnanimityNotConfirmed);
        var entered = sitting.Case with
        {
            Agenda =
            [
                .. items.Select(item => item with { Entry = rows.TryGetValue(item.Key(), out var row) ? row : null }),
            ],
        };
        return Plan.Create(
            await itemCommands.PlanAsync(
                sitting with
                {
                    Case = entered,
                },
                after.Form,
                command.By,
                command.Passages,
                context
            ),
            isWritten,
            after.Form
        );
    }

    /// <summary>Returns the agenda items for these keys. Null if any of them is not an ordinary vote that waits for this body.</summary>
    private async Task<AgendaItem[]?> ChooseAsync(Sitting sitting, Seat seat, WorkItemKey[] keys)
    {
        if (keys.Length == 0)
            return [];
        var waiting = (await votes.WaitingForAsync(sitting, seat)).ToDictionary(vote => vote.Key);
        return keys.All(waiting.ContainsKey) ? [.. keys.Select(key => waiting[key].ToAgendaItem())] : null;
    }

    private static Actor TypistOf(PendingSheet pending)
    {
        var post = pending.First.FirstOrDefault(assignee => assignee.Person == pending.EnteredBy);
        return new(pending.EnteredBy, pending.EnteredByName, post?.Role, post?.Organisation);
    }
}
