using System.Collections.Immutable;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>One try of one command: read, decide, collect the rows, commit.</summary>
public sealed partial class CaseRunner
{
    private async Task<RunResult> StepAsync(
        ITransaction transaction,
        CaseId id,
        Attempt attempt,
        Idempotency? idempotency
    )
    {
        // posts and the tree are changed one after the other over all hosts, by cases as by hand
        if (attempt.Alone)
            await AuditLog.NextAsync(transaction, 0);
        if (await ReadCaseAsync(transaction, id) is not { } stored)
            return new RunResult.NotFound();
        if (await attempt.WrittenAnswerAsync(transaction, id) is { } answered)
            return answered;

        var now = clock.Now;
        var current = attempt.ReferenceData ?? await register.AtAsync(stored.ReferenceVersion, transaction.ReadAsync);
        var definition = Deciding.DefinitionFor(attempt.Command, stored.State, current.Definitions);
        attempt.HoldToSeenVersion(stored.State);
        var loader = new FactLoader(transaction.ReadAsync, now) { Case = id };
        var step = new Step(transaction, stored, definition, current, loader, now);

        var (result, rows) = await PlanOnOneMomentAsync(step, attempt, idempotency);
        if (rows is null)
            return result;
        attempt.Remember(rows, (RunResult.Done)result, current);
        await transaction.CommitAsync(rows.Calls);
        return result;
    }

    private static async Task<StoredCase?> ReadCaseAsync(ITransaction transaction, CaseId id)
    {
        StoredCase? open = null;
        (int Entries, string UnitPath, byte[] Head, long ReferenceVersion)? closed = null;
        await transaction.ReadAsync(new Query(StepStatements.ReadCase.With(id), row =>
            {
                if (StoredCases.StateOf(row, 0) is { } state)
                    open = new(state, row.Text(2), row.Bytes(3), row.Long(4));
                else
                    closed = (row.Int(1), row.Text(2), row.Bytes(3), row.Long(4));
            }));
        if (closed is not { Entries: > 0 } ended)
            return open;

        // a closed case keeps no state: its entries give it
        var replayed = await StoredCases.ClosedAsync(transaction.ReadAsync, id, ended.Entries);
        return replayed is null ? null : new(replayed, ended.UnitPath, ended.Head, ended.ReferenceVersion);
    }

    /// <summary>The engine throws when the case and its facts do not fit. That is a lost race where somebody wrote between the two reads.</summary>
    private async Task<(RunResult Result, StepRows? Rows)> PlanOnOneMomentAsync(
        Step step,
        Attempt attempt,
        Idempotency? idempotency
    )
    {
        try
        {
            return await PlanAsync(step, attempt, idempotency);
        }
        catch (InvalidOperationException torn)
        {
            if (await HasMovedAsync(step.Transaction, step.Before))
                throw new LostRaceException(torn);
            throw;
        }
    }

