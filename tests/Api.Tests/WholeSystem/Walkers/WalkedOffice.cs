using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.Data.Sqlite;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.WholeSystem.Walkers;

/// <summary>
/// The real program for walks. It can return to an earlier moment, so that every outcome of a step is tried from the same state.
/// Nothing runs in its background: the walker lets time pass.
/// </summary>
public class WalkedOffice : AHost
{
    private readonly TemporaryFolder folder = new();
    private readonly CommandCounter commands = new();
    private ImmutableDictionary<PersonId, HttpClient> browsers = ImmutableDictionary<PersonId, HttpClient>.Empty;

    /// <summary>The database, the clock and who is signed in.</summary>
    internal sealed record Moment(
        SqliteConnection Database,
        Instant Now,
        ImmutableDictionary<PersonId, HttpClient> Browsers
    ) : IDisposable
    {
        public void Dispose() => Database.Dispose();
    }

    internal ReferenceData Reference => Get<ReferenceDataCache>().Current;
    internal DateOnly Today => Get<CaseClock>().Today;

    /// <summary>How many commands the program has given to its database so far.</summary>
    internal int Commands => commands.Count;

    protected virtual string Password => "demo";

    protected string DatabaseFile => folder.File("walked.db");

    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["Database:Sqlite"] = DatabaseFile };

    protected override void AddServices(IServiceCollection services)
    {
        services.RemoveBackgroundWork();
        services.AddSingleton<ICommandWatch>(commands);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        folder.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Begins anew with the register of a starting point, and with the procedure switched on.</summary>
    internal async Task BeginAsync(StartingPoint ground, Definition procedure)
    {
        await BeginWithAsync(
            file => PreparedDatabases.FillAsync(new Dictionary<string, string?> { ["Database:Sqlite"] = file }),
            ground.Seed.Today
        );
        await Get<BulkRegister>().WriteAsync(ground.Seed);
        await Get<PersonNumbers>().LoadAsync();
        var administrator = ground.Seed.Positions.FirstOrDefault(post => post.Role == Roles.Administrator);
        foreach (var (rule, isOn) in ground.Answers ?? new Dictionary<string, bool>())
            await AnswerAsync(rule, isOn, administrator!.Person);
        if (procedure.Start.ByOrder)
            await SwitchOnAsync(administrator!.Person);
    }

    private async Task AnswerAsync(string rule, bool isOn, PersonId administrator)
    {
        var shipped = Reference.Rules.GetValue(rule, Today);
        var value = new
        {
            content = new { kind = "flag", on = isOn },
            vi = shipped.Vi,
            en = shipped.En,
        };
        var content = JsonSerializer.SerializeToElement(value);
        var entry = new OverrideEntry(
            Reference.Overrides.Last + 1,
            OverrideKinds.Rule,
            rule,
            shipped.From,
            null,
            content
        )
        {
            At = Get<CaseClock>().Now,
        };
        await Get<IDatabase>()
            .WriteAsync([OverrideStore.BuildAddCall(entry, administrator), ReferenceDataCache.BuildInvalidateCall()]);
        await Get<ReferenceDataCache>().RefreshAsync();
    }

    protected async Task BeginWithAsync(Func<string, Task> writeDatabase, DateOnly day)
    {
        var file = folder.File("beginning.db");
        await writeDatabase(file);
        using var beginning = new Moment(Open(file), MorningOf(day), browsers.Clear());
        await ReturnToAsync(beginning);
    }

    private async Task SwitchOnAsync(PersonId administrator)
    {
        var signedIn = await Anonymous
            .PostAsJsonAsync(
                "/api/sign-in",
                new { userName = StartingPoint.UserName(administrator), password = "demo" }
            )
            .JsonAsync();
        using var client = Factory.CreateClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", signedIn.Text("accessToken"));
        var procedures = Reference
            .Definitions.PublishedOrSwitchedOff.Where(definition => definition.Start.ByOrder)
            .Select(definition => definition.Id);
        (
            await client.PostAsJsonAsync(
                "/api/begin/switches",
                new
                {
                    procedures,
                    number = "12-QĐ/TU",
                    date = Today,
                }
            )
        ).EnsureSuccessStatusCode();
    }

    internal Moment TakeSnapshot()
    {
        using var live = Open(DatabaseFile);
        var copy = Open(":memory:");
        live.BackupDatabase(copy);
        return new Moment(copy, Get<CaseClock>().Now, browsers);
    }

    internal async Task ReturnToAsync(Moment moment)
    {
        await using var live = Open(DatabaseFile);
        moment.Database.BackupDatabase(live);
        // the program reads its reference data again only when the version grows
        await using var command = new SqliteCommand(
            $"update register_version set version = {Reference.Version + 1}",
            live
        );
        await command.ExecuteNonQueryAsync();
        Get<CaseClock>().Backdate(moment.Now);
        browsers = moment.Browsers;
        await Get<ReferenceDataCache>().RefreshAsync();
    }

    internal async Task<HttpClient> BrowserOfAsync(PersonId person)
    {
        if (browsers.TryGetValue(person, out var browser))
            return browser;
        var account = await Get<AccountStore>().FindByPersonAsync(person);
        var session = await PortalSession.OpenAsync(this, "/sign-in");
        await session.SignInAsync(account!.UserName, Password);
        await Factory.Services.ShowSecondFactorAsync(account.UserName);
        browsers = browsers.Add(person, session.Client);
        return session.Client;
    }

    internal async Task<bool> HasAccountAsync(PersonId person) =>
        await Get<AccountStore>().FindByPersonAsync(person) is { Enabled: true };

    internal async Task WaitUntilAsync(DateOnly day)
    {
        if (day > Today)
            Get<CaseClock>().Backdate(MorningOf(day));
        await Get<DueWork>().RunUrgentAsync(Get<CaseClock>().Now);
        await Get<CampaignLauncher>().RunAsync();
        // a new monitor, because the old one may have cached counts from before a rollback
        await ActivatorUtilities.CreateInstance<CampaignMonitor>(Factory.Services).RunAsync();
    }

    internal async Task<FoundCase> ReadAsync(CaseId id) => (await Get<CaseStore>().FindAsync(ReadScope.ForSystem, id))!;

    /// <summary>Prints the papers that a case has made since one of its versions, as they will be stored.</summary>
    internal async Task<List<(CasePaper Paper, string Html)>> PapersSinceAsync(FoundCase found, int version)
    {
        var reader = Get<ViewContexts>().ProvinceReader();
        var papers = CasePapers.List(
            found.Entries,
            found.Definition,
            Get<ViewContexts>().Context(reader, Language.Vietnamese)
        );
        var printed = new List<(CasePaper, string)>();
        foreach (var paper in papers.Where(paper => paper.Entry > version))
            printed.Add((paper, (await Get<PaperPrinter>().PrintAsync(paper, found, reader)).Html));
        return printed;
    }

    /// <summary>The sub-cases of a case in which somebody has work.</summary>
    internal async Task<CaseId[]> BusySubCasesAsync(CaseId parent)
    {
        var ids = new List<CaseId>();
        string? cursor = null;
        do
        {
            var page = await Get<CaseStore>()
                .ListAsync(ReadScope.ForSystem, new CaseFilter(Status: CaseStatus.Running, Cursor: cursor));
            ids.AddRange(page.Items.Select(row => row.Id));
            cursor = page.Next;
        } while (cursor is not null);
        var cases = (await Get<CaseStore>().StatesAsync(ReadScope.ForSystem, [.. ids])).Values;
        return
        [
            .. cases
                .Where(@case => @case.Parent?.Case == parent && !@case.WorkItems.IsEmpty)
                .OrderBy(@case => @case.Parent!.Row)
                .Select(@case => @case.Id),
        ];
    }

    protected internal T Get<T>()
        where T : notnull => Factory.Services.GetRequiredService<T>();

    private static Instant MorningOf(DateOnly day) => Instant.StartOf(day) + TimeSpan.FromHours(8);

    private static SqliteConnection Open(string source)
    {
        var connection = new SqliteConnection($"Data Source={source};Pooling=false");
        connection.Open();
        return connection;
    }

    private sealed class CommandCounter : ICommandWatch
    {
        private int count;

        public int Count => count;

        public void Before(string sql) => Interlocked.Increment(ref count);
    }
}
