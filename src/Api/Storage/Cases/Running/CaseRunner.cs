using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Commands to several cases, and the other rows of the same act.</summary>
public sealed record ManyCommands(IReadOnlyList<(CaseId Case, Command Command)> Commands, IReadOnlyList<Call> Calls);

/// <summary>Runs a command on a case, inside a transaction that is already open.</summary>
public delegate Task<RunResult> RunCommand(CaseId id, Command command);

/// <summary>
/// Runs commands on cases, and writes all their effects in one commit. After a lost race it decides again from the new state. After a lost
/// connection it tries again. No caller gets an answer before the commit.
/// </summary>
public sealed class CaseRunner
{
    /// <summary>The most commands in one commit. With this limit, others wait no longer than for a large step.</summary>
    private const int MaxBlockSize = 250;
    private const int MinBlockSize = 8;

    private readonly IDatabase database;
    private readonly OpeningPlanner openings;
    private readonly StepPlanner steps;
    private readonly CaseBlocks blocks;
    private readonly SingleOpener singleOpener;

    public CaseRunner(IDatabase database, ReferenceDataCache referenceData, SettingStore settings, CaseClock clock)
    {
        var entryRows = new EntryRows(database, settings, clock);
        this.database = database;
        openings = new(entryRows, referenceData, settings, clock);
        steps = new(entryRows, openings, referenceData, settings, clock);
        blocks = new(database, entryRows, referenceData, settings, clock);
        singleOpener = new(database, openings, referenceData, settings, clock);
        BlockOpener = new(database, openings, referenceData, settings, clock);
    }

    internal BlockOpener BlockOpener { get; }

    /// <summary>Called when a step may have changed posts or the tree. It re-routes open work, as after a change by hand.</summary>
    internal Func<Task>? TreeChanged { get; init; }

    /// <summary>Runs a command on a case.</summary>
    public async Task<RunResult> RunAsync(
        CaseId @case,
        Command command,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        var results = await CommitAsync(
            async act => await act.RunCommandAsync(@case, command, idempotency),
            new(),
            idempotency,
            cancel
        );
        return results[0];
    }

    /// <summary>
    /// Runs a command on a case and then one on each companion, all in one transaction. Each command sees the earlier ones' writes.
    /// Nothing is written if the first command or a follow-up correction is refused. Any other refused companion
    /// affects nothing.
    /// </summary>
    /// <returns>the result of the first command and of each companion; no companion results if the first wrote nothing</returns>
    public async Task<(RunResult Result, IReadOnlyList<RunResult> Companions)> RunUnlessFirstRefusedAsync(
        CaseId @case,
        Command command,
        IReadOnlyList<(CaseId Case, Command Command)> companions,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        var retryState = new RetryState { IsExclusive = companions.Count > 0 };
        var results = await CommitAsync(RunCommandsAsync, retryState, idempotency, cancel);
        return (results[0], results[1..]);

        async Task<RunResult?> RunCommandsAsync(CaseTransaction act)
        {
            var first = await act.RunCommandAsync(@case, command, idempotency);
            foreach (var companion in first is RunResult.Done { Wrote: true } ? companions : [])
            {
                var result = await act.RunCommandAsync(companion.Case, companion.Command);
                if (result is RunResult.Refused && companion.Command is CorrectStep { IsFollowUp: true })
                    return new RunResult.Refused(Refusal.StaleVersion);
            }
            return first;
        }
    }

    /// <summary>Runs earlier commands and then the last one, in one transaction. Nothing is written when the last is refused.</summary>
    /// <param name="before">runs the earlier commands, again after a lost race. It may refuse the whole act</param>
    public async Task<RunResult> RunUnlessLastRefusedAsync(
        Func<RunCommand, Task<Refusal?>> before,
        CaseId id,
        Command last,
        Idempotency? idempotency = null
    )
    {
        var results = await CommitAsync(RunCommandsAsync, new() { IsExclusive = true }, idempotency, default);
        return results[^1];

        async Task<RunResult?> RunCommandsAsync(CaseTransaction act)
        {
            if (await before((other, command) => act.RunCommandAsync(other, command)) is { } refusal)
                return new RunResult.Refused(refusal);
            return await act.RunCommandAsync(id, last, idempotency);
        }
    }

