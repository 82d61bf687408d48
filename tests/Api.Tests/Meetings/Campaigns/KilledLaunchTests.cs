using System.Text.Json;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Campaigns;

/// <summary>
/// The host is killed during a launch: while it writes the scope, while it opens cases, and just before it ends.
/// </summary>
public abstract class KilledLaunchTests
{
    private const string Cases = "from cases where parent is not null";
    private const string FirstCommand = "delete from sub_cases:1";

    private protected abstract Task<Dictionary<string, string?>> DatabaseAsync();

    private protected abstract IStore Open(Dictionary<string, string?> database);

    /// <summary>The number of the case insert at which some batches are committed and others are not.</summary>
    private protected abstract int Middle { get; }

    [Fact, Trait("group", "stress")]
    public async Task A_program_killed_again_and_again_while_it_launches_opens_each_case_once()
    {
        await using var last = await KilledAsync(
            CampaignProcedures.Campaign,
            1,
            CampaignProcedures.CongressJson(),
            CampaignProcedures.CampaignJson()
        );
        (await last.CountAsync($"select count(*) {Cases}")).ShouldBe(ACampaign.Cells - ACampaign.TooSmallCells);
        (await last.CountAsync($"select count(distinct organisation) {Cases}")).ShouldBe(
            ACampaign.Cells - ACampaign.TooSmallCells
        );
        await last.VerifyAsync("after the last launch");
    }

    [Fact, Trait("group", "stress")]
    public async Task A_killed_rating_launch_resumes_opens_one_case_per_member_and_cannot_be_repeated()
    {
        await using var last = await KilledAsync(RatingProcedures.Campaign, steps: 3);
        (await last.CountAsync("select count(distinct person) from sub_cases where person is not null")).ShouldBe(
            DemoProvince.Small().MemberCount
        );
        (await last.CountAsync("select count(*) from sub_cases where person is not null")).ShouldBe(
            DemoProvince.Small().MemberCount
        );
        var rated = await last.CountAsync(
            "select count(*) from sub_cases where person is not null and state <> 'excluded'"
        );
        (
            await last.CountAsync(
                $"select count(distinct subject_person) {Cases} and procedure = '{RatingProcedures.Member}'"
            )
        ).ShouldBe(rated);
        (await last.CountAsync($"select count(*) {Cases} and procedure = '{RatingProcedures.Member}'")).ShouldBe(rated);
        await last.VerifyAsync("after the last launch");

        var (officials, opening) = await OpeningAsync(last, RatingProcedures.Campaign);
        (await officials.SendAsync(opening).ProblemAsync(409, "launched-twice"))
            .Text("title")
            .ShouldEndWith(" đã mở ngày 05/01/2026; đồng chí bổ sung đơn vị trong đợt đó.");
    }

    [Fact, Trait("group", "stress")]
    public async Task A_launch_that_ends_the_host_each_time_is_set_aside_until_the_administrator_releases_it()
    {
        var database = await DieAtLaunchAsync(RatingProcedures.Campaign, steps: 3);
        for (var crash = 1; crash < Setbacks.MaxAttempts; crash++)
            await DieAsync(database, FirstCommand);

        await using var host = await FaultHost.StartAsync(database);

        (await host.Get<CampaignLauncher>().RunAsync()).ShouldBe(0);
        (await host.Get<SetbackStore>().FailingAsync()).ShouldBe([(WorkKind.Launches, true)]);
        await host.Get<SetbackStore>().ReleaseAllAsync();
        await host.Get<CampaignLauncher>().RunAsync();
        (await host.CountAsync($"select count(*) {Cases}")).ShouldBeGreaterThan(0);
    }

