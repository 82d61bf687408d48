using System.Collections.Concurrent;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// Opens the case that one person asks for. An opening locks the numbers of its procedure until it commits. So people who
/// open cases of one procedure at the same moment would wait for each other. They share one transaction instead.
/// </summary>
internal sealed class SingleOpener(
    IDatabase database,
    OpeningPlanner planner,
    ReferenceDataCache referenceData,
    SettingStore settings,
    CaseClock clock
)
{
    private readonly ConcurrentDictionary<
        string,
        Batcher<WaitingOpening, Dictionary<WaitingOpening, RunResult>>
    > batchers = [];

    public Task<RunResult> OpenAsync(
        string procedure,
        OpenCase command,
        Idempotency? idempotency,
        bool? samePerson,
        CancellationToken cancel
    )
    {
        var hasLostRace = false;
        return database.RetryAsync(TryAsync, cancel, onLostRace: () => hasLostRace = true);

        async Task<RunResult> TryAsync()
        {
            var (opening, possibleMatch) = await Subjects.PrepareAsync(database, command, samePerson, cancel);
            var canBatch = !hasLostRace && possibleMatch is null && samePerson is null;
            return await (
                canBatch ? OpenInBatchAsync(procedure, new(opening, idempotency), OpenAloneAsync) : OpenAloneAsync()
            );

            Task<RunResult> OpenAloneAsync() =>
                database.RunAsync(
                    transaction =>
                        RepeatedRequests.RunOnceAsync(transaction, hasLostRace, idempotency, () =>
                            CommitAsync(transaction)
                        ),
                    alone: true,
                    cancel
                );

            async Task<RunResult> CommitAsync(ITransaction transaction)
            {
                var numbers = OpeningPlanner.NumberTakerFor(transaction);
                var (result, rows) = await planner.PlanAsync(
                    transaction.ReadAsync,
                    numbers,
                    procedure,
                    opening,
                    idempotency,
                    possibleMatch: possibleMatch,
                    isNamesake: samePerson == false
                );
                if (rows is not null)
                    await transaction.CommitAsync(rows.Calls);
                return result;
            }
        }
    }

    /// <param name="openAlone">opens this case in its own transaction. Only a refusal from here is final</param>
    private async Task<RunResult> OpenInBatchAsync(
        string procedure,
        WaitingOpening opening,
        Func<Task<RunResult>> openAlone
    )
    {
        // a case that recurs, or that may be open twice, needs checks that a block does not make
        if (referenceData.Current.Definitions.Latest(procedure) is not { Start: { Single: true, Every: null } })
            return await openAlone();

        var batcher = batchers.GetOrAdd(procedure, _ => new(longestWait: TimeSpan.FromMilliseconds(50)));
        var results = await batcher.RunAsync(opening, async batch =>
            batch.Count == 1 ? new() { [opening] = await openAlone() } : await TryOpenAllAsync(procedure, batch)
        );
        return results.GetValueOrDefault(opening) ?? await openAlone();
    }

    private async Task<Dictionary<WaitingOpening, RunResult>> TryOpenAllAsync(
        string procedure,
        IReadOnlyList<WaitingOpening> batch
    )
    {
        // cases of one organisation may depend on each other
        WaitingOpening[] unrelated = [.. batch.DistinctBy(opening => opening.Command.Organisation)];
        try
        {
            return await database.RunAsync(transaction => OpenAllAsync(transaction, procedure, unrelated), alone: true);
        }
        catch (Exception failure) when (!database.IsTransient(failure))
        {
            // each opening is retried alone, and the one that caused the failure fails again
            return [];
        }
    }

    private async Task<Dictionary<WaitingOpening, RunResult>> OpenAllAsync(
        ITransaction transaction,
        string procedure,
        WaitingOpening[] batch
    )
    {
        var plan = new RememberedPlan([.. batch.Select(opening => opening.Command)]);
        var block = await OpeningBlock.ReadAsync(
            transaction.ReadAsync,
            (prefix, year) => transaction.TakeNumbersAsync(prefix, year, count: 0),
            plan,
            settings.SubjectKey,
            clock.Now,
            PrecedingBlocks.None
        );

        // There is no check for an existing open case: its key makes the commit fail.
        var opened = new Dictionary<WaitingOpening, RunResult>();
        var calls = new List<Call>();
        foreach (var opening in batch)
        {
            var (result, rows) = await planner.PlanAsync(
                transaction.ReadAsync,
                block.PeekNumberAsync,
                procedure,
                opening.Command,
                opening.Idempotency,
                block
            );
            if (rows is null)
                continue;
            block.MarkOpened(opening.Command);
            calls.AddRange(rows.Calls);
            opened.Add(opening, result);
        }
        if (!block.Unwritten.ChangesOnlyCases)
            return [];
        await block.Finish(calls).WriteAsync(transaction.CommitAsync);
        return opened;
    }

    private sealed class WaitingOpening(OpenCase command, Idempotency? idempotency)
    {
        public OpenCase Command => command;

        public Idempotency? Idempotency => idempotency;
    }
}
