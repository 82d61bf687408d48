using Procedures.Api.Storage.Designing;

namespace Procedures.Journeys.Portal;

/// <summary>
/// A demo shared by one class or collection of journeys, which run one after another. It starts on first use.
/// </summary>
public sealed class DemoApp : IAsyncDisposable
{
    private readonly Lazy<Task<AppHost>> _running = new(StartAsync);

    public async Task<string> UrlAsync() => (await _running.Value).Url;

    public async Task PublishAsync(string workflow) => await PublishAsync(await _running.Value, workflow);

    /// <summary>Starts a separate demo, for example for a test that moves the clock.</summary>
    public static Task<AppHost> StartAsync() =>
        AppHost.StartAsync(
            new Dictionary<string, string?>(GatewayPeer.AsConnection(Repository.FreePort()))
            {
                ["Demo:Enabled"] = "true",
            }
        );

    /// <summary>Starts a separate demo and publishes these workflows in it.</summary>
    public static async Task<AppHost> StartWithAsync(params string[] workflows)
    {
        var app = await StartAsync();
        foreach (var workflow in workflows)
            await PublishAsync(app, workflow);
        return app;
    }

    /// <summary>
    /// Starts a demo on another date with extra procedures. The caller disposes of the host and the folder.
    /// </summary>
    public static async Task<(AppHost App, TemporaryFolder Folder)> StartOnAsync(
        string date,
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
        settings["Clock:Start"] = $"{date}T08:00";
        return (await AppHost.StartAsync(settings), folder);
    }

    public async ValueTask DisposeAsync()
    {
        if (_running.IsValueCreated)
            await (await _running.Value).DisposeAsync();
    }

    private static async Task PublishAsync(AppHost app, string workflow) =>
        await app.Services.GetRequiredService<DefinitionStore>().ImportAsync(workflow, publish: true);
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
