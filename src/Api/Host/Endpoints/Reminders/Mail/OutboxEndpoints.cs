using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Reminders.Mail;

/// <summary>The outbox over HTTP, for administrators.</summary>
internal static class OutboxEndpoints
{
    public static void MapOutbox(this IEndpointRouteBuilder routes)
    {
        var outbox = routes.MapGroup("/api").RequireAuthorization(Policies.Administrator).WithTags("Email");
        outbox.MapGet("/outbox", List).Describe("ListOutbox", "List emails without their content");
        outbox
            .MapGet("/outbox/server", GetServerStatus)
            .Describe("GetMailServer", "Check whether the mail server is accepting email");
        outbox.MapPost("/outbox/send-again", SendAgain).Describe("SendMailsAgain", "Resend failed emails");
    }

    private static async Task<Ok<MailServerView>> GetServerStatus(Caller caller, OutboxQueries outbox) =>
        TypedResults.Ok(await outbox.ServerAsync(caller.Viewer));

    /// <summary>Send either <c>ids</c> or <c>all</c>.</summary>
    private static async Task<Results<Ok<SentAgainView>, ProblemHttpResult>> SendAgain(
        SendAgainRequest request,
        Caller caller,
        OutboxCommands outbox
    ) => caller.OkOrRefuse(await outbox.SendAgainAsync(caller.Viewer, request));

    /// <param name="state"><c>queued</c>, <c>accepted</c>, <c>bounced</c>, <c>given-up</c> or <c>no-address</c></param>
    private static async Task<Ok<Page<EnvelopeView>>> List(
        Caller caller,
        OutboxQueries outbox,
        string? state,
        string? cursor,
        string? kind,
        DateOnly? day
    ) => TypedResults.Ok(await outbox.EnvelopesAsync(caller.Viewer, state, cursor, new(null, kind, day)));
}
