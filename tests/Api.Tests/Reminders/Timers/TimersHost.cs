using System.Collections.Immutable;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using Procedures.Api.Application;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;
using Procedures.Api.Host.Timers;
using Procedures.Api.Storage;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Tests;

namespace Procedures.Api.Tests.Reminders.Timers;

/// <summary>A host with storage and timers and nothing else: the demo province, real databases, real mail. Time moves by hand unless the test wants Quartz.</summary>
internal sealed class TimersHost : IAsyncDisposable
{
    public static readonly DemoProvince Demo = DemoProvince.Small();

    private readonly IHost host;
    private readonly TemporaryFolder folder;

    private TimersHost(IHost host, TemporaryFolder folder, FakeTimeProvider time) =>
        (this.host, this.folder, Time) = (host, folder, time);

    public FakeTimeProvider Time { get; }
    public CaseClock Clock => Get<CaseClock>();
    public CaseRunner Runner => Get<CaseRunner>();
    public OutboxSender Sender => Get<OutboxSender>();

    public T Get<T>()
        where T : notnull => host.Services.GetRequiredService<T>();

    /// <param name="clock">the movable clock's start; null: real time, and Quartz runs</param>
    /// <param name="smtp">settings of a mail server; null: there is none</param>
    /// <param name="postgres">connection string; null: a SQLite file of its own</param>
    /// <param name="sqlite">a file that outlives the host</param>
    /// <param name="join">the database has a register already: a second host</param>
    /// <param name="congresses">also seeds the congresses, which give each cell's end of term</param>
    /// <param name="register">changes the demo's register before it is written</param>
    /// <param name="machineClock">what Quartz takes for the real time</param>
    public static async Task<TimersHost> StartAsync(
        string? clock = "2026-01-05T08:00",
        IReadOnlyDictionary<string, string?>? smtp = null,
        string? postgres = null,
        bool probationers = false,
        bool join = false,
        string? domain = null,
        string? sqlite = null,
        ICommandWatch? watch = null,
        bool congresses = false,
        Func<RegisterSeed, RegisterSeed>? register = null,
        TimeProvider? machineClock = null,
        DateTimeOffset? realTime = null
    )
    {
        var folder = new TemporaryFolder();
        var builder = Microsoft.Extensions.Hosting.Host.CreateApplicationBuilder(
            new HostApplicationBuilderSettings { DisableDefaults = true }
        );
        var settings = new Dictionary<string, string?>(smtp ?? new Dictionary<string, string?>())
        {
            ["Database:Sqlite"] = sqlite ?? folder.File("procedures.db"),
            ["Database:Postgres"] = postgres,
            ["Clock:Start"] = clock,
            ["Public:Url"] = "https://quytrinh.example/",
        };
        await PreparedDatabases.FillAsync(settings);
        builder.Configuration.AddInMemoryCollection(settings);
        var time = new FakeTimeProvider(realTime ?? new DateTimeOffset(2026, 11, 22, 1, 0, 0, TimeSpan.Zero));
        if (clock is not null)
            builder.Services.AddSingleton<TimeProvider>(time);
        if (machineClock is not null)
            builder.Services.AddSingleton(machineClock);
        if (watch is not null)
            builder.Services.AddSingleton(watch);
        builder.Services.AddSingleton(new DemoMode(On: false));
        builder
            .Services.AddStorage(builder.Configuration)
            .AddApplicationServices(builder.Configuration)
            .AddHostedService(provider => provider.GetRequiredService<RecountService>())
            .AddJobs(builder.Configuration)
            .AddTestServices(settings);
        var host = builder.Build();
        await host.Services.PrepareStorageAsync();
        var timersHost = new TimersHost(host, folder, time);
        if (!join)
            await timersHost.SeedAsync(probationers, congresses, domain ?? "demo.example", register);
        await host.StartAsync();
        return timersHost;
    }

    public async ValueTask DisposeAsync()
    {
        await host.StopAsync();
        if (host is IAsyncDisposable disposable)
            await disposable.DisposeAsync();
        folder.Dispose();
    }

    /// <summary>Whoever holds a post of the demo province.</summary>
    public static Actor As(string role, OrganisationId organisation)
    {
        var post = Demo.Positions.First(position => position.Role == role && position.Organisation == organisation);
        return new Actor(post.Person, post.Name, role, organisation);
    }

    public Viewer ViewerOf(Actor actor)
    {
        var account = Demo.Accounts.First(known => known.Person == actor.Person);
        return Viewer.Create(
            "-",
            account.Person,
            account.UserName,
            actor.Name,
            Get<ReferenceDataCache>().Current.Directory,
            Clock.Today
        );
    }

    public static Actor Secretary => As(Roles.CellSecretary, DemoProvince.MainCell);
    public static Actor Officer => As(Roles.OrganisationOfficer, DemoProvince.MainCommittee);

