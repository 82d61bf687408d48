namespace Procedures.Benchmarks;

/// <summary>Prints measurements with their limits, in one table for both databases.</summary>
internal static class Limits
{
    private static Table? table;

    /// <param name="maximum">null: it has no limit of its own</param>
    /// <param name="remark">what else was seen</param>
    public static void Row(
        string what,
        Databases databases,
        double measured,
        double? maximum,
        string unit,
        string remark = ""
    )
    {
        table ??= new Table("What has a limit", "what", "database", "measured", "at most", "", "beside");
        var verdict = measured <= maximum ? "kept" : "**over**";
        table.Row(
            what,
            databases.Name,
            $"{Text(measured)} {unit}",
            maximum is { } limit ? $"{Text(limit)} {unit}" : "",
            maximum is null ? "" : verdict,
            remark
        );
    }

    private static string Text(double number) => number >= 100 ? Table.Count(number) : $"{number:0.#}";
}
