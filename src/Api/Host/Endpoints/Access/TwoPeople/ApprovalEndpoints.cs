using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Access.Approvals;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Access.TwoPeople;

/// <summary>The actions awaiting a second person, and that person's part of the audit log.</summary>
internal static class ApprovalEndpoints
{
    public sealed record DeclineApprovalRequest([Required] string? Reason);

    /// <param name="OneTimePassword">shown only once; null if it was sent by email</param>
    public sealed record ApprovedAccountView(int Person, string Name, string? UserName, string? OneTimePassword);

    /// <param name="Skipped">the people skipped because their details changed after the request</param>
    public sealed record ApprovalAnswer(IReadOnlyList<ApprovedAccountView> Accounts, IReadOnlyList<string> Skipped);

    public sealed record ConfirmAccountRequest([Required] string? UserName, [Required] string? Code);

    public static void MapApprovals(this IEndpointRouteBuilder routes)
    {
        var approvals = routes
            .MapGroup("/api/approvals")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Two-person rule");
        approvals.MapGet("", List).Describe("ListApprovals", "List requests awaiting approval and recent decisions");
        approvals
            .MapGet("audit-log", AuditLog)
            .Describe("ListOwnAuditLog", "Get the audit log entries relevant to a secretary or head of inspection");
        approvals
            .MapPost("{number:int}/approve", Approve)
            .Describe("ApproveRequest", "Approve and carry out a request");
        approvals.MapPost("{number:int}/decline", Decline).Describe("DeclineRequest", "Decline a request");
        approvals.MapPost("{number:int}/withdraw", Withdraw).Describe("WithdrawRequest", "Withdraw your request");
        approvals
            .MapPost("confirm-account", ConfirmAccount)
            .Describe("ConfirmAccount", "Unlock restricted content for an account, using the code its owner reads out");
    }

    /// <summary>Also lists decisions from the last 30 days.</summary>
    private static async Task<Ok<Page<AccessRequestView>>> List(Caller caller, RequestQueries requests) =>
        TypedResults.Ok(
            new Page<AccessRequestView>([.. await requests.ListAsync(caller.Viewer, caller.Language)], null)
        );

    private static async Task<Results<Ok<Page<AuditLogEntryView>>, ProblemHttpResult>> AuditLog(
        string? act,
        string? cursor,
        Caller caller,
        UserQueries users
    ) => caller.OkOrNotFound(await users.CommitteeAuditLogAsync(caller.Viewer, act, cursor, caller.Language));

    /// <summary>The response includes any one-time passwords in <c>accounts</c>.</summary>
    private static async Task<Results<Ok<ApprovalAnswer>, ProblemHttpResult>> Approve(
        int number,
        Caller caller,
        RequestCommands requests
    )
    {
        var result = await requests.ApproveAsync(caller.Viewer, number);
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        // the response may contain passwords, so it must not be cached
        caller.Http.Response.Headers.CacheControl = "no-store";
        var accounts = result.Accounts?.People ?? [];
        return TypedResults.Ok(
            new ApprovalAnswer(
                [
                    .. accounts.Select(account => new ApprovedAccountView(
                        account.Person.Value,
                        account.Name,
                        account.UserName,
                        account.Password
                    )),
                ],
                result.Accounts?.Skipped ?? []
            )
        );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Decline(
        int number,
        DeclineApprovalRequest request,
        Caller caller,
        RequestCommands requests
    ) => caller.NoContentOrRefuse(await requests.DeclineAsync(caller.Viewer, number, request.Reason));

    private static async Task<Results<NoContent, ProblemHttpResult>> Withdraw(
        int number,
        Caller caller,
        RequestCommands requests
    ) => caller.NoContentOrRefuse(await requests.WithdrawAsync(caller.Viewer, number));

    private static async Task<Results<NoContent, ProblemHttpResult>> ConfirmAccount(
        ConfirmAccountRequest request,
        Caller caller,
        AccountConfirmations confirmations
    ) =>
        caller.NoContentOrRefuse(
            await confirmations.ConfirmAsync(ActingUser.From(caller.Viewer), request.UserName, request.Code)
        );
}
