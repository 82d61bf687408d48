using System.Reflection;
using System.Security.Claims;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Running;

namespace Procedures.Api.Portal.Shared.Callers;

/// <summary>Finds the viewer once per request: the signed-in account, with its posts on the current day of the case clock.</summary>
public sealed class CurrentViewer(IHttpContextAccessor accessor, Logins logins)
{
    private (string Account, Viewer? Viewer)? cache;

    /// <summary>The viewer of this request; null when nobody is signed in or the account is closed.</summary>
    public Task<Viewer?> GetAsync() =>
        accessor.HttpContext?.User is { Identity.IsAuthenticated: true } user
            ? FindAsync(user)
            : Task.FromResult<Viewer?>(null);

    internal HttpContext Http => accessor.HttpContext!;

    public Language Language => accessor.HttpContext?.Language() ?? Language.Vietnamese;

    /// <summary>The page is fetched to be stored on a device.</summary>
    public bool IsOfflineCopy =>
        accessor.HttpContext?.Request is { Method: "GET" } request && request.Headers.ContainsKey("Offline-Copy");

    public async Task<Viewer?> FindAsync(ClaimsPrincipal user)
    {
        if (
            user.FindFirstValue(AccountClaims.Account) is not { } id
            || user.FindFirstValue(AccountClaims.Session) is not { } session
        )
            return null;
        if (cache is { } cached && cached.Account == id)
            return cached.Viewer;
        var stamp = user.FindFirstValue(AccountClaims.Stamp) ?? "";
        var viewer = await logins.ViewerAsync(id, stamp, session);
        if (viewer is not null)
            viewer = viewer with
            {
                HasOneTimePassword = user.HasClaim(claim => claim.Type == AccountClaims.OneTime),
                IsOfflineCopy = IsOfflineCopy,
            };
        cache = (id, viewer);
        return viewer;
    }
}

/// <summary>The viewer and the request, as a parameter of an endpoint. <see cref="Policies.SignedIn"/> has already found the viewer.</summary>
public sealed record Caller(Viewer Viewer, HttpContext Http)
{
    public Language Language { get; } = Http.Language();
    public CancellationToken Aborted => Http.RequestAborted;

    public ProblemHttpResult Refuse(Refusal refusal) => Problems.Create(refusal, Http);

    public static async ValueTask<Caller?> BindAsync(HttpContext http, ParameterInfo parameter)
    {
        var viewer = await http.RequestServices.GetRequiredService<CurrentViewer>().GetAsync();
        return new Caller(
            viewer ?? throw new BadHttpRequestException("signed out", StatusCodes.Status401Unauthorized),
            http
        );
    }
}
