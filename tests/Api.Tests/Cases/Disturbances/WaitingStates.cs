using System.Text.Json.Nodes;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Storms;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Tests.Cases.Disturbances;

/// <summary>A row of the table: a case in which something waits.</summary>
/// <param name="Beside">a case that has to be carried on with it, such as its sitting</param>
internal sealed record WaitingCaseRow(string Name, CaseId Case, CaseId? Beside = null);

/// <summary>
/// Brings one case into each state in which something can wait. It looks for the states in the workflows, smallest
/// workflow first, so a new kind of step gets its row as soon as a workflow uses it.
/// </summary>
internal sealed class WaitingStates(Carrier carrier)
{
    private readonly Desk desk = carrier.Desk;
    private int openings;

    private IEnumerable<Definition> Definitions =>
        desk
            .Office.Reference.Definitions.PublishedOrSwitchedOff.OrderBy(candidate => candidate.Nodes.Count)
            .ThenBy(candidate => candidate.Id, StringComparer.Ordinal);

    public async Task<WaitingCaseRow[]> PrepareAsync()
    {
        await OtherSystem.ConnectAsync(desk.Office);
        var kinds = Definitions
            .SelectMany(candidate => candidate.Nodes.Values)
            .DistinctBy(node => node.GetType())
            .ToArray();
        // the steps of a request are variants of other kinds
        kinds
            .Count(node => node.GetType().Namespace != typeof(UnitRequest).Namespace)
            .ShouldBe(StepKinds.All.Length, "a kind of step is in no drawing, so the table has no row for it");

        // Some kinds come only after days. They go first, so that no time passes for the others.
        var rows = new List<WaitingCaseRow>();
        foreach (var kind in kinds.Where(node => node.Holds).OrderBy(node => !ComesAfterDays(node)))
            rows.Add(
                new(
                    $"step: {kind.GetType().Name}",
                    await AtStepAsync(node => node.GetType() == kind.GetType(), ComesAfterDays(kind))
                )
            );

        rows.Add(await HalfEnteredAsync());
        rows.Add(await PendingAsync());
        rows.Add(await InWritingAsync());
        rows.Add(await OnAgendaAsync());
        rows.Add(await SupplementAsync());
        rows.Add(await SubCaseAsync("a sub-case", isAnswer: false));
        rows.Add(await SubCaseAsync("an answer to a request", isAnswer: true));
        rows.Add(await ApprovalAsync());
        rows.Add(await ProposedCorrectionAsync());
        return [.. rows];
    }

    /// <summary>Candidates are ranked weeks after the announcement.</summary>
    private static bool ComesAfterDays(Node node) => node.Kind == "ranking";

    private static WorkItem ItemOf(Turn turn) => turn.Case.WorkItems.Values.First();

    /// <param name="isRight">A further condition at that step. It may change the case.</param>
    private async Task<CaseId> AtStepAsync(
        Func<Node, bool> isWanted,
        bool mayWait = false,
        Func<Turn, Task<bool>>? isSuitable = null
    )
    {
        var tries = new List<string>();
        // a workflow that launches other cases costs as much as all of them, and a restricted case bars others
        var definitions = Definitions
            .Where(candidate => candidate.Nodes.Values.Any(isWanted))
            .OrderBy(candidate =>
                (candidate.Nodes.Values.Any(node => node.Campaign is not null), candidate.Class.IsNeedToKnow())
            );
        foreach (var definition in definitions)
        {
            if (await OpeningActs.OpenAsync(new Turn(desk, new Dice(++openings)), definition) is not { } id)
                continue;
            var hasArrived = await carrier.AdvanceUntilAsync(
                id,
                turn => turn.Case.Tokens.Values.Any(token => isWanted(turn.Definition[token.Node])),
                mayWait
            );
            if (hasArrived && (isSuitable is null || await isSuitable(carrier.At(id))))
                return id;
            tries.Add($"{definition.Id} stands at {carrier.At(id).Item()?.Step} after {desk.LastRefusal}");

            var opener = (await desk.Cases.ReadAsync(id)).Entries[0].Person!.Value;
            foreach (var verb in (string[])["discard", "withdraw"])
                await carrier.At(id).PostAsync(opener, $"/api/cases/{id}/{verb}", new { reason = Turn.Reason });
        }
        throw new InvalidOperationException($"No case came to the step.\n{string.Join('\n', tries)}");
    }

    private async Task<WaitingCaseRow> HalfEnteredAsync()
    {
        var turn = carrier.At(await AtStepAsync(node => node is Vote));
        var form = (await StepForm.OpenAsync(turn, ItemOf(turn), turn.Handler))!;
        form.Data.Remove(VoteSheetFields.For);
        form.Data[VoteSheetFields.Place] = "Nhà văn hóa";
        (await form.SaveAsync()).ShouldBeDone();
        return new("a half-entered sheet", turn.Case.Id);
    }

