using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Tests.Database;

namespace Procedures.Api.Tests.Operation;

public abstract class QuarantineTests(StoreUnderTest store) : IAsyncLifetime
{
    private const int Bad = 3;

    private static readonly int[] Items = [1, 2, Bad, 4, 5];

    private readonly FakeTimeProvider time = new();
    private readonly List<int> done = [];

    private SetbackStore Store => new(store.Store, time);

    public async ValueTask InitializeAsync() =>
        await store.Store.WriteAsync([new Statement("delete from settings where name like 'setback/%'").With()]);

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_failing_item_holds_up_no_other_of_its_batch_and_is_reported_until_it_succeeds()
    {
        (await RunAsync(Fail)).ShouldBe([Bad]);

        done.ShouldBe([1, 2, 4, 5]);
        var check = await CheckAsync();
        (check.Urgency, check.State.En).ShouldBe(
            (Urgency.ThisWeek, "Background work has failed and is set aside: updating the search index")
        );
        (await RunAsync(Succeed)).ShouldBeEmpty();
        (await CheckAsync()).Urgency.ShouldBe(Urgency.Fine);
    }

    [Fact]
    public async Task An_item_that_keeps_failing_is_urgent_and_is_tried_again_after_a_pause()
    {
        for (var attempt = 0; attempt < Setbacks.MaxAttempts; attempt++)
            await RunAsync(Fail);

        (await CheckAsync()).Urgency.ShouldBe(Urgency.Now);
        (await RunAsync(Succeed)).ShouldBe([Bad]);
        time.Advance(TimeSpan.FromMinutes(1));
        (await RunAsync(Succeed)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Only_the_item_that_ends_the_host_is_set_aside_and_it_waits_for_the_administrator()
    {
        for (var attempt = 0; attempt < Setbacks.MaxAttempts; attempt++)
            await Should.ThrowAsync<OperationCanceledException>(() => RunAsync(EndTheHostAsync));
        time.Advance(TimeSpan.FromDays(100));
        await Store.DropOldAsync(default);

        (await RunAsync(EndTheHostAsync)).ShouldBe([Bad]);

        (await CheckAsync()).Urgency.ShouldBe(Urgency.Now);
        await new SetAsideChecks(Store).TryAgainAsync();
        (await RunAsync(Succeed)).ShouldBeEmpty();
        (await Store.ListAsync(WorkKind.Search, default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task An_outage_of_the_database_counts_against_no_item()
    {
        await Should.ThrowAsync<TimeoutException>(() => RunAsync(() => throw new TimeoutException()));

        using var next = NewHost();
        (await next.KeysDueForRetryAsync(WorkKind.Search, default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_round_that_fails_outside_its_items_is_reported_until_one_succeeds()
    {
        using var host = NewHost();

        await Should.ThrowAsync<InvalidDataException>(() => host.WatchAsync(WorkKind.Search, "loop", Fail, default));

        (await CheckAsync()).IsBad.ShouldBeTrue();
        (await host.KeysDueForRetryAsync(WorkKind.Search, default)).ShouldBeEmpty();
        await host.WatchAsync(WorkKind.Search, "loop", Succeed, default);
        (await CheckAsync()).IsBad.ShouldBeFalse();
    }

    private static Task Fail() => throw new InvalidDataException();

    private static Task Succeed() => Task.CompletedTask;

    /// <summary>The next host starts while the attempt is unfinished, and this one records no result.</summary>
    private async Task EndTheHostAsync()
    {
        using var next = NewHost();
        await next.KeysDueForRetryAsync(WorkKind.Search, default);
        throw new OperationCanceledException();
    }

    private async Task<IReadOnlyList<int>> RunAsync(Func<Task> atBadItem)
    {
        using var host = NewHost();
        return await host.RunAsync(
            new Batches<int>(WorkKind.Search, item => $"{item}", WorkAsync) { Size = 4 },
            Items,
            default
        );

        async Task WorkAsync(int[] batch)
        {
            if (batch.Contains(Bad))
                await atBadItem();
            done.AddRange(batch);
        }
    }

    private Quarantine NewHost() => new(Store, store.Store, time, NullLogger<Quarantine>.Instance);

    private async Task<HealthFinding> CheckAsync() => (await new SetAsideChecks(Store).RunAsync()).Single();
}

public sealed class SqliteQuarantineTests(SqliteUnderTest store)
    : QuarantineTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresQuarantineTests(PostgresUnderTest store)
    : QuarantineTests(store),
        IClassFixture<PostgresUnderTest>;
