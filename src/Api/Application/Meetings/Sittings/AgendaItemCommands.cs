using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Sittings;

/// <summary>An item of a sitting and the command that records it.</summary>
/// <param name="Command">null if the item already has its result and its case gets no command</param>
internal sealed record AgendaItemCommand(AgendaItem Item, CaseState? Case = null, CompleteWorkItem? Command = null);

/// <summary>Turns the items of a sitting into commands to their cases, and the answers into results.</summary>
public sealed class AgendaItemCommands(OpenVotes votes, WorkGuards guards, CaseDryRun dryRun)
{
    /// <param name="sitting">with the entries of its items</param>
    /// <param name="form">the sitting's own form, as the engine has read it</param>
    /// <param name="typist">who has entered the results</param>
    /// <param name="passages">what the typist has written for the papers of the sitting</param>
    internal async Task<AgendaItemCommand[]> PlanAsync(
        Sitting sitting,
        JsonElement form,
        Actor typist,
        IReadOnlyDictionary<string, string>? passages,
        ViewContext context
    )
    {
        var day = Value.At(form, MeetingFields.MeetingDate).Day!.Value;
        var seat = sitting.SeatOn(day, context.Organisations);
        var states = await votes.CasesOfAsync(sitting, seat);
        var open = votes.StillOpenIn(states);
        return [.. sitting.Items.Select(CallOf)];

        AgendaItemCommand CallOf(AgendaItem item, int index)
        {
            var link = new SittingLink(sitting.Case.Id, sitting.Case.Number, index + 1);
            if (!open.TryGetValue(item.Key(), out var vote))
            {
                // a sitting that was reopened keeps what it has written
                var wasVotedHere =
                    states.GetValueOrDefault(item.Case)?.Visits.Values.Any(visit => visit.Sitting?.Case == link.Case)
                    == true;
                return new(wasVotedHere ? item : item with { Result = ItemResult.Gone });
            }
            if (ItemRows.WayOf(item.Entry) == ItemWays.NotCalled)
                return new(item with { Result = ItemResult.NotCalled });
            var request = new CompleteRequest(null, ItemRows.OnDay(item.Entry, day), null, null, null, null)
            {
                Passages = TypedTexts.OfMeeting(passages),
            };
            return new(
                item,
                vote.Case,
                CompleteRequests.ToCommand(vote.Key, request, typist) with
                {
                    Sitting = new(link, seat, form),
                }
            );
        }
    }

    /// <summary>Returns the results as they would be now. Nothing is stored.</summary>
    internal async Task<ImmutableArray<AgendaItem>> TryAsync(AgendaItemCommand[] planned, ViewContext context)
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
        foreach (var (item, _, command) in calls)
            items.Add(
                item with
                {
                    Entry = null,
                    Result = command is null ? item.Result : await WriteAsync(item, command, confirmer, runCommand),
                }
            );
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
            return ItemResult.Of(CaseCommands.Result(answer).Refusal!);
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
        decision is Accepted accepted ? ResultOf(accepted.Answer) : ItemResult.Of(((Refused)decision).Refusal);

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
                    ? new AgendaItemCommand(call.Item with { Result = ItemResult.Of(refusal) })
                    : call
            ),
        ];
    }
}
