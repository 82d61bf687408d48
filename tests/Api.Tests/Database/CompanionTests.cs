using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Running;
using static Procedures.Api.Tests.Database.StoreUnderTest;

namespace Procedures.Api.Tests.Database;

/// <summary>One act that completes work in several cases is one commit.</summary>
public abstract class CompanionTests(StoreUnderTest store)
{
    [Fact]
    public async Task A_refused_companion_does_not_stop_the_other_cases_from_being_written()
    {
        var first = await store.OpenAsync();
        var refused = await store.OpenAsync();
        var last = await store.OpenAsync();

        var (result, companions) = await store.Runner.RunUnlessFirstRefusedAsync(
            first.Id,
            Accept(first),
            [(refused.Id, WithoutReason(refused)), (last.Id, Accept(last))]
        );

        result.ShouldBeOfType<RunResult.Done>();
        companions
            .Select(companion => companion.GetType())
            .ShouldBe([typeof(RunResult.Refused), typeof(RunResult.Done)]);
        (await NewEntriesAsync(first, refused, last)).ShouldBe([1, 0, 1]);
        (await store.Get<Verification>().RunAsync()).Faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task Nothing_is_written_when_the_first_is_refused()
    {
        var first = await store.OpenAsync();
        var companion = await store.OpenAsync();

        var (result, companions) = await store.Runner.RunUnlessFirstRefusedAsync(
            first.Id,
            WithoutReason(first),
            [(companion.Id, Accept(companion))]
        );

        result.ShouldBeOfType<RunResult.Refused>();
        companions.ShouldBeEmpty();
        (await NewEntriesAsync(first, companion)).ShouldBe([0, 0]);
    }

    [Fact]
    public async Task Nothing_is_written_when_the_last_fails()
    {
        var first = await store.OpenAsync();
        var second = await store.OpenAsync();
        var last = await store.OpenAsync();
        var fails = new MigrateCase(null!, "no-such-version", null!, "It throws.") { By = Actor.Clock };

        await Should.ThrowAsync<KeyNotFoundException>(() =>
            store.Runner.RunUnlessFirstRefusedAsync(
                first.Id,
                Accept(first),
                [(second.Id, Accept(second)), (last.Id, fails)]
            )
        );

        (await NewEntriesAsync(first, second, last)).ShouldBe([0, 0, 0]);
    }

    [Fact]
    public async Task A_companion_finds_what_was_written_before_it()
    {
        var first = await store.OpenAsync();
        var twice = await store.OpenAsync();

        var (_, companions) = await store.Runner.RunUnlessFirstRefusedAsync(
            first.Id,
            Accept(first),
            [(twice.Id, Accept(twice)), (twice.Id, Accept(twice))]
        );

        companions[1].ShouldBeOfType<RunResult.Refused>().Refusal.Code.ShouldBe(Refusal.AlreadyDone.Code);
        (await NewEntriesAsync(first, twice)).ShouldBe([1, 1]);
    }

    [Fact]
    public async Task The_same_request_twice_writes_once()
    {
        var first = await store.OpenAsync();
        var companion = await store.OpenAsync();
        var key = Idempotency.Create(Secretary.Person!.Value, "complete", $"{first.Id}", "{}"u8);

        await store.Runner.RunUnlessFirstRefusedAsync(
            first.Id,
            Accept(first),
            [(companion.Id, Accept(companion))],
            key
        );
        var (again, _) = await store.Runner.RunUnlessFirstRefusedAsync(
            first.Id,
            Accept(first),
            [(companion.Id, Accept(companion))],
            key
        );

        again.ShouldBeOfType<RunResult.Done>().Repeated.ShouldBeTrue();
        (await NewEntriesAsync(first, companion)).ShouldBe([1, 1]);
    }

    private static Command Accept(CaseState @case) =>
        CompleteCommand(@case, "request", "accept", Secretary, new { reason = "Việc nhà" });

    private static Command WithoutReason(CaseState @case) =>
        CompleteCommand(@case, "request", "accept", Secretary, new { });

    private async Task<List<int>> NewEntriesAsync(params CaseState[] cases)
    {
        var counts = new List<int>();
        foreach (var before in cases)
        {
            var found = await store.Get<CaseStore>().FindAsync(ReadScope.ForSystem, before.Id);
            counts.Add(found!.State.Version - before.Version);
        }
        return counts;
    }
}

public sealed class SqliteCompanionTests(SqliteUnderTest store) : CompanionTests(store), IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresCompanionTests(PostgresUnderTest store)
    : CompanionTests(store),
        IClassFixture<PostgresUnderTest>;
