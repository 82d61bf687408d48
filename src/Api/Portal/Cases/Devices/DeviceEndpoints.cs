using Microsoft.AspNetCore.Antiforgery;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Portal.Cases.Devices;

/// <summary>
/// Endpoints for the pages' script. An offline copy of a page keeps its old script, so you may add fields to these
/// responses, but never change or remove one.
/// </summary>
internal static class DeviceEndpoints
{
    private const int MaxCopies = 30;

    /// <param name="Person">null if nobody is signed in</param>
    /// <param name="Token">the request's antiforgery token, or a new one if that is not valid</param>
    /// <param name="Owner">null if the request has no ticket</param>
    public sealed record DeviceSession(string? Person, string? Token, bool MayStore, OwnerState? Owner);

    /// <param name="LeftOut">how many pages exceed the limit</param>
    public sealed record OfferedCopies(string Person, string Ticket, IEnumerable<PageToCopy> Pages, int LeftOut);

    public static void MapDevices(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/api/device/session", ReadSession).AllowAnonymous();
        routes.MapGet("/api/device/pages", ListPages).RequireAuthorization(Policies.SignedIn);
    }

    private static async Task<DeviceSession> ReadSession(
        HttpContext http,
        CurrentViewer current,
        IAntiforgery antiforgery,
        DeviceQueries devices,
        DeviceTickets tickets
    )
    {
        var owner = http.Request.Headers["Device-Ticket"] is [{ Length: > 0 } ticket]
            ? await tickets.CheckAsync(ticket)
            : (OwnerState?)null;
        if (await current.GetAsync() is not { } viewer)
            return new(Person: null, Token: null, devices.MayStore, owner);
        return new($"{viewer.Person}", await GetOrRenewTokenAsync(http, antiforgery), devices.MayStore, owner);
    }

    /// <summary>
    /// Keeps the request's token if it is valid. A token identifies when its page was opened, so with a new token a
    /// form that was already submitted would be processed again.
    /// </summary>
    private static async Task<string?> GetOrRenewTokenAsync(HttpContext http, IAntiforgery antiforgery)
    {
        try
        {
            await antiforgery.ValidateRequestAsync(http);
            return http.Request.Headers["RequestVerificationToken"];
        }
        catch (AntiforgeryValidationException)
        {
            // antiforgery sets this header too, and logs a warning if it finds another value
            http.Response.Headers.CacheControl = "no-cache, no-store";
            return antiforgery.GetAndStoreTokens(http).RequestToken;
        }
    }

    private static async Task<OfferedCopies> ListPages(Caller caller, DeviceQueries devices, DeviceTickets tickets)
    {
        var pages = await devices.PagesAsync(caller.Viewer, caller.Language);
        var leftOut = Math.Max(0, pages.Count - MaxCopies);
        return new($"{caller.Viewer.Person}", await tickets.IssueAsync(caller.Viewer), pages.Take(MaxCopies), leftOut);
    }
}
