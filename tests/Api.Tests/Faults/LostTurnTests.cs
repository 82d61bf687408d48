using Npgsql;
using Procedures.Api.Storage.Database;
using Procedures.Tests;
using static Procedures.Api.Tests.Faults.PostgresSessions;

namespace Procedures.Api.Tests.Faults;

[Trait("needs", "postgres")]
public sealed class LostTurnTests(PostgresServer postgres) : IAsyncLifetime
{
    private static readonly Statement Note = new("insert into notes values ($1:text)");

    private string database = null!;
    private PostgresStore store = null!;

    public async ValueTask InitializeAsync()
    {
        database = await postgres.NewDatabaseAsync();
        await AskAsync(database, "create table notes (words text)");
        store = new(database);
    }

    public ValueTask DisposeAsync() => store.DisposeAsync();

    [Theory, InlineData("write"), InlineData("step"), InlineData("copy")]
    public async Task A_holder_writes_nothing_after_it_has_lost_its_turn(string way)
    {
        var late = store.WithLockAsync("list", async () =>
        {
            await NoteAsync(way, "in time");
            await EndTurnAsync(database);
            return await NoteAsync(way, "late");
        });

        store.IsTransient(await Should.ThrowAsync<NpgsqlException>(late)).ShouldBeTrue();
        await store.WithLockAsync("list", () => NoteAsync(way, "next"));
        (await AskAsync(database, "select string_agg(words, ', ' order by words) from notes")).ShouldBe(
            "in time, next"
        );
    }

    [Fact]
    public async Task Work_that_was_stored_is_a_success_even_if_the_turn_is_lost_afterwards()
    {
        var isStored = await store.WithLockAsync("list", async () =>
        {
            await NoteAsync("write", "in time");
            await EndTurnAsync(database);
            return true;
        });

        isStored.ShouldBeTrue();
    }

    [Fact]
    public Task A_long_turn_shows_that_its_host_is_alive() => store.WithLockAsync("list", async () =>
        {
            await UntilAsync(database, 1, "state = 'idle in transaction' and query = 'select 1'");
            return true;
        });

    private async Task<bool> NoteAsync(string way, string words)
    {
        if (way == "write")
            (await store.WriteAsync([Note.With(words)], default)).ShouldBe([1]);
        else if (way == "copy")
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
            await step.CommitAsync([Note.With(words)]);
            return true;
        }
    }
}
