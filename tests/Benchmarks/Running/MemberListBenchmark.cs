using System.Diagnostics;
using System.Net.Http.Json;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Running;

/// <summary>
/// Measures the time and the memory growth of exporting all members to Excel, in the published build.
/// </summary>
internal static class MemberListBenchmark
{
    private const int Rounds = 5;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    public static async Task RunAsync(Databases databases)
    {
        PublishedProgram.PublishOnce();
        var database = await FilledDatabase.WithAllMembersAsync(databases);
        await using var program = await PublishedProgram.StartAsync(database);
        using var officer = await program.ClientAsync(
            Host.Province.Accounts.First(account => account.Role == Roles.ProvincialOrganisationOfficer).UserName
        );
        // warm up with a smaller list, so that the one-time cost of the first export is not measured
        await ExportAsync(
            Host.Province.Organisations.First(unit =>
                unit.Types[0].Value == OrganisationTypes.GrassrootsCommittee
            ).Id.Value
        );
        var sample = new Sample();
        var before = program.Resident;
        var peak = 0L;
        var size = 0L;
        for (var i = 0; i < Rounds; i++)
        {
            var started = Stopwatch.GetTimestamp();
            var export = ExportAsync(null);
            while (!export.IsCompleted)
            {
                peak = Math.Max(peak, program.Resident);
                await ((Task)export).WaitAsync(PollInterval).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            size = await export;
            sample.Add(started);
        }
        Limits.Row(
            $"{Table.Count(Host.Province.MemberCount)} members as Excel",
            databases,
            sample.Percentile(0.5) / 1000,
            3,
            "s",
            Table.Size(size)
        );
        Limits.Row(
            "memory of the program meanwhile, more than before",
            databases,
            (peak - before) / 1024.0 / 1024,
            100,
            "MB"
        );

        async Task<long> ExportAsync(int? organisation)
        {
            using var response = await officer.PostAsJsonAsync(
                new Uri("/api/lists/members/excel", UriKind.Relative),
                new { filter = new { organisation }, purpose = "Đo tốc độ" }
            );
            response.EnsureSuccessStatusCode();
            return (await response.Content.ReadAsByteArrayAsync()).LongLength;
        }
    }
}
