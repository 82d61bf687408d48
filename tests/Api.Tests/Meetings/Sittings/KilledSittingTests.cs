using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;
using Procedures.Tests;

namespace Procedures.Api.Tests.Meetings.Sittings;

/// <summary>The host is killed while it writes the third of four items.</summary>
[Trait("group", "slow")]
public sealed class KilledSittingTests(PostgresServer server)
{
    [Fact]
    public async Task On_SQLite_nothing_is_written_and_the_same_request_then_writes_all_once()
    {
        using var folder = new TemporaryFolder();
        await KillAsync(FaultHost.Sqlite(folder.File("procedures.db")));
    }

    [Fact, Trait("needs", "postgres")]
    public async Task On_PostgreSQL_nothing_is_written_and_the_same_request_then_writes_all_once() =>
        await KillAsync(FaultHost.Postgres(await server.NewDatabaseAsync()));

    private static async Task KillAsync(Dictionary<string, string?> database)
    {
        const string Votes = "select count(*) from meetings where body = 'full-committee'";
        var sitting = await EnteredSittingAsync(database);
        var confirm = new Act(
            "bithu.trungtam",
            $"/api/work-items/{sitting}/complete",
            """{"outcome":"confirm"}""",
            "Meeting",
            "sit"
        );

        await using (var dying = await DyingHost.StartAsync(database, "insert into meetings:3", answers: true))
        {
            using var http = dying.Client();
            await Should.ThrowAsync<HttpRequestException>(() => new Officials(http).SendAsync(confirm));
        }

        await using var host = await FaultHost.StartAsync(database);
        (await host.CountAsync(Votes)).ShouldBe(0);
        var officials = new Officials(host.Http);
        await officials.SendAsync(confirm).JsonAsync();
        await officials.SendAsync(confirm).JsonAsync();
        (await host.CountAsync(Votes)).ShouldBe(4 + 1);
        (await officials.GetAsync(confirm.User, $"/api/cases/{sitting.Case}/agenda"))
            .Items()
            .ShouldAllBe(item => item.Text("fate") == "adopted");
        await host.VerifyAsync("in the end");
    }

    private static async Task<WorkItemKey> EnteredSittingAsync(Dictionary<string, string?> database)
    {
        await using var host = await FaultHost.StartAsync(database);
        var prepare = new Preparation(host.Get<IServiceProvider>());
        var committee = DemoProvince.MainCommittee;
        var votes = await prepare.AdmissionsAsync(4, DemoProvince.MainCell, "grassroots-vote");
        var sitting = await prepare.SittingAsync(committee, votes, Bodies.FullCommittee);
        var secondPerson = prepare.Holder(Roles.CommitteeSecretary, committee).Value;
        await prepare.CompleteNextAsync(
            sitting.Case,
            new { secondPerson, items = votes.Select(item => new { item, way = "block" }) }
        );
        return sitting;
    }
}
