namespace Procedures.Tests;

/// <summary>
/// The real program on a port and a database of its own, inside the process of the tests.
/// A process of its own would compile every page again before a browser sees it.
/// </summary>
public sealed class AppHost : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, string?> _settings;
    private readonly ProgramFactory _factory;

    private AppHost(IReadOnlyDictionary<string, string?> settings, int port)
    {
        Url = $"http://127.0.0.1:{port}";
        _settings = new(settings) { ["urls"] = Url, ["environment"] = "Production" };
        _settings.TryAdd("Database:Sqlite", _folder.File("procedures.db"));
        _factory = new ProgramFactory(_settings, StopQuickly);
        _factory.UseKestrel(port);
    }

    public string Url { get; }
    public IServiceProvider Services => _factory.Services;

    /// <summary>Without a database in the settings it gets a prepared SQLite file.</summary>
    public static async Task<AppHost> StartAsync(IReadOnlyDictionary<string, string?> settings, int? port = null)
    {
        var app = new AppHost(settings, port ?? Repository.FreePort());
        await PreparedDatabases.FillAsync(app._settings);
        await Task.Run(app._factory.StartServer);
        return app;
    }

    public HttpClient Client() => new() { BaseAddress = new Uri(Url) };

    public async ValueTask DisposeAsync()
    {
        await _factory.DisposeAsync();
        _folder.Dispose();
    }

    /// <summary>The journey is over: nobody waits for what its pages still have open.</summary>
    private static void StopQuickly(IServiceCollection services) =>
        services.Configure<HostOptions>(options => options.ShutdownTimeout = TimeSpan.FromSeconds(1));
}
