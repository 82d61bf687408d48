namespace Procedures.Benchmarks.Hour;

/// <summary>
/// Compares the processor time of a visit in two builds. A virtual machine's speed changes by a third within minutes, so both builds run
/// side by side and get their visits in turns.
/// </summary>
internal static class HourComparison
{
    private const int UncountedPairs = 2;
    private const int CountedPairs = 8;

    public static async Task RunAsync(Databases databases, string earlierProgram, int rate, TimeSpan length)
    {
        var table = await Trial.NewTableAsync($"{databases.Name}, two builds in turns");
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
            var ofEarlier = await earlier.TryAsync(rate, length, neighbour: current);
            ofEarlier.Print(table, $"{rate}, the earlier build{remark}");
            var ofCurrent = await current.TryAsync(rate, length, neighbour: earlier);
            ofCurrent.Print(table, $"{rate}, this build{remark}");
            return (ofEarlier, ofCurrent);
        }
    }

    private static string MeanOf(Trial[] trials) =>
        $"{trials.Average(trial => trial.HostsCpu):0.0} + {trials.Average(trial => trial.DatabaseCpu):0.0} ms";
}
