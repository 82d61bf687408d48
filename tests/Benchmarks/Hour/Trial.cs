namespace Procedures.Benchmarks.Hour;

/// <summary>Visits at one rate, and the processor time of one visit in milliseconds.</summary>
internal sealed record Trial(Tally Tally, TimeSpan Length, double HostsCpu, double DatabaseCpu)
{
    public double Cpu => HostsCpu + DatabaseCpu;

    public static async Task<Table> NewTableAsync(string title) =>
        new(
            $"The busiest hour, {title} (idle before: {Table.Percent(await Machine.IdleAsync())})",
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

    public void Print(Table table, string name) =>
        table.Row(
            name,
            Table.Count(Tally.Answered.Count / Length.TotalSeconds),
            Table.Count(Tally.Completed.Count / Length.TotalSeconds),
            Table.Ms(Tally.Answered.Percentile(0.5)),
            Table.Ms(Tally.Answered.Percentile(0.99)),
            $"{HostsCpu:0.0} / {DatabaseCpu:0.0}",
            Table.Count(Tally.Refused.Count),
            Tally.Refused.Count == 0 ? "" : Table.Ms(Tally.Refused.Percentile(0.5)),
            $"{Tally.Errors.Count} {Tally.Errors.FirstOrDefault()}".Trim(),
            Tally.IsWithinLimits ? "yes" : "no"
        );
}
