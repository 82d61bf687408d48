using System.Collections.Immutable;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>What a step writes in other cases beside its own: all of it stands, or nothing does.</summary>
internal sealed class JoinedCaseRows(EntryRows entryRows, SettingStore settings)
{
    /// <summary>A case that goes on with the papers of another one. It has changed meanwhile where it takes nothing: then all is decided again.</summary>
    public async Task<IReadOnlyList<Call>> TakenOverAsync(
        ITransaction session,
        PapersHandedOver handed,
        TakeOverPapers command,
        ReferenceData current,
        Instant now
    ) =>
        await BesideAsync(session, handed.To, command, current, now, null) is (Accepted, _, { } write)
            ? (await write()).Calls
            : throw new LostRaceException();

    /// <summary>The cases that have joined one get its answer with it, and those that have joined them.</summary>
    /// <returns>those that need what this very commit changes (each a number of its own for its paper): they follow, one by one</returns>
    public async Task<ImmutableArray<(CaseId Case, AnswerAlike Command)>> AnswerJoinedAsync(
        ITransaction session,
        Accepted answered,
        Definition definition,
        Actor by,
        ReferenceData current,
        Instant now,
        StepRows rows
    )
    {
        var joined = AnswerAlike.After(answered, definition, by);
        // one that joins another itself has written there, too
        if (joined.IsEmpty || answered.Events.Any(@event => @event is PapersHandedOver))
            return joined;
        var (next, later, unwritten) = (
            new Queue<(CaseId Case, AnswerAlike Command)>(joined),
            ImmutableArray.CreateBuilder<(CaseId, AnswerAlike)>(),
            new Unwritten(new HashSet<string>())
        );
        unwritten.Add(answered);
        while (next.TryDequeue(out var entry))
        {
            // two may have joined each other
            if (unwritten.Has(entry.Case))
                continue;
            try
            {
                // one that was closed, or answered by itself meanwhile, has nothing to write; one that refuses stays with whoever has it
                if (
                    await BesideAsync(session, entry.Case, entry.Command, current, now, unwritten)
                    is not
                    (Accepted { Events.IsEmpty: false } alike, { } drawn, { } write)
                )
                    continue;
                if (!WritesOnlyItself(alike, drawn))
                {
                    later.Add(entry);
                    continue;
                }
                foreach (var call in (await write()).Calls)
                    rows.Add(call);
                unwritten.Add(alike);
                foreach (var further in AnswerAlike.After(alike, drawn, by))
                    next.Enqueue(further);
            }
            catch (AskedTooEarly)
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

    /// <summary>What another case answers to a command, and what writes it; nothing where it is closed.</summary>
    private async Task<(Decision Decision, Definition Definition, Func<Task<StepRows>>? Write)?> BesideAsync(
        ITransaction session,
        CaseId id,
        Command command,
        ReferenceData current,
        Instant now,
        Unwritten? unwritten
    )
    {
        CaseState? before = null;
        var (unitPath, head) = ("", Array.Empty<byte>());
        await session.ReadAsync(
            new Query(StepStatements.ReadCase.With(id), row =>
                (before, unitPath, head) = (StoredCases.StateOf(row, 0), row.Text(2), row.Bytes(3))
            )
        );
        if (before is null || current.Definitions.Find(before.DefinitionVersion) is not { } definition)
            return null;
        var loader = new FactLoader(session.ReadAsync, now) { Case = id, Unwritten = unwritten };
        var decision = await Deciding.DecideAsync(
            before,
            definition,
            current.Facts(),
            command,
            now,
            current,
            loader,
            session.ReadAsync
        );
        return (
            decision,
            definition,
            decision is Accepted accepted
                ? () =>
                    entryRows.OfAsync(before, accepted, command, definition, current, loader, now, unitPath, head, null)
                : null
        );
    }
}
