using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>The rows that a step writes in other cases. They are all stored, or none is.</summary>
internal sealed class JoinedCaseRows(EntryRows entryRows, SettingStore settings)
{
    /// <summary>
    /// Returns the rows of a case that takes over another case's papers. If it takes nothing, it has changed in the meantime, and
    /// everything is decided again.
    /// </summary>
    public async Task<IReadOnlyList<Call>> BuildTakeOverCallsAsync(
        ITransaction transaction,
        PapersHandedOver handOver,
        TakeOverPapers command,
        ReferenceData current,
        Instant now
    ) =>
        await DecideOtherCaseAsync(transaction, handOver.To, command, current, now, null)
            is (Accepted, _, { } buildRows)
            ? (await buildRows()).Calls
            : throw new LostRaceException();

    /// <summary>Gives a case's answer to the cases that have joined it, directly or through another case.</summary>
    /// <returns>the cases that depend on this commit's changes, such as the next paper number. They are answered later, one by one</returns>
    public async Task<ImmutableArray<(CaseId Case, AnswerAlike Command)>> AnswerJoinedAsync(
        ITransaction transaction,
        Accepted answered,
        Definition definition,
        Actor by,
        ReferenceData current,
        Instant now,
        StepRows rows
    )
    {
        var joined = AnswerAlike.After(answered, definition, by);
        // a case that itself joins another case has also written in that case
        if (joined.IsEmpty || answered.Events.Any(@event => @event is PapersHandedOver))
            return joined;
        var next = new Queue<(CaseId Case, AnswerAlike Command)>(joined);
        var later = ImmutableArray.CreateBuilder<(CaseId, AnswerAlike)>();
        var unwritten = new UnwrittenChanges(new HashSet<string>());
        unwritten.Add(answered);
        while (next.TryDequeue(out var entry))
        {
            // two cases may have joined each other
            if (unwritten.Has(entry.Case))
                continue;
            try
            {
                // skip a case that has closed or got its own answer in the meantime; a case that refuses stays with its current assignee
                if (
                    await DecideOtherCaseAsync(transaction, entry.Case, entry.Command, current, now, unwritten)
                    is not
                    (Accepted { Events.IsEmpty: false } joinedDecision, { } joinedDefinition, { } buildRows)
                )
                    continue;
                if (!WritesOnlyItself(joinedDecision, joinedDefinition))
                {
                    later.Add(entry);
                    continue;
                }
                rows.AddRange((await buildRows()).Calls);
                unwritten.Add(joinedDecision);
                foreach (var further in AnswerAlike.After(joinedDecision, joinedDefinition, by))
                    next.Enqueue(further);
            }
            catch (FactNotWrittenException)
            {
                later.Add(entry);
            }
        }
        return later.ToImmutable();
    }

    private bool WritesOnlyItself(Accepted accepted, Definition definition) =>
        !EffectRows.ChangesTree(accepted.Events)
        && !accepted.Events.Any(@event => @event is OtherOpened or PapersHandedOver)
        && StepRows.Identities(accepted, definition, settings.SubjectKey).IsEmpty;

    /// <summary>Returns another case's decision on a command and a function that builds its rows, or null if that case is closed.</summary>
    private async Task<(Decision Decision, Definition Definition, Func<Task<StepRows>>? Write)?> DecideOtherCaseAsync(
        ITransaction transaction,
        CaseId id,
        Command command,
        ReferenceData current,
        Instant now,
        UnwrittenChanges? unwritten
    )
    {
        CaseState? before = null;
        var unitPath = "";
        var head = Array.Empty<byte>();
        await transaction.ReadAsync(
            new Query(StepStatements.ReadCase.With(id), row =>
                (before, unitPath, head) = (StoredCases.StateOf(row, 0), row.Text(2), row.Bytes(3))
            )
        );
        if (before is null || current.Definitions.Find(before.DefinitionVersion) is not { } definition)
            return null;
        var loader = new FactLoader(transaction.ReadAsync, now) { Case = id, Unwritten = unwritten };
        var decision = await EngineCalls.DecideAsync(before, definition, current.Facts(), command, current, loader);
        return (
            decision,
            definition,
            decision is Accepted accepted
                ? () =>
                    entryRows.BuildCallsAsync(
                        before,
                        accepted,
                        command,
                        definition,
                        current,
                        loader,
                        unitPath,
                        head,
                        null
                    )
                : null
        );
    }
}