    /// <summary>Runs commands on several cases and writes further rows: all of it, or nothing when a command is refused.</summary>
    /// <param name="plan">runs inside the transaction while no other such act runs, and again after a lost race</param>
    public async Task<Refusal?> RunUnlessAnyRefusedAsync(Func<ITransaction, Task<ManyCommands>> plan)
    {
        var results = await CommitAsync(RunCommandsAsync, new() { IsExclusive = true }, null, default);
        return results.OfType<RunResult.Refused>().FirstOrDefault()?.Refusal;

        async Task<RunResult?> RunCommandsAsync(CaseTransaction act)
        {
            var (commands, calls) = await plan(act.Transaction);
            foreach (var (@case, command) in commands)
            {
                if (await act.RunCommandAsync(@case, command) is RunResult.Refused refused)
                    return refused;
            }
            act.Add(calls);
            return null;
        }
    }

    /// <summary>Runs commands on several cases and writes further rows, in one transaction. A refused command does not affect the others.</summary>
    /// <param name="script">runs the commands and returns the further rows. It runs again after a lost race</param>
    public Task RunSkippingRefusedAsync(Func<ITransaction, RunCommand, Task<IReadOnlyList<Call>>> script)
    {
        return CommitAsync(RunCommandsAsync, new() { IsExclusive = true }, null, default);

        async Task<RunResult?> RunCommandsAsync(CaseTransaction act)
        {
            act.Add(await script(act.Transaction, (id, command) => act.RunCommandAsync(id, command)));
            return null;
        }
    }

