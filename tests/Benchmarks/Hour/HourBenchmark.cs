namespace Procedures.Benchmarks.Hour;

/// <summary>Finds the highest rate of visits that the published program answers with p99 under a second and no error.</summary>
internal sealed class HourBenchmark(BusyOffice office, TimeSpan length, Table table)
{
    private const int FirstRate = 20;
    private const int MaxTrials = 8;

    /// <summary>The search ends when a rate that failed is so near to one that held.</summary>
    private const double Precision = 1.15;

    public static async Task RunAsync(Databases databases, Options options)
    {
        var length = TimeSpan.FromSeconds(Math.Max(10, options.Seconds));
        if (options is { EarlierProgramFolder: { } compared, Rate: { } rate })
        {
            await HourComparison.RunAsync(databases, compared, rate, length);
            return;
        }
        int[] sizes = databases is SqliteDatabases || options.Rate is not null ? [1] : [1, 2];
        string?[] builds = options.EarlierProgramFolder is { } earlier ? [earlier, null] : [null];
        foreach (var hosts in sizes)
        foreach (var build in builds)
        {
            var table = await Trial.NewTableAsync(
                $"{databases.Name}, {hosts} host(s), {(build is null ? "this" : "the earlier")} build"
            );
            await using var office = await BusyOffice.StartAsync(databases, hosts, build);
            await office.WarmUpAsync();
            await office.ResumeTimersAsync();
            await new HourBenchmark(office, length, table).RunAsync(options.Rate, overloads: build is null);
            await office.ReportAsync();
        }
    }

    private async Task RunAsync(int? onlyRate, bool overloads)
    {
        // the first visits that overlap open the connections to the database
        await TryAsync(onlyRate ?? FirstRate, ", not counted");
        if (onlyRate is { } rate)
        {
            Console.Error.WriteLine("The host is warm.");
            PrintRequests(await TryAsync(rate));
        }
        else
            await MeasureAsync(overloads);
    }

    private async Task MeasureAsync(bool overloads)
    {
        var highest = await FindHighestRateAsync();
        if (overloads && highest > 0)
        {
            await TryAsync(2 * highest, ", overload");
            if (!(await TryAsync((highest + 1) / 2, ", afterwards")).IsWithinLimits)
                Environment.ExitCode = 1;
        }
        Console.WriteLine($"\nThe highest rate that held is **{highest}** visits a second.");
    }

    private async Task<int> FindHighestRateAsync()
    {
        var passed = 0;
        int? failed = null;
        var rate = FirstRate;
        for (var trials = 0; trials < MaxTrials && rate > passed && !(failed <= passed * Precision); trials++)
        {
            if ((await TryAsync(rate)).IsWithinLimits)
                passed = rate;
            else
                failed = rate;
            rate = failed is null ? rate * 8 / 5 : (passed + failed.Value) / 2;
        }
        return passed;
    }

    private async Task<Tally> TryAsync(int rate, string remark = "")
    {
        var trial = await office.TryAsync(rate, length);
        trial.Print(table, $"{rate}{remark}");
        return trial.Tally;
    }

    private static void PrintRequests(Tally tally)
    {
        var requests = new Table("Its requests", "request", "how many", "p50 ms", "p99 ms");
        foreach (var (name, times) in tally.ByName)
            requests.Row(
                name,
                Table.Count(times.Count),
                Table.Ms(times.Percentile(0.5)),
                Table.Ms(times.Percentile(0.99))
            );
    }
}
