using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Procedures.Benchmarks.Everything;

/// <summary>One address for one person.</summary>
/// <param name="Bytes">of the answer on the measured side, not compressed</param>
internal sealed record Visit(Visitor Visitor, string Route, string Address, int Bytes, Timing Timing);

/// <summary>What the people of one level have found so far. They see the same data, so one of them times each page.</summary>
internal sealed class Level
{
    public HashSet<string> Addresses { get; } = [];

    public HashSet<string> TimedNames { get; } = [];
}

/// <summary>One person who is signed in on both sides, and finds addresses by following links and ids.</summary>
internal sealed partial class Visitor(
    string userName,
    HttpClient baseline,
    HttpClient measured,
    Routes routes,
    Level level,
    Regex only
) : IDisposable
{
    /// <summary>How many addresses of one page are tried, when they do not open on both sides.</summary>
    private const int MaxTries = 12;

    /// <summary>A slower first visit is reported at once.</summary>
    private const int SlowMs = 1_000;

    /// <summary>These show each person something else.</summary>
    private static readonly string[] OwnPages = ["/", "/work", "/cases/start", "/api/work-items"];

    private readonly Queue<string> links = new();
    private readonly HashSet<string> seen = [];
    private readonly Dictionary<string, int> tries = [];
    private readonly Dictionary<string, Visit> visits = [];

    /// <summary>The answers with a status of 500 or more.</summary>
    public List<string> Faults { get; } = [];

    /// <param name="starts">addresses to which no link may lead</param>
    public async Task<IReadOnlyCollection<Visit>> ExploreAsync(IEnumerable<string> starts, IEnumerable<string> searches)
    {
        foreach (var words in searches.Where(words => only.IsMatch("/search") && IsUntimed($"/search: {words}")))
            await OpenAsync($"/search: {words}", "/search", await SearchAsync(words));

        Enqueue(routes.All.Where(route => !route.Contains('{', StringComparison.Ordinal)));
        Enqueue(starts.Concat(level.Addresses));
        // no link leads to the API, or to a page behind a form, so their addresses are made from the known ones
        while (links.Count > 0)
        {
            await FollowLinksAsync();
            tries.Clear();
            string[] found = [.. visits.Values.Select(visit => visit.Address), .. seen];
            string[] known = [.. found.SelectMany(address => new[] { address, $"/api{address}" })];
            foreach (var route in routes.All.Except(visits.Values.Select(visit => visit.Route)))
            {
                var filled = known.Select(address => Routes.Fill(route, address)).OfType<string>();
                Enqueue(filled.Distinct().Take(MaxTries).Select(WithField));
            }
        }
        level.Addresses.UnionWith(seen);
        level.TimedNames.UnionWith(visits.Keys.Except(OwnPages));
        return visits.Values;
    }

    public async Task MeasureAsync(Visit visit)
    {
        await ReadAsync(baseline, visit.Route, visit.Address, visit.Timing.Baseline);
        await ReadAsync(measured, visit.Route, visit.Address, visit.Timing.Measured);
    }

    public void Dispose()
    {
        baseline.Dispose();
        measured.Dispose();
    }

    /// <summary>Posts the words and returns the address that holds them sealed. Both sides have the same key.</summary>
    private async Task<string> SearchAsync(string words)
    {
        var search = new Uri("/search", UriKind.Relative);
        var token = Token().Match(await baseline.GetStringAsync(search)).Groups[1].Value;
        using var form = new FormUrlEncodedContent([new("q", words), new("__RequestVerificationToken", token)]);
        using var response = await baseline.PostAsync(search, form);
        return new Uri(baseline.BaseAddress!, response.Headers.Location!).PathAndQuery;
    }

    /// <summary>The chooser of a form opens for one field. Every meeting has a chair.</summary>
    private static string WithField(string address) =>
        address.EndsWith("/pick", StringComparison.Ordinal) ? $"{address}?field=chair" : address;

    private bool IsUntimed(string name) => !visits.ContainsKey(name) && !level.TimedNames.Contains(name);

    private async Task FollowLinksAsync()
    {
        while (links.TryDequeue(out var address))
        {
            if (!only.IsMatch(address) || routes.Find(address) is not { } route)
                continue;
            var name = Routes.NameOf(address, route);
            tries[name] = tries.GetValueOrDefault(name) + 1;
            if (IsUntimed(name) && tries[name] <= MaxTries)
                await OpenAsync(name, route, address);
        }
    }

    private async Task OpenAsync(string name, string route, string address)
    {
        var timing = new Timing(name, userName, new(), new());
        if (await ReadAsync(measured, route, address, timing.Measured) is not { } answer)
            return;
        if (await ReadAsync(baseline, route, address, timing.Baseline) is not { } other)
            return;
        if (timing.Measured.FirstMs > SlowMs)
            Console.Error.WriteLine($"{name} took {timing.Measured.FirstMs:0} ms for {userName}.");
        visits[name] = new(this, route, address, answer.Length, timing);
        var found = Routes.IsApi(route) ? AddressesOfIds(route, address, other) : LinksIn([.. answer, .. other]);
        // filters combine without end, so a page that has several leads to no more of its own
        var isFiltered = address.Contains('&', StringComparison.Ordinal);
        Enqueue(found.Where(link => !isFiltered || routes.Find(link) != route));
    }

    private static IEnumerable<string> LinksIn(byte[] page) =>
        Link().Matches(Encoding.UTF8.GetString(page)).Select(link => WebUtility.HtmlDecode(link.Groups[1].Value));

    /// <summary>An answer of "/api/cases" has ids, which lead to "/api/cases/{id}".</summary>
    private IEnumerable<string> AddressesOfIds(string route, string address, byte[] answer)
    {
        string[] names = [.. routes.ParametersAfter(route).Distinct()];
        return names is [] || answer is not [(byte)'{' or (byte)'[', ..]
            ? []
            : ValuesIn(JsonElement.Parse(answer)).Take(MaxTries).Select(id => $"{address.Split('?')[0]}/{id}");

        IEnumerable<string> ValuesIn(JsonElement json) =>
            json.ValueKind switch
            {
                JsonValueKind.Array => json.EnumerateArray().SelectMany(ValuesIn),
                JsonValueKind.Object => json.EnumerateObject()
                    .SelectMany(property =>
                        names.Contains(property.Name)
                        && property.Value.ValueKind is JsonValueKind.String or JsonValueKind.Number
                            ? [Uri.EscapeDataString(property.Value.ToString())]
                            : ValuesIn(property.Value)
                    ),
                _ => [],
            };
    }

    /// <summary>Null when this person is refused, or is led to another page.</summary>
    private async Task<byte[]?> ReadAsync(HttpClient browser, string route, string address, Times times)
    {
        using var response = await times.AddAsync(() => browser.GetAsync(new Uri(address, UriKind.Relative)));
        var isStatusPage = route is "/not-found" or "/status/{Code:int}";
        if (response.StatusCode >= HttpStatusCode.InternalServerError && !isStatusPage)
            Faults.Add($"{response.RequestMessage!.RequestUri} answers {userName} with {(int)response.StatusCode}.");
        if (response.Headers.Location is { } target)
            Enqueue([new Uri(browser.BaseAddress!, target).PathAndQuery]);
        return response.IsSuccessStatusCode || isStatusPage ? await response.Content.ReadAsByteArrayAsync() : null;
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
