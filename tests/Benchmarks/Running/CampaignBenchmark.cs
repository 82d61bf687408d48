using System.Collections.Immutable;
using System.Diagnostics;
using System.Text.Json;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Benchmarks.Running;

/// <summary>Launches a case of a small procedure for every member of a province, and reads its board of 1,950 organisations while nothing is kept in memory of it.</summary>
internal static class CampaignBenchmark
{
    private const int WarmUpRounds = 10,
        Rounds = 100;

    public static async Task RunAsync(Databases databases)
    {
        var table = new Table(
            $"A campaign over the whole province, {databases.Name} (idle before: {Table.Percent(await Machine.IdleAsync())})",
            "what",
            "how many",
            "seconds",
            "per second",
            "CPU s, process / server",
            "heap before / most"
        );
        // an office's host has run for weeks: its code is compiled for what it does most
        await using (var warm = await Host.StartAsync(await databases.NewAsync()))
        {
            await LaunchAsync(warm, allMembers: false);
            await warm.Get<CampaignLauncher>().RunAsync();
        }
        var database = await databases.NewAsync();
        await using var host = await Host.StartAsync(database);
        var campaign = await LaunchAsync(host, allMembers: true);

        var before = GC.GetTotalMemory(forceFullCollection: true);
        var peakHeap = 0L;
        var started = Stopwatch.GetTimestamp();
        var processCpu = Environment.CpuUsage.TotalTime;
        var serverCpu = databases.Cpu();
        using (var watch = new Timer(_ => peakHeap = Math.Max(peakHeap, GC.GetTotalMemory(false)), null, 0, 50))
        {
            var opened = await host.Get<CampaignLauncher>().RunAsync();
            if (opened != Host.Province.MemberCount)
                throw new InvalidOperationException($"Only {opened} cases were opened.");
        }
        var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
        table.Row(
            "cases launched, their scope and counts included",
            Table.Count(Host.Province.MemberCount),
            $"{seconds:0.0}",
            Table.Count(Host.Province.MemberCount / seconds),
            $"{(Environment.CpuUsage.TotalTime - processCpu).TotalSeconds:0.0} / {(databases.Cpu() - serverCpu).TotalSeconds:0.0}",
            $"{Table.Size(before)} / {Table.Size(peakHeap)}"
        );
        if (databases is SqliteDatabases)
        {
            var copyTime = await LaunchBaseline.CopyAsync(
                database,
                await databases.NewAsync(),
                host.Get<CampaignLauncher>().BatchSize * host.Store.BlocksInCommit
            );
            table.Row(
                "their rows alone, copied by the database in equal commits",
                Table.Count(Host.Province.MemberCount),
                $"{copyTime.TotalSeconds:0.0}",
                Table.Count(Host.Province.MemberCount / copyTime.TotalSeconds),
                "",
                ""
            );
        }

        var sample = new Sample();
        var queries = host.Get<CampaignQueries>();
        var post = Host.Province.Positions.First(position => position.Role == Roles.ProvincialOrganisationOfficer);
        var viewer = Viewer.Create("", post.Person, "", post.Name, host.ReferenceData.Directory, host.Clock.Today);
        for (var i = 0; i < WarmUpRounds + Rounds; i++)
        {
            var requestStart = Stopwatch.GetTimestamp();
            if (
                await queries.BoardAsync(viewer, campaign, null, null, null, Language.Vietnamese)
                is not { Total.Scope: > 100_000 }
            )
                throw new InvalidOperationException("The board is empty.");
            if (i >= WarmUpRounds)
                sample.Add(requestStart);
        }
        var board = new Table($"Its board, {databases.Name}", "organisations", "p50 ms", "p95 ms");
        board.Row(Table.Count(1_950), Table.Ms(sample.Percentile(0.5)), Table.Ms(sample.Percentile(0.95)));
    }

    private static async Task<CaseId> LaunchAsync(Host host, bool allMembers)
    {
        await host.SeedAsync(allMembers);
        foreach (var file in new[] { "rating", "ratings" })
            await host.Get<DefinitionStore>()
                .ImportAsync(
                    await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Campaign", $"{file}.json")),
                    publish: true
                );
        var post = Host.Province.Positions.First(position => position.Role == Roles.ProvincialOrganisationOfficer);
        var officer = new Actor(post.Person, post.Name, post.Role, post.Organisation);
        var cell = Host.Province.Organisations.First(unit => unit.Types[0].Value == OrganisationTypes.Cell).Id;
        var open = new OpenCase(
            CaseIds.New(),
            cell,
            new Subject(Subject.OrganisationKind, null, cell, "Đảng bộ tỉnh"),
            JsonSerializer.SerializeToElement(new { })
        )
        {
            By = officer,
        };
        var opened = (RunResult.Done)await host.Runner.OpenAsync("benchmark-ratings", open);
        var item = opened.Case.WorkItems.Values.Single();
        await host.Runner.RunAsync(
            opened.Case.Id,
            new CompleteWorkItem(
                item.Id,
                null,
                null,
                JsonSerializer.SerializeToElement(new { }),
                ImmutableSortedDictionary<string, DossierTick>.Empty,
                null,
                null
            )
            {
                By = officer,
            }
        );
        return opened.Case.Id;
    }
}
