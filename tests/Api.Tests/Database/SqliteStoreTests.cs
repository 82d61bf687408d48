using Microsoft.Data.Sqlite;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;
using Procedures.Tests;
using static Procedures.Api.Tests.Database.StoreUnderTest;

namespace Procedures.Api.Tests.Database;

/// <summary>What is SQLite's alone: one writer, commits that are shared, a file that one host owns.</summary>
public sealed class SqliteStoreTests(SqliteUnderTest store) : IClassFixture<SqliteUnderTest>
{
    private SqliteStore Sqlite => (SqliteStore)store.Store;

    [Fact]
    public async Task Steps_that_come_together_share_a_commit()
    {
        var cases = new List<CaseState>();
        for (var i = 0; i < 24; i++)
            cases.Add(await store.OpenAsync());
        var before = Sqlite.Commits;
        // the writer is held until a step of every case waits for it
        var begun = new TaskCompletionSource();
        var held = Task.Run(() =>
            store.Store.RunAsync(
                _ =>
                {
                    begun.SetResult();
                    return Task.FromResult(
                        SpinWait.SpinUntil(() => Sqlite.Waiting >= cases.Count, TimeSpan.FromMinutes(1))
                    );
                },
                alone: true
            )
        );
        await begun.Task;

        var results = await Task.WhenAll(cases.Select(@case => CommentAsync(@case, "Ý kiến")));

        (await held).ShouldBeTrue();
        results.ShouldAllBe(result => result is RunResult.Done);
        (Sqlite.Commits - before).ShouldBe(1);
    }

