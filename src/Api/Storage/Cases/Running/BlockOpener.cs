using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>
/// Opens many cases of one procedure in one commit, for a job that would open them again if they were lost. A refusal does not affect the
/// other cases.
/// </summary>
internal sealed class BlockOpener(
    IDatabase database,
    OpeningPlanner planner,
    ReferenceDataCache referenceData,
    SettingStore settings,
    CaseClock clock
)
{
    private static readonly Statement ReadNumber = new(
        "select last from case_numbers where prefix = $1:text and year = $2:int"
    );

    /// <param name="knownFacts">the register facts that the caller has already read for all subjects</param>
    public Task<ImmutableArray<RunResult>> OpenManyAsync(
        string procedure,
        IReadOnlyList<OpenCase> commands,
        IReadOnlyDictionary<FactKey, object?>? knownFacts,
        CancellationToken cancel
    ) =>
        database.RetryAsync(
            async () =>
            {
                var openings = new List<OpenCase>(commands.Count);
                foreach (var command in commands)
                    openings.Add((await Subjects.PrepareAsync(database, command, samePerson: true, cancel)).Command);
                var plan = new RememberedPlan(openings) { PreloadedFacts = knownFacts };
                await WriteAsync(
                    procedure,
                    ahead: null,
                    _ => Task.FromResult<OpeningPlan>(plan),
                    (transaction, block) => block.WriteAsync(transaction.CommitAsync),
                    cancel
                );
                return plan.Results.ToImmutableArray();
            },
            cancel
        );

    /// <summary>Decides a block of cases on its own thread, while earlier blocks are being written. Writes nothing.</summary>
    /// <param name="checksExisting">whether to check who already has such a case. Without the check, the key of that case makes the commit fail, and
    /// the block is decided again</param>
    public Task<OpeningBlock> DecideAheadAsync(
        string procedure,
        OpeningPlan plan,
        PrecedingBlocks preceding,
        bool checksExisting,
        CancellationToken cancel
    )
    {
        // a case that determines its own period has a different key from the one that is looked up
        checksExisting |=
            referenceData.Current.Definitions.Latest(procedure)?.Start.Every is not null
            && plan.Openings.Any(opening => opening.Occasion is null);
        var now = clock.Now;
        var read = database.Reader(cancel);
        return Task.Run(
            () => DecideAsync(read, NextFreeNumberAsync, procedure, plan, now, preceding, checksExisting),
            cancel
        );

        async Task<int> NextFreeNumberAsync(string prefix, int year) =>
            await read.OneAsync(ReadNumber.With(prefix, year), row => row.Int(0)) + 1;
    }

    /// <summary>
    /// Opens cases that belong together. It checks inside the commit who still has no case, so nobody gets two, however many hosts open
    /// them.
    /// </summary>
    /// <param name="ahead">the block decided in advance. It is written unchanged if nothing that it read has changed</param>
    /// <param name="plan">finds the subjects who get a case</param>
    /// <param name="commit">writes the block and anything else that shares its commit</param>
    public Task<OpeningBlock> OpenTogetherAsync(
        string procedure,
        OpeningBlock? ahead,
        Func<Func<Query[], Task>, Task<OpeningPlan>> plan,
        Func<ITransaction, OpeningBlock, Task> commit,
        CancellationToken cancel
    ) =>
        // after a lost race, the block is decided inside the transaction, where nobody can interfere
        database.RetryAsync(
            () => WriteAsync(procedure, Interlocked.Exchange(ref ahead, null), plan, commit, cancel),
            cancel
        );

    private Task<OpeningBlock> WriteAsync(
        string procedure,
        OpeningBlock? ahead,
        Func<Func<Query[], Task>, Task<OpeningPlan>> plan,
        Func<ITransaction, OpeningBlock, Task> commit,
        CancellationToken cancel
    ) =>
        database.RunRepeatableAsync(
            async transaction =>
            {
                if (ahead is null || !await ahead.IsStillValidAsync(transaction))
                {
                    // taking the procedure's numbers makes other openers wait
                    Task<int> NextFreeNumberAsync(string prefix, int year) =>
                        transaction.TakeNumbersAsync(prefix, year, count: 0);
                    if ((await referenceData.RefreshAsync(cancel)).Definitions.Latest(procedure) is { } definition)
                        await NextFreeNumberAsync(definition.Prefix, clock.Today.Year);
                    ahead = await DecideAsync(
                        transaction.ReadAsync,
                        NextFreeNumberAsync,
                        procedure,
                        await plan(transaction.ReadAsync),
                        clock.Now,
                        PrecedingBlocks.None,
                        checksExisting: true
                    );
                }
                await commit(transaction, ahead);
                return ahead;
            },
            cancel
        );

    private async Task<OpeningBlock> DecideAsync(
        Func<Query[], Task> read,
        Func<string, int, Task<int>> nextFreeNumber,
        string procedure,
        OpeningPlan plan,
        Instant now,
        PrecedingBlocks preceding,
        bool checksExisting
    )
    {
        var block = await OpeningBlock.ReadAsync(read, nextFreeNumber, plan, settings.SubjectKey, now, preceding);
        if (checksExisting)
            await block.ReadExistingCasesAsync(read, procedure);
        // Runs in order on one thread: passing a case to another thread costs about as much as building its rows.
        var calls = new JoinedCalls();
        Func<string, int, Task<int>> peekNumber = block.PeekNumberAsync;
        foreach (var (index, opening) in plan.Openings.Index())
        {
            var (result, rows) = await planner.PlanAsync(read, peekNumber, procedure, opening, null, block);
            await plan.RecordResultAsync(read, index, result);
            if (rows is null)
                continue;
            foreach (var call in rows.Calls)
                calls.Add(call);
            block.MarkOpened(opening);
        }
        return block.Finish([.. JoinedCalls.Join(plan.Before), .. calls.Finish(), .. plan.After]);
    }
}