    private async Task<WaitingCaseRow> PendingAsync() =>
        new(
            "a pending confirmation",
            await AtStepAsync(
                node => node is Vote,
                isSuitable: async turn =>
                    (await carrier.SendAsync(turn, ItemOf(turn))).IsDone && turn.Item()?.Pending is not null
            )
        );

    private async Task<WaitingCaseRow> InWritingAsync()
    {
        var id = await AtStepAsync(
            node => node is Vote,
            isSuitable: async turn => (await SittingActs.AskAsync(turn)).IsDone
        );
        (await SittingActs.AnswerAsync(carrier.At(id), count: 3, WrittenRound.Agree)).ShouldBeDone();
        return new("a written round", id);
    }

    /// <summary>The sitting is opened by the committee for which the vote waits.</summary>
    private async Task<WaitingCaseRow> OnAgendaAsync()
    {
        CaseId sitting = default;
        var vote = await AtStepAsync(node => node is Vote, isSuitable: PlaceAsync);
        return new("a place on an agenda", vote, sitting);

        async Task<bool> PlaceAsync(Turn turn)
        {
            var waiting = await turn.Office.Get<CaseDryRun>().VotesAsync([(turn.Case, ItemOf(turn))]);
            if (waiting is not [{ Seat: { } seat, FitsBlock: true }])
                return false;
            var clerk = turn.Staff.Nearest(seat.Organisation, Roles.Clerk);
            var opened = await turn.PostAsync(
                clerk,
                "/api/cases",
                new { procedure = "committee-sitting", organisation = seat.Organisation.Value }
            );
            opened.ShouldBeDone();
            sitting = new(Guid.Parse(opened.Json.Text("id")));
            var agenda = carrier.At(sitting);
            var form = (await StepForm.OpenAsync(agenda, ItemOf(agenda), clerk))!;
            form.Data[SittingFields.Body] = seat.Body;
            form.Data[SittingFields.Items] = new JsonArray(
                new JsonObject { [SittingFields.Item] = turn.KeyOf(ItemOf(turn)) }
            );
            (await form.SendOnceAsync()).ShouldBeDone();
            return true;
        }
    }

    private async Task<WaitingCaseRow> SupplementAsync() =>
        new(
            "a supplement",
            await AtStepAsync(
                node => node is HumanStep step && step.Outcomes.Any(outcome => outcome.Supplement),
                isSuitable: async turn =>
                {
                    var supplementOutcome = turn
                        .Definition.Step(ItemOf(turn).Step)
                        .Outcomes.FirstOrDefault(outcome => outcome.Supplement);
                    return supplementOutcome is not null
                        && (await carrier.SendAsync(turn, ItemOf(turn), supplementOutcome.Id)).IsDone;
                }
            )
        );

    private async Task<WaitingCaseRow> SubCaseAsync(string name, bool isAnswer)
    {
        var parent = await AtStepAsync(
            node => node is SubCases && node.Campaign?.CollectsAnswers == isAnswer,
            isSuitable: turn => Task.FromResult(ChildOf(turn.Case.Id) is not null)
        );
        return new(name, ChildOf(parent)!.Id, parent);

        CaseState? ChildOf(CaseId id) => desk.Cases.Open.FirstOrDefault(open => open.Parent?.Case == id);
    }

    private async Task<WaitingCaseRow> ApprovalAsync()
    {
        return new("a paper's approval", await AtStepAsync(node => node is DocumentStep, isSuitable: SubmitAsync));

        static async Task<bool> SubmitAsync(Turn turn)
        {
            var item = ItemOf(turn);
            var issuer = item.Assignees[0].Organisation;
            var secretary = turn.Staff.Nearest(issuer, Roles.CommitteeSecretary);
            if (!(await turn.PostAsync(secretary, $"/api/organisations/{issuer}/signing", new { on = true })).IsDone)
                return false;
            return (
                await PaperActs.SubmitAsync(turn, item, (await StepForm.OpenAsync(turn, item, turn.Handler))!)
            ).IsDone;
        }
    }

    /// <summary>A count has a second person, so its author only proposes the correction.</summary>
    private async Task<WaitingCaseRow> ProposedCorrectionAsync()
    {
        return new("a proposed correction", await AtStepAsync(node => node is Vote, isSuitable: ProposeAsync));

        async Task<bool> ProposeAsync(Turn turn)
        {
            var step = ItemOf(turn).Step;
            if (
                !await carrier.AdvanceUntilAsync(turn.Case.Id, after => after.Case.Visits.ContainsKey(step))
                || turn.Case.IsClosed
            )
                return false;
            var data = new JsonObject { [VoteSheetFields.Place] = "Hội trường mới" };
            var reply = await CorrectingActs.CorrectAsync(turn, turn.Case.Visits[step].By, step, data);
            return reply.IsDone && reply.Json.Text("state") == "proposed";
        }
    }
}
