using System.Diagnostics;

namespace Procedures.Benchmarks.Steps;

/// <summary>One side of the comparison. It processes many cases at once, until time is up.</summary>
internal abstract class Contender : IAsyncDisposable
{
    /// <summary>One case after the other; notes how long each commit took, from its first read to its end.</summary>
    protected abstract Task WriteAsync(int writer, Sample sample, Func<bool> hasTimeLeft);

    public async Task<Lap> RunAsync(Databases databases, int writers, TimeSpan time)
    {
        GC.Collect();
        var until = Stopwatch.GetTimestamp() + (long)(time.TotalSeconds * Stopwatch.Frequency);
        var processCpu = Environment.CpuUsage.TotalTime;
        var serverCpu = databases.Cpu();
        var started = Stopwatch.GetTimestamp();
        var samples = await Task.WhenAll(
            Enumerable
                .Range(0, writers)
                .Select(writer =>
                    Task.Run(async () =>
                    {
                        var sample = new Sample();
                        await WriteAsync(writer, sample, () => Stopwatch.GetTimestamp() < until);
                        return sample;
                    })
                )
        );
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        var cpu = Environment.CpuUsage.TotalTime - processCpu + (databases.Cpu() - serverCpu);
        var all = new Sample();
        foreach (var sample in samples)
            all.Add(sample);
        return new Lap(
            all.Count / seconds,
            cpu.TotalMilliseconds / Math.Max(1, all.Count),
            all.Percentile(0.5),
            all.Percentile(0.99)
        );
    }

    public abstract ValueTask DisposeAsync();
}

/// <param name="Rate">steps per second</param>
/// <param name="Cpu">of the process and the database, milliseconds for each step</param>
/// <param name="P50">of a step, milliseconds</param>
internal sealed record Lap(double Rate, double Cpu, double P50, double P99)
{
    public static Lap Median(IReadOnlyCollection<Lap> laps) =>
        new(
            Sample.Median(laps.Select(lap => lap.Rate)),
            Sample.Median(laps.Select(lap => lap.Cpu)),
            Sample.Median(laps.Select(lap => lap.P50)),
            Sample.Median(laps.Select(lap => lap.P99))
        );
}
