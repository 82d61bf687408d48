using System.Text.Json.Nodes;
using Microsoft.Extensions.Configuration;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Updates;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Publishing;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing.Updates;

/// <summary>What a start does with a release's version of a small procedure, depending on what the office has done with it.</summary>
public sealed class ShippedVersionTests : IAsyncDisposable
{
    private const string Procedure = "leave";
    private static readonly PersonId Author = new(1);

    private readonly TemporaryFolder folder = new();
    private ServiceProvider? services;

    public ShippedVersionTests()
    {
        foreach (var name in (string[])["rules", "regulations", "calendars", "templates"])
        {
            var copy = Directory.CreateDirectory(folder.File($"workflows/{name}")).FullName;
            foreach (var file in Directory.GetFiles(Path.Combine(Repository.Workflows, name)))
                File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
        }
    }

    private DefinitionVersionStore Versions => services!.GetRequiredService<DefinitionVersionStore>();

    [Fact]
    public async Task An_update_waits_whatever_its_number_and_a_restart_changes_nothing()
    {
        await ReleaseAsync(1);
        await SaveAsync("Của đơn vị", publish: true);

        foreach (var version in (int[])[2, 2, 7])
        {
            await ReleaseAsync(version);
            (await ListAsync()).ShouldBe(["2 published from leave-1", "1 retired from leave-1"]);
            (await WaitingAsync())!.Cause.ShouldBe(UpdateCause.OwnVersion);
        }
        (await services!.GetRequiredService<ShippedVersionStore>().AllAsync())
            .Select(version => version.Version)
            .ShouldBe([1, 2, 7], ignoreOrder: true);
    }

    [Fact]
    public async Task A_version_without_changes_is_replaced_and_the_update_takes_the_next_number_below_the_draft()
    {
        await ReleaseAsync(1);
        await SaveAsync(description: null, publish: true);
        await SaveAsync("Bản nháp", publish: false);

        await ReleaseAsync(2);

        (await ListAsync()).ShouldBe([
            "4 draft from leave-1",
            "3 published from leave-2",
            "2 retired from leave-1",
            "1 retired from leave-1",
        ]);
        var inForce = services!.GetRequiredService<DefinitionStore>().Latest(Procedure)!;
        (inForce.VersionId, inForce.Version).ShouldBe(("leave-2", 3));
        (await WaitingAsync())!.Cause.ShouldBe(UpdateCause.Draft);
    }

    [Fact]
    public async Task A_retired_procedure_stays_retired_and_an_older_release_changes_nothing()
    {
        await ReleaseAsync(2);
        await WriteAsync("update definitions set published = false");

        await ReleaseAsync(3);
        await ReleaseAsync(1);

        (await ListAsync()).ShouldBe(["3 retired from leave-3", "2 retired from leave-2"]);
        (await WaitingAsync()).ShouldBeNull();
    }

    [Fact]
    public async Task A_version_that_an_earlier_program_replaced_is_recognised_and_can_be_merged()
    {
        await ReleaseAsync(1);
        await SaveAsync("Của đơn vị", publish: true);
        await ImportAsEarlierProgramsAsync(4);

        await ReleaseAsync(5);

        (await ListAsync()).ShouldBe([
            "5 published from leave-5",
            "4 retired from leave-4",
            "2 retired from leave-1",
            "1 retired from leave-1",
        ]);
        var update = (await WaitingAsync()).ShouldNotBeNull();
        update.Cause.ShouldBe(UpdateCause.Replaced);
        var merge = await services!.GetRequiredService<WaitingUpdates>().MergeOfAsync(update, default);
        var merged = merge.Merge(_ => MergeSide.Update).Json;
        ($"{merged["description"]}", $"{merged.Step("decide")["instructions"]}").ShouldBe(("Của đơn vị", "Bản 5"));
    }

    [Fact]
    public async Task A_draft_that_an_earlier_program_buried_comes_back_with_the_origin_that_it_resembles()
    {
        await ReleaseAsync(1);
        await SaveAsync("Bản nháp", publish: false);
        await ImportAsEarlierProgramsAsync(4);

        await ReleaseAsync(4);

        (await ListAsync()).ShouldBe(["5 draft from leave-1", "4 published from leave-4", "1 retired from leave-1"]);
    }

    private static JsonObject Release(int version)
    {
        var workflow = Editing.SmallDefinition(Procedure);
        workflow["id"] = $"{Procedure}-{version}";
        workflow["version"] = version;
        workflow.Step("decide")["instructions"] = $"Bản {version}";
        return workflow;
    }

    private async Task ReleaseAsync(int version)
    {
        var procedure = Directory.CreateDirectory(folder.File($"workflows/{Procedure}")).FullName;
        await File.WriteAllTextAsync(Path.Combine(procedure, "workflow.json"), Release(version).ToJsonString());
        if (services is not null)
            await services.DisposeAsync();
        var settings = new Dictionary<string, string?>
        {
            ["Database:Sqlite"] = folder.File("office.db"),
            ["Workflows"] = folder.File("workflows"),
        };
        services = new ServiceCollection()
            .AddStorage(new ConfigurationBuilder().AddInMemoryCollection(settings).Build())
            .AddSingleton<VersionComparison>()
            .AddSingleton<WaitingUpdates>()
            .BuildServiceProvider();
        await services.PrepareStorageAsync();
    }

    private async Task ImportAsEarlierProgramsAsync(int version)
    {
        await services!
            .GetRequiredService<DefinitionStore>()
            .ImportAsync(Release(version).ToJsonString(), publish: true);
        await WriteAsync("update definitions set origin = null");
        await WriteAsync("delete from shipped_versions");
    }

    private async Task SaveAsync(string? description, bool publish)
    {
        var latest = (await Versions.ListAsync(Procedure))[0];
        var workflow = JsonNode.Parse((await Versions.JsonAsync(latest.Id))!)!;
        workflow["description"] = description ?? (string?)workflow["description"];
        var draft = await Versions.SaveAsync(new(Procedure, latest.Id, null, latest.Name, Write, Author, "Quản trị"));
        if (publish)
            await Versions.PublishAsync(draft!, workflow.ToJsonString(), "Thử", Author, "Quản trị", _ =>
                Task.CompletedTask
            );

        string Write(string id, int number)
        {
            workflow["id"] = id;
            workflow["version"] = number;
            return workflow.ToJsonString();
        }
    }

    private async Task<string[]> ListAsync() =>
        [
            .. (await Versions.ListAsync(Procedure)).Select(version =>
                $"{version.Version} {version.State} from {version.Origin}"
            ),
        ];

    private async Task<WaitingUpdate?> WaitingAsync()
    {
        var updates = services!.GetRequiredService<WaitingUpdates>();
        return await updates.FindAsync((await updates.LineageAsync(Procedure, default))!, default);
    }

    private Task<int[]> WriteAsync(string sql) =>
        services!.GetRequiredService<IStore>().WriteAsync([new Statement(sql).With()]);

    public async ValueTask DisposeAsync()
    {
        if (services is not null)
            await services.DisposeAsync();
        folder.Dispose();
    }
}
