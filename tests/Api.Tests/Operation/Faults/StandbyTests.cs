using System.Net;
using AngleSharp.Html.Parser;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;
using static Procedures.Api.Tests.Operation.Faults.PostgresSessions;

namespace Procedures.Api.Tests.Operation.Faults;

/// <summary>PostgreSQL reports success for a commit that has stopped waiting for the standby. The host must not.</summary>
[Trait("needs", "postgres"), Trait("group", "stress")]
public sealed class StandbyTests : IAsyncLifetime
{
    private const string Stalled = "(?s)NOW +replication.*is waiting for a standby that is not responding";

    private readonly PostgresServer primary = new() { IsDurable = true };
    private string database = "";
    private AnImpatientHost host = null!;

    public async ValueTask InitializeAsync()
    {
        database = await primary.NewDatabaseAsync();
        await PreparedDatabases.FillAsync(
            new Dictionary<string, string?> { ["Database:Postgres"] = database, ["Demo:Enabled"] = "true" }
        );
        host = new(database);
        await host.InitializeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await host.DisposeAsync();
        await primary.DisposeAsync();
    }

    [Fact]
    public async Task A_step_and_its_retry_are_not_acknowledged_until_the_standby_has_the_step()
    {
        await using var standby = await primary.AddStandbyAsync();
        var officials = new Officials(host.Anonymous);
        var @case = (await host.OpenAdmissionAsync()).Text("id");
        var step = (await officials.NextAsync(host.Secretary, @case))!;
        var version = $"select version from cases where id = '{@case}'";
        (await DoctorAsync(database)).ShouldMatch("ok +replication.*The standby confirms");

        await standby.WhileStoppedAsync(async () =>
        {
            await officials.SendAsync(step).ProblemAsync(503, "outcome-unknown");
            (await ScalarAsync(database, version)).ShouldBe(2, "the primary shows the step");
            await officials.SendAsync(step).ProblemAsync(503, "outcome-unknown");
            (await DoctorAsync(database)).ShouldMatch(Stalled);
        });
        await Eventually.TrueAsync(async () => (await officials.SendAsync(step)).IsSuccessStatusCode);

        await primary.CrashAsync();
        await standby.PromoteAsync();
        var promoted = $"{database};Host={await standby.HostAndPortAsync()}";
        (await ScalarAsync(promoted, version)).ShouldBe(2);
        await WaitForStandbyAsync(promoted, "former_primary");
        (await DoctorAsync(promoted)).ShouldMatch(Stalled);
    }

    [Fact]
    public async Task No_way_of_writing_reports_a_commit_that_is_not_confirmed()
    {
        await using IStore store = new PostgresStore($"{database};Command Timeout=1");
        const string insert = "insert into settings (name, value) values ($1:text, '')";
        var ways = new Dictionary<string, Func<string, Task>>
        {
            ["a write"] = name => store.WriteAsync([new Statement(insert).With(name)]),
            ["a claim"] = name => store.AnyAsync(new Statement($"{insert} returning name").With(name)),
            ["an import"] = name =>
                store.ImportAsync([
                    new(
                        "settings",
                        ["name", "value"],
                        [Column.Str, Column.Str],
                        [
                            [name, ""],
                        ]
                    ),
                ]),
            ["a step with a number"] = name =>
                store.RunAsync(async step =>
                {
                    var number = await step.TakeNumbersAsync("T", 2026, 1);
                    await step.CommitAsync([new Statement(insert).With(name)]);
                    return number;
                }),
            ["a step that finds its work done"] = _ => store.RunAsync(_ => Task.FromResult(true)),
            ["an act that finds its work done"] = _ => store.RunConfirmedAsync(() => Task.FromResult(true)),
        };
        await WaitForStandbyAsync(database, "absent");

        foreach (var (name, write) in ways)
            await Should.ThrowAsync<UnknownOutcomeException>(() => write(name), name);
    }

    [Fact]
    public async Task A_page_says_that_the_outcome_is_unknown_and_keeps_what_was_typed()
    {
        var item = "/work-items/" + ACase.FirstItem(await host.OpenAdmissionAsync());
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var form = await browser.GetAsync(item);
        host.BeforeDraft = () => WaitForStandbyAsync(database, "absent");

        using var answer = await browser.PostAsync(
            item,
            form,
            "step",
            ("act", "draft"),
            ("draft", "0"),
            ("f.residence", "Thôn Bình An")
        );

        answer.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        var page = new HtmlParser().ParseDocument(await answer.Content.ReadAsStringAsync());
        page.QuerySelector("h1")!.TextContent.ShouldContain("Chưa rõ việc vừa gửi đã được ghi hay chưa");
        page.QuerySelector("input[name='f.residence']")!.GetAttribute("value").ShouldBe("Thôn Bình An");
        var openSendings = await ScalarAsync(database, "select count(*) from idempotency where entry = 0");
        openSendings.ShouldBe(1L, "a reload does not act again");
    }

    private static async Task<string> DoctorAsync(string database) =>
        (await InProcess.RunAsync("doctor", "--postgres", database)).Said;

    private static async Task WaitForStandbyAsync(string database, string name)
    {
        await ScalarAsync(database, $"alter system set synchronous_standby_names = '{name}'");
        await ScalarAsync(database, "select pg_reload_conf()");
        // commits begin to wait a moment later, when the checkpointer has read the setting
        await Eventually.TrueAsync(async () =>
            name.Equals(await ScalarAsync(database, "show synchronous_standby_names"))
        );
        await ScalarAsync(database, "checkpoint");
    }

    private sealed class AnImpatientHost(string database) : AHost, ICommandWatch
    {
        public Func<Task>? BeforeDraft { get; set; }

        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?> { ["Database:Postgres"] = $"{database};Command Timeout=4" };

        public void Before(string sql)
        {
            if (BeforeDraft is not null && sql.Contains("insert into drafts", StringComparison.Ordinal))
                Task.Run(BeforeDraft).GetAwaiter().GetResult();
        }

        protected override void AddServices(IServiceCollection services) => services.AddSingleton<ICommandWatch>(this);
    }
}
