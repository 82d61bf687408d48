using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>People ask their colleagues, answer, and withdraw their questions.</summary>
internal static class TalkActs
{
    public static readonly Act[] All =
    [
        new("ask-colleague", 4, AskAsync, _ => true),
        new(
            "answer-question",
            3,
            turn => EndAsync(turn, "answer", "mayAnswer", question => question.Colleague),
            _ => true
        ),
        new(
            "withdraw-question",
            1,
            turn => EndAsync(turn, "withdraw", "mayWithdraw", question => question.Asker),
            _ => true
        ),
    ];

    private static async Task AskAsync(Turn turn)
    {
        var asker = turn.Handler;
        var talk = await turn.GetAsync(asker, $"{turn.CasePath}/talk");
        var offered = turn.Dice.Pick(talk.Rows("colleagues").Select(row => (int?)row.GetProperty("person").GetInt32()));
        var before = WorkAndDeadlines(turn.Case);
        var text = $"{Turn.Reason} {turn.Dice.Between(1, 1000)}?";

        var reply = await turn.PostAsync(asker, $"{turn.CasePath}/talk", new { to = offered ?? 0, text });

        if (offered is not { } colleague)
            return;
        var findings = turn.Office.Findings;
        findings.AddUnless(reply.IsDone, "an offered colleague cannot be asked", () => $"{turn.CasePath}: {reply}");
        findings.AddUnless(WorkAndDeadlines(turn.Case) == before, "a question has moved work", () => turn.CasePath);
        var read = await turn.GetAsync(new(colleague), $"{turn.CasePath}/talk");
        findings.AddUnless(
            read.Rows("questions").Any(question => question.Text("text") == text),
            "a colleague cannot read the question that they were asked",
            () => $"{turn.CasePath}: {read}"
        );
    }

    /// <summary>Answers or withdraws a question. In a case without an open question, somebody asks first.</summary>
    private static async Task EndAsync(Turn turn, string verb, string offer, Func<CaseQuestion, PersonId> personOf)
    {
        if (await OpenQuestionAsync(turn) is null)
            await AskAsync(turn);
        var question = await OpenQuestionAsync(turn);
        var by = question is null ? turn.Handler : personOf(question);
        var talk = await turn.GetAsync(by, $"{turn.CasePath}/talk");
        var shown = talk.Rows("questions").Where(row => row.Text("id") == question?.Id);

        var address = $"{turn.CasePath}/talk/{question?.Id ?? "none"}/{verb}";
        var reply = await turn.PostAsync(by, address, new { text = Turn.Reason });

        if (shown.Any(row => row.GetProperty(offer).GetBoolean()))
            turn.ShouldAccept(reply, $"to {verb} a question");
    }

    private static async Task<CaseQuestion?> OpenQuestionAsync(Turn turn)
    {
        var entries = (await turn.Desk.Cases.ReadAsync(turn.Case.Id)).Entries;
        return Exchange.List(entries).FirstOrDefault(exchange => exchange.IsOpen)?.Question;
    }

    private static string WorkAndDeadlines(CaseState @case) =>
        JsonSerializer.Serialize(new { @case.WorkItems, @case.Deadlines }, CaseJson.Options);
}
