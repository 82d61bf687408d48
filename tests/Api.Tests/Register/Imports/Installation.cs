using System.Collections.Immutable;
using Procedures.Api.Application;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>An installation as it is after "create-administrator", with the product's own services and a clock that is moved by hand. Nothing reads in the background.</summary>
public sealed class Installation : IAsyncDisposable
{
    private readonly ServiceProvider services;

    private Installation(ServiceProvider services) => this.services = services;

    public T Get<T>()
        where T : notnull => services.GetRequiredService<T>();

    internal IStore Store => Get<IStore>();
    public OrganisationDirectory Directory => Get<ReferenceDataCache>().Current.Directory;
    public Viewer Administrator => ViewerOf("quantri");

    /// <param name="today">the day of the case clock, when the database is new</param>
    internal static async Task<Installation> StartAsync(
        Dictionary<string, string?> database,
        string today = "2026-12-17",
        ICommandWatch? watch = null
    )
    {
        await PreparedDatabases.FillAsync(database);
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(database)
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Workflows"] = Repository.Workflows,
                    ["Clock:Start"] = $"{today}T08:00",
                }
            )
            .Build();
        var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton<IConfiguration>(configuration)
            .AddStorage(configuration)
            .AddSingleton(new DemoMode(On: false))
            .AddApplication(configuration)
            .AddTestServices(database);
        if (watch is not null)
            services.AddSingleton(watch);
        var provider = services.BuildServiceProvider();
        await provider.PrepareStorageAsync();
        var installation = new Installation(provider);
        if (installation.Directory.AllPosts.Any())
            return installation;
        (
            await provider.GetRequiredService<UserCommands>().CreateFirstAdministratorAsync("quantri", "Trần Thị Bình")
        ).Refusal.ShouldBeNull();
        return installation;
    }

    public Viewer ViewerOf(string userName)
    {
        var account = Get<AccountStore>().FindAsync(userName).GetAwaiter().GetResult()!;
        return Viewer.Create(
            account.UserName,
            account.Person,
            account.UserName,
            account.Name,
            Directory,
            Get<CaseClock>().Today
        );
    }

    public Task MoveToAsync(DateOnly day) =>
        Get<CaseClock>().MoveToAsync(Instant.StartOf(day) + TimeSpan.FromHours(8), Get<SettingStore>());

    /// <summary>Uploads a sample and reads it, as the host does in the background.</summary>
    public async Task<ImportView> ReadAsync(
        ListKind kind,
        string sample,
        params (string Question, string Answer)[] answers
    )
    {
        await using var content = File.OpenRead(Path.Combine(Repository.Root, "tests", "Samples", sample));
        return await ReadAsync(kind, content, sample, answers);
    }

    public async Task<ImportView> ReadAsync(
        ListKind kind,
        Stream content,
        string name,
        params (string Question, string Answer)[] answers
    )
    {
        var (number, refusal) = await Get<ImportCommands>()
            .UploadAsync(Administrator, kind, content, name, Samples.EncodingOf(name));
        refusal.ShouldBeNull(refusal?.Sentence.Vi);
        await Get<ImportReader>().RunAsync(default);
        if (answers.Length > 0)
        {
            (
                await Get<ImportCommands>()
                    .AnswerAsync(
                        Administrator,
                        number,
                        answers.ToDictionary(answer => answer.Question, answer => answer.Answer)
                    )
            ).ShouldBeNull();
            await Get<ImportReader>().RunAsync(default);
        }
        return await ViewAsync(number);
    }

    public async Task<ImportView> ViewAsync(int number) =>
        (await Get<ImportQueries>().FindAsync(Administrator, number, Language.Vietnamese))!;

    public async Task<ImportView> ConfirmAsync(ImportView import)
    {
        var (_, refusal) = await Get<ImportCommands>().ConfirmAsync(Administrator, import.Number);
        refusal.ShouldBeNull(refusal?.Sentence.Vi);
        return await ViewAsync(import.Number);
    }

    public async Task<ImportView> ImportAsync(
        ListKind kind,
        string sample,
        params (string Question, string Answer)[] answers
    ) => await ConfirmAsync(await ReadAsync(kind, sample, answers));

    public async Task<ImmutableArray<ImportRowView>> RowsAsync(ImportView import, RowState state) =>
        [
            .. (
                await Get<ImportQueries>()
                    .RowsAsync(Administrator, import.Number, state.Id(), null, Language.Vietnamese, 500)
            )!.Items,
        ];

    /// <summary>Everybody who is a member today, by name.</summary>
    public async Task<Dictionary<string, MemberRecord>> MembersAsync()
    {
        var members = new Dictionary<string, MemberRecord>();
        var store = Get<MemberStore>();
        foreach (
            var row in (
                await store.ListAsync(ReadScope.ForSystem with { UnitPaths = ["/"] }, new MemberFilter(Size: 200))
            ).Items
        )
            members.Add(
                row.Name,
                (await store.FindAsync(ReadScope.ForSystem, row.Person, Get<CaseClock>().Today))!.Record
            );
        return members;
    }

    public ValueTask DisposeAsync() => services.DisposeAsync();
}

/// <summary>Installations that tests begin with, each made once: new, with the organisations, with the members too. A test gets a copy of the file.</summary>
public sealed class Installations : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly Lazy<Task<string>> empty,
        organised,
        full;
    private int copies;

    public Installations()
    {
        empty = new(() => MakeAsync("empty.db", null, _ => Task.CompletedTask));
        organised = new(() =>
            MakeAsync("organised.db", empty, installation =>
                installation.ImportAsync(ListKind.Organisations, "organisations.xlsx")
            )
        );
        full = new(() =>
            MakeAsync("full.db", organised, installation => installation.ImportAsync(ListKind.Members, "members.xlsx"))
        );
    }

    public Task<Installation> EmptyAsync() => CopyAsync(empty);

    public Task<Installation> WithOrganisationsAsync() => CopyAsync(organised);

    public Task<Installation> WithMembersAsync() => CopyAsync(full);

    public Task<string> DatabaseWithOrganisationsAsync() => organised.Value;

    public void Dispose() => folder.Dispose();

    private async Task<string> MakeAsync(string name, Lazy<Task<string>>? from, Func<Installation, Task> fill)
    {
        var file = folder.File(name);
        if (from is not null)
            File.Copy(await from.Value, file);
        await using (var installation = await Installation.StartAsync(new() { ["Database:Sqlite"] = file }))
            await fill(installation);
        // a copy takes the file alone: nothing may be left in its log
        using var connection = new Microsoft.Data.Sqlite.SqliteConnection($"Data Source={file};Pooling=false");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "pragma wal_checkpoint(truncate)";
        command.ExecuteNonQuery();
        return file;
    }

    private async Task<Installation> CopyAsync(Lazy<Task<string>> from)
    {
        var file = folder.File($"copy{Interlocked.Increment(ref copies)}.db");
        File.Copy(await from.Value, file);
        return await Installation.StartAsync(new() { ["Database:Sqlite"] = file });
    }
}
