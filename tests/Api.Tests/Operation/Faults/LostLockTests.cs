using Npgsql;
using Procedures.Api.Storage.Database;
using Procedures.Tests;
using static Procedures.Api.Tests.Operation.Faults.PostgresSessions;

namespace Procedures.Api.Tests.Operation.Faults;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class LostLockTests(PostgresServer postgres) : IAsyncLifetime
{
    private static readonly Statement InsertNote = new("insert into notes values ($1:text)");

    private string database = null!;
    private PostgresStore store = null!;

    public async ValueTask InitializeAsync()
    {
        database = await postgres.NewDatabaseAsync();
        await ScalarAsync(database, "create table notes (words text)");
        store = new(database);
    }

    public ValueTask DisposeAsync() => store.DisposeAsync();

    [Theory, InlineData("write"), InlineData("step"), InlineData("copy")]
    public async Task A_holder_writes_nothing_after_it_has_lost_its_lock(string method)
    {
        var late = store.WithLockAsync("list", async () =>
        {
            await WriteNoteAsync(method, "in time");
            await EndLockSessionAsync(database);
            return await WriteNoteAsync(method, "late");
        });

        store.IsTransient(await Should.ThrowAsync<NpgsqlException>(late)).ShouldBeTrue();
        await store.WithLockAsync("list", () => WriteNoteAsync(method, "next"));
        (await ScalarAsync(database, "select string_agg(words, ', ' order by words) from notes")).ShouldBe(
            "in time, next"
        );
    }

    [Fact]
    public async Task Work_that_was_stored_is_a_success_even_if_the_lock_is_lost_afterwards()
    {
        var isStored = await store.WithLockAsync("list", async () =>
        {
            await WriteNoteAsync("write", "in time");
            await EndLockSessionAsync(database);
            return true;
        });

        isStored.ShouldBeTrue();
    }

    [Fact]
    public Task A_lock_held_for_a_long_time_sends_heartbeats() => store.WithLockAsync("list", async () =>
        {
            await UntilAsync(database, 1, "state = 'idle in transaction' and query = 'select 1'");
            return true;
        });

    private async Task<bool> WriteNoteAsync(string method, string words)
    {
        if (method == "write")
            (await store.WriteAsync([InsertNote.With(words)], default)).ShouldBe([1]);
        else if (method == "copy")
            await store.ImportAsync(
                [
                    new(
                        "notes",
                        ["words"],
                        [Column.Str],
                        [
                            [words],
                        ]
                    ),
                ],
                default
            );
        else
            await store.RunAsync(CommitAsync, alone: false, default);
        return true;

        async Task<bool> CommitAsync(ITransaction step)
        {
            await step.CommitAsync([InsertNote.With(words)]);
            return true;
        }
    }
}
