using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Papers.Signing;

/// <summary>Switches signing on or off for an organisation, and sends drafts to their signer and back.</summary>
internal static class SigningEndpoints
{
    /// <param name="National">papers are signed and numbered in the national system; null keeps the current setting</param>
    public sealed record SwitchSigningRequest(bool? On, bool? National = null);

    /// <param name="Items">work item IDs</param>
    public sealed record SubmitPapersRequest([Required] IReadOnlyList<string>? Items);

    /// <param name="Items">ids from the signer's list</param>
    /// <param name="Reason">the reason for accepting a file from the national system that differs from the draft</param>
    public sealed record ApprovePapersRequest([Required] IReadOnlyList<string>? Items, string? Reason = null);

    public sealed record ReturnPapersRequest([Required] IReadOnlyList<string>? Items, [Required] string? Reason);

    public static void MapSigning(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api").RequireAuthorization(Policies.SignedIn).WithTags("Signing papers");
        api.MapGet("organisations/{id:int}/signing", ReadSwitch)
            .Describe("GetSigningSwitch", "Check whether signing is on for an organisation");
        api.MapPost("organisations/{id:int}/signing", Switch).Describe("SwitchSigning", "Turn signing on or off");
        api.MapGet("signing", ListWaiting).Describe("ListPapersToApprove", "List drafts awaiting your approval");
        api.MapGet("signing/drafts/{id}", ReadDraft)
            .Describe("GetPaperToApprove", "Get the text of a draft awaiting approval");
        api.MapPost("signing/submit", Submit).Describe("SubmitPapers", "Submit drafts to their signers");
        api.MapPost("signing/approve", Approve).Describe("ApprovePapers", "Approve drafts");
        api.MapPost("signing/return", Return).Describe("ReturnPapers", "Return drafts with a reason");
    }

    private static async Task<Results<Ok<SigningSwitchView>, ProblemHttpResult>> ReadSwitch(
        int id,
        Caller caller,
        SigningSwitch signing
    ) => caller.OkOrNotFound(await signing.ReadAsync(caller.Viewer, new(id), caller.Language));

    /// <summary>
    /// With <c>on</c> and <c>national</c>, the organisation issues its papers in the national system. Completing
    /// such a step directly is then refused with <c>issued-nationally</c>.
    /// </summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Switch(
        int id,
        SwitchSigningRequest request,
        Caller caller,
        SigningSwitch signing
    ) =>
        caller.NoContentOrRefuse(
            request.On is { } on
                ? await signing.SetAsync(caller.Viewer, new(id), on, request.National)
                : Refusals.BadRequest
        );

    private static async Task<Ok<PapersToApproveView>> ListWaiting(Caller caller, ApprovalQueries queries) =>
        TypedResults.Ok(await queries.WaitingAsync(caller.Viewer, caller.Language));

    private static async Task<Results<Ok<DraftToReadView>, ProblemHttpResult>> ReadDraft(
        string id,
        Caller caller,
        ApprovalQueries queries
    ) => caller.OkOrNotFound(await queries.ReadAsync(caller.Viewer, id, caller.Language));

    /// <summary><c>items</c> contains work item IDs. Each step's draft is used, so save its form first.</summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Submit(
        SubmitPapersRequest request,
        Caller caller,
        SubmitCommands commands
    ) => caller.NoContentOrRefuse(await commands.SubmitAsync(caller.Viewer, request.Items ?? []));

    /// <summary><c>items</c> contains IDs from <c>GET /api/signing</c>.</summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Approve(
        ApprovePapersRequest request,
        Caller caller,
        ApprovalCommands commands
    ) => caller.NoContentOrRefuse(await commands.ApproveAsync(caller.Viewer, request.Items ?? [], request.Reason));

    /// <summary><c>items</c> contains IDs from <c>GET /api/signing</c>.</summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Return(
        ReturnPapersRequest request,
        Caller caller,
        ApprovalCommands commands
    ) => caller.NoContentOrRefuse(await commands.ReturnAsync(caller.Viewer, request.Items ?? [], request.Reason));
}
