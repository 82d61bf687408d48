using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Runs one command each on many cases. Their facts are read together, and they share a commit.</summary>
internal sealed class CaseBlocks(
    IDatabase database,
    EntryRows entryRows,
    ReferenceDataCache referenceData,
    SettingStore settings,
    CaseClock clock
)
{
    /// <summary>Runs commands for unrelated cases. If one case loses a race, all are decided again.</summary>
    public Task<ImmutableArray<RunResult>> RunUnrelatedAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        CancellationToken cancel
    )
    {
        var sent = new SentCommit();
        return database.RetryAsync(
            () =>
                database.RunAsync(
                    transaction => RunBlockAsync(transaction, commands, null, sent),
                    alone: false,
                    cancel
                ),
            cancel,
            onLostRace: sent.Forget
        );
    }

    /// <returns>the results of the leading commands and their paper numbers; empty if the first command cannot share a commit</returns>
    public async Task<(ImmutableArray<RunResult> Done, IEnumerable<string> Papers)> RunInOrderAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        IReadOnlySet<string> papers,
        CancellationToken cancel
    )
    {
        var unwritten = new UnwrittenChanges(papers);
        var sent = new SentCommit();
        try
        {
            var results = await database.RetryAsync(
                () =>
                    database.RunAsync(
                        transaction =>
                            RunBlockAsync(transaction, commands, unwritten = new UnwrittenChanges(papers), sent),
                        alone: false,
                        cancel
                    ),
                cancel,
                onLostRace: sent.Forget
            );
            return (results, unwritten.Papers);
        }
        catch (LostRaceException)
        {
            // two commands have written the same unique key, so they must run one by one
            return ([], []);
        }
    }

    /// <param name="unwritten">set if the commands are ordered: the block then ends before the first command that needs the block's changes
    /// or cannot share a commit. Null if the commands are independent</param>
    private async Task<ImmutableArray<RunResult>> RunBlockAsync(
        ITransaction transaction,
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        UnwrittenChanges? unwritten,
        SentCommit sent
    )
    {
        if (await sent.HasArrivedAsync(transaction))
            return sent.Results;
        var (cases, version) = await ReadCasesAsync(transaction, commands);
        var current = await referenceData.GetAsync(version, transaction.ReadAsync);
        var now = clock.Now;
        var knownFacts = new Dictionary<FactKey, object?>();
        var prefetcher = new FactPrefetcher(transaction.ReadAsync, now, knownFacts);
        var results = ImmutableArray.CreateBuilder<RunResult>(commands.Count);
        var pendingRows = new List<Task<StepRows>>(commands.Count);
        Asker AskerOf(CaseState @case) => Asker.From(@case, current.Directory, now.Day);
        EvaluationPoint? PointOf(int commandIndex) =>
            commands[commandIndex].Command is CompleteWorkItem done
                ? EvaluationPoint.Find(cases[commandIndex].State, done.WorkItem)
                : null;
        for (var position = 0; position < commands.Count; position++)
        {
            var (id, command) = commands[position];
            var (before, unitPath, head) = cases[position];
            var point = PointOf(position);
            if (unwritten is not null && (before is null || unwritten.Has(id)))
                break;
            // the case has closed in the meantime: it has no stored state and no work left
            if (before is null)
            {
                results.Add(new RunResult.NotFound());
                continue;
            }
            var definition = EngineCalls.VersionOf(before, before.DefinitionVersion, current.Definitions);
            var loader = new FactLoader(transaction.ReadAsync, now)
            {
                Case = id,
                SharedFacts = knownFacts,
                Unwritten = unwritten,
            };

            var facts = point is { } knownPoint
                ? prefetcher.AddPrefetched(knownPoint, AskerOf(before), current.Facts(), unwritten)
                : loader.WithSharedFacts(current.Facts());
            if (await TryDecideAsync(before, definition, facts, command, current, loader) is not { } decision)
                break;
            if (point is { } currentPoint)
                await prefetcher.LearnAsync(
                    currentPoint,
                    AskerOf(before),
                    loader.RequestedKeys,
                    Enumerable
                        .Range(position + 1, commands.Count - position - 1)
                        .Where(index => PointOf(index) == currentPoint)
                        .Select(index => AskerOf(cases[index].State!))
                );
            if (decision is Refused refused)
            {
                results.Add(new RunResult.Refused(refused.Refusal) { Barred = refused.Barred });
                continue;
            }
            var accepted = (Accepted)decision;
            var joined = AnswerAlike.After(accepted, definition, command.By);
            var meetings = FollowVotes.After(before, accepted, definition, command.By);
            if (unwritten is not null && (!joined.IsEmpty || !meetings.IsEmpty || NeedsOwnCommit(accepted, definition)))
                break;
            if (!accepted.Events.IsEmpty)
            {
                var snapshot = current;
                Task<StepRows> BuildRowsAsync() =>
                    entryRows.BuildCallsAsync(
                        before,
                        accepted,
                        command,
                        definition,
                        snapshot,
                        loader,
                        unitPath,
                        head,
                        null
                    );
                // register rows must read the register's history right now; all other rows are built in parallel with the next decision
                if (accepted.Events.Any(@event => @event is RegisterChanged))
                {
                    var rows = await BuildRowsAsync();
                    if (rows.Tree is { } tree)
                        current = current with { Directory = tree };
                    pendingRows.Add(Task.FromResult(rows));
                }
                else
                    pendingRows.Add(Task.Run(BuildRowsAsync));
                unwritten?.Add(accepted);
            }
            results.Add(
                new RunResult.Done(accepted.State, accepted.Answer, accepted.State.Version)
                {
                    Wrote = !accepted.Events.IsEmpty,
                    Joined = joined,
                    Meetings = meetings,
                }
            );
        }
        var steps = await Task.WhenAll(pendingRows);
        sent.Remember(results, steps.LastOrDefault()?.Head);
        if (steps.Length > 0)
            await transaction.CommitAsync(OrdinarySteps.MergeCalls(steps));
        return sent.Results;
    }

    /// <returns>the case of each command, and the version of the reference data</returns>
    private static async Task<(StoredCase[] Cases, long Version)> ReadCasesAsync(
        ITransaction transaction,
        IReadOnlyList<(CaseId Case, Command Command)> commands
    )
    {
        var stored = new Dictionary<CaseId, StoredCase>();
        long version = 0;
        await transaction.ReadAsync([
            .. StepStatements.ReadCases.BuildQueries(commands.Select(command => command.Case), Add),
        ]);
        return ([.. commands.Select(command => stored.GetValueOrDefault(command.Case))], version);

        void Add(Row row)
        {
            stored[row.Case(5)] = new(StoredCases.StateOf(row, 0), row.Text(2), row.Bytes(3));
            version = row.Long(4);
        }
    }

    /// <returns>null if the command needs a fact that this block has changed but not written yet</returns>
    private static async Task<Decision?> TryDecideAsync(
        CaseState @case,
        Definition definition,
        Facts facts,
        Command command,
        ReferenceData current,
        FactLoader loader
    )
    {
        try
        {
            return await EngineCalls.DecideAsync(@case, definition, facts, command, current, loader);
        }
        catch (FactNotWrittenException)
        {
            return null;
        }
    }

    private bool NeedsOwnCommit(Accepted accepted, Definition definition) =>
        StepPlanner.HasEffectsBeyondCase(accepted)
        || !StepRows.Identities(accepted, definition, settings.SubjectKey).IsEmpty;

    private readonly record struct StoredCase(CaseState? State, string UnitPath, byte[] Head);
}
