using System.Collections.Concurrent;

namespace Procedures.Tests;

/// <summary>Counts what costs time on every machine. ./test compares the sums with tests/budget.tsv.</summary>
public static class Costs
{
    public const string Hosts = "hosts started",
        Programs = "processes of our program",
        Peers = "other processes",
        Days = "days simulated",
        Pages = "pages loaded in a browser",
        StormActs = "acts of the storm";

    private static readonly ConcurrentDictionary<(string Cost, string Payer), int> Counts = [];

    /// <summary>Names the class of the running test.</summary>
    public static Func<string> CurrentTestClass { get; set; } = () => "";

    /// <summary>Separated by tabs: cost, count, and the test class that caused it.</summary>
    public static IEnumerable<string> Lines =>
        Counts.Select(count => $"{count.Key.Cost}\t{count.Value}\t{count.Key.Payer}");

    /// <param name="payer">for a cost that arises outside the test's own flow</param>
    public static void Count(string cost, string? payer = null) =>
        Counts.AddOrUpdate((cost, payer ?? CurrentTestClass()), 1, (_, count) => count + 1);
}
