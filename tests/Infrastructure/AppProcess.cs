namespace Procedures.Tests;

/// <summary>The real program in a process of its own, on its own port and data folder: for tests of its start, and those that kill it.</summary>
public sealed class AppProcess : IAsyncDisposable
{
    /// <summary>A start takes a few seconds, and some more on cores that other tests use too.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);

    private readonly ChildProcess _process;
    private readonly TemporaryFolder? _folder;

    private AppProcess(ChildProcess process, TemporaryFolder? folder, string url) =>
        (_process, _folder, Url) = (process, folder, url);

    public string Url { get; }
    public int ProcessId => _process.Id;
    public IReadOnlyList<string> Output => _process.Lines;
    public bool HasEnded => _process.HasEnded;

    /// <summary>Starts the program and waits until it is ready to work. Without a database in the settings it gets a prepared SQLite file.</summary>
    /// <param name="program">what dotnet runs; the built program by default</param>
    public static async Task<AppProcess> StartAsync(
        IReadOnlyDictionary<string, string?>? settings = null,
        int? port = null,
        string ready = "/health/ready",
        IReadOnlyList<string>? program = null,
        IReadOnlyDictionary<string, string?>? environment = null
    )
    {
        settings ??= new Dictionary<string, string?>();
        var url = $"http://127.0.0.1:{port ?? Repository.FreePort()}";
        TemporaryFolder? folder = null;
        List<string> arguments = [.. program ?? [Program], "--urls", url, "--environment", "Production"];
        if (!settings.Keys.Any(key => key.StartsWith("Database:", StringComparison.OrdinalIgnoreCase)))
        {
            folder = new TemporaryFolder();
            settings = new Dictionary<string, string?>(settings) { ["Database:Sqlite"] = folder.File("procedures.db") };
            await PreparedDatabases.FillAsync(settings);
        }
        arguments.AddRange(settings.Select(setting => $"--{setting.Key}={setting.Value}"));
        var app = new AppProcess(
            ChildProcess.StartGuarded(
                "dotnet",
                arguments,
                Path.Combine(Repository.Root, "src", "Api", "Host"),
                environment
            ),
            folder,
            url
        );
        try
        {
            await app.WaitAsync(ready);
            return app;
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    /// <summary>Sends SIGTERM, and kills it if it has not ended a minute later. Returns its exit code.</summary>
    public async Task<int> StopAsync()
    {
        await _process.StopAsync();
        return _process.ExitCode;
    }

    /// <summary>SIGKILL, as a power cut would.</summary>
    public Task KillAsync() => _process.KillAsync();

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _folder?.Dispose();
    }

    public static string Program =>
        Path.Combine(
            Repository.Root,
            "src",
            "Api",
            "Host",
            "bin",
            Repository.Configuration,
            "net11.0",
            "Procedures.Api.dll"
        );

    private async Task WaitAsync(string ready)
    {
        using var http = new HttpClient { BaseAddress = new Uri(Url) };
        using var timeout = new CancellationTokenSource(StartTimeout);
        for (var lines = 0; ; )
        {
            // a demo prints its progress while it generates its past
            if (Output.Count > lines)
                timeout.CancelAfter(StartTimeout);
            lines = Output.Count;
            try
            {
                using var response = await http.GetAsync(new Uri(ready, UriKind.Relative), timeout.Token);
                if (response.IsSuccessStatusCode)
                    return;
            }
            catch (HttpRequestException)
            {
                // it does not listen yet
            }
            catch (OperationCanceledException)
            {
                throw Failed("is neither ready nor says anything");
            }
            if (HasEnded)
                throw Failed("has ended");
            await Task.Delay(50);
        }
    }

    private InvalidOperationException Failed(string what) => new($"The program {what}:\n{string.Join('\n', Output)}");
}
