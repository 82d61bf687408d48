using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Approvals;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.TwoPeople;

/// <summary>The acts that wait for a second person, and that person's part of the audit log.</summary>
internal static class ApprovalEndpoints
{
    public sealed record DeclineApprovalRequest([Required] string? Reason);

    /// <param name="OneTimePassword">shown this once; null when it went by mail</param>
    public sealed record ApprovedAccountView(int Person, string Name, string? UserName, string? OneTimePassword);

    /// <param name="Skipped">the people who got nothing, because they had changed since the request</param>
    public sealed record ApprovalAnswer(IReadOnlyList<ApprovedAccountView> Accounts, IReadOnlyList<string> Skipped);

    public sealed record ConfirmAccountRequest([Required] string? UserName, [Required] string? Code);

    public static void MapApprovals(this IEndpointRouteBuilder routes)
    {
        var approvals = routes
            .MapGroup("/api/approvals")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Two-person rule");
        approvals
            .MapGet("", List)
            .Describe("ListApprovals", "Requests that wait for a second person, and recent answers");
        approvals
            .MapGet("audit-log", AuditLog)
            .Describe("ListOwnAuditLog", "The part of the audit log that concerns a secretary or inspection head");
        approvals
            .MapPost("{number:int}/approve", Approve)
            .Describe("ApproveRequest", "Approve a request, which does its act");
        approvals.MapPost("{number:int}/decline", Decline).Describe("DeclineRequest", "Decline a request");
        approvals.MapPost("{number:int}/withdraw", Withdraw).Describe("WithdrawRequest", "Withdraw one's own request");
        approvals
            .MapPost("confirm-account", ConfirmAccount)
            .Describe(
                "ConfirmAccount",
                "Unlock restricted content for the owner of an account, with the code that he reads out"
            );
    }

    /// <summary>It also lists the answers of the last 30 days.</summary>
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

    /// <summary>The answer has any one-time passwords in <c>accounts</c>.</summary>
    private static async Task<Results<Ok<ApprovalAnswer>, ProblemHttpResult>> Approve(
        int number,
        Caller caller,
        RequestCommands requests
    )
    {
        var result = await requests.ApproveAsync(caller.Viewer, number);
        if (result.Refusal is { } refusal)
            return caller.Refuse(refusal);
        // passwords stay out of every cache on the way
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
            await confirmations.ConfirmAsync(ActingUser.Of(caller.Viewer), request.UserName, request.Code)
        );
}