    [Fact]
    public async Task Steps_that_race_for_the_same_cases_are_all_written()
    {
        var cases = new List<CaseState>();
        for (var i = 0; i < 24; i++)
            cases.Add(await store.OpenAsync());

        var results = await Task.WhenAll(
            cases.SelectMany(@case => Enumerable.Range(0, 5).Select(n => CommentAsync(@case, $"Ý kiến {n}")))
        );

        results.ShouldAllBe(result => result is RunResult.Done);
        foreach (var @case in cases)
            (await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, @case.Id))!.State.Version.ShouldBe(6);
    }

    [Fact]
    public async Task Maintenance_updates_the_statistics_of_grown_tables()
    {
        await Sqlite.WriteAsync(
            [
                new Statement(
                    "with recursive y (year) as (select 3001 union all select year + 1 from y where year < 3500) insert into case_numbers (prefix, year, last) select 'X', year, 1 from y"
                ).With(),
            ],
            default
        );
        await Sqlite.MaintainAsync(default);
        var known = 0L;
        await Sqlite.ReadAsync(
            default,
            new Query(
                new Statement(
                    "select cast(substr(stat, 1, instr(stat, ' ')) as integer) from sqlite_stat1 where tbl = 'case_numbers'"
                ).With(),
                row => known = row.Long(0)
            )
        );
        known.ShouldBeGreaterThanOrEqualTo(500);
    }

    [Fact]
    public async Task An_upgrade_leaves_statistics_for_the_planner()
    {
        using var folder = TemporaryFolder.OnDisk();
        var file = folder.File("earlier.db");
        await using (var connection = new SqliteConnection($"Data Source={file};Pooling=False"))
        {
            await connection.OpenAsync();
            await SqlMigrations.Sqlite.ApplyAsync(connection, count: SqlMigrations.Sqlite.Ids.Length - 1);
        }
        await using var upgraded = new SqliteStore(file);
        await upgraded.WriteAsync(
            [new Statement("insert into case_numbers (prefix, year, last) values ('KN', 2026, 1)").With()],
            default
        );

        await upgraded.MigrateAsync(default);

        (
            await upgraded.AnyAsync(new Statement("select 1 from sqlite_stat1 where tbl = 'case_numbers'").With())
        ).ShouldBeTrue();
    }

    [Fact]
    public async Task A_write_that_fails_leaves_the_others_of_its_commit_alone()
    {
        var plain = new Statement("insert into settings (name, value) values ($1, 'x')", Column.Str);
        var twice = Guid.NewGuid().ToString();
        var names = Enumerable.Range(0, 40).Select(_ => Guid.NewGuid().ToString()).ToArray();

        var tasks = names.Select(name => store.Store.WriteAsync([plain.With(name)])).ToList();
        var failing = store.Store.WriteAsync([plain.With(twice), plain.With(twice)]);
        tasks.AddRange(names.Select(name => store.Store.WriteAsync([plain.With(name + "b")])));

        await Task.WhenAll(tasks);
        await Should.ThrowAsync<LostRaceException>(failing);
        (await store.CountAsync($"select count(*) from settings where name = '{twice}'")).ShouldBe(0);
        (
            await store.CountAsync(
                $"select count(*) from settings where name in ({string.Join(',', names.Select(name => $"'{name}', '{name}b'"))})"
            )
        ).ShouldBe(80);
    }

    [Fact]
    public async Task Only_repeatable_transactions_skip_the_full_disk_sync()
    {
        using var folder = new TemporaryFolder();
        var watch = new SqlRecorder();
        await using var database = new SqliteStore(folder.File("own.db"), watch);
        await database.MigrateAsync(default);
        var put = new Statement("insert into settings (name, value) values ($1, 'x')", Column.Str);
        async Task<bool> PutAsync(ITransaction session, string name)
        {
            await session.CommitAsync([put.With(name)]);
            return true;
        }

        await database.RunRepeatableAsync(session => PutAsync(session, "again"), default);
        await database.RunAsync(session => PutAsync(session, "once"), alone: true, default);
        await database.RunRepeatableAsync(session => PutAsync(session, "and again"), default);

        watch
            .Statements.Where(sql => sql.StartsWith("pragma synchronous", StringComparison.Ordinal) || sql == put.Sql)
            .ShouldBe([
                "pragma synchronous = normal",
                put.Sql,
                "pragma synchronous = full",
                put.Sql,
                "pragma synchronous = normal",
                put.Sql,
            ]);
    }

    private sealed class SqlRecorder : ICommandWatch
    {
        public List<string> Statements { get; } = [];

        public void Before(string sql) => Statements.Add(sql);
    }

    [Fact]
    public async Task The_write_ahead_log_is_restarted_during_writes_and_reads()
    {
        using var folder = new TemporaryFolder();
        await using var database = new SqliteStore(folder.File("own.db"));
        await database.MigrateAsync(default);
        // 400 MB, a page each time
        var put = new Statement(
            "insert into settings (name, value) values ($1, $2) on conflict (name) do update set value = excluded.value",
            Column.Str,
            Column.Str
        );
        var count = new Statement("select count(*) from settings");
        for (var i = 0; i < 200; i++)
        {
            var reading = Task.Run(() => database.ReadAsync(default, new Query(count.With(), _ => { })));
            var text = new string((char)('a' + i % 26), 2_000_000);
            await database.WriteAsync([put.With("long", text)], default);
            await reading;
        }
        new FileInfo(folder.File("own.db-wal")).Length.ShouldBeLessThan(150_000_000);
    }

    [Fact]
    public async Task The_write_ahead_log_is_restarted_soon_after_a_blocking_reader_ends()
    {
        using var folder = new TemporaryFolder();
        await using var database = new SqliteStore(folder.File("own.db"));
        await database.MigrateAsync(default);
        var put = new Statement(
            "insert into settings (name, value) values ('long', $1) on conflict (name) do update set value = excluded.value",
            Column.Str
        );
        using var reader = new SqliteSession($"Data Source={database.File};Pooling=false");
        async Task WriteAsync(int megabytes)
        {
            for (var i = 0; i < megabytes / 2; i++)
                await database.WriteAsync([put.With(new string((char)('a' + i % 2), 2_000_000))], default);
        }

        reader.Execute("begin; select count(*) from settings");
        await WriteAsync(72);
        reader.Execute("commit");
        await WriteAsync(60);

        new FileInfo(folder.File("own.db-wal")).Length.ShouldBeInRange(64_000_000, 90_000_000);
    }

    [Fact]
    public async Task A_commit_is_on_the_disk_before_anybody_is_answered()
    {
        await using var connection = new SqliteConnection($"Data Source={store.File};Mode=ReadOnly;Pooling=False");
        await connection.OpenAsync();
        var @case = await store.OpenAsync();
        await using var count = connection.CreateCommand();
        count.CommandText = "select count(*) from case_events where case_id = $id";
        count.Parameters.AddWithValue("$id", @case.Id.Value.ToByteArray(true));
        (await count.ExecuteScalarAsync()).ShouldBe(1L);
        await using var mode = connection.CreateCommand();
        mode.CommandText = "pragma journal_mode";
        (await mode.ExecuteScalarAsync()).ShouldBe("wal");
    }

    [Fact]
    public async Task A_lock_left_behind_by_a_killed_migration_does_not_keep_the_next_start_waiting()
    {
        using var folder = new TemporaryFolder();
        await using (var connection = new SqliteConnection($"Data Source={folder.File("left.db")};Pooling=False"))
        {
            await connection.OpenAsync();
            await using var command = connection.CreateCommand();
            command.CommandText =
                """create table "__EFMigrationsLock" ("Id" integer not null primary key, "Timestamp" text not null); insert into "__EFMigrationsLock" values (1, '2026-01-01')""";
            await command.ExecuteNonQueryAsync();
        }
        await using var restarted = new SqliteStore(folder.File("left.db"));

        await restarted.MigrateAsync(default).WaitAsync(TimeSpan.FromSeconds(30));

        var applied = 0;
        await restarted.ReadAsync(
            default,
            new Query(new Statement("select version from register_version").With(), row => applied = row.Int(0))
        );
        applied.ShouldBe(1);
    }

    private Task<RunResult> CommentAsync(CaseState @case, string text) =>
        Task.Run(() => store.Runner.RunAsync(@case.Id, new AddComment(text) { By = Secretary }));
}
