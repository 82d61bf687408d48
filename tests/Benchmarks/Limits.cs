namespace Procedures.Benchmarks;

/// <summary>What may not take longer than it is allowed to, in one table for both databases.</summary>
internal static class Limits
{
    private static Table? table;

    /// <param name="most">null: it has no limit of its own</param>
    /// <param name="beside">what else was seen</param>
    public static void Row(
        string what,
        Databases databases,
        double measured,
        double? most,
        string unit,
        string beside = ""
    )
    {
        table ??= new Table("What has a limit", "what", "database", "measured", "at most", "", "beside");
        table.Row(
            what,
            databases.Name,
            $"{Text(measured)} {unit}",
            most is { } limit ? $"{Text(limit)} {unit}" : "",
            most is null ? ""
                : measured <= most ? "kept"
                : "**over**",
            beside
        );
    }

    private static string Text(double number) => number >= 100 ? Table.Count(number) : $"{number:0.#}";
}
