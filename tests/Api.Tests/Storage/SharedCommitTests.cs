using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Backup;
using Procedures.Api.Storage.Running;
using Procedures.Organisations;
using Procedures.Running;
using static Procedures.Api.Tests.Storage.StoreUnderTest;

namespace Procedures.Api.Tests.Storage;

/// <summary>Steps and openings that arrive together share a commit, and each gets the answer that it would get alone.</summary>
public abstract class SharedCommitTests(StoreUnderTest store)
{
    private static int lastPerson = 1_000_000;

    protected StoreUnderTest Store => store;

    [Fact]
    public async Task Openings_beside_refused_ones_get_numbers_without_gaps()
    {
        var openings = InEveryCell()
            .Select((opening, at) => at % 3 == 1 ? opening with { By = Clerk } : opening)
            .ToArray();

        var results = await OpenAllAsync(openings);

        results.Select(result => result is RunResult.Done).ShouldBe(openings.Select(opening => opening.By != Clerk));
        await ShouldBeWholeAsync();
    }

    [Fact]
    public async Task An_applicant_whom_every_cell_names_at_once_gets_one_case()
    {
        var same = InEveryCell()[0].Subject;
        var others = InEveryCell();

        var results = await OpenAllAsync([
            .. others[..3],
            .. InEveryCell().Select(opening => opening with { Subject = same }),
            .. others[3..],
        ]);

        results.OfType<RunResult.Done>().Count().ShouldBe(others.Length + 1);
        results.OfType<RunResult.Refused>().ShouldAllBe(refused => refused.Refusal.Code == "already-open");
        await ShouldBeWholeAsync();
    }

    [Fact]
    public async Task Steps_that_lose_their_race_leave_the_others_alone()
    {
        var openings = InEveryCell();
        var cases = (await OpenAllAsync(openings)).Select(result => Done(result).Case);

        var results = await Task.WhenAll(
            from pair in cases.Zip(openings)
            let accept = Completing(pair.First, "request", "accept", pair.Second.By, new { reason = "Việc nhà" })
            from click in Enumerable.Range(0, 2)
            select Task.Run(() => store.Runner.HandleAsync(pair.First.Id, accept))
        );

        results.Chunk(2).ShouldAllBe(clicks => clicks.OfType<RunResult.Done>().Count() == 1);
        await ShouldBeWholeAsync();
    }

    protected OpenCase[] InEveryCell() =>
        [
            .. from post in store.Directory.AllPosts
            where post.Role == Roles.CellSecretary && store.Directory.AbsencesOf(post.Person).IsEmpty
            let opening = store.Opening()
            select opening with
            {
                Organisation = post.Organisation,
                Subject = opening.Subject with { Person = new PersonId(Interlocked.Increment(ref lastPerson)) },
                By = new Actor(post.Person, post.Name, post.Role, post.Organisation),
            },
        ];

    protected Task<RunResult[]> OpenAllAsync(OpenCase[] openings) =>
        Task.WhenAll(openings.Select(opening => Task.Run(() => store.Runner.OpenAsync(LeaveProcedure.Id, opening))));

    protected async Task ShouldBeWholeAsync()
    {
        var report = await store.Get<Verification>().RunAsync();
        report.Faults.ShouldBeEmpty();
        (await store.CountAsync("select last from case_numbers where prefix = 'XD'")).ShouldBe(report.Cases);
    }
}

public sealed class SqliteSharedCommitTests(SqliteUnderTest store)
    : SharedCommitTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
public sealed class PostgresSharedCommitTests(PostgresUnderTest store)
    : SharedCommitTests(store),
        IClassFixture<PostgresUnderTest>
{
    [Fact]
    public async Task A_locked_case_delays_only_its_own_step()
    {
        OpenCase[] openings = [.. InEveryCell().Concat(InEveryCell()).Concat(InEveryCell()).Take(20)];
        await OpenAllAsync(openings);
        // spread over the burst, so that one of them shares a commit however the steps are grouped
        var locked = openings.Where((_, at) => at % 4 == 1).ToHashSet();
        await using var other = Store.Store.Open();
        await using var holding = await other.Database.BeginTransactionAsync();
        foreach (var opening in locked)
            await other.Database.ExecuteSqlAsync($"select 1 from cases where id = {opening.Id.Value} for update");

        var steps = openings.ToLookup(locked.Contains, opening =>
            Store.Runner.HandleAsync(opening.Id, new AddComment("Cùng lúc") { By = opening.By })
        );

        // shorter than the time limit of a command, after which a stalled step would be tried again
        var free = await Task.WhenAll(steps[false]).WaitAsync(TimeSpan.FromSeconds(20));
        free.ShouldAllBe(result => result is RunResult.Done);
        steps[true].ShouldAllBe(step => !step.IsCompleted);
        await holding.RollbackAsync();
        (await Task.WhenAll(steps[true])).ShouldAllBe(result => result is RunResult.Done);
        await ShouldBeWholeAsync();
    }

    [Fact]
    public async Task Fewer_transactions_write_the_entries_than_there_are_entries()
    {
        OpenCase[] openings = [.. InEveryCell(), .. InEveryCell(), .. InEveryCell(), .. InEveryCell()];
        await OpenAllAsync(openings);
        await Task.WhenAll(
            openings.Select(opening =>
                Store.Runner.HandleAsync(opening.Id, new AddComment("Cùng lúc") { By = opening.By })
            )
        );

        foreach (var entry in new[] { 1, 2 })
            (
                await Store.CountAsync(
                    $"select count(*) - count(distinct xmin::text) from case_events where number = {entry}"
                )
            ).ShouldBePositive();
    }
}
