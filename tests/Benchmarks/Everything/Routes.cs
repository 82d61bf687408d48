using System.Net.Http.Json;
using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Procedures.Api.Host.Http.OpenApi;
using Procedures.Api.Portal;

namespace Procedures.Benchmarks.Everything;

/// <summary>Everything that can be read: the pages from the portal's components, and the rest from the OpenAPI document.</summary>
internal sealed partial class Routes
{
    /// <summary>Parameters whose values each make a page of their own, such as the start page of each procedure.</summary>
    private static readonly string[] Distinguishing =
    [
        "start/{procedure}",
        "lists/{list}",
        "list/{figure}",
        "guide/{of}",
        "/{act}",
        "/{kind}",
    ];

    /// <summary>Query parameters that choose what a page shows.</summary>
    private static readonly string[] Tabs = ["tab", "box", "by", "state", "show", "kind", "group", "sort"];

    private Routes(IEnumerable<string> routes) =>
        All = [.. routes.OrderBy(route => route.Count('{')).ThenBy(route => route, StringComparer.Ordinal)];

    /// <summary>Those with fewer parameters come first, as in the router.</summary>
    public IReadOnlyList<string> All { get; }

    public static async Task<Routes> ReadAsync(HttpClient signedIn)
    {
        var pages = typeof(PortalPage)
            .Assembly.GetTypes()
            .SelectMany(type => type.GetCustomAttributes<RouteAttribute>())
            .Select(route => route.Template);
        var document = await signedIn.GetFromJsonAsync<JsonElement>(ApiDocument.Address);
        var api =
            from path in document.GetProperty("paths").EnumerateObject()
            where path.Value.TryGetProperty("get", out _)
            select path.Name;
        return new(pages.Union(api));
    }

    public static bool IsApi(string route) => route.StartsWith("/api/", StringComparison.Ordinal);

    /// <summary>Null for an address without a route, such as a static file.</summary>
    public string? Find(string address)
    {
        var segments = SegmentsOf(address);
        return All.FirstOrDefault(route => Matches(route.Split('/'), segments));
    }

    /// <summary>The names of the parameters that follow a route: "id" follows "/api/cases".</summary>
    public IEnumerable<string> ParametersAfter(string route) =>
        from longer in All
        where longer.StartsWith($"{route}/{{", StringComparison.Ordinal)
        select longer[route.Length..].Split('{', '}')[1];

    /// <summary>The address without its ids: "/cases/{Id}?tab=history". One address of each name is measured.</summary>
    public static string NameOf(string address, string route)
    {
        var parts = route.Split('/');
        var segments = SegmentsOf(address);
        for (var index = 1; index < parts.Length; index++)
        {
            var place = $"{parts[index - 1]}/{parts[index]}";
            if (Distinguishing.Any(end => place.EndsWith(end, StringComparison.OrdinalIgnoreCase)))
                parts[index] = segments[index];
        }
        var query = QueryHelpers
            .ParseQuery(address.Split('?').ElementAtOrDefault(1))
            .Select(pair =>
                Tabs.Contains(pair.Key) ? $"{pair.Key}={Digits().Replace(pair.Value.ToString(), "N")}" : pair.Key
            )
            .Order(StringComparer.Ordinal);
        return $"{string.Join('/', parts)}?{string.Join('&', query)}".TrimEnd('?');
    }

    /// <summary>Fills a route from an address that begins alike: "/cases/7" makes "/cases/{Id}/move" "/cases/7/move".</summary>
    public static string? Fill(string route, string address)
    {
        var parts = route.Split('/');
        var length = Array.FindLastIndex(parts, IsParameter) + 1;
        string[] beginning = [.. SegmentsOf(address).Take(length)];
        return Matches(parts[..length], beginning) ? string.Join('/', [.. beginning, .. parts[length..]]) : null;
    }

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();

    private static string[] SegmentsOf(string address) => address.Split('?')[0].Split('/');

    private static bool IsParameter(string part) => part.StartsWith('{');

    private static bool Matches(string[] parts, string[] segments) =>
        parts.Length == segments.Length
        && parts.Zip(segments).All(pair => IsParameter(pair.First) || pair.First == pair.Second);
}
