using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Host.Access;
using Procedures.Api.Host.Http;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Host.Endpoints.Access;

/// <summary>The identity provider's server tells us here that somebody has signed out (OpenID Connect Back-Channel Logout 1.0).</summary>
internal static class BackChannelEndpoints
{
    public static void MapBackChannelLogout(this WebApplication app)
    {
        // The route is anonymous, because the token's signature authenticates the caller.
        if (app.Configuration.NamesIdentityProvider())
            app.MapPost("/sign-out/back-channel", LogOut).AllowAnonymous().ExcludeFromDescription();
    }

    private static async Task<Results<Ok, BadRequest<Dictionary<string, string>>>> LogOut(
        HttpContext http,
        LogoutTokens tokens,
        Sessions sessions,
        RefusalLog refusals,
        ILogger<LogoutTokens> log
    )
    {
        http.Response.Headers.CacheControl = "no-store";
        var (logout, fault) = await tokens.ValidateAsync(await TokenOfAsync(http.Request));
        if (logout is null)
        {
            if (refusals.TryReserveLine())
                log.LogWarning("A logout token was refused: {Fault}.", fault);
            return Failure("invalid_request", $"The logout token was refused: {fault}.");
        }
        try
        {
            var ended = await sessions.EndFromProviderAsync(logout.Issuer, logout.Subject, logout.EndsSession);
            if (ended > 0)
                log.LogInformation("Sessions ended by the identity provider: {Count}", ended);
            return TypedResults.Ok();
        }
        catch (Exception outage) when (DatabaseFaults.IsUnavailable(outage))
        {
            log.LogError(outage, "A logout from the identity provider failed.");
            return Failure("temporarily_unavailable", "The database is not responding.");
        }
    }

    /// <summary>Empty if the request is not a form with a token.</summary>
    private static async Task<string> TokenOfAsync(HttpRequest request)
    {
        try
        {
            return request.HasFormContentType ? $"{(await request.ReadFormAsync())["logout_token"]}" : "";
        }
        catch (Exception unreadable) when (unreadable is InvalidDataException or IOException)
        {
            return "";
        }
    }

    /// <summary>The specification demands the status 400 for every failure.</summary>
    private static BadRequest<Dictionary<string, string>> Failure(string error, string description) =>
        TypedResults.BadRequest(
            new Dictionary<string, string> { ["error"] = error, ["error_description"] = description }
        );
}
