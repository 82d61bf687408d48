using System.Diagnostics;
using System.Net.Http.Json;
using Procedures.Organisations;

namespace Procedures.Benchmarks.Running;

/// <summary>The members of a whole province as a workbook, from the published build: from the request to the last byte of the file, and what the program grows by meanwhile.</summary>
internal static class MemberListBenchmark
{
    private const int Measured = 5;
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(10);

    public static async Task RunAsync(Databases databases)
    {
        PublishedProgram.PublishOnce();
        var database = await databases.NewAsync();
        await using (var host = await Host.StartAsync(database))
            await host.SeedAsync(allMembers: true);
        await databases.SettleAsync(database);
        await using var program = await PublishedProgram.StartAsync(database);
        using var officer = await program.ClientAsync(
            Host.Province.Accounts.First(account => account.Role == Roles.ProvincialOrganisationOfficer).UserName
        );
        // a commune's list first: what the program needs for any workbook is not counted
        await TakeAsync(
            Host.Province.Organisations.First(one =>
                one.Types[0].Value == OrganisationTypes.GrassrootsCommittee
            ).Id.Value
        );
        var sample = new Sample();
        var before = program.Resident;
        var most = 0L;
        var size = 0L;
        for (var i = 0; i < Measured; i++)
        {
            var started = Stopwatch.GetTimestamp();
            var taken = TakeAsync(null);
            while (!taken.IsCompleted)
            {
                most = Math.Max(most, program.Resident);
                await Task.WhenAny(taken, Task.Delay(Between));
            }
            size = await taken;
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
            (most - before) / 1024.0 / 1024,
            100,
            "MB"
        );

        async Task<long> TakeAsync(int? organisation)
        {
            using var answer = await officer.PostAsJsonAsync(
                new Uri("/api/lists/members/excel", UriKind.Relative),
                new { filter = new { organisation }, purpose = "Đo tốc độ" }
            );
            answer.EnsureSuccessStatusCode();
            return (await answer.Content.ReadAsByteArrayAsync()).LongLength;
        }
    }
}
