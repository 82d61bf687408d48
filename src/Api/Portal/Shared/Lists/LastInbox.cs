using Microsoft.AspNetCore.WebUtilities;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Lists;

namespace Procedures.Api.Portal.Shared.Lists;

/// <summary>
/// Remembers the filter of the inbox while its user does a step, in a cookie that is valid only for that account. The links back to the
/// inbox then carry the filter. The inbox itself obeys only its address, so that a forgotten filter cannot hide work.
/// </summary>
internal static class LastInbox
{
    public const string Unfiltered = "/work";

    private const string Cookie = "inbox";

    private static readonly string[] Parameters = ["only", "step", "organisation", "group", "sort", "s"];

    /// <summary>Remembers the filter of this request. The Waiting and Done tabs clear it.</summary>
    public static void Remember(HttpContext http, string box)
    {
        var filter = Addresses.WithQuery("", [.. Parameters.Select(name => (name, (string?)http.Request.Query[name]))]);
        var isMyTasksTab = box == InboxQueries.Mine;
        var options = new CookieOptions
        {
            SameSite = SameSiteMode.Lax,
            HttpOnly = true,
            Secure = http.Request.IsHttps,
        };
        if (isMyTasksTab && filter.Length > 0)
            http.Response.Cookies.Append(Cookie, AccountOf(http) + filter, options);
        else if (http.Request.Cookies.ContainsKey(Cookie))
            http.Response.Cookies.Delete(Cookie, options);
    }

    public static string AddressOf(HttpContext http) => Unfiltered + FilterOf(http);

    /// <summary>During a step and right after it, a link to the inbox gets the filter. Any other address stays as it is.</summary>
    public static string WithFilter(this HttpContext http, string address)
    {
        var path = http.Request.Path;
        var isDuringOrAfterStep =
            path.StartsWithSegments("/work-items")
            || path.StartsWithSegments("/work/sheets")
            || http.Request.Query["done"].ToString() is "completed" or "confirm";
        return address == Unfiltered && isDuringOrAfterStep ? AddressOf(http) : address;
    }

    public static InboxQuery QueryOf(HttpContext http, SearchProtector searchProtector)
    {
        var filter = new QueryCollection(QueryHelpers.ParseQuery(FilterOf(http)));
        var query = new InboxQuery(
            Box: InboxQueries.Mine,
            Q: searchProtector.Open(filter["s"]),
            Only: filter["only"],
            Step: filter["step"],
            Organisation: int.TryParse(filter["organisation"], CultureInfo.InvariantCulture, out var id) ? id : null,
            Sort: filter["sort"]
        );
        return query with { WithQueue = true, Sheets = !IsFiltered(query) };
    }

    public static bool IsFiltered(InboxQuery query) =>
        query is not { Q: null, Only: null, Step: null, Organisation: null };

    private static string FilterOf(HttpContext http) =>
        http.Request.Cookies[Cookie]?.Split('?', 2) is [var account, var filter] && account == AccountOf(http)
            ? $"?{filter}"
            : "";

    private static string? AccountOf(HttpContext http) => http.User.FindFirst(AccountClaims.Account)?.Value;
}