    /// <summary>The answer to the command, and the rows that make it true. There are none when it is refused or changes nothing.</summary>
    private async Task<(RunResult Result, StepRows? Rows)> PlanAsync(
        Step step,
        Attempt attempt,
        Idempotency? idempotency
    )
    {
        var (transaction, stored, definition, current, loader, now) = step;
        var command = attempt.Command;
        var decision = await Deciding.DecideAsync(
            step.Before,
            definition,
            current.Facts(),
            command,
            now,
            current,
            loader,
            transaction.ReadAsync
        );
        if (decision is Refused refused)
        {
            if (await HasMovedAsync(transaction, step.Before))
                throw new LostRaceException();
            return (new RunResult.Refused(refused.Refusal) { Barred = refused.Barred }, null);
        }

        var accepted = (Accepted)decision;
        if (accepted.Events.IsEmpty)
            return (new RunResult.Done(step.Before, accepted.Answer, step.Before.Version) { Wrote = false }, null);
        if (!attempt.Alone && MustRunAlone(accepted))
        {
            attempt.Alone = true;
            throw new LostRaceException();
        }

        var identities = StepRows.Identities(accepted, definition, settings.SubjectKey);
        if (await FindTwinAsync(step, identities) is { } twin)
            return (twin, null);

        if (
            await FindSuccessorAsync(step.Transaction.ReadAsync, step.Before, accepted.State, step.Definition) is
            { } successor
        )
            return (successor, null);

        var rows = await RowsAsync(
            step.Before,
            accepted,
            command,
            definition,
            current,
            loader,
            now,
            stored.UnitPath,
            stored.Head,
            idempotency
        );
        if (await OpenOthersAsync(transaction, accepted, rows) is { } refusal)
            return (new RunResult.Refused(refusal), null);
        await HandOverPapersAsync(step, accepted, command.By, rows);
        var answeredLater = await AnswerJoinedAsync(transaction, accepted, definition, command.By, current, now, rows);
        if (!accepted.State.IsClosed)
            foreach (var identity in identities)
                rows.Add(StepStatements.KeepSubject.With(step.Before.Procedure, identity.Key, step.Before.Id));
        return (
            new RunResult.Done(accepted.State, accepted.Answer, accepted.State.Version) { Joined = answeredLater },
            rows
        );
    }

    /// <summary>It changes the tree, or takes the number of a new case.</summary>
    private static bool MustRunAlone(Accepted accepted) =>
        EffectRows.ChangesTree(accepted.Events) || accepted.Events.Only<OtherOpened>().Any();

    /// <summary>The refusal when another open case has the same value in a field that identifies its subject.</summary>
    private static async Task<RunResult.Refused?> FindTwinAsync(
        Step step,
        ImmutableArray<(string Field, byte[] Key)> identities
    )
    {
        foreach (var (field, key) in identities)
        {
            var found = await step.Transaction.ListAsync(
                StepStatements.ReadOpenSubject.With(step.Before.Procedure, key),
                row => row.Case(0)
            );
            if (found is not [.., var other] || other == step.Before.Id)
                continue;
            return step.Definition.Class.IsNeedToKnow()
                ? new(Refusal.At(field, Refusal.SpeakFirst.Code, Refusal.SpeakFirst.Sentence))
                : new(Refusal.At(field, AlreadyOpen.Code, AlreadyOpen.Sentence), other);
        }
        return null;
    }

    /// <summary>For a preview: why a closed case cannot open again. It says nothing about restricted cases.</summary>
    public async Task<Refusal?> RefusalOfReopeningAsync(CaseState before, CaseState after, Definition definition) =>
        definition.Class.IsNeedToKnow()
            ? null
            : (
                await FindSuccessorAsync(queries => database.ReadAsync(default, queries), before, after, definition)
            )?.Refusal;

    /// <summary>The refusal when a closed case would open again beside a later one about the same subject.</summary>
    private async Task<RunResult.Refused?> FindSuccessorAsync(
        Func<Query[], Task> read,
        CaseState before,
        CaseState after,
        Definition definition
    )
    {
        if (!before.IsClosed || after.IsClosed || !definition.Start.Single || after.Occasion is not null)
            return null;
        var key = StepRows.SubjectKey(after.Subject, settings.SubjectKey);
        var open = new List<CaseId>();
        await read([
            new Query(StepStatements.ReadOpenSubject.With(after.Procedure, key), row => open.Add(row.Case(0))),
        ]);
        if (open is not [var other, ..])
            return null;
        if (definition.Class.IsNeedToKnow())
            return new(Refusal.SpeakFirst);
        return new(after.Subject.Kind == Subject.OrganisationKind ? AlreadyOpenThere : AlreadyOpen, other);
    }

