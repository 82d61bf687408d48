using System.Diagnostics;
using Procedures.Benchmarks.Filling;

namespace Procedures.Benchmarks.Running;

/// <summary>Opens the start page of every procedure once, as three people, right after a start on a whole province.</summary>
internal static class StartPagesBenchmark
{
    private static readonly string[] Users = ["bithu.thon1", "tochuc.xa01", "chuyenvien.tinh"];

    public static async Task RunAsync(Databases databases, Options options)
    {
        var database = await new Installations(databases).ProvinceAsync();
        string[] procedures;
        await using (var host = await Host.StartAsync(database))
            procedures = [.. host.ReferenceData.Definitions.Published.Select(procedure => procedure.Id)];
        PublishedProgram.PublishOnce();
        var table = new Table(
            $"Start pages, {databases.Name}",
            "build",
            "ready after s",
            "median ms",
            "slowest ms",
            "ratio",
            "the slowest"
        );
        await MeasureAsync("this", folder: null);
        if (options.EarlierProgramFolder is not { } earlier)
            return;
        await EarlierBuild.HideLaterMigrationsAsync(database, earlier);
        await MeasureAsync("earlier", earlier);

        async Task MeasureAsync(string build, string? folder)
        {
            var watch = Stopwatch.StartNew();
            await using var program = await PublishedProgram.StartAsync(database, folder: folder);
            var ready = watch.Elapsed;
            var times = new Dictionary<string, double>();
            foreach (var user in Users)
            {
                using var browser = await program.BrowserAsync(user);
                foreach (var procedure in procedures)
                {
                    watch.Restart();
                    await browser.GetStringAsync(new Uri($"/cases/start/{procedure}", UriKind.Relative));
                    times[$"{procedure} for {user}"] = watch.Elapsed.TotalMilliseconds;
                }
            }
            var median = Sample.Median(times.Values);
            var most = times.Values.Max();
            var slowest = times
                .OrderByDescending(page => page.Value)
                .Take(3)
                .Select(page => $"{page.Key}: {page.Value:0}");
            table.Row(
                build,
                $"{ready.TotalSeconds:0.0}",
                Table.Ms(median),
                Table.Ms(most),
                $"{most / median:0}",
                string.Join("; ", slowest)
            );
        }
    }
}