    /// <summary>A case whose decision was received on a day: its ceremony is open, and the officer's notice is in the outbox.</summary>
    public async Task<CaseState> OpenCeremonyAsync(
        DateOnly receivedOn,
        string name = "Người xin vào Đảng 014",
        string procedure = SmallProcedures.Ceremony
    )
    {
        var open = new OpenCase(
            CaseIds.New(),
            DemoProvince.MainCell,
            new Subject(Subject.Applicant, null, null, name) { Facts = new() { BirthDate = new DateOnly(2001, 2, 3) } },
            Json(new { })
        )
        {
            By = Secretary,
        };
        var opened = (await Runner.OpenAsync(procedure, open)).ShouldBeOfType<RunResult.Done>().Case;
        return await CompleteAsync(opened, "received", "done", new { receivedOn = receivedOn.ToString("yyyy-MM-dd") });
    }

    public async Task<CaseState> CompleteAsync(
        CaseState @case,
        string step,
        string? outcome,
        object data,
        string? comment = null,
        Actor? by = null
    )
    {
        var item = @case.WorkItems.Values.Single(task => task.Step == step);
        var command = new CompleteWorkItem(
            item.Id,
            item.Version,
            outcome,
            Json(data),
            ImmutableSortedDictionary<string, DossierTick>.Empty,
            comment,
            null
        )
        {
            By = by ?? Secretary,
        };
        var result = await Runner.RunAsync(@case.Id, command);
        if (result is RunResult.Refused refused)
            throw new InvalidOperationException(refused.Refusal.ToString());
        return ((RunResult.Done)result).Case;
    }

    public Task<ClockRun> MoveToAsync(string to) => Get<IClockAdvance>().MoveToAsync(CaseClock.Parse(to)!.Value);

    public async Task<CaseState> StateAsync(CaseId id) =>
        (await Get<CaseStore>().FindAsync(ReadScope.ForSystem, id))!.State;

    public async Task<ImmutableArray<CaseListRow>> CasesAsync(string procedure)
    {
        var rows = ImmutableArray.CreateBuilder<CaseListRow>();
        string? cursor = null;
        do
        {
            var page = await Get<CaseStore>().ListAsync(ReadScope.ForSystem, new CaseFilter(procedure, Cursor: cursor));
            rows.AddRange(page.Items);
            cursor = page.Next;
        } while (cursor is not null);
        return rows.ToImmutable();
    }

    /// <summary>The envelopes in the order in which they were written.</summary>
    public async Task<ImmutableArray<OutboxEnvelope>> EnvelopesAsync() =>
        [.. (await Get<Outbox>().ListAsync(ReadScope.ForSystem, size: 200)).Items.Reverse()];

    /// <summary>Puts notices into the outbox as steps do.</summary>
    public async Task QueueAsync(CaseState about, int count)
    {
        for (var i = 0; i < count; i++)
        {
            var model = MailJson.Write(
                new NoticeMail(
                    "told",
                    "organisation-officer",
                    new Text($"Thông báo {i:0000}"),
                    new Text($"Nội dung {i:0000}.")
                )
            );
            (
                await Get<Outbox>()
                    .QueueAsync(
                        $"{about.Id}/test.{i}/{Officer.Person}",
                        MailKinds.Notice,
                        about.Id,
                        Procedures.Definitions.Confidentiality.B,
                        Officer.Person!.Value,
                        Officer.Name,
                        model,
                        Clock.Now
                    )
            ).ShouldBeTrue();
        }
    }

    private async Task SeedAsync(
        bool probationers,
        bool congresses,
        string domain,
        Func<RegisterSeed, RegisterSeed>? register
    )
    {
        var seed = new RegisterSeed(
            Demo.Organisations,
            Demo.Positions,
            Demo.Absences,
            Demo.BodyMembers,
            () => Demo.Members().Where(row => probationers || row.Record.State != MemberStates.Probationary),
            [
                .. Demo.Accounts.Select(account => new AccountSeed(
                    account.UserName,
                    "-",
                    account.Person,
                    $"{account.UserName}@{domain}"
                )),
            ],
            DemoProvince.Start
        )
        {
            Records = congresses ? Demo.Congresses() : [],
        };
        await Get<BulkRegister>().WriteAsync(register?.Invoke(seed) ?? seed);
        var definitions = Get<DefinitionStore>();
        await definitions.ImportAsync(SmallProcedures.CeremonyJson(), publish: true);
        await definitions.ImportAsync(SmallProcedures.CeremonyJson(secret: true), publish: true);
        await definitions.ImportAsync(SmallProcedures.DailyJson, publish: true);
        await definitions.ImportAsync(SmallProcedures.DueJson, publish: true);
        // the shipped meetings would open for every cell beside whatever a test looks at
        var withoutOpenings = definitions.Published.Where(procedure => procedure.Start.Openings.IsEmpty);
        await Get<FirstDayStore>().SetAsync(withoutOpenings.Select(procedure => procedure.Id), Clock.Today);
    }

    private static JsonElement Json(object data) => JsonSerializer.SerializeToElement(data);
}
