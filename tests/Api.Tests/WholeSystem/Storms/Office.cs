using System.Net;
using Microsoft.AspNetCore.Identity;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Rules;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Api.Tests.WholeSystem.RealOffices;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>
/// The real program with the demo's province or the real office. Nothing runs in its background, and its time stands still
/// between two calls of <see cref="PassAsync"/>. So the same requests always lead to the same events.
/// </summary>
internal sealed class Office : IAsyncDisposable
{
    public static readonly DateOnly FirstDay = new(2026, 1, 5);

    private static readonly PasswordHasher<string> QuickHasher = new(
        Options.Create(new PasswordHasherOptions { IterationCount = 1 })
    );

    private readonly TemporaryFolder folder = new();
    private readonly FakeTimeProvider time = new(TimeProvider.System.GetUtcNow());
    private readonly Dictionary<PersonId, string> tokens = [];
    private readonly Dictionary<PersonId, HttpClient> browsers = [];
    private readonly Dictionary<string, string?> settings;
    private ProgramFactory factory = null!;

    /// <param name="postgres">an empty database; null: the office works on SQLite</param>
    private Office(string? postgres)
    {
        // no sender runs, so nothing is ever sent to this connection
        settings = new(GatewayPeer.AsConnection(port: 1))
        {
            ["Demo:Enabled"] = "true",
            ["Clock:Start"] = $"{FirstDay:O}T08:00",
            ["Backup:Key"] = "a key that only the tests use for backups",
            ["Logging:Console:LogLevel:Default"] = "None",
            ["Signing:Roots"] = folder.File("roots.pem"),
        };
        File.WriteAllText(folder.File("roots.pem"), NationalActs.Roots);
        if (postgres is null)
            settings["Database:Sqlite"] = folder.File("office.db");
        else
            settings["Database:Postgres"] = postgres;
    }

    public Findings Findings { get; } = new();

    public HttpClient Http { get; private set; } = null!;

    /// <summary>The connection to PostgreSQL; null on SQLite.</summary>
    public LossyLine? Line { get; private set; }

    /// <summary>Who can sign in, as of the last call of <see cref="ReadAccountsAsync"/>.</summary>
    public HashSet<PersonId> Users { get; private set; } = [];

    /// <summary>The users who may open nothing restricted, as of the same call.</summary>
    public HashSet<PersonId> Unconfirmed { get; private set; } = [];

    public ServedRoute[] Routes => field ??= ServedRoute.Of(factory.Services);

    public ReferenceData Reference => Get<ReferenceDataCache>().Current;

    public OrganisationDirectory Tree => Reference.Directory;

    public Instant Now => Get<CaseClock>().Now;

    public DateOnly Today => Now.Day;

    /// <summary>It is a copy of the <see cref="RealOffice"/>, and no demo.</summary>
    public bool IsReal { get; private init; }

    private string Password => IsReal ? RealOffice.Password : "demo";

    /// <param name="isEncrypted">it has a Database:Key, as the installer gives one</param>
    public static async Task<Office> OpenAsync(string? postgres = null, bool isEncrypted = false)
    {
        var office = new Office(postgres);
        await PreparedDatabases.FillAsync(office.settings);
        if (isEncrypted)
        {
            office.settings["Database:Key"] = "a key that only the storm uses for its database";
            await using var storage = office.NewStorage();
            await storage.GetRequiredService<DatabaseEncryption>().ChangeKeyAsync();
        }
        await office.BeginAsync(Instant.StartOf(FirstDay) + TimeSpan.FromHours(9));
        return office;
    }

    public static async Task<Office> OpenRealAsync()
    {
        var office = new Office(postgres: null) { IsReal = true };
        var database = office.settings["Database:Sqlite"]!;
        foreach (var (name, value) in RealOffice.Settings(database))
            office.settings[name] = value;
        await RealOffice.CopyToAsync(database);
        await office.BeginAsync(Instant.StartOf(RealOffice.FirstDay) + TimeSpan.FromHours(9));
        // the first cases open by themselves
        await office.Get<DueWork>().RunDueAsync(office.Now);
        return office;
    }

    /// <summary>An office that begins with a backup of another one.</summary>
    public static async Task<Office> RestoreAsync(string backup, Instant now, string? postgres = null)
    {
        var office = new Office(postgres);
        await using (var storage = office.NewStorage())
            await storage.GetRequiredService<Backups>().RestoreAsync(backup);
        await office.BeginAsync(now);
        return office;
    }

    /// <summary>An office that begins with a copy of another one's SQLite file.</summary>
    public static async Task<Office> CopyAsync(string file, Instant now)
    {
        var office = new Office(postgres: null);
        File.Copy(file, office.settings["Database:Sqlite"]!);
        await office.BeginAsync(now);
        return office;
    }

