using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>The answer to a command, and the rows that store its effects.</summary>
/// <param name="Rows">null: the command is refused, or changes nothing</param>
/// <param name="ReferenceData">the reference data after those rows are written</param>
internal sealed record PlannedStep(RunResult Result, StepRows? Rows = null, ReferenceData? ReferenceData = null);

/// <summary>Reads a case, lets the engine decide one command, and collects the rows. It writes nothing.</summary>
internal sealed class StepPlanner(
    EntryRows entryRows,
    OpeningPlanner openings,
    ReferenceDataCache referenceData,
    SettingStore settings,
    CaseClock clock
)
{
    private readonly JoinedCaseRows joined = new(entryRows, settings);

    /// <param name="uncommittedData">the reference data as earlier steps of the transaction have left it; null: as it is stored</param>
    public async Task<PlannedStep> PlanAsync(
        ITransaction transaction,
        CaseId id,
        Command command,
        int position,
        RetryState retryState,
        ReferenceData? uncommittedData,
        Idempotency? idempotency
    )
    {
        if (await ReadCaseAsync(transaction, id) is not { } stored)
            return new(new RunResult.NotFound());

        var now = clock.Now;
        var current = uncommittedData ?? await referenceData.GetAsync(stored.ReferenceVersion, transaction.ReadAsync);
        var definition = EngineCalls.DefinitionFor(command, stored.State, current.Definitions);
        var loader = new FactLoader(transaction.ReadAsync, now) { Case = id };
        var step = new Step(transaction, stored, definition, current, loader, now);
        try
        {
            var (result, rows) = await DecideAsync(
                step,
                retryState.PinVersion(command, stored.State, position),
                retryState,
                idempotency
            );
            return new(result, rows, rows?.Tree is { } tree ? current with { Directory = tree } : current);
        }
        catch (InvalidOperationException inconsistency)
        {
            // the engine throws when the case and its facts do not fit, as after a write between the two reads
            if (await HasChangedAsync(transaction, stored.State))
                throw new LostRaceException(inconsistency);
            throw;
        }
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

        // a closed case has no stored state, so it is rebuilt from its entries
        var replayed = await StoredCases.RebuildClosedAsync(transaction.ReadAsync, id, ended.Entries);
        return new(replayed, ended.UnitPath, ended.Head, ended.ReferenceVersion);
    }

    private async Task<(RunResult Result, StepRows? Rows)> DecideAsync(
        Step step,
        Command command,
        RetryState retryState,
        Idempotency? idempotency
    )
    {
        var (transaction, stored, definition, current, loader, now) = step;
        var decision = await EngineCalls.DecideAsync(
            step.Before,
            definition,
            current.Facts(),
            command,
            current,
            loader
        );
        if (decision is Refused refused)
        {
            if (await HasChangedAsync(transaction, step.Before))
                throw new LostRaceException();
            return (new RunResult.Refused(refused.Refusal) { Barred = refused.Barred }, null);
        }

        var accepted = (Accepted)decision;
        if (accepted.Events.IsEmpty)
            return (new RunResult.Done(step.Before, accepted.Answer, step.Before.Version) { Wrote = false }, null);
        var meetings = FollowVotes.After(step.Before, accepted, definition, command.By);
        if (!retryState.IsExclusive && (MustBeExclusive(accepted) || !meetings.IsEmpty))
        {
            retryState.IsExclusive = true;
            throw new LostRaceException();
        }

        var identities = StepRows.Identities(accepted, definition, settings.SubjectKey);
        if (await FindDuplicateAsync(step, identities) is { } duplicate)
            return (duplicate, null);

        if (await FindSuccessorAsync(transaction.ReadAsync, step.Before, accepted.State, definition) is { } successor)
            return (successor, null);

        var rows = await entryRows.BuildCallsAsync(
            step.Before,
            accepted,
            command,
            definition,
            current,
            loader,
            stored.UnitPath,
            stored.Head,
            idempotency
        );
        if (await OpenOthersAsync(transaction, accepted, rows) is { } refusal)
            return (new RunResult.Refused(refusal), null);
        await HandOverPapersAsync(step, accepted, command.By, rows);
        var answeredLater = await joined.AnswerJoinedAsync(
            transaction,
            accepted,
            definition,
            command.By,
            current,
            now,
            rows
        );
        if (!accepted.State.IsClosed)
            foreach (var identity in identities)
                rows.Add(
                    StepStatements.EnsureOpenSubject.With(
                        step.Before.Procedure,
                        Concealed.SubjectKey(step.Before.Procedure, identity.Key),
                        step.Before.Id
                    )
                );
        var done = new RunResult.Done(accepted.State, accepted.Answer, accepted.State.Version)
        {
            Joined = answeredLater,
            Meetings = meetings,
        };
        return (done, rows);
    }

    /// <summary>Checks for effects beyond the step's own case that only this planner writes.</summary>
    public static bool HasEffectsBeyondCase(Accepted accepted) =>
        MustBeExclusive(accepted) || accepted.Events.OfKind<PapersHandedOver>().Any();

    /// <summary>Checks whether the step changes the tree or takes the number of a new case.</summary>
    private static bool MustBeExclusive(Accepted accepted) =>
        EffectRows.ChangesTree(accepted.Events) || accepted.Events.OfKind<OtherOpened>().Any();

    /// <summary>The refusal when another open case has the same value in a field that identifies its subject.</summary>
    private static async Task<RunResult.Refused?> FindDuplicateAsync(
        Step step,
        ImmutableArray<(string Field, byte[] Key)> identities
    )
    {
        foreach (var (field, key) in identities)
        {
            var found = await step.Transaction.ListAsync(
                StepStatements.BuildReadOpenSubjectCall(step.Before.Procedure, key),
                row => row.Case(0)
            );
            if (found is not [.., var other] || other == step.Before.Id)
                continue;
            return step.Definition.Class.IsNeedToKnow()
                ? new(Refusal.ForField(field, Refusal.SpeakFirst.Code, Refusal.SpeakFirst.Sentence))
                : new(
                    Refusal.ForField(field, OpeningPlanner.AlreadyOpen.Code, OpeningPlanner.AlreadyOpen.Sentence),
                    other
                );
        }
        return null;
    }

    /// <summary>The refusal when a closed case would open again beside a later one about the same subject.</summary>
    public async Task<RunResult.Refused?> FindSuccessorAsync(
        Func<Query[], Task> read,
        CaseState before,
        CaseState after,
        Definition definition
    )
    {
        if (!before.IsClosed || after.IsClosed || !definition.Start.Single || after.Occasion is not null)
            return null;
        var key = SubjectKeys.Create(after.Subject, settings.SubjectKey);
        var open = await read.ListAsync(StepStatements.BuildReadOpenSubjectCall(after.Procedure, key), row =>
            row.Case(0)
        );
        if (open is not [var other, ..])
            return null;
        if (definition.Class.IsNeedToKnow())
            return new(Refusal.SpeakFirst);
        return new(
            after.Subject.Kind == Subject.OrganisationKind
                ? OpeningPlanner.AlreadyOpenForOrganisation
                : OpeningPlanner.AlreadyOpen,
            other
        );
    }

    /// <summary>Adds the rows of the cases that the step opens, or says why one of them cannot be opened.</summary>
    private async Task<Refusal?> OpenOthersAsync(ITransaction transaction, Accepted accepted, StepRows rows)
    {
        foreach (var other in accepted.Events.OfKind<OtherOpened>().ToArray())
        {
            var opening = new OpenCase(CaseIds.New(), other.Organisation, other.Subject, other.Data)
            {
                By = Actor.Clock,
            };
            var (opened, openingRows) = await openings.PlanAsync(
                transaction.ReadAsync,
                OpeningPlanner.NumberTakerFor(transaction),
                other.Procedure,
                opening,
                null
            );
            // a case that is already open just continues; a procedure that is off or retired opens nothing
            if (opened is RunResult.Refused { Refusal: var refusal } && refusal.Code != OpeningPlanner.AlreadyOpen.Code)
                return refusal;
            rows.AddRange(openingRows?.Calls ?? []);
        }
        return null;
    }

    private async Task HandOverPapersAsync(Step step, Accepted accepted, Actor by, StepRows rows)
    {
        foreach (var handOver in accepted.Events.OfKind<PapersHandedOver>())
        {
            var takeOver = TakeOverPapers.Create(accepted.State, handOver, by);
            rows.AddRange(
                await joined.BuildTakeOverCallsAsync(step.Transaction, handOver, takeOver, step.ReferenceData, step.Now)
            );
        }
    }

    /// <summary>Checks whether somebody has written in the case since it was read. Its facts may then be newer than its state.</summary>
    private static async Task<bool> HasChangedAsync(ITransaction transaction, CaseState before) =>
        await transaction.OneAsync(StepStatements.ReadHash.With(before.Id, before.Version + 1), _ => true);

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
}
