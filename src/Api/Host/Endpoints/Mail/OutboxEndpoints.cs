using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Mailing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.Mail;

/// <summary>The outbox over HTTP, for administrators.</summary>
internal static class OutboxEndpoints
{
    public static void MapOutbox(this IEndpointRouteBuilder routes)
    {
        var outbox = routes.MapGroup("/api").RequireAuthorization(Policies.Administrator).WithTags("Mail");
        outbox.MapGet("/outbox", List).Describe("ListOutbox", "The envelopes of mails, without their text");
        outbox.MapGet("/outbox/server", Server).Describe("GetMailServer", "Whether the mail server takes mail");
        outbox.MapPost("/outbox/send-again", SendAgain).Describe("SendMailsAgain", "Send failed mails again");
    }

    private static async Task<Ok<MailServerView>> Server(Asking asking, OutboxQueries outbox) =>
        TypedResults.Ok(await outbox.ServerAsync(asking.Viewer));

    private static async Task<Results<Ok<SentAgainView>, ProblemHttpResult>> SendAgain(
        SendAgainRequest request,
        Asking asking,
        OutboxCommands outbox
    )
    {
        var (view, refusal) = await outbox.SendAgainAsync(asking.Viewer, request);
        return refusal is null ? TypedResults.Ok(view) : asking.Refuse(refusal);
    }

    private static async Task<Ok<Page<EnvelopeView>>> List(
        Asking asking,
        OutboxQueries outbox,
        string? state,
        string? cursor,
        string? kind,
        DateOnly? day
    ) => TypedResults.Ok(await outbox.EnvelopesAsync(asking.Viewer, state, cursor, new(null, kind, day)));
}
