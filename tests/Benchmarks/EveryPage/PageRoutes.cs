using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Procedures.Api.Portal;

namespace Procedures.Benchmarks.EveryPage;

/// <summary>The routes of all pages, read from the portal's components.</summary>
internal static partial class PageRoutes
{
    /// <summary>Parameters whose values each make a page of their own, such as the start page of each procedure.</summary>
    private static readonly string[] Distinguishing =
    [
        "start/{Procedure}",
        "lists/{List}",
        "list/{Figure}",
        "guide/{Of}",
        "/{Act}",
        "/{Kind}",
    ];

    /// <summary>Query parameters that choose what a page shows.</summary>
    private static readonly string[] Tabs = ["tab", "box", "by", "state", "show", "kind", "group", "sort"];

    /// <summary>Those with fewer parameters come first, as in the router.</summary>
    public static IReadOnlyList<string> All { get; } =
    [
        .. typeof(PortalPage)
            .Assembly.GetTypes()
            .SelectMany(type => type.GetCustomAttributes<RouteAttribute>())
            .Select(route => route.Template)
            .OrderBy(route => route.Count('{'))
            .ThenBy(route => route, StringComparer.Ordinal),
    ];

    /// <summary>Null for an address that is no page, such as a download.</summary>
    public static string? Of(string address)
    {
        var segments = SegmentsOf(address);
        return All.FirstOrDefault(route => Matches(route.Split('/'), segments));
    }

    /// <summary>The address without its ids: "/cases/{Id}?tab=history". One address of each name is measured.</summary>
    public static string NameOf(string address, string route)
    {
        var parts = route.Split('/');
        var segments = SegmentsOf(address);
        for (var index = 1; index < parts.Length; index++)
        {
            var place = $"{parts[index - 1]}/{parts[index]}";
            if (Distinguishing.Any(end => place.EndsWith(end, StringComparison.Ordinal)))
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
    public static string? FilledFrom(string route, string address)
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