    /// <summary>Runs one command each on many unrelated cases in one commit. A refusal does not affect the other cases.</summary>
    public async Task<ImmutableArray<RunResult>> RunUnrelatedSkippingRefusedAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        CancellationToken cancel = default
    ) => await FollowUpAsync(await blocks.RunUnrelatedAsync(commands, cancel), cancel);

    /// <summary>
    /// Runs any number of commands in order. Each sees the changes of the earlier ones, as if it had its own commit. A
    /// refusal does not affect the others.
    /// </summary>
    public async Task<ImmutableArray<RunResult>> RunInOrderSkippingRefusedAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        CancellationToken cancel = default
    )
    {
        var results = ImmutableArray.CreateBuilder<RunResult>(commands.Count);
        var papers = new HashSet<string>();
        var size = MaxBlockSize;
        while (results.Count < commands.Count)
        {
            var next = commands.Skip(results.Count).Take(size).ToArray();
            var (done, writtenPapers) = await blocks.RunInOrderAsync(next, papers, cancel);
            // a command that cannot share a commit gets its own
            if (done.IsEmpty)
                results.Add(await RunAsync(next[0].Case, next[0].Command, cancel: cancel));
            else
                results.AddRange(await FollowUpAsync(done, cancel));
            papers.UnionWith(writtenPapers);
            // shrink the next block, so that the cases left over are not read again and again
            size = done.Length == next.Length ? MaxBlockSize : Math.Clamp(done.Length * 2, MinBlockSize, MaxBlockSize);
        }
        return results.MoveToImmutable();
    }

    /// <summary>
    /// Opens a case with the latest version of a procedure. An applicant without a number gets a new one, or that of the same person in the
    /// register.
    /// </summary>
    /// <param name="samePerson">whether the applicant is the known person with the same name and birthday; null if nobody was asked yet</param>
    public Task<RunResult> OpenAsync(
        string procedure,
        OpenCase command,
        Idempotency? idempotency = null,
        bool? samePerson = null,
        CancellationToken cancel = default
    ) => singleOpener.OpenAsync(procedure, command, idempotency, samePerson, cancel);

    /// <summary>Opens a block of the daily job.</summary>
    public Task<ImmutableArray<RunResult>> OpenManyAsync(
        string procedure,
        IReadOnlyList<OpenCase> commands,
        CancellationToken cancel = default
    ) => OpenManyAsync(procedure, commands, null, cancel);

    /// <param name="known">the register facts that the caller has already read for all subjects</param>
    public Task<ImmutableArray<RunResult>> OpenManyAsync(
        string procedure,
        IReadOnlyList<OpenCase> commands,
        IReadOnlyDictionary<FactKey, object?>? known,
        CancellationToken cancel
    ) => BlockOpener.OpenManyAsync(procedure, commands, known, cancel);

    /// <summary>
    /// Why opening the case would be refused now; null when it would open. It writes nothing and takes no number.
    /// A restricted case that blocks the opening is not reported, so that no list shows who has one.
    /// </summary>
    public async Task<RunResult.Refused?> PreviewOpeningAsync(string procedure, OpenCase command)
    {
        var (result, _) = await openings.PlanAsync(
            read: database.Reader(CancellationToken.None),
            takeNumber: (_, _) => Task.FromResult(0),
            procedure,
            command with
            {
                IsPreview = true,
            },
            idempotency: null
        );
        return result is RunResult.Refused refused && refused.Refusal != Refusal.SpeakFirst ? refused : null;
    }

    /// <summary>For a preview: why a closed case cannot open again. It says nothing about restricted cases.</summary>
    public async Task<Refusal?> RefusalOfReopeningAsync(CaseState before, CaseState after, Definition definition) =>
        definition.Class.IsNeedToKnow()
            ? null
            : (
                await steps.FindSuccessorAsync(database.Reader(CancellationToken.None), before, after, definition)
            )?.Refusal;

    /// <summary>Notifies the open restricted cases about a person that an attempt was barred.</summary>
    public async Task NotifyOfAttemptAsync(PersonId person, CancellationToken cancel = default)
    {
        var open = await database.ListAsync(
            StepStatements.ReadRestricted.With(Concealed.Alias(person)),
            row => row.Case(0),
            cancel
        );
        foreach (var @case in open)
            await RunAsync(@case, new AttemptBarred { By = Actor.Clock }, cancel: cancel);
    }

    /// <summary>Commits an act on existing cases, with retries, and then runs what follows from it.</summary>
    private async Task<ImmutableArray<RunResult>> CommitAsync(
        Func<CaseTransaction, Task<RunResult?>> script,
        RetryState retryState,
        Idempotency? idempotency,
        CancellationToken cancel
    )
    {
        var results = await database.RetryAsync(TryAsync, cancel, onLostRace: retryState.LoseRace);
        if (retryState.IsExclusive && TreeChanged is { } reroute)
            await reroute();
        return await FollowUpAsync(results, cancel);

        async Task<ImmutableArray<RunResult>> TryAsync()
        {
            try
            {
                return await database.RunAsync(
                    transaction => new CaseTransaction(transaction, steps, retryState).RunAsync(script, idempotency),
                    retryState.IsExclusive,
                    cancel
                );
            }
            catch (CaseTransaction.RolledBack rolledBack)
            {
                return rolledBack.Results;
            }
        }
    }

    /// <summary>Notifies the restricted cases that caused a refusal, and updates the joined cases and meetings that could not share the commit.</summary>
    private async Task<ImmutableArray<RunResult>> FollowUpAsync(
        ImmutableArray<RunResult> results,
        CancellationToken cancel
    )
    {
        foreach (
            var person in results
                .OfType<RunResult.Refused>()
                .Select(refused => refused.Barred)
                .OfType<PersonId>()
                .Distinct()
        )
            await NotifyOfAttemptAsync(person, cancel);
        foreach (var (joined, sameAnswer) in results.OfType<RunResult.Done>().SelectMany(done => done.Joined))
            await RunAsync(joined, sameAnswer, cancel: cancel);
        foreach (var (meeting, follow) in results.OfType<RunResult.Done>().SelectMany(done => done.Meetings))
            await RunAsync(meeting, follow, cancel: cancel);
        return results;
    }
}
