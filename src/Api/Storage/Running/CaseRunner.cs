using System.Collections.Immutable;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Commands to several cases, and the other rows of the same act.</summary>
public sealed record ManyCommands(IReadOnlyList<(CaseId Case, Command Command)> Commands, IReadOnlyList<Call> Calls);

/// <summary>Gives a command to a case, inside a transaction that is already open.</summary>
public delegate Task<RunResult> GiveCommand(CaseId id, Command command);

/// <summary>
/// Gives commands to cases, and writes all that follows in one commit. A lost race is decided again from the new state.
/// A lost connection is tried again. Nobody is answered before the commit.
/// </summary>
public sealed class CaseRunner
{
    /// <summary>How many share a commit: others wait no longer for it than for a large step.</summary>
    private const int MostTogether = 250;
    private const int FewTogether = 8;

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

    /// <summary>A step may have given or ended posts, or changed the tree: open work follows, as after a change by hand.</summary>
    internal Func<Task>? TreeChanged { get; init; }

    /// <summary>Gives a command to a case.</summary>
    public async Task<RunResult> HandleAsync(
        CaseId @case,
        Command command,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        var results = await CommitAsync(
            async act => await act.GiveAsync(@case, command, idempotency),
            new(),
            idempotency,
            cancel
        );
        return results[0];
    }

    /// <summary>
    /// Gives a command to a case and then one to each companion, all in one transaction. Each finds what those before it have written.
    /// Nothing is written when the first is refused. A companion that is refused leaves the others alone.
    /// </summary>
    /// <returns>what came of the first command, and of each companion; of these nothing where the first wrote nothing</returns>
    public async Task<(RunResult Result, IReadOnlyList<RunResult> Companions)> HandleWithAsync(
        CaseId @case,
        Command command,
        IReadOnlyList<(CaseId Case, Command Command)> companions,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        var tries = new ActTries { IsAlone = companions.Count > 0 };
        var results = await CommitAsync(GiveAllAsync, tries, idempotency, cancel);
        return (results[0], results[1..]);

        async Task<RunResult?> GiveAllAsync(CaseAct act)
        {
            var first = await act.GiveAsync(@case, command, idempotency);
            foreach (var companion in first is RunResult.Done { Wrote: true } ? companions : [])
                await act.GiveAsync(companion.Case, companion.Command);
            return first;
        }
    }

    /// <summary>Runs earlier commands and then the last one, in one transaction. Nothing is written when the last is refused.</summary>
    /// <param name="before">gives the earlier commands, again after a lost race. It may refuse the whole act</param>
    public async Task<RunResult> HandleAfterAsync(
        Func<GiveCommand, Task<Refusal?>> before,
        CaseId id,
        Command last,
        Idempotency? idempotency = null
    )
    {
        var results = await CommitAsync(GiveAllAsync, new() { IsAlone = true }, idempotency, default);
        return results[^1];

        async Task<RunResult?> GiveAllAsync(CaseAct act)
        {
            if (await before((other, command) => act.GiveAsync(other, command)) is { } refusal)
                return new RunResult.Refused(refusal);
            return await act.GiveAsync(id, last, idempotency);
        }
    }

    /// <summary>Gives commands to several cases and writes further rows: all of it, or nothing when a command is refused.</summary>
    /// <param name="plan">runs inside the transaction while no other such act does, and again after a lost race</param>
    public async Task<Refusal?> HandleAllAsync(Func<ITransaction, Task<ManyCommands>> plan)
    {
        var results = await CommitAsync(GiveAllAsync, new() { IsAlone = true }, null, default);
        return results.OfType<RunResult.Refused>().FirstOrDefault()?.Refusal;

        async Task<RunResult?> GiveAllAsync(CaseAct act)
        {
            var (commands, calls) = await plan(act.Transaction);
            foreach (var (@case, command) in commands)
            {
                if (await act.GiveAsync(@case, command) is RunResult.Refused refused)
                    return refused;
            }
            act.Add(calls);
            return null;
        }
    }