    /// <returns>the database of a host that has died at the first command of a launch</returns>
    /// <param name="steps">The number of steps before the launch.</param>
    private async Task<Dictionary<string, string?>> DieAtLaunchAsync(
        string campaign,
        int steps,
        params string[] published
    )
    {
        var database = await DatabaseAsync();
        Act launch;
        Officials officials;
        await using (var host = await FaultHost.StartAsync(database))
        {
            foreach (var procedure in published)
                await host.Get<DefinitionStore>().ImportAsync(procedure, publish: true);
            (officials, var open) = await OpeningAsync(host, campaign);
            var @case = (await (await officials.SendAsync(open)).JsonAsync()).Text("id");
            for (var step = 0; step < steps; step++)
                await (await officials.SendAsync((await officials.NextAsync(open.User, @case))!)).JsonAsync();
            launch = (await officials.NextAsync(open.User, @case))!;
        }

        await using (var launching = await DyingHost.StartAsync(database, FirstCommand, answers: true))
        {
            using var http = launching.Client();
            await Should.ThrowAsync<HttpRequestException>(() => SendUntilItDiesAsync(officials.At(http), launch));
        }
        return database;
    }

    /// <summary>The host that goes on after its forerunners have died at each stage of a launch.</summary>
    private async Task<FaultHost> KilledAsync(string campaign, int steps, params string[] published)
    {
        var database = await DieAtLaunchAsync(campaign, steps, published);
        foreach (
            var killPoint in new[]
            {
                "insert into sub_case_counts:1",
                "update campaigns set state = 'opening':1",
                $"insert into cases :{Middle}",
            }
        )
            await DieAsync(database, killPoint);
        await using (var store = Open(database))
        {
            (await FaultHost.CountAsync(store, $"select count(*) {Cases}")).ShouldBeGreaterThan(
                0,
                "it died in the middle"
            );
            (
                await FaultHost.CountAsync(store, "select count(*) from sub_cases where state = 'planned'")
            ).ShouldBeGreaterThan(0, "it died in the middle");
        }
        await DieAsync(database, "update campaigns set state = 'running':1");

        var last = await FaultHost.StartAsync(database);
        await last.Get<CampaignLauncher>().RunAsync();
        return last;
    }

    private static async Task<(Officials Officials, Act Opening)> OpeningAsync(FaultHost host, string campaign)
    {
        var officials = new Officials(host.Http);
        var officer = (await officials.AccountsAsync()).First(account =>
            account.Text("role") == "provincial-organisation-officer"
        );
        var province = DemoProvince.Province.Value;
        return (
            officials,
            new Act(
                officer.Text("userName"),
                "/api/campaigns",
                JsonSerializer.Serialize(
                    new
                    {
                        procedure = campaign,
                        organisation = province,
                        subject = new { kind = "organisation", organisation = province },
                        data = new { },
                    }
                ),
                "Open",
                "open"
            )
        );
    }

    /// <summary>Repeats the same request until the host stops answering.</summary>
    private static async Task SendUntilItDiesAsync(Officials officials, Act launch)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        while (!timeout.IsCancellationRequested)
            (await officials.SendAsync(launch)).Dispose();
    }

    private static async Task DieAsync(Dictionary<string, string?> database, string killPoint) =>
        (
            await Should.ThrowAsync<InvalidOperationException>(() => DyingHost.StartAsync(database, killPoint))
        ).Message.ShouldContain("has ended", customMessage: killPoint);
}

public sealed class SqliteKilledLaunchTests : KilledLaunchTests, IDisposable
{
    private readonly TemporaryFolder folder = TemporaryFolder.OnDisk();

    /// <summary>The second case of the second batch. SQLite inserts cases one by one.</summary>
    private protected override int Middle => SmallBlocks.Size + 2;

    private protected override Task<Dictionary<string, string?>> DatabaseAsync() =>
        Task.FromResult(FaultHost.Sqlite(folder.File("procedures.db")));

    private protected override IStore Open(Dictionary<string, string?> database) =>
        new SqliteStore(database["Database:Sqlite"]!);

    public void Dispose() => folder.Dispose();
}

[Trait("needs", "postgres")]
public sealed class PostgresKilledLaunchTests(PostgresServer server) : KilledLaunchTests
{
    /// <summary>The third batch. PostgreSQL inserts a batch in one command.</summary>
    private protected override int Middle => 3;

    private protected override async Task<Dictionary<string, string?>> DatabaseAsync() =>
        FaultHost.Postgres(await server.NewDatabaseAsync());

    private protected override IStore Open(Dictionary<string, string?> database) =>
        new PostgresStore(database["Database:Postgres"]!);
}
