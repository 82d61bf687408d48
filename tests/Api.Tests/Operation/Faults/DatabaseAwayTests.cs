using Microsoft.Data.Sqlite;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation.Faults;

/// <summary>During a database outage, requests wait or get a clear error. A retry takes effect once.</summary>
[Trait("group", "slow")]
public sealed class DatabaseAwayTests
{
    private const int People = 8;
    private static readonly TimeSpan OutageLength = TimeSpan.FromSeconds(10);

    [Fact]
    public async Task Requests_succeed_once_another_process_unlocks_the_SQLite_file()
    {
        using var folder = new TemporaryFolder();
        var file = folder.File("procedures.db");
        await RunAsync(FaultHost.Sqlite(file), async meanwhile =>
        {
            await using var lockingConnection = new SqliteConnection(
                new SqliteConnectionStringBuilder { DataSource = file, Pooling = false }.ConnectionString
            );
            await lockingConnection.OpenAsync();
            await using var command = lockingConnection.CreateCommand();
            command.CommandText = "begin exclusive";
            await command.ExecuteNonQueryAsync();
            await meanwhile();
            command.CommandText = "rollback";
            await command.ExecuteNonQueryAsync();
        });
    }

    [Fact, Trait("needs", "postgres"), Trait("group", "stress")]
    public async Task A_PostgreSQL_that_is_stopped_and_started_is_worked_with_again()
    {
        await using var server = new PostgresServer { IsDurable = true };
        await RunAsync(FaultHost.Postgres(await server.NewDatabaseAsync()), server.WhileStoppedAsync);
    }

    [Fact, Trait("needs", "postgres"), Trait("group", "stress")]
    public async Task A_failover_to_a_synchronous_standby_loses_no_acknowledged_step()
    {
        await using var primary = new PostgresServer { IsDurable = true };
        var connection = await primary.NewDatabaseAsync();
        var settings = await FaultHost.PreparedAsync(FaultHost.Postgres(connection));
        await using var standby = await primary.AddStandbyAsync();
        var both = $"{await primary.HostAndPortAsync()},{await standby.HostAndPortAsync()}";
        settings["Database:Postgres"] =
            $"{connection};Host={both};Target Session Attributes=primary;Host Recheck Seconds=1";
        await using var app = await AppProcess.StartAsync(settings);
        using var http = new HttpClient { BaseAddress = new Uri(app.Url), Timeout = TimeSpan.FromSeconds(120) };
        var officials = new Officials(http);
        var account = (await officials.AccountsAsync())[0];
        var secretary = account.Text("userName");
        var cell = account.GetProperty("organisation").GetProperty("id").GetInt32();

        await officials.TokenAsync(secretary);

        // the others are in the middle of their steps when one worker ends the primary
        const int Cases = 120;
        await Parallel.ForAsync(0, Cases, new ParallelOptions { MaxDegreeOfParallelism = People }, async (number, _) =>
        {
            await OpenAndAcceptAsync(
                officials,
                secretary,
                Officials.Opening(secretary, "admission", cell, $"Người xin vào Đảng {number:000}")
            );
            if (number != Cases / 2)
                return;
            await primary.CrashAsync();
            await standby.PromoteAsync();
        });

        await app.KillAsync();
        await using var after = await FaultHost.StartAsync(
            FaultHost.Postgres($"{connection};Host={await standby.HostAndPortAsync()}")
        );
        await after.VerifyAsync("on the former standby");
        (await after.CountAsync("select count(*) from cases where procedure = 'admission'")).ShouldBe(Cases);
        (await after.CountAsync("select count(*) from cases where procedure = 'admission' and version = 2")).ShouldBe(
            Cases,
            "each step once"
        );
    }

    /// <param name="beAwayAsync">takes the database away, awaits what it is given, and brings the database back</param>
    private static async Task RunAsync(Dictionary<string, string?> database, Func<Func<Task>, Task> causeOutageAsync)
    {
        await using var app = await AppProcess.StartAsync(await FaultHost.PreparedAsync(database));
        using var http = new HttpClient { BaseAddress = new Uri(app.Url), Timeout = TimeSpan.FromSeconds(60) };
        var officials = new Officials(http);
        var accounts = await officials.AccountsAsync();
        var secretary = accounts[0].Text("userName");
        var cell = accounts[0].GetProperty("organisation").GetProperty("id").GetInt32();
        await (
            await officials.SendAsync(Officials.Opening(secretary, "admission", cell, "Người xin vào Đảng 100"))
        ).JsonAsync();

        var outageStarted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var away = causeOutageAsync(() =>
        {
            outageStarted.SetResult();
            return Task.Delay(OutageLength);
        });
        await await Task.WhenAny(outageStarted.Task, away);
        var work = Enumerable
            .Range(1, People)
            .Select(number =>
                OpenAndAcceptAsync(
                    officials,
                    secretary,
                    Officials.Opening(secretary, "admission", cell, $"Người xin vào Đảng {number:000}")
                )
            )
            .ToArray();
        using (var ready = await http.GetAsync("/health/ready"))
            ((int)ready.StatusCode).ShouldBeOneOf(200, 503);
        await away;
        await Task.WhenAll(work);
        await app.KillAsync();

        await using var after = await FaultHost.StartAsync(database);
        await after.VerifyAsync("in the end");
        (await after.CountAsync("select count(*) from cases where procedure = 'admission'")).ShouldBe(People + 1);
        (
            await after.CountAsync(
                "select count(*) from case_events e join cases c on c.id = e.case_id where c.procedure = 'admission'"
            )
        ).ShouldBe(People * 2 + 1, "each step once");
        (await after.CountAsync("select count(distinct number) from cases where procedure = 'admission'")).ShouldBe(
            People + 1
        );
    }

    private static async Task OpenAndAcceptAsync(Officials officials, string secretary, Act opening)
    {
        var @case = await UntilDoneAsync(() => officials.SendAsync(opening));
        var read = await UntilDoneAsync(() =>
            officials.SendAsync(HttpMethod.Get, secretary, $"/api/cases/{@case.Text("id")}")
        );
        Act? intake = null;
        while (intake is null)
        {
            try
            {
                intake = await officials.ActAsync(read.Items("openWorkItems")[0], @case.Text("id"));
            }
            catch (ShouldAssertException away) when (away.Message.Contains("store-away", StringComparison.Ordinal))
            {
                await Task.Delay(200);
            }
        }
        await UntilDoneAsync(() => officials.SendAsync(intake));
    }

    /// <summary>Retries until the request succeeds. Each failure must be a 503 that names the database.</summary>
    private static async Task<System.Text.Json.JsonElement> UntilDoneAsync(Func<Task<HttpResponseMessage>> send)
    {
        while (true)
        {
            var answer = await send();
            if (answer.IsSuccessStatusCode)
                return await answer.JsonAsync();
            var wasSent = (await answer.Content.ReadAsStringAsync()).Contains(
                "outcome-unknown",
                StringComparison.Ordinal
            );
            var problem = await Task.FromResult(answer).ProblemAsync(503, wasSent ? "outcome-unknown" : "store-away");
            problem.Text("title").ShouldContain("Cơ sở dữ liệu");
            await Task.Delay(200);
        }
    }
}
