using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Questions;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

using Reply = Results<NoContent, ProblemHttpResult>;

/// <summary>Questions to colleagues. Whoever sees a case may ask about it. Only the asker and the colleague read a question.</summary>
internal static class QuestionEndpoints
{
    /// <param name="To">the colleague's ID or username</param>
    public sealed record AskColleagueRequest(JsonElement To, [Required] string? Text);

    public sealed record AnswerQuestionRequest([Required] string? Text);

    public static void MapQuestions(this RouteGroupBuilder cases)
    {
        cases.MapGet("questions", Inbox).Describe("ListOwnQuestions", "List the questions in your inbox");
        cases
            .MapGet("{id}/talk", Get)
            .Describe("GetTalk", "List your questions on a case and the colleagues you can ask");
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

    private static async Task<Ok<Page<InboxQuestionView>>> Inbox(Caller caller, QuestionQueries questions) =>
        TypedResults.Ok(new Page<InboxQuestionView>(await questions.InboxAsync(caller.Viewer, caller.Language), null));

    /// <summary>
    /// This request removes the returned answers from your inbox.
    ///
    /// | <c>state</c> of a question | |
    /// |---|---|
    /// | <c>waiting</c>, <c>answered</c>, <c>withdrawn</c> | the ordinary states |
    /// | <c>case-closed</c> | the case closed first; the question is not in any inbox, but can still be answered |
    /// | <c>colleague-gone</c>, <c>asker-gone</c> | that person has no active account, or can no longer see the case |
    /// </summary>
    private static async Task<Results<Ok<TalkView>, ProblemHttpResult>> Get(
        string id,
        Caller caller,
        QuestionQueries questions,
        QuestionCommands commands
    )
    {
        if (await questions.FindAsync(caller.Viewer, IdOf(id), caller.Language) is not { } caseQuestions)
            return caller.Refuse(Refusal.NoSuchCase);
        await commands.MarkReadAsync(caller.Viewer, caseQuestions);
        return TypedResults.Ok(caseQuestions);
    }

    /// <summary>
    /// Asking anyone not listed in <c>colleagues</c> by the GET request is refused with <c>cannot-be-asked</c>. A
    /// duplicate question to the same person is ignored if the original is still open, or was asked within the last
    /// hour and has been answered.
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
