using Procedures.Api.Storage.Designing;

namespace Procedures.Journeys.Portal;

/// <summary>The demo of one class or collection of journeys. They run one after the other, so none takes a number from another. It starts with the first page.</summary>
public sealed class DemoApp : IAsyncDisposable
{
    private readonly Lazy<Task<AppHost>> _running = new(StartAsync);

    public async Task<string> UrlAsync() => (await _running.Value).Url;

    public async Task PublishAsync(string drawing) => await PublishAsync(await _running.Value, drawing);

    /// <summary>A demo of one's own, for who moves the clock.</summary>
    public static Task<AppHost> StartAsync() =>
        AppHost.StartAsync(
            new Dictionary<string, string?>(GatewayPeer.AsConnection(Repository.FreePort()))
            {
                ["Demo:Enabled"] = "true",
            }
        );

    /// <summary>A demo of one's own, in which these drawings are published too.</summary>
    public static async Task<AppHost> StartWithAsync(params string[] drawings)
    {
        var app = await StartAsync();
        foreach (var drawing in drawings)
            await PublishAsync(app, drawing);
        return app;
    }

    /// <summary>A demo that is seeded on another first day with more procedures, on a folder that goes away with the returned owner.</summary>
    public static async Task<(AppHost App, TemporaryFolder Folder)> StartOnAsync(
        string day,
        params (string Name, string Json)[] procedures
    )
    {
        var folder = new TemporaryFolder();
        var shipped = Repository.Workflows;
        foreach (var file in Directory.EnumerateFiles(shipped, "*", SearchOption.AllDirectories))
        {
            var copy = folder.File(Path.GetRelativePath(shipped, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
        foreach (var (name, json) in procedures)
        {
            Directory.CreateDirectory(folder.File(name));
            await File.WriteAllTextAsync(folder.File(Path.Combine(name, "workflow.json")), json);
        }
        var settings = new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Workflows"] = folder.Path };
        settings["Clock:Start"] = $"{day}T08:00";
        return (await AppHost.StartAsync(settings), folder);
    }

    public async ValueTask DisposeAsync()
    {
        if (_running.IsValueCreated)
            await (await _running.Value).DisposeAsync();
    }

    private static async Task PublishAsync(AppHost app, string drawing) =>
        await app.Services.GetRequiredService<DefinitionStore>().ImportAsync(drawing, publish: true);
}

/// <summary>Accounts of the demo's main scene.</summary>
internal static class Accounts
{
    public const string CellSecretary = "bithu.thon1";
    public const string CellDeputy = "phobithu.thon1",
        CellDeputyId = "2";
    public const int Province = 1,
        MainCommittee = 3,
        MainCell = 4;
    public const string Administrator = "quantri";
}
