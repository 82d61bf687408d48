using System.Diagnostics;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Everything;

/// <summary>A leader's dashboards against the inbox, and the province's figures, in the whole province.</summary>
internal static class LeaderPages
{
    private const int Rounds = 200;
    private const double TimesInbox = 10;
    private const double MaxMs = 200;
    private const string Inbox = "/work";

    private static readonly string[] Leaders = ["bithu.tinh", "bithu.xa01"];
    private static readonly string[] Pages = [Inbox, "/", "/?unit=2", "/?unit=4"];
    private static readonly string[] Totals = ["/", "/figures", "/figures?tab=comparison&period=2026-H1&by=kind"];

    /// <returns>the dashboards that are too slow</returns>
    public static async Task<List<string>> RunAsync(PublishedProgram province, Databases databases)
    {
        foreach (var (page, time) in await MeasureAsync(province, Leaders[0], Totals))
            Limits.Row($"`{page}`, p95", databases, time, MaxMs, "ms");

        var table = new Table("The pages of leaders", "page", "as", "p95, ms", "× inbox");
        var faults = new List<string>();
        foreach (var leader in Leaders)
        {
            var times = await MeasureAsync(province, leader, Pages);
            foreach (var (page, time) in times)
            {
                var ratio = time / times[Inbox];
                table.Row($"`{page}`", leader, Table.Ms(time), $"{ratio:0.0}");
                if (ratio > TimesInbox)
                    faults.Add($"{page} takes {ratio:0.0} times as long as the inbox for {leader}.");
            }
        }
        return faults;
    }

    /// <returns>the p95 of each page, in milliseconds</returns>
    private static async Task<Dictionary<string, double>> MeasureAsync(
        PublishedProgram province,
        string leader,
        string[] pages
    )
    {
        using var browser = await province.BrowserAsync(leader);
        var times = pages.ToDictionary(page => page, _ => new Sample());
        for (var round = 0; round < Rounds; round++)
            foreach (var page in pages)
            {
                var begun = Stopwatch.GetTimestamp();
                await browser.GetStringAsync(new Uri(page, UriKind.Relative));
                times[page].Add(begun);
            }
        return times.ToDictionary(page => page.Key, page => page.Value.Percentile(0.95));
    }
}
