using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Mail;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.Mail;

/// <summary>The outbox over HTTP, for administrators.</summary>
internal static class OutboxEndpoints
{
    public static void MapOutbox(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/api/outbox", List)
            .Describe("ListOutbox", "The envelopes of mails, without their text")
            .RequireAuthorization(Policies.Administrator)
            .WithTags("Mail");

    private static async Task<Ok<Page<EnvelopeView>>> List(
        Asking asking,
        OutboxQueries outbox,
        string? state,
        string? cursor
    ) => TypedResults.Ok(await outbox.EnvelopesAsync(asking.Viewer, state, cursor));
}
