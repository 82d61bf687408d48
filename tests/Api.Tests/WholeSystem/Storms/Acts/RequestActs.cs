using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>Requests to the units below.</summary>
internal static class RequestActs
{
    private static readonly object[] Questions =
    [
        new { text = "Số hộ nghèo" },
        new
        {
            text = "Đã họp chưa?",
            kind = "choice",
            items = new[] { "Rồi", "Chưa" },
        },
        new { text = "Khó khăn", kind = "text" },
        new
        {
            text = "Hộ cần giúp",
            kind = "table",
            items = new[] { "Chủ hộ" },
            numberColumns = new[] { "Số khẩu" },
        },
    ];

    public static readonly Act[] All =
    [
        new("ask-units", 3, AskAsync),
        new("answer-request", 8, turn => CompleteAsync(turn, RequestSteps.Send), IsToAnswer),
        new("pass-request-on", 2, turn => CompleteAsync(turn, RequestSteps.PassOn), IsToAnswer),
        new("return-answer", 3, ReturnAsync, @case =>
            !@case.IsClosed && IsAnswer(@case) && RequestAnswer.FromCase(@case).IsSent
        ),
        new("close-request", 1, turn => RaiseAsync(turn, RequestSteps.Close), WaitsAt(RequestSteps.Collect)),
        new("stop-repeating", 1, turn => RaiseAsync(turn, RequestSteps.StopRepeating), WaitsAt(RequestSteps.Repeat)),
        new("pry-into-answer", 2, PryAsync, IsAnswer),
    ];

    private static bool IsAnswer(CaseState @case) => !AskedValues.QuestionsOf(@case).IsEmpty;

    private static bool IsToAnswer(CaseState @case) => IsAnswer(@case) && WorkActs.HasWork(@case);

    private static Func<CaseState, bool> WaitsAt(string step) =>
        @case => @case.Procedure == "unit-request" && @case.Tokens.Values.Any(token => token.Node == step);

    /// <summary>Most requests go to a few units, because each unit gets a case.</summary>
    private static async Task AskAsync(Turn turn)
    {
        var committee = turn.AnyCommittee;
        var body = new
        {
            organisation = committee.Value,
            name = "Số liệu cơ sở",
            questions = turn.Dice.Shuffle(Questions).Take(turn.Dice.Between(1, 3)),
            scope = turn.Dice.Chance(85) ? "chosen" : turn.Dice.OneOf("below", "cells"),
            units = turn.Dice.Shuffle(turn.Tree.ChildrenAt(committee, turn.Today)).Take(2).Select(unit => unit.Value),
            due = turn.Today.AddDays(turn.Dice.Between(0, 10)),
            repeats = turn.Dice.OneOf("once", "once", "monthly", "quarterly"),
        };
        var reply = await turn.PostAsync(turn.Staff.OfficerOf(committee), "/api/requests", body);
        if (reply.IsDone)
            await turn.Desk.CheckAsync(await turn.Desk.Cases.RefreshOpenAsync(new(Guid.Parse(reply.Json.Text("id")))));
    }

    private static async Task CompleteAsync(Turn turn, string outcome)
    {
        if (turn.Item(item => !item.Assignees.IsEmpty) is not { } item)
            return;
        if (await StepForm.OpenAsync(turn, item, turn.Staff.HolderOf(item)) is not { } form)
            return;
        if (StepForm.Outcomes(form.View).Contains(outcome))
            form.Outcome = outcome;
        await form.SendAsync();
    }

    private static Task<Reply> ReturnAsync(Turn turn)
    {
        var asker = turn.Case.Parent is { } request ? turn.Desk.Cases[request.Case] : turn.Case;
        var body = new { interrupt = RequestSteps.Return, reason = Turn.Reason };
        return turn.PostAsync(turn.Staff.OfficerOf(asker.Organisation), $"{turn.CasePath}/interrupt", body);
    }

    private static Task<Reply> RaiseAsync(Turn turn, string interrupt) =>
        turn.PostAsync(
            turn.Staff.OfficerOf(turn.Case.Organisation),
            $"{turn.CasePath}/interrupt",
            new { interrupt, reason = Turn.Reason }
        );

    /// <summary>Somebody who has no post over the unit, and never had a task in its answer, must not find the answer.</summary>
    private static async Task PryAsync(Turn turn)
    {
        if (!IsAnswer(turn.Case))
            return;
        var events = (await turn.Desk.Cases.ReadAsync(turn.Case.Id))
            .Entries.SelectMany(entry => entry.Events)
            .ToArray();
        var hadTask = events
            .OfType<WorkItemOpened>()
            .SelectMany(opened => opened.Item.Assignees)
            .Concat(events.OfType<WorkItemAssigned>().SelectMany(assigned => assigned.Assignees))
            .Select(assignee => assignee.Person);
        var path = turn.Tree.PathAt(turn.Case.Organisation, turn.Today);
        var strangers = turn
            .Staff.Posts.Select(post => post.Person)
            .Except(hadTask)
            .Where(person => !turn.Staff.ViewerOf(person).Sees(path));
        if (
            turn.Dice.Shuffle(strangers) is not [var stranger, ..]
            || !turn.Tree.Get(turn.Case.Organisation).Exists(turn.Today)
        )
            return;
        var reply = await turn.GetAsync(stranger, turn.CasePath);
        turn.Office.Findings.AddUnless(!reply.IsDone, "a unit sees another's answer", () => turn.Case.Number);
    }
}
