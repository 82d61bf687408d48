using System.Diagnostics;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;

namespace Procedures.Benchmarks.EveryPage;

/// <summary>One person who is signed in on both installations, and finds pages by following their links.</summary>
internal sealed partial class Visitor(string userName, HttpClient small, HttpClient province, Regex only) : IDisposable
{
    /// <summary>How many addresses of one page are tried, when they do not open on both sides.</summary>
    private const int MaxTries = 30;

    private readonly Queue<string> links = new();
    private readonly HashSet<string> seen = [];
    private readonly Dictionary<string, int> tries = [];
    private readonly Dictionary<string, Visit> visits = [];

    /// <param name="starts">addresses to which no link may lead</param>
    public async Task<IReadOnlyCollection<Visit>> ExploreAsync(IEnumerable<string> starts, IEnumerable<string> searches)
    {
        foreach (var words in searches.Where(_ => only.IsMatch("/search")))
            await OpenAsync($"/search: {words}", "/search", await SearchAsync(words));

        Enqueue(PageRoutes.All.Where(route => !route.Contains('{', StringComparison.Ordinal)));
        Enqueue(starts);
        await FollowLinksAsync();

        // some pages are reached only by a form
        string[] known = [.. seen];
        foreach (var route in PageRoutes.All.Except(visits.Values.Select(visit => visit.Route)).ToArray())
            Enqueue(known.Select(address => PageRoutes.FilledFrom(route, address)).OfType<string>().Select(WithField));
        await FollowLinksAsync();
        return visits.Values;
    }

    /// <summary>Asks the two sides in turn, so that other work on the machine slows both alike.</summary>
    public async Task MeasureAsync(Visit visit)
    {
        await TimeAsync(small, visit.Address, visit.Small);
        await TimeAsync(province, visit.Address, visit.Province);
    }

    public void Dispose()
    {
        small.Dispose();
        province.Dispose();
    }

    /// <summary>Posts the words and returns the address that holds them sealed. Both sides have the same key.</summary>
    private async Task<string> SearchAsync(string words)
    {
        var search = new Uri("/search", UriKind.Relative);
        var token = Token().Match(await small.GetStringAsync(search)).Groups[1].Value;
        using var form = new FormUrlEncodedContent([new("q", words), new("__RequestVerificationToken", token)]);
        using var response = await small.PostAsync(search, form);
        var address = response.EnsureSuccessStatusCode().RequestMessage!.RequestUri!;
        var provincePage = await province.GetStringAsync(new Uri(address.PathAndQuery, UriKind.Relative));
        return provincePage.Contains($"value=\"{words}\"", StringComparison.Ordinal)
            ? address.PathAndQuery
            : throw new InvalidOperationException("The province cannot read the sealed words.");
    }

    /// <summary>The chooser of a form opens for one field. Every meeting has a chair.</summary>
    private static string WithField(string address) =>
        address.EndsWith("/pick", StringComparison.Ordinal) ? $"{address}?field=chair" : address;

    private async Task FollowLinksAsync()
    {
        while (links.TryDequeue(out var address))
        {
            if (!only.IsMatch(address) || PageRoutes.Of(address) is not { } route)
                continue;
            var name = PageRoutes.NameOf(address, route);
            tries[name] = tries.GetValueOrDefault(name) + 1;
            if (!visits.ContainsKey(name) && tries[name] <= MaxTries)
                await OpenAsync(name, route, address);
        }
    }

    private async Task OpenAsync(string name, string route, string address)
    {
        if (await ReadAsync(small, route, address) is not { } smallPage)
            return;
        var started = Stopwatch.GetTimestamp();
        if (await ReadAsync(province, route, address) is not { } provincePage)
            return;
        visits[name] = new(this, userName, name, route, address, Encoding.UTF8.GetByteCount(provincePage))
        {
            FirstMs = Stopwatch.GetElapsedTime(started).TotalMilliseconds,
        };
        // filters combine without end, so a page that has several leads to no more of its own
        var isFiltered = address.Contains('&', StringComparison.Ordinal);
        var found = Link()
            .Matches(provincePage + smallPage)
            .Select(link => WebUtility.HtmlDecode(link.Groups[1].Value));
        Enqueue(found.Where(link => !isFiltered || PageRoutes.Of(link) != route));
    }

    /// <summary>Null when this person is refused, or is led to another page.</summary>
    private async Task<string?> ReadAsync(HttpClient browser, string route, string address)
    {
        using var response = await browser.GetAsync(new Uri(address, UriKind.Relative));
        var isStatusPage = route is "/not-found" or "/status/{Code:int}";
        if (response.StatusCode >= HttpStatusCode.InternalServerError && !isStatusPage)
            throw new InvalidOperationException($"{address} answers {userName} with {response.StatusCode}.");
        var arrived = PageRoutes.Of(response.RequestMessage!.RequestUri!.AbsolutePath) == route;
        return arrived && (response.IsSuccessStatusCode || isStatusPage)
            ? await response.Content.ReadAsStringAsync()
            : null;
    }

    private static async Task TimeAsync(HttpClient browser, string address, Sample sample)
    {
        var started = Stopwatch.GetTimestamp();
        using var response = await browser.GetAsync(new Uri(address, UriKind.Relative));
        sample.Add(started);
    }

    private void Enqueue(IEnumerable<string> addresses)
    {
        foreach (var address in addresses.Where(seen.Add))
            links.Enqueue(address);
    }

    [GeneratedRegex("name=\"__RequestVerificationToken\" value=\"([^\"]+)")]
    private static partial Regex Token();

    [GeneratedRegex("href=\"(/(?!/)[^\"#]*)")]
    private static partial Regex Link();
}
