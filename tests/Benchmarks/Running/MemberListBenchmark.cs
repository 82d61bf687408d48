using System.Diagnostics;
using System.Net.Http.Json;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Running;

/// <summary>The members of a whole province as a workbook, from the published build: from the request to the last byte of the file, and what the program grows by meanwhile.</summary>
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
        // a commune's list first: what the program needs for any workbook is not counted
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
                await Task.WhenAny(export, Task.Delay(PollInterval));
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
