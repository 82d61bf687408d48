using System.Diagnostics;
using Procedures.Api.Storage.Database;
using Procedures.Benchmarks.Running;
using Procedures.Tests;

namespace Procedures.Benchmarks.Hour;

/// <summary>Finds the highest rate of visits that the published program answers with p99 under a second and no error.</summary>
internal sealed class HourBenchmark(
    Crowd crowd,
    TimeSpan trial,
    Table table,
    Func<(TimeSpan Hosts, TimeSpan Database)> readCpu
)
{
    private const int FirstRate = 20;
    private const int MostTrials = 8;
    private const int WarmUpVisits = 800;

    /// <summary>The search ends when a rate that failed is so near to one that held.</summary>
    private const double Precision = 1.15;

    private static readonly TimeSpan LongestWaitForCalm = TimeSpan.FromMinutes(10);

    private static readonly Statement CountClockEntries = new(
        "select count(*) from case_events where at >= $1 and person is null",
        Column.Long
    );

    public static async Task RunAsync(Databases databases, Options options)
    {
        int[] sizes = databases is SqliteDatabases || options.Rate is not null ? [1] : [1, 2];
        foreach (var hosts in sizes)
        {
            if (options.EarlierProgramFolder is { } earlier)
                await RunAsync(databases, options, hosts, earlier);
            await RunAsync(databases, options, hosts, earlierProgram: null);
        }
    }

    private static async Task RunAsync(Databases databases, Options options, int hosts, string? earlierProgram)
    {
        var database = await BusyMorning.CopyAsync(databases);
        if (earlierProgram is not null)
            await EarlierBuild.HideLaterMigrationsAsync(database, earlierProgram);
        await using var store = database.Open();
        var crowd = await Crowd.PrepareAsync(store, Host.Province);
        await using var smtp = await SmtpPeer.StartAsync("no-tls");
        var title =
            $"The busiest hour, {databases.Name}, {hosts} host(s), {(earlierProgram is null ? "this" : "the earlier")} build";
        var table = new Table(
            $"{title} (idle before: {Table.Percent(await Machine.IdleAsync())})",
            "visits/s",
            "answers/s",
            "steps/s",
            "p50 ms",
            "p99 ms",
            "CPU ms a visit, hosts / database",
            "refused",
            "refusals' p50 ms",
            "errors",
            "holds"
        );

        var clock = Stopwatch.StartNew();
        await using var first = await StartAsync();
        await using var second = hosts > 1 ? await StartAsync() : null;
        crowd.Hosts = second is null ? [first.Url] : [first.Url, second.Url];
        var hour = new HourBenchmark(crowd, TimeSpan.FromSeconds(Math.Max(10, options.Seconds)), table, ReadCpu);
        await hour.WarmUpAsync(hosts);
        if (options.Rate is not null)
            Console.Error.WriteLine("The host is warm.");
        if (options.Rate is { } rate)
            PrintRequests(await hour.TryAsync(rate));
        else
            await hour.MeasureAsync(overloads: earlierProgram is null);

        var steps = await crowd.RequireNothingLostAsync(store);
        var reminders = await store.SingleAsync(CountClockEntries.With(BusyMorning.Begins), row => row.Long(0));
        Console.WriteLine(
            $"\nAll {Table.Count(steps)} acknowledged steps are stored. In {clock.Elapsed.TotalSeconds:0} s, {Table.Count(reminders)} reminders were handled "
                + $"and {Table.Count(smtp.Mails.Count)} mails arrived. A host has {Table.Size(first.Resident)}."
        );

        (TimeSpan, TimeSpan) ReadCpu() => (first.Cpu + (second?.Cpu ?? TimeSpan.Zero), databases.Cpu());

        Task<PublishedProgram> StartAsync() =>
            PublishedProgram.StartLiveAsync(
                database,
                BusyMorning.Begins + clock.Elapsed,
                smtp.OpenSettings("None"),
                earlierProgram
            );
    }

    /// <summary>The runtime compiles busy code twice more. That takes a core for minutes, and is no cost of a visit.</summary>
    private async Task WarmUpAsync(int hosts)
    {
        for (var round = 0; round < 2; round++)
        {
            // in turn, so that the runtime has a core on which to optimise the code
            await crowd.VisitInTurnAsync(WarmUpVisits * hosts, crowd.NewTally());
            await WaitUntilCalmAsync();
        }
    }

    private async Task WaitUntilCalmAsync()
    {
        var pause = TimeSpan.FromSeconds(2);
        var waited = Stopwatch.StartNew();
        TimeSpan before;
        do
        {
            if (waited.Elapsed > LongestWaitForCalm)
                throw new TimeoutException("The host has no visitors, but it still keeps half a core busy.");
            before = readCpu().Hosts;
            await Task.Delay(pause);
        } while (readCpu().Hosts - before > pause / 2);
    }

    private async Task MeasureAsync(bool overloads)
    {
        // the first visits that overlap open the connections to the database
        await TryAsync(FirstRate, ", not counted");
        var highest = await FindHighestRateAsync();
        if (overloads && highest > 0)
        {
            await TryAsync(2 * highest, ", overload");
            if (!(await TryAsync((highest + 1) / 2, ", afterwards")).Holds)
                Environment.ExitCode = 1;
        }
        Console.WriteLine($"\nThe highest rate that held is **{highest}** visits a second.");
    }

    private async Task<int> FindHighestRateAsync()
    {
        var held = 0;
        int? failed = null;
        var rate = FirstRate;
        for (var trials = 0; trials < MostTrials && rate > held && !(failed <= held * Precision); trials++)
        {
            if ((await TryAsync(rate)).Holds)
                held = rate;
            else
                failed = rate;
            rate = failed is null ? rate * 8 / 5 : (held + failed.Value) / 2;
        }
        return held;
    }

    private async Task<Tally> TryAsync(int rate, string remark = "")
    {
        var visits = await crowd.PlanAsync((int)(rate * trial.TotalSeconds));
        var before = readCpu();
        var tally = await crowd.ArriveAsync(visits, rate);
        var after = readCpu();
        var hostsCpu = (after.Hosts - before.Hosts) / visits.Length;
        var databaseCpu = (after.Database - before.Database) / visits.Length;
        table.Row(
            $"{rate}{remark}",
            Table.Count(tally.Answered.Count / trial.TotalSeconds),
            Table.Count(tally.Completed.Count / trial.TotalSeconds),
            Table.Ms(tally.Answered.Percentile(0.5)),
            Table.Ms(tally.Answered.Percentile(0.99)),
            $"{hostsCpu.TotalMilliseconds:0.0} / {databaseCpu.TotalMilliseconds:0.0}",
            Table.Count(tally.Refused.Count),
            tally.Refused.Count == 0 ? "" : Table.Ms(tally.Refused.Percentile(0.5)),
            $"{tally.Errors.Count} {tally.Errors.FirstOrDefault()}".Trim(),
            tally.Holds ? "yes" : "no"
        );
        return tally;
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
