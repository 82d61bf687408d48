using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Questions;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

using Reply = Results<NoContent, ProblemHttpResult>;

/// <summary>Questions to colleagues. Whoever sees a case may ask about it. Only the asker and the colleague read a question.</summary>
internal static class QuestionEndpoints
{
    /// <param name="To">the colleague's number or sign-in name</param>
    public sealed record AskColleagueRequest(JsonElement To, [Required] string? Text);

    public sealed record AnswerQuestionRequest([Required] string? Text);

    public static void MapQuestions(this RouteGroupBuilder cases)
    {
        cases.MapGet("questions", Inbox).Describe("ListOwnQuestions", "The questions in the caller's inbox");
        cases.MapGet("{id}/talk", Get).Describe("GetTalk", "The caller's questions in a case, and whom to ask");
        cases.MapPost("{id}/talk", Ask).Describe("AskColleague", "Ask a colleague about a case").Idempotent();
        cases
            .MapPost("{id}/talk/{question}/answer", Answer)
            .Describe("AnswerQuestion", "Answer a question")
            .Idempotent();
        cases
            .MapPost("{id}/talk/{question}/withdraw", Withdraw)
            .Describe("WithdrawQuestion", "Withdraw a question")
            .Idempotent();
    }

    private static async Task<Ok<Page<InboxQuestionView>>> Inbox(Caller caller, QuestionQueries talks) =>
        TypedResults.Ok(new Page<InboxQuestionView>(await talks.InboxAsync(caller.Viewer, caller.Language), null));

    /// <summary>
    /// Reading it takes the returned answers out of the caller's inbox.
    ///
    /// | <c>state</c> of a question | |
    /// |---|---|
    /// | <c>waiting</c>, <c>answered</c>, <c>withdrawn</c> | the ordinary states |
    /// | <c>case-closed</c> | the case closed first; the question is in no inbox, and can still be answered |
    /// | <c>colleague-gone</c>, <c>asker-gone</c> | that person has no active account, or no longer sees the case |
    /// </summary>
    private static async Task<Results<Ok<TalkView>, ProblemHttpResult>> Get(
        string id,
        Caller caller,
        QuestionQueries talks,
        QuestionCommands commands
    )
    {
        if (await talks.FindAsync(caller.Viewer, IdOf(id), caller.Language) is not { } talk)
            return caller.Refuse(Refusal.NoSuchCase);
        await commands.MarkReadAsync(caller.Viewer, talk);
        return TypedResults.Ok(talk);
    }

    /// <summary>
    /// Anybody who is not among the <c>colleagues</c> of the GET is refused with <c>cannot-be-asked</c>. The same
    /// words to the same person ask nothing new while the question waits, or if it was asked within the last hour
    /// and has its answer.
    /// </summary>
    private static async Task<Reply> Ask(
        string id,
        AskColleagueRequest body,
        Caller caller,
        PersonLookup people,
        QuestionCommands commands
    )
    {
        var colleague = await people.FindAsync(body.To);
        var refusal = await commands.AskAsync(caller.Viewer, IdOf(id), colleague, body.Text, caller.Idempotency());
        return caller.NoContentOrRefuse(refusal);
    }

    /// <summary>
    /// A late answer is refused with 409 <c>question-answered</c>, <c>question-withdrawn</c> or <c>asker-gone</c>.
    /// </summary>
    private static async Task<Reply> Answer(
        string id,
        string question,
        AnswerQuestionRequest body,
        Caller caller,
        QuestionCommands commands
    )
    {
        var refusal = await commands.AnswerAsync(caller.Viewer, IdOf(id), question, body.Text, caller.Idempotency());
        return caller.NoContentOrRefuse(refusal);
    }

    /// <summary>A late withdrawal is refused with 409 <c>question-answered</c> or <c>question-withdrawn</c>.</summary>
    private static async Task<Reply> Withdraw(string id, string question, Caller caller, QuestionCommands commands) =>
        caller.NoContentOrRefuse(await commands.WithdrawAsync(caller.Viewer, IdOf(id), question, caller.Idempotency()));

    /// <summary>An invalid id matches no case.</summary>
    private static CaseId IdOf(string id) => CaseEndpoints.ParseId(id) ?? default;
}
