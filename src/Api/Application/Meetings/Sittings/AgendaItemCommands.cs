using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>An item of a sitting and the command that records it.</summary>
/// <param name="Command">null if the item already has its result and its case gets no command</param>
internal sealed record AgendaItemCommand(AgendaItem Item, CaseState? Case = null, CompleteWorkItem? Command = null)
{
    /// <summary>
    /// Copies the new form to the item's case. It is set only if the meeting is entered again after this item was
    /// recorded.
    /// </summary>
    public CorrectStep? FollowUp { get; init; }
}

/// <summary>Turns the items of a sitting into commands to their cases, and the answers into results.</summary>
[Singleton]
public sealed class AgendaItemCommands(
    OpenVotes votes,
    WorkGuards guards,
    CaseDryRun dryRun,
    CaseStore cases,
    MeetingStore meetings,
    ViewContexts views
)
{
    /// <param name="sitting">the sitting, with the entries of its items</param>
    /// <param name="form">the sitting's own form, as the engine has read it</param>
    /// <param name="typist">who has entered the results</param>
    /// <param name="passages">what the typist has written for the papers of the sitting</param>
    /// <returns>a refusal if a vote that the meeting has already written cannot take its new form</returns>
    internal async Task<Result<AgendaItemCommand[]>> PlanAsync(
        Sitting sitting,
        JsonElement form,
        Actor typist,
        IReadOnlyDictionary<string, string>? passages,
        ViewContext context
    )
    {
        var day = Value.GetValue(form, MeetingFields.MeetingDate).Day!.Value;
        var seat = sitting.SeatOn(day, context.Organisations);
        var states = await votes.CasesOfAsync(sitting, seat);
        var open = votes.StillOpenIn(states);
        var calls = new List<AgendaItemCommand>();
        foreach (var (index, item) in sitting.Items.Index())
        {
            var call = open.TryGetValue(item.Key(), out var vote)
                ? CallOf(item, vote, sitting.LinkOf(index))
                : await PlanFinishedItemAsync(item, states.GetValueOrDefault(item.Case), sitting, form, typist);
            if (call.IsRefused)
                return call.Refusal;
            calls.Add(call.Value);
        }
        return calls.ToArray();

        AgendaItemCommand CallOf(AgendaItem item, UncountedVote vote, SittingLink link)
        {
            if (ItemRows.TreatmentOf(item.Entry) == ItemTreatments.NotCalled)
                return new(item with { Result = ItemResult.NotCalled });
            var request = new CompleteRequest(null, ItemRows.OnDay(item.Entry, day), null, null, null, null)
            {
                Passages = TypedTexts.MeetingTextsIn(passages),
            };
            return new(
                // the register may have corrected the case's name since the agenda was made
                item with
                {
                    Name = vote.Case.Name,
                },
                vote.Case,
                CompleteRequests.ToCommand(vote.Key, request, typist) with
                {
                    Sitting = new(link, seat, form),
                }
            );
        }
    }

    /// <summary>Returns the commands that update the restricted votes when a sitting is entered again.</summary>
    internal async Task<List<(CaseId Case, Command Command)>> CommandsForRestrictedVotesAsync(
        Sitting sitting,
        JsonElement form,
        Viewer viewer
    )
    {
        if (!sitting.Step.IsSitting || await cases.FindAsync(viewer.ForReads(), sitting.Case.Id) is not { } found)
            return [];
        var events = found.Entries.SelectMany(entry => entry.Events).ToList();
        var index = events.FindLastIndex(@event =>
            @event is WorkItemCompleted { Outcome: Meeting.Held or Meeting.NoMeeting } done
            && done.Step == sitting.Step.Id
        );
        if (index < 0 || events[index] is not WorkItemCompleted { Body: { } seat } held)
            return [];
        var corrected = events.Skip(index).OfType<StepCorrected>().LastOrDefault(later => later.Step == held.Step);
        var previousForm = corrected?.Data ?? held.Data;
        return await meetings.CommandsForRestrictedVotesAsync(
            sitting,
            seat,
            previousForm,
            form,
            ReasonOfNewEntry(sitting)
        );
    }

    private static string ReasonOfNewEntry(Sitting sitting) =>
        $"Biên bản cuộc họp {sitting.Case.Number} đã được ghi lại.";

    /// <summary>A meeting that was reopened keeps the votes that it has written. Any other item that no longer waits is skipped.</summary>
    private async Task<Result<AgendaItemCommand>> PlanFinishedItemAsync(
        AgendaItem item,
        CaseState? voted,
        Sitting sitting,
        JsonElement form,
        Actor typist
    )
    {
        var reason = ReasonOfNewEntry(sitting);
        if (
            voted is null
            || sitting.FollowUpIn(voted, before: null, form, CaseJson.Empty, reason, typist) is not { } correction
        )
            return new AgendaItemCommand(item.IsVoted ? item : item with { Result = ItemResult.Gone });
        var decision = await dryRun.TryAsync(voted, correction);
        if (decision is Accepted { State.Visits: var visits })
            return new AgendaItemCommand(item with { Result = ItemResult.From(visits[correction.Step]) })
            {
                FollowUp = correction,
            };
        var refusal = ((Refused)decision).Refusal;
        if (FollowUpRefusals.MeansNoRecord(refusal))
            return new AgendaItemCommand(item);
        return FollowUpRefusals.ToRefusal(voted, views.Definition(voted).Step(correction.Step).Label, refusal);
    }

    /// <summary>Returns the results as they would be now. Nothing is stored.</summary>
    internal async Task<ImmutableArray<AgendaItem>> DryRunAsync(AgendaItemCommand[] planned, ViewContext context)
    {
        var calls = WithRefusals(planned, await guards.CheckAsync(CommandsOf(planned), context));
        var decisions = new Queue<Decision>(await dryRun.TryManyAsync(CommandsOf(calls)));
        return
        [
            .. calls.Select(call =>
                call.Command is null ? call.Item : call.Item with { Result = ResultOf(decisions.Dequeue()) }
            ),
        ];
    }

    /// <summary>Runs the commit of a sitting within the guards of its items.</summary>
    /// <param name="commit">gets the calls; an item that a guard refuses has its result and no command</param>
    internal Task<RunResult> GuardAsync(
        AgendaItemCommand[] planned,
        ViewContext context,
        Func<AgendaItemCommand[], Task<RunResult>> commit
    ) => guards.WriteAsync(CommandsOf(planned), context, refusals => commit(WithRefusals(planned, refusals)));

    /// <summary>
    /// Writes the items in order. The person who confirms the sitting also confirms each item that names them as the second person.
    /// </summary>
    internal static async Task<ImmutableArray<AgendaItem>> WriteAsync(
        AgendaItemCommand[] calls,
        Actor confirmer,
        RunCommand runCommand
    )
    {
        var items = ImmutableArray.CreateBuilder<AgendaItem>(calls.Length);
        foreach (var call in calls)
        {
            var (item, _, command) = call;
            var result = command is null ? item.Result : await WriteAsync(item, command, confirmer, runCommand);
            items.Add(
                item with
                {
                    Entry = null,
                    Result = result is null ? null : result with { Warning = null },
                    WithoutObjection = command is null
                        ? item.WithoutObjection
                        : ItemRows.TreatmentOf(item.Entry) == ItemTreatments.Block,
                }
            );
        }
        return items.MoveToImmutable();
    }

    private static async Task<ItemResult> WriteAsync(
        AgendaItem item,
        CompleteWorkItem command,
        Actor confirmer,
        RunCommand runCommand
    )
    {
        var answer = await runCommand(item.Case, command);
        if (answer is not RunResult.Done entered)
            return ItemResult.From(CaseCommands.Result(answer).Refusal!);
        var result = ResultOf(entered.Answer);
        if (
            entered.Case.WorkItems.GetValueOrDefault(item.WorkItem)
            is not { Pending: not null, Assignees: [var second] }
        )
            return result;

        var confirmation = command with
        {
            Outcome = "confirm",
            Data = CaseJson.Empty,
            Sitting = null,
            By = confirmer with { Role = second.Role, Organisation = second.Organisation },
        };
        if (second.Person == confirmer.Person && await runCommand(item.Case, confirmation) is RunResult.Done)
            return result;
        return result with
        {
            Note = new(
                $"Đồng chí {second.Name} xác nhận riêng mục này.",
                $"{second.Name} will confirm this item separately."
            ),
        };
    }

    private static ItemResult ResultOf(Decision decision) =>
        decision is Accepted accepted ? ResultOf(accepted.Answer) : ItemResult.From(((Refused)decision).Refusal);

    private static ItemResult ResultOf(Answer answer) =>
        answer.AtSitting
        ?? new(
            ItemResult.Skipped,
            new("Không xét: thuộc thẩm quyền của tập thể khác", "Skipped: this is for another body to decide")
        )
        {
            Note = answer.Explanation,
        };

    private static (CaseState Case, Command Command)[] CommandsOf(AgendaItemCommand[] calls) =>
        [.. calls.Where(call => call.Command is not null).Select(call => (call.Case!, (Command)call.Command!))];

    /// <param name="refusals">one answer for each call that has a command</param>
    private static AgendaItemCommand[] WithRefusals(AgendaItemCommand[] calls, IReadOnlyList<Refusal?> refusals)
    {
        var answers = new Queue<Refusal?>(refusals);
        return
        [
            .. calls.Select(call =>
                call.Command is not null && answers.Dequeue() is { } refusal
                    ? new AgendaItemCommand(call.Item with { Result = ItemResult.From(refusal) })
                    : call
            ),
        ];
    }
}
