using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Corrections;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>Correcting finished steps and issued papers.</summary>
internal static class CorrectionEndpoints
{
    /// <param name="Data">the fields to correct, with their new values; null clears a field</param>
    public sealed record StepCorrectionRequest(JsonElement Data, [Required] string? Reason)
    {
        /// <summary>Reopens the case from the step with these values, or proposes doing so.</summary>
        public bool Reopens { get; init; }

        public StepCorrection ToCorrection(string step) => new(step, Data, Reason) { Reopens = Reopens };
    }

    public sealed record CorrectionAnswerRequest([Required] bool Agrees, string? Reason);

    /// <param name="State">corrected, reopened, or proposed if a higher-level officer must approve</param>
    public sealed record StepCorrectionAnswer(string State);

    public static void MapCorrections(this RouteGroupBuilder cases)
    {
        cases
            .MapGet("corrections", ListForCaller)
            .Describe("ListCorrectionsToAnswer", "List corrections awaiting your approval");
        cases
            .MapGet("{id}/corrections", ListForCase)
            .Describe("ListCaseCorrections", "List a case's pending corrections");
        cases
            .MapPost("{id}/correct/{step}/preview", Preview)
            .Describe("PreviewCorrection", "Preview a correction to a completed step");
        cases
            .MapPost("{id}/correct/{step}", Correct)
            .Describe("CorrectStep", "Make or propose a correction to a completed step")
            .Idempotent();
        cases
            .MapPost("{id}/correct/{step}/answer", Answer)
            .Describe("AnswerCorrection", "Approve or decline a proposed correction")
            .Idempotent();
        cases
            .MapPost("{id}/papers/{paper}/correct", CorrectPaper)
            .Describe("CorrectIssuedPaper", "Issue a correction to an issued paper")
            .Idempotent();
    }

    private static async Task<Ok<Page<WaitingCorrectionView>>> ListForCaller(
        Caller caller,
        CorrectionQueries corrections
    ) =>
        TypedResults.Ok(
            new Page<WaitingCorrectionView>(await corrections.AskedOfAsync(caller.Viewer, caller.Language), null)
        );

    private static async Task<Ok<Page<WaitingCorrectionView>>> ListForCase(
        string id,
        Caller caller,
        CorrectionQueries corrections
    )
    {
        var waiting = await corrections.WaitingInAsync(caller.Viewer, IdOf(id), caller.Language);
        return TypedResults.Ok(new Page<WaitingCorrectionView>(waiting, null));
    }

    private static async Task<Results<Ok<CorrectionPreview>, ProblemHttpResult>> Preview(
        string id,
        string step,
        StepCorrectionRequest body,
        Caller caller,
        CorrectionCommands corrections
    ) =>
        caller.OkOrRefuse(
            await corrections.PreviewAsync(caller.Viewer, IdOf(id), body.ToCorrection(step), caller.Language)
        );

    /// <summary>
    /// Returns <c>corrected</c>, or <c>proposed</c> if a higher-level officer must approve. A change that affects a
    /// decision is refused with <c>correction-decides</c>; set <c>reopens</c> to redo the step, starting with these
    /// values. A change to a value printed in a numbered paper is refused with <c>correction-changes-paper</c> until a
    /// correction to that paper has been issued.
    /// </summary>
    private static async Task<Results<Ok<StepCorrectionAnswer>, ProblemHttpResult>> Correct(
        string id,
        string step,
        StepCorrectionRequest body,
        Caller caller,
        CorrectionCommands corrections
    )
    {
        var result = await corrections.CorrectAsync(
            caller.Viewer,
            IdOf(id),
            body.ToCorrection(step),
            caller.Idempotency()
        );
        return result is RunResult.Done done
            ? TypedResults.Ok(new StepCorrectionAnswer(done.Answer.Outcome!))
            : caller.Refuse(CaseCommands.Result(result).Refusal!);
    }

    /// <summary>
    /// Approving also corrects your own numbered papers that contain the value, and asks other issuers to correct
    /// theirs.
    /// </summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Answer(
        string id,
        string step,
        CorrectionAnswerRequest body,
        Caller caller,
        CorrectionCommands corrections
    ) =>
        ResultOf(
            await corrections.AnswerAsync(
                caller.Viewer,
                IdOf(id),
                step,
                body.Agrees,
                body.Reason,
                caller.Idempotency()
            ),
            caller.Http
        );

    /// <summary>An organisation that issues its papers in the national system must send <c>number</c>.</summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> CorrectPaper(
        string id,
        string paper,
        PaperCorrectionRequest body,
        Caller caller,
        CorrectionCommands corrections
    ) =>
        ResultOf(
            await corrections.CorrectPaperAsync(caller.Viewer, IdOf(id), paper, body, caller.Idempotency()),
            caller.Http
        );

    private static Results<NoContent, ProblemHttpResult> ResultOf(RunResult result, HttpContext http) =>
        CaseCommands.Result(result).Refusal is { } refusal ? Problems.Create(refusal, http) : TypedResults.NoContent();

    /// <summary>Parses a case id. An invalid id matches no case.</summary>
    private static CaseId IdOf(string id) => CaseEndpoints.ParseId(id) ?? default;
}