    /// <summary>Adds the rows of the cases that the step opens, or says why one of them cannot be opened.</summary>
    private async Task<Refusal?> OpenOthersAsync(ITransaction transaction, Accepted accepted, StepRows rows)
    {
        foreach (var other in accepted.Events.Only<OtherOpened>().ToArray())
        {
            var opening = new OpenCase(CaseIds.New(), other.Organisation, other.Subject, other.Data)
            {
                By = Actor.Clock,
            };
            var (opened, itsRows) = await OpenAsync(
                transaction.ReadAsync,
                NumbersOf(transaction),
                other.Procedure,
                opening,
                null
            );
            // one that is open already goes on; a procedure that is not in use opens nothing
            if (opened is RunResult.Refused { Refusal: var refusal } && refusal.Code != AlreadyOpen.Code)
                return refusal;
            foreach (var call in itsRows?.Calls ?? [])
                rows.Add(call);
        }
        return null;
    }

    private async Task HandOverPapersAsync(Step step, Accepted accepted, Actor by, StepRows rows)
    {
        foreach (var handed in accepted.Events.Only<PapersHandedOver>())
        {
            var takeOver = TakeOverPapers.Of(accepted.State, handed, by);
            foreach (var call in await TakenOverAsync(step.Transaction, handed, takeOver, step.ReferenceData, step.Now))
                rows.Add(call);
        }
    }

    /// <param name="Head">the hash of its last entry</param>
    /// <param name="ReferenceVersion">the version of the reference data when the case was read</param>
    private sealed record StoredCase(CaseState State, string UnitPath, byte[] Head, long ReferenceVersion);

    /// <summary>What one try has read before it decides.</summary>
    private sealed record Step(
        ITransaction Transaction,
        StoredCase Stored,
        Definition Definition,
        ReferenceData ReferenceData,
        FactLoader Loader,
        Instant Now
    )
    {
        public CaseState Before => Stored.State;
    }

    /// <summary>What one command has tried so far.</summary>
    private sealed class Attempt(Command command)
    {
        private (byte[] Head, RunResult.Done Answer)? sent;

        public Command Command { get; private set; } = command;

        /// <summary>It changes what all hosts hold in memory: the next try has the register to itself.</summary>
        public bool Alone { get; set; }

        /// <summary>Somebody else wrote first, or it was this very request.</summary>
        public bool Lost { get; private set; }

        /// <summary>The reference data as earlier steps of the same transaction have left it; null: as it is stored.</summary>
        public ReferenceData? ReferenceData { get; set; }

        /// <summary>The reference data after the rows that were sent last; null: none were sent.</summary>
        public ReferenceData? LeftBehind { get; private set; }

        /// <summary>The hash of the entry that was sent last; null: none was.</summary>
        public byte[]? Head => sent?.Head;

        /// <summary>The rows that were sent last change posts or the tree.</summary>
        public bool ChangedTree { get; private set; }

        /// <summary>A lost race is decided again only while the work item is the one that the person saw.</summary>
        public void HoldToSeenVersion(CaseState @case)
        {
            if (
                Command is CompleteWorkItem { Version: null } completion
                && @case.WorkItems.GetValueOrDefault(completion.WorkItem) is { } item
            )
                Command = completion with { Version = item.Version };
        }

        /// <summary>The rows are about to be sent. The connection may go before the database says that it has them.</summary>
        public void Remember(StepRows rows, RunResult.Done answer, ReferenceData current)
        {
            sent = (rows.Head, answer);
            ChangedTree = rows.Tree is not null;
            LeftBehind = rows.Tree is { } tree ? current with { Directory = tree } : current;
        }

        /// <summary>The answer of the last try, where its rows did arrive.</summary>
        public async Task<RunResult.Done?> WrittenAnswerAsync(ITransaction transaction, CaseId id) =>
            sent is var (head, answer) && await WasWrittenAsync(transaction, id, answer.Entry, head) ? answer : null;

        /// <summary>Nothing of the last try was written.</summary>
        public void Forget() => (sent, Lost) = (null, true);
    }
}
