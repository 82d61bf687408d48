using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports.Leading;

/// <summary>Opens the list behind each number that one reader is shown, and counts its rows over all pages.</summary>
internal sealed partial class NumberChecker(Visitor reader)
{
    private const string Rows = "main ul.rows > li:not(.rating), main tbody > tr";

    private readonly Dictionary<string, string[]> lists = [];

    public List<(string Where, long Shown, string List, int Counted)> Checked { get; } = [];

    /// <returns>the addresses that the page links to</returns>
    public async Task<string[]> PageAsync(string address)
    {
        await reader.OpenAsync(address);
        reader.Status.ShouldBe(HttpStatusCode.OK, address);
        var page = reader.Page;
        if (
            address.StartsWith("/campaigns/", StringComparison.Ordinal)
            && page.QuerySelector("main a[href^='/cases?due=late'], main .late") is not null
        )
            reader.Text.ShouldNotMatch(@"Đúng lịch|Sớm \d+ so với lịch");
        // a sum opens its cases too, but does not count them
        var sums = page.QuerySelectorAll(".report-groups td a:not(.counted)");
        foreach (var link in page.QuerySelectorAll("main a[href]").Except(sums))
            await WordsAsync(address, link.TextContent, link);
        foreach (var line in page.QuerySelectorAll(".brief-lines li"))
            await LineAsync(address, line, ".state");
        foreach (var holder in page.QuerySelectorAll(".holders .text"))
        {
            var name = holder.QuerySelector("strong")!.TextContent;
            (await RowsAsync(AddressOf(holder.QuerySelector("a")!))).ShouldAllBe(row => row.Contains(name));
        }
        return [.. page.QuerySelectorAll("main a[href]").Select(AddressOf).Distinct()];
    }

    public async Task MailAsync(RenderedMail mail)
    {
        foreach (var line in new HtmlParser().ParseDocument(mail.Html).QuerySelectorAll("td tr:has(strong):has(a)"))
            await LineAsync(
                $"mail “{mail.Subject}”",
                line,
                mail.Subject.StartsWith("Tuần", StringComparison.Ordinal) ? "span" : "strong"
            );
    }

    /// <summary>Every object that has a count and the address of a list.</summary>
    public async Task JsonAsync(string where, JsonElement json)
    {
        if (json.ValueKind == JsonValueKind.Array)
            foreach (var item in json.EnumerateArray())
                await JsonAsync(where, item);
        if (json.ValueKind != JsonValueKind.Object)
            return;
        var fields = json.EnumerateObject().ToDictionary(field => field.Name, field => field.Value);
        string First(params string[] names) =>
            fields.GetValueOrDefault(names.FirstOrDefault(fields.ContainsKey, "")).ToString();
        await CheckAsync(where, First("number", "count", "late", "words"), First("address", "list"));
        foreach (var value in fields.Values)
            await JsonAsync(where, value);
    }

    public async Task CheckAsync(string where, string words, string list)
    {
        if (ListAddress().IsMatch(list) && LeadingNumber().Match(words) is { Success: true } number)
            Checked.Add((where, long.Parse(number.Groups[1].Value.Replace(".", "")), list, await CountAsync(list)));
    }

    private async Task LineAsync(string where, IElement line, string state)
    {
        var link = line.QuerySelector("a")!;
        await WordsAsync(where, line.QuerySelector(state)?.TextContent.Split('→', ':')[^1] ?? "", link);
        if (Holding().Match(line.TextContent) is { Success: true } held)
        {
            var rows = await RowsAsync(AddressOf(link));
            Checked.Add(
                (
                    where,
                    long.Parse(held.Groups[2].Value),
                    held.Value,
                    rows.Count(row => row.Contains(held.Groups[1].Value))
                )
            );
        }
    }

    private Task WordsAsync(string where, string words, IElement link) => CheckAsync(where, words, AddressOf(link));

    /// <summary>In the list of circulated resolutions, each row has its own number of members.</summary>
    private async Task<int> CountAsync(string list)
    {
        var rows = await RowsAsync(list);
        return list.Contains("/informed")
            ? rows.Sum(row => int.Parse(Regex.Match(row, @"\s(\d+)/\d+\s").Groups[1].Value))
            : rows.Length;
    }

    /// <summary>The text of each row. For an overdue task, only its assignees.</summary>
    private async Task<string[]> RowsAsync(string list)
    {
        if (lists.TryGetValue(list, out var known))
            return known;
        var rows = new List<string>();
        var first = list.StartsWith("/cases?due=late", StringComparison.Ordinal) ? $"{list}&each=true" : list;
        for (var address = first; address is not null; address = reader.Values("a[rel=next]", "href").SingleOrDefault())
        {
            await reader.OpenAsync(address);
            reader.Status.ShouldBe(HttpStatusCode.OK, address);
            rows.AddRange(
                reader
                    .Page.QuerySelectorAll(Rows)
                    .Select(row =>
                        row.QuerySelector(".held-by")?.TextContent
                        ?? string.Join(' ', row.Children.Select(cell => cell.TextContent))
                    )
            );
        }
        return lists[list] = [.. rows];
    }

    private static string AddressOf(IElement link) =>
        new Uri(new Uri("http://localhost"), link.GetAttribute("href")).PathAndQuery;

    [GeneratedRegex(
        @"^/(cases\?due=|members\?|figures/list/|ratings/list|statistics/cases|statistics\?.*group=none|campaigns/[^/]+/cases)"
    )]
    private static partial Regex ListAddress();

    // "03/2026" is a month, not a share
    [GeneratedRegex(@"^\s*(?!\d\d/20\d\d)(\d[\d.]*)")]
    private static partial Regex LeadingNumber();

    [GeneratedRegex(@"((?:\p{Lu}[\p{L}’]* )+\p{Lu}[\p{L}’]*) giữ (\d+) việc")]
    private static partial Regex Holding();
}
