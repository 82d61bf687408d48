using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Mailing;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.Mail;

/// <summary>One's own digest over HTTP.</summary>
internal static class DigestEndpoints
{
    public sealed record DigestSwitch([Required] bool On);

    public static void MapDigest(this IEndpointRouteBuilder routes)
    {
        var digest = routes.MapGroup("/api/digest").RequireAuthorization(Policies.SignedIn).WithTags("Email");
        digest
            .MapGet("", async (Asking asking, DigestQueries digests) =>
                TypedResults.Ok(await digests.ViewAsync(asking.Viewer, asking.Language))
            )
            .Describe("GetDigest", "A leader's digest of today");
        digest.MapPut("", SwitchAsync).Describe("SwitchDigest", "Switch one's own digest on or off");
    }

    private static async Task<Ok<DigestView>> SwitchAsync(DigestSwitch wanted, Asking asking, DigestQueries digests)
    {
        await digests.SwitchAsync(asking.Viewer, wanted.On);
        return TypedResults.Ok(await digests.ViewAsync(asking.Viewer, asking.Language));
    }
}
