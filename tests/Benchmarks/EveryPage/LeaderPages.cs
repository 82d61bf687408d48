using System.Diagnostics;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.EveryPage;

/// <summary>A leader's first page and the pages of units, against the inbox, in the whole province.</summary>
internal static class LeaderPages
{
    private const int Rounds = 200;
    private const double TimesInbox = 10;
    private const string Inbox = "/work";

    private static readonly string[] Leaders = ["bithu.tinh", "bithu.xa01"];
    private static readonly string[] Pages = [Inbox, "/", "/?unit=2", "/?unit=4"];

    /// <returns>whether each kept its limit</returns>
    public static async Task<bool> RunAsync(PublishedProgram province)
    {
        var rows = new List<(string Leader, string Page, Sample Times, double Ratio)>();
        foreach (var leader in Leaders)
        {
            using var browser = await province.BrowserAsync(leader);
            var times = Pages.ToDictionary(page => page, _ => new Sample());
            for (var round = 0; round < Rounds; round++)
                foreach (var page in Pages)
                {
                    var begun = Stopwatch.GetTimestamp();
                    await browser.GetStringAsync(new Uri(page, UriKind.Relative));
                    times[page].Add(begun);
                }
            rows.AddRange(
                Pages.Select(page =>
                    (leader, page, times[page], times[page].Percentile(0.95) / times[Inbox].Percentile(0.95))
                )
            );
        }

        var table = new Table("The pages of leaders", "page", "as", "p95, ms", "× inbox", "slowest, ms");
        foreach (var (leader, page, times, ratio) in rows)
            table.Row(
                $"`{page}`",
                leader,
                Table.Ms(times.Percentile(0.95)),
                $"{ratio:0.0}",
                Table.Ms(times.Percentile(1))
            );
        return rows.All(row => row.Ratio <= TimesInbox);
    }
}
