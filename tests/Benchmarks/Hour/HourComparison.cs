namespace Procedures.Benchmarks.Hour;

/// <summary>
/// Compares the processor time of a visit in two builds. A virtual machine's speed changes by a third within minutes, so both builds run
/// side by side and get the same visits at the same time. In turns, a job that runs once a minute would count for one build only.
/// </summary>
internal static class HourComparison
{
    private const int UncountedPairs = 2;
    private const int CountedPairs = 12;

    public static async Task RunAsync(Databases databases, string earlierProgram, int rate, TimeSpan length)
    {
        var table = await Trial.NewTableAsync($"{databases.Name}, two builds side by side");
        await using var earlier = await BusyOffice.StartAsync(databases, hosts: 1, earlierProgram);
        await using var current = await BusyOffice.StartAsync(databases, hosts: 1, earlierProgram: null);
        await Task.WhenAll(earlier.WarmUpAsync(), current.WarmUpAsync());
        await Task.WhenAll(earlier.ResumeTimersAsync(), current.ResumeTimersAsync());

        // the first visits that overlap open the connections to the database
        for (var pair = 0; pair < UncountedPairs; pair++)
            await TryBothAsync(", not counted");
        var pairs = new List<(Trial Earlier, Trial Current)>();
        while (pairs.Count < CountedPairs)
            pairs.Add(await TryBothAsync(""));

        await earlier.ReportAsync();
        await current.ReportAsync();
        var ratio = pairs.Sum(pair => pair.Current.Cpu) / pairs.Sum(pair => pair.Earlier.Cpu);
        Console.WriteLine(
            $"\nA visit takes {MeanOf([.. pairs.Select(pair => pair.Current)])} in this build, "
                + $"and {MeanOf([.. pairs.Select(pair => pair.Earlier)])} in the earlier one. The ratio is **{ratio:0.00}**."
        );

        async Task<(Trial, Trial)> TryBothAsync(string remark)
        {
            var trials = await Task.WhenAll(
                earlier.TryAsync(rate, length, sharesServer: true),
                current.TryAsync(rate, length, sharesServer: true)
            );
            trials[0].Print(table, $"{rate}, the earlier build{remark}");
            trials[1].Print(table, $"{rate}, this build{remark}");
            return (trials[0], trials[1]);
        }
    }

    private static string MeanOf(Trial[] trials) =>
        $"{trials.Average(trial => trial.HostsCpu):0.0} + {trials.Average(trial => trial.DatabaseCpu):0.0} ms";
}