    /// <summary>Gives one command each to many unrelated cases in one commit. A case that refuses leaves the others alone.</summary>
    public async Task<ImmutableArray<RunResult>> HandleManyAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        CancellationToken cancel = default
    ) => await FollowUpAsync(await blocks.UnrelatedAsync(commands, cancel), cancel);

    /// <summary>The same for any number of them, one after the other: each finds what those before it have changed, as if it had a commit of its own.</summary>
    public async Task<ImmutableArray<RunResult>> HandleInOrderAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        CancellationToken cancel = default
    )
    {
        var (results, papers, size) = (
            ImmutableArray.CreateBuilder<RunResult>(commands.Count),
            new HashSet<string>(),
            MostTogether
        );
        while (results.Count < commands.Count)
        {
            var next = commands.Skip(results.Count).Take(size).ToArray();
            var (done, written) = await blocks.InOrderAsync(next, papers, cancel);
            // what cannot share a commit has one of its own
            if (done.IsEmpty)
                results.Add(await HandleAsync(next[0].Case, next[0].Command, cancel: cancel));
            else
                results.AddRange(await FollowUpAsync(done, cancel));
            papers.UnionWith(written);
            // what one block has left over is not read again and again
            size = done.Length == next.Length ? MostTogether : Math.Clamp(done.Length * 2, FewTogether, MostTogether);
        }
        return results.MoveToImmutable();
    }

    /// <summary>Opens a case with the latest version of a procedure. An applicant without a number gets his own, or that of the same person in the register.</summary>
    /// <param name="samePerson">of an applicant whose name and birthday somebody has already: whether it is he; null: not asked yet</param>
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

    /// <param name="known">what whoever found them has read of the register for all of them</param>
    public Task<ImmutableArray<RunResult>> OpenManyAsync(
        string procedure,
        IReadOnlyList<OpenCase> commands,
        IReadOnlyDictionary<FactKey, object?>? known,
        CancellationToken cancel
    ) => BlockOpener.OpenManyAsync(procedure, commands, known, cancel);

    /// <summary>
    /// Why opening the case would be refused now; null when it would open. It writes nothing and takes no number.
    /// A need-to-know case in the way is not reported, so that no list shows who has one.
    /// </summary>
    public async Task<RunResult.Refused?> PreviewOpeningAsync(string procedure, OpenCase command)
    {
        var (result, _) = await openings.PlanAsync(
            read: queries => database.ReadAsync(CancellationToken.None, queries),
            number: (_, _) => Task.FromResult(0),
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
                await steps.FindSuccessorAsync(
                    queries => database.ReadAsync(default, queries),
                    before,
                    after,
                    definition
                )
            )?.Refusal;

    /// <summary>The restricted cases because of which somebody was refused hear of it.</summary>
    public async Task NotifyOfAttemptAsync(PersonId person, CancellationToken cancel = default)
    {
        var open = new List<CaseId>();
        await database.ReadAsync(
            cancel,
            new Query(StepStatements.ReadRestricted.With(person), row => open.Add(row.Case(0)))
        );
        foreach (var @case in open)
            await HandleAsync(@case, new AttemptBarred { By = Actor.Clock }, cancel: cancel);
    }

    /// <summary>The one way in which an act on existing cases is tried, committed and followed up.</summary>
    private async Task<ImmutableArray<RunResult>> CommitAsync(
        Func<CaseAct, Task<RunResult?>> script,
        ActTries tries,
        Idempotency? idempotency,
        CancellationToken cancel
    )
    {
        var results = await database.RetryAsync(TryAsync, cancel, lost: tries.LoseRace);
        if (tries.IsAlone && TreeChanged is { } follow)
            await follow();
        return await FollowUpAsync(results, cancel);

        async Task<ImmutableArray<RunResult>> TryAsync()
        {
            try
            {
                return await database.RunAsync(
                    transaction => new CaseAct(transaction, steps, tries).RunAsync(script, idempotency),
                    tries.IsAlone,
                    cancel
                );
            }
            catch (CaseAct.RolledBack rolledBack)
            {
                return rolledBack.Results;
            }
        }
    }

    /// <summary>Notifies the restricted cases that caused a refusal, and answers the joined cases that could not share the commit.</summary>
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
        foreach (var (joined, alike) in results.OfType<RunResult.Done>().SelectMany(done => done.Joined))
            await HandleAsync(joined, alike, cancel: cancel);
        return results;
    }
}
