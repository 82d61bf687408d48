using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Gives one command each to many cases. Their facts are read together, and they share a commit.</summary>
internal sealed class CaseBlocks(
    IDatabase database,
    EntryRows entryRows,
    ReferenceDataCache referenceData,
    SettingStore settings,
    CaseClock clock
)
{
    /// <summary>Runs commands for unrelated cases. If one case loses a race, all are decided again.</summary>
    public Task<ImmutableArray<RunResult>> UnrelatedAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        CancellationToken cancel
    )
    {
        var sent = new SentCommit();
        return database.RetryAsync(
            () => database.RunAsync(session => BlockAsync(session, commands, null, sent), alone: false, cancel),
            cancel,
            lost: sent.Forget
        );
    }

    /// <returns>the results of the leading commands and their paper numbers; empty if the first command cannot share a commit</returns>
    public async Task<(ImmutableArray<RunResult> Done, IEnumerable<string> Papers)> InOrderAsync(
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        IReadOnlySet<string> papers,
        CancellationToken cancel
    )
    {
        var unwritten = new Unwritten(papers);
        var sent = new SentCommit();
        try
        {
            return (
                await database.RetryAsync(
                    () =>
                        database.RunAsync(
                            session => BlockAsync(session, commands, unwritten = new Unwritten(papers), sent),
                            alone: false,
                            cancel
                        ),
                    cancel,
                    lost: sent.Forget
                ),
                unwritten.Papers
            );
        }
        catch (LostRaceException)
        {
            // two commands want the same thing without knowing of each other, so they must run one by one
            return ([], []);
        }
    }

    /// <param name="unwritten">set if the commands are ordered: the block then ends before the first command that needs the block's changes
    /// or cannot share a commit. Null if the commands are independent</param>
    private async Task<ImmutableArray<RunResult>> BlockAsync(
        ITransaction session,
        IReadOnlyList<(CaseId Case, Command Command)> commands,
        Unwritten? unwritten,
        SentCommit sent
    )
    {
        if (await sent.HasArrivedAsync(session))
            return sent.Results;
        var stored = new Dictionary<CaseId, (CaseState? State, string UnitPath, byte[] Head)>();
        long version = 0;
        await session.ReadAsync([.. StepStatements.ReadCases.Of(commands.Select(command => command.Case), row =>
            {
                stored[row.Case(5)] = (StoredCases.StateOf(row, 0), row.Text(2), row.Bytes(3));
                version = row.Long(4);
            })]);
        var cases = commands.Select(command => stored.GetValueOrDefault(command.Case)).ToArray();
        var current = await referenceData.AtAsync(version, session.ReadAsync);
        var now = clock.Now;
        var known = new Dictionary<FactKey, object?>();
        var ahead = new FactsAhead(session.ReadAsync, now, known);
        var results = ImmutableArray.CreateBuilder<RunResult>(commands.Count);
        var written = new List<Task<StepRows>>(commands.Count);
        Asker AskerOf(CaseState @case) => Asker.Of(@case, current.Directory, now.Day);
        AskedAt? AskedOf(int place) =>
            commands[place].Command is CompleteWorkItem done ? AskedAt.Of(cases[place].State, done.WorkItem) : null;
        for (var at = 0; at < commands.Count; at++)
        {
            var (id, command) = commands[at];
            var (before, unitPath, head) = cases[at];
            var asked = AskedOf(at);
            if (unwritten is not null && (before is null || unwritten.Has(id)))
                break;
            // the case has closed in the meantime: it has no stored state and no work left
            if (before is null)
            {
                results.Add(new RunResult.NotFound());
                continue;
            }
            var definition = current.Definitions.Find(before.DefinitionVersion)
                ?? throw new KeyNotFoundException(
                    $"There is no version {before.DefinitionVersion} of {before.Procedure}."
                );
            var loader = new FactLoader(session.ReadAsync, now)
            {
                Case = id,
                Known = known,
                Unwritten = unwritten,
            };
            Decision decision;
            try
            {
                var facts = asked is { } alike
                    ? ahead.Give(alike, AskerOf(before), current.Facts(), unwritten)
                    : loader.Knowing(current.Facts());
                decision = await Deciding.DecideAsync(
                    before,
                    definition,
                    facts,
                    command,
                    now,
                    current,
                    loader,
                    session.ReadAsync
                );
            }
            catch (AskedTooEarly)
            {
                break;
            }
            if (asked is { } step)
                await ahead.LearnAsync(
                    step,
                    AskerOf(before),
                    loader.Asked,
                    Enumerable
                        .Range(at + 1, commands.Count - at - 1)
                        .Where(index => AskedOf(index) == step)
                        .Select(index => AskerOf(cases[index].State!))
                );
            if (decision is Refused refused)
            {
                results.Add(new RunResult.Refused(refused.Refusal) { Barred = refused.Barred });
                continue;
            }
            var accepted = (Accepted)decision;
            var joined = AnswerAlike.After(accepted, definition, command.By);
            if (
                unwritten is not null
                && (
                    StepPlanner.ReachesFurther(accepted)
                    || !joined.IsEmpty
                    || !StepRows.Identities(accepted, definition, settings.SubjectKey).IsEmpty
                )
            )
                break;
            if (!accepted.Events.IsEmpty)
            {
                var seen = current;
                Task<StepRows> MakeAsync() =>
                    entryRows.OfAsync(before, accepted, command, definition, seen, loader, now, unitPath, head, null);
                // register rows must read the register's history right now; all other rows are built in parallel with the next decision
                if (accepted.Events.Any(@event => @event is RegisterChanged))
                {
                    var rows = await MakeAsync();
                    if (rows.Tree is { } tree)
                        current = current with { Directory = tree };
                    written.Add(Task.FromResult(rows));
                }
                else
                    written.Add(Task.Run(MakeAsync));
                unwritten?.Add(accepted);
            }
            results.Add(
                new RunResult.Done(accepted.State, accepted.Answer, accepted.State.Version)
                {
                    Wrote = !accepted.Events.IsEmpty,
                    Joined = joined,
                }
            );
        }
        var steps = await Task.WhenAll(written);
        sent.Remember(results, steps.LastOrDefault()?.Head);
        if (steps.Length > 0)
            await session.CommitAsync(OrdinarySteps.OfBlock(steps));
        return sent.Results;
    }
}
