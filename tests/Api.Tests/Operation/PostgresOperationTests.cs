using Npgsql;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Tests.Reminders.Timers;
using Procedures.Api.Tests.Shared.Infrastructure;
using Procedures.Tests;
using static Procedures.Api.Tests.Operation.Faults.PostgresSessions;

namespace Procedures.Api.Tests.Operation;

/// <summary>PostgreSQL as offices have it: slow, in another encoding, with few connections, behind PgBouncer.</summary>
[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresOperationTests(PostgresServer postgres)
{
    private const string ShortTimeout = ";Command Timeout=3";

    [Fact]
    public async Task The_store_and_the_scheduler_connect_through_a_socket_file()
    {
        var database = await postgres.NewDatabaseAsync();
        var overSocket = $"{database};Host={await ScalarAsync(database, "show unix_socket_directories")};Pooling=false";

        (await ScalarAsync(PostgresSettings.ForStore(overSocket), "select inet_client_addr() is null")).ShouldBe(true);
        (await ScalarAsync(PostgresSettings.ForScheduler(overSocket), "select inet_client_addr() is null")).ShouldBe(
            true
        );
        await Should.ThrowAsync<Exception>(() =>
            ScalarAsync($"{overSocket};Tcp Keepalive=true;Tcp Keepalive Time=10", "select 1")
        );
    }

    [Fact]
    public async Task A_database_in_SQL_ASCII_is_refused_at_the_start_with_the_line_that_makes_a_good_one()
    {
        var database = await postgres.NewDatabaseAsync();
        await ScalarAsync(database, "create database ascii encoding 'SQL_ASCII' locale 'C' template template0");

        var (code, output) = await InProcess.RunAsync(
            "--postgres",
            $"{database};Database=ascii",
            "--port",
            $"{Repository.FreePort()}"
        );

        code.ShouldBe(1);
        output.ShouldContain("uses SQL_ASCII encoding");
        output.ShouldContain(
            "createdb --owner postgres --encoding UTF8 --locale C.UTF-8 --template template0 ascii_utf8"
        );
        (
            await ScalarAsync($"{database};Database=ascii", "select 1 from pg_tables where schemaname = 'public'")
        ).ShouldBeNull();
    }

    [Fact]
    public async Task No_query_is_compiled_also_on_a_connection_that_comes_back_from_the_pool()
    {
        await using var store = new PostgresStore($"{await postgres.NewDatabaseAsync()};Options=-c jit=on");

        for (var use = 0; use < 2; use++)
            (await store.SingleAsync(new Statement("show jit").With(), row => row.Text(0))).ShouldBe("off");
    }

    [Fact]
    public async Task Migrations_analyze_verify_and_the_seal_outlast_the_timeout_of_statements()
    {
        var database = await postgres.NewDatabaseAsync();
        await (await TimersHost.StartAsync(postgres: database)).DisposeAsync();
        await using var store = new PostgresStore(database + ShortTimeout);
        await using var migrating = new NpgsqlConnection(database + ShortTimeout);
        await migrating.OpenAsync();
        await using var blocker = new NpgsqlConnection(database);
        await blocker.OpenAsync();
        await using var locks = await blocker.BeginTransactionAsync();
        await using (var take = new NpgsqlCommand("""lock "__EFMigrationsHistory", case_events""", blocker))
            await take.ExecuteNonQueryAsync();

        var migration = SqlMigrations.Postgres.ApplyAsync(migrating);
        var analysis = store.UpdateStatisticsAsync(default);
        var sealing = new AnchorStore(store).SealAsync(Instant.StartOf(new DateOnly(2100, 1, 1)));
        var verification = InProcess.RunAsync("verify", "--postgres", database + ShortTimeout);
        const string waitingLonger = """
            select count(*) from pg_stat_activity
            where datname = current_database() and wait_event_type = 'Lock' and query_start < now() - interval '4 seconds'
            """;
        await Eventually.TrueAsync(async () => await ScalarAsync(database, waitingLonger) is 4L);
        await locks.CommitAsync();

        await Task.WhenAll(migration, analysis, sealing);
        (await verification).Code.ShouldBe(0);
    }

    [Theory]
    [InlineData("Host=localhost", 25, 300)]
    [InlineData("Host=localhost;Maximum Pool Size=60;Max Auto Prepare=0;", 60, 0)]
    [InlineData("Host=localhost;maxpoolsize=60;MaxAutoPrepare=7", 60, 7)]
    public void The_operators_values_win_over_the_defaults(string connectionString, int pool, int prepared)
    {
        var settings = new NpgsqlConnectionStringBuilder(PostgresSettings.ForStore(connectionString));
        (settings.MaxPoolSize, settings.MaxAutoPrepare).ShouldBe((pool, prepared));
        new NpgsqlConnectionStringBuilder(PostgresSettings.ForScheduler(connectionString)).MaxPoolSize.ShouldBe(5);
    }

    [Theory]
    [InlineData("Host=localhost", GssEncryptionMode.Disable)]
    [InlineData("Host=localhost;GssEncryptionMode=Require", GssEncryptionMode.Require)]
    public void Kerberos_is_tried_only_if_the_operator_asks_for_it(string connectionString, GssEncryptionMode mode)
    {
        Func<string, string>[] uses =
        [
            PostgresSettings.ForStore,
            PostgresSettings.ForScheduler,
            PostgresSettings.ForLockWatch,
            PostgresSettings.ForCreation,
        ];
        foreach (var complete in uses)
            new NpgsqlConnectionStringBuilder(complete(connectionString)).GssEncryptionMode.ShouldBe(mode);
    }

    [Fact]
    public async Task More_steps_than_connections_go_through_while_the_register_changes()
    {
        var database = await postgres.NewDatabaseAsync();
        await using var host = await TimersHost.StartAsync(postgres: $"{database};Maximum Pool Size=3");

        await Task.WhenAll(
            Enumerable
                .Range(0, 30)
                .Select(async number =>
                {
                    await host.OpenCeremonyAsync(host.Clock.Today, $"Người xin vào Đảng {number:000}");
                    await host.Get<IDatabase>().WriteAsync([ReferenceDataCache.BuildInvalidateCall()]);
                    await host.Get<ReferenceDataCache>().RefreshAsync();
                    await host.OpenCeremonyAsync(host.Clock.Today, $"Người xin vào Đảng {100 + number}");
                })
        );

        (await host.CasesAsync(SmallProcedures.Ceremony)).Length.ShouldBe(60);
    }

    [Theory]
    [Trait("group", "server")]
    [InlineData("session", "")]
    [InlineData("transaction", ";Max Auto Prepare=0")]
    public async Task Behind_PgBouncer_the_host_migrates_runs_its_jobs_and_is_backed_up(string mode, string more)
    {
        var database = await postgres.NewDatabaseAsync();
        var port = Repository.FreePort();
        await using var bouncer = await ProxyPeer.PgBouncerAsync(port, database, mode);
        await using var server = await SmtpPeer.StartAsync();
        using var folder = new TemporaryFolder();
        var pooled = $"{database};Port={port}{more}";
        await using (var store = new PostgresStore(pooled))
            await store.MigrateAsync(default);

        await using (var host = await TimersHost.StartAsync(clock: null, server.Settings(), pooled, probationers: true))
            await QuartzTests.ShouldOpenAndSendOnceAsync(host, server);

        // the test has queued these itself, and verify would miss their entries
        await ScalarAsync(database, "delete from outbox where key like '%/test.%'");
        var verified = await InProcess.RunAsync("verify", "--postgres", pooled);
        verified.Code.ShouldBe(0, verified.Said);
        var saved = await InProcess.RunAsync("backup", folder.File("backup.db"), "--postgres", pooled);
        saved.Code.ShouldBe(0, saved.Said);
    }
}