    public async Task CopyToAsync(string file)
    {
        await using var live = new SqliteConnection($"Data Source={settings["Database:Sqlite"]};Pooling=false");
        await using var copy = new SqliteConnection($"Data Source={file};Pooling=false");
        await live.OpenAsync();
        live.BackupDatabase(copy);
    }

    public T Get<T>()
        where T : notnull => factory.Services.GetRequiredService<T>();

    public async Task RestartAsync()
    {
        await StopAsync();
        await StartAsync();
    }

    /// <summary>Lets a little time pass, and does the work that the program would do in its background.</summary>
    public async Task PassAsync(TimeSpan span)
    {
        time.Advance(span);
        await Get<Rerouting>().ReroutePendingAsync();
        await Get<Recounts>().RunAsync();
        await Get<CampaignLauncher>().RunAsync();
        await Get<FrozenPapers>().FreezeWaitingAsync();
    }

    public async Task ReadAccountsAsync()
    {
        var accounts = await ReadAsync("select person, unconfirmed from accounts where enabled", row =>
            (Person: row.Person(0), IsUnconfirmed: row.TextOrNull(1) is not null)
        );
        Users = [.. accounts.Select(account => account.Person)];
        Unconfirmed = [.. accounts.Where(account => account.IsUnconfirmed).Select(account => account.Person)];
    }

    public async Task<List<T>> ReadAsync<T>(string sql, Func<Row, T> read)
    {
        var rows = new List<T>();
        await Get<IStore>().ReadAsync(default, new Query(new Statement(sql).With(), row => rows.Add(read(row))));
        return rows;
    }

    /// <summary>Calls the API. Whoever was signed out meanwhile signs in again.</summary>
    public async Task<Reply> SendAsync(Request request)
    {
        if (tokens.TryGetValue(request.By, out var token))
        {
            var reply = await request.SendAsync(Http, token);
            if (reply.Status != HttpStatusCode.Unauthorized)
                return reply;
        }
        var signIn = new { userName = await UserNameAsync(request.By), password = Password };
        var signedIn = await Http.PostAsJsonAsync("/api/sign-in", signIn).JsonAsync();
        await ShowAnySecondFactorAsync(signIn.userName);
        tokens[request.By] = signedIn.Text("accessToken");
        return await request.SendAsync(Http, tokens[request.By]);
    }

    /// <summary>A page in the person's browser.</summary>
    public async Task<Screen> OpenPageAsync(PersonId person, string address, Action<Screen> onLoad)
    {
        if (!browsers.TryGetValue(person, out var browser))
            browsers[person] = browser = factory.NewClient();
        var screen = new Screen(browser, onLoad);
        await screen.OpenAsync(address);
        if (!screen.Address.StartsWith("/sign-in", StringComparison.Ordinal))
            return screen;
        var userName = await UserNameAsync(person);
        await new PortalSession(browser).SignInAsync(userName, Password);
        await ShowAnySecondFactorAsync(userName);
        await screen.OpenAsync(address);
        return screen;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        if (Line is not null)
            await Line.DisposeAsync();
        folder.Dispose();
    }

    private Task ShowAnySecondFactorAsync(string userName) =>
        IsReal ? factory.Services.ShowSecondFactorAsync(userName) : Task.CompletedTask;

    /// <summary>Whoever has got a new account or a one-time password has chosen the password that everybody has.</summary>
    private async Task<string> UserNameAsync(PersonId person)
    {
        var account = (await Get<AccountStore>().FindByPersonAsync(person))!;
        if (account.OneTime || account.PasswordHash is null)
            await Get<AccountStore>()
                .SaveAsync(account with { PasswordHash = QuickHasher.HashPassword("", Password), OneTime = false });
        return account.UserName;
    }

    /// <summary>The storage alone, as a command at the server has it.</summary>
    private ServiceProvider NewStorage()
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection(settings).Build();
        return new ServiceCollection().AddStorage(configuration).BuildServiceProvider();
    }

    private async Task BeginAsync(Instant now)
    {
        if (settings.GetValueOrDefault("Database:Postgres") is { } postgres)
        {
            Line = new LossyLine(postgres);
            settings["Database:Postgres"] = Line.ConnectionString;
        }
        await StartAsync();
        Get<CaseClock>().Backdate(now);
        await Get<CaseClock>().MoveToAsync(now, Get<SettingStore>());
    }

    private async Task StartAsync()
    {
        factory = new ProgramFactory(settings, services =>
        {
            services.RemoveBackgroundWork();
            if (IsReal)
                RealOffice.UseMovableClock(services);
            services.AddSingleton<TimeProvider>(time);
            services.AddSingleton<ILoggerProvider>(new ErrorLog(this));
        });
        Http = factory.NewClient();
        await ReadAccountsAsync();
    }

    private async Task StopAsync()
    {
        browsers.Clear();
        await factory.DisposeAsync();
    }
}
