using System.Runtime;
using Procedures.Benchmarks.Approval;
using Procedures.Benchmarks.Running;

namespace Procedures.Benchmarks.Steps;

/// <summary>Steps per second of the product beside those of the hand-written loop, in turns, over equal databases.</summary>
internal static class StepsBenchmark
{
    // many short turns: what else runs on the machine then weighs on both alike
    private const int Pairs = 7;
    private const int MaxWarmUps = 15;
    private const int FewMethods = 60;

    /// <summary>Only the first table of a process has cold steps.</summary>
    private static bool hasRun;

    public static async Task RunAsync(Databases databases, int openCases, TimeSpan lap)
    {
        var trace = await Trace.RecordAsync(await databases.NewAsync());
        var table = new Table(
            $"Steps, {databases.Name}, {Table.Count(openCases)} open cases (idle before: {Table.Percent(await Machine.IdleAsync())}; state up to {trace.StateBytes} bytes, {trace.Rows} statements in {trace.Commits.Length} commits)",
            "writers",
            "limit/s",
            "ours/s",
            "ratio",
            "limit CPU ms",
            "ours CPU ms",
            "limit p50/p99 ms",
            "ours p50/p99 ms"
        );
        var filled = await FilledDatabase.NewAsync(databases, openCases);
        var copy = await databases.CopyAsync(filled);
        await databases.SettleAsync(copy);

        var host = await Host.StartAsync(filled);
        var work = new ApprovalWork(host.ReferenceData, host.Clock.Today);
        work.Skip(openCases + 1);
        await using Contender ours = new ProductContender(host, work);
        await using Contender limit =
            databases is SqliteDatabases ? new SqliteBaseline(copy, trace) : new PostgresBaseline(copy, trace);
        var isCold = !hasRun;
        hasRun = true;
        var first = await ours.RunAsync(databases, 1, lap);
        if (isCold)
            Row("1, cold", await limit.RunAsync(databases, 1, lap), first);
        await WarmUpAsync(ours, databases, writers: 16);
        await WarmUpAsync(ours, databases, writers: 1);
        await WarmUpAsync(limit, databases, writers: 1);

        foreach (var writers in new[] { 1, 4, 16 })
        {
            var limits = new List<Lap>();
            var laps = new List<Lap>();
            for (var pair = 0; pair < Pairs; pair++)
            {
                // a SQLite file has one writer: its limit is the same however many would like to write
                limits.Add(await limit.RunAsync(databases, databases is SqliteDatabases ? 1 : writers, lap));
                laps.Add(await ours.RunAsync(databases, writers, lap));
            }
            Row($"{writers}", Lap.Median(limits), Lap.Median(laps));
        }

        void Row(string writers, Lap baseline, Lap product) =>
            table.Row(
                writers,
                Table.Count(baseline.Rate),
                Table.Count(product.Rate),
                $"**{product.Rate / baseline.Rate:0.00}**",
                $"{baseline.Cpu:0.00}",
                $"{product.Cpu:0.00}",
                $"{Table.Ms(baseline.P50)} / {Table.Ms(baseline.P99)}",
                $"{Table.Ms(product.P50)} / {Table.Ms(product.P99)}"
            );
    }

    /// <summary>Works until the runtime has all but stopped compiling.</summary>
    private static async Task WarmUpAsync(Contender contender, Databases databases, int writers)
    {
        for (var round = 0; round < MaxWarmUps; round++)
        {
            var compiled = JitInfo.GetCompiledMethodCount();
            await contender.RunAsync(databases, writers, TimeSpan.FromSeconds(2));
            if (JitInfo.GetCompiledMethodCount() - compiled < FewMethods)
                return;
        }
    }
}
