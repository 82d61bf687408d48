using System.Diagnostics;

namespace Procedures.Benchmarks.Everything;

/// <summary>The times of one page, route, act or command on one side.</summary>
internal sealed class Times
{
    private readonly Sample later = new();

    /// <summary>The first call after the start, which also compiles code.</summary>
    public double FirstMs { get; private set; } = double.NaN;

    /// <summary>The median of the later calls. Something that is called only once has its first time here too.</summary>
    public double LaterMs => later.Count > 0 ? later.Percentile(0.5) : FirstMs;

    public async Task<T> AddAsync<T>(Func<Task<T>> call)
    {
        var started = Stopwatch.GetTimestamp();
        var result = await call();
        if (double.IsNaN(FirstMs))
            FirstMs = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        else
            later.Add(started);
        return result;
    }
}

/// <summary>One line of the report: the same thing on both sides.</summary>
internal sealed record Timing(string Name, string UserName, Times Baseline, Times Measured)
{
    public double Ratio => Measured.LaterMs / Baseline.LaterMs;

    public static void Print(string title, Sides sides, IEnumerable<Timing> timings)
    {
        var table = new Table(
            $"{title}, in ms",
            "what",
            "as",
            $"{sides.Baseline.Name}: first",
            "later",
            $"{sides.Measured.Name}: first",
            "later",
            "ratio: first",
            "later"
        );
        foreach (var timing in timings)
            table.Row(
                $"`{timing.Name}`",
                timing.UserName,
                Table.Ms(timing.Baseline.FirstMs),
                Table.Ms(timing.Baseline.LaterMs),
                Table.Ms(timing.Measured.FirstMs),
                Table.Ms(timing.Measured.LaterMs),
                $"{timing.Measured.FirstMs / timing.Baseline.FirstMs:0.00}",
                $"{timing.Ratio:0.00}"
            );
    }
}
