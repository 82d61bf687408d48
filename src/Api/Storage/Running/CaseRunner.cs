using System.Diagnostics;
using System.Text.Json;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>
/// One step, end to end: reads the case, lets the engine decide, writes everything that follows in one commit. A lost race is decided again from the
/// new state; a lost connection is tried again; nobody is answered before the commit.
/// </summary>
public sealed partial class CaseRunner(
    IDatabase database,
    ReferenceDataCache register,
    SettingStore settings,
    CaseClock clock
)
{
    private const int MostTries = 12;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private static readonly Answer NothingToDo = new(null, null);

    /// <summary>Gives a command to a case.</summary>
    public async Task<RunResult> HandleAsync(
        CaseId @case,
        Command command,
        Idempotency? idempotency = null,
        CancellationToken cancel = default
    )
    {
        var attempt = new Attempt(command);
        var result = await PersistAsync(
            () =>
                database.RunAsync(
                    session =>
                        OnceAsync(session, attempt.Lost, idempotency, () =>
                            StepAsync(session, @case, attempt, idempotency)
                        ),
                    attempt.Alone,
                    cancel
                ),
            cancel,
            lost: attempt.Forget
        );
        if (attempt.Alone && TreeChanged is { } follow)
            await follow();
        await ToldAsync([result], cancel);
        return result;
    }

    /// <summary>The restricted cases because of which somebody was refused hear of it.</summary>
    public async Task TellOfAttemptAsync(PersonId person, CancellationToken cancel = default)
    {
        var open = new List<CaseId>();
        await database.ReadAsync(
            cancel,
            new Query(StepStatements.ReadRestricted.With(person), row => open.Add(row.Case(0)))
        );
        foreach (var @case in open)
            await HandleAsync(@case, new AttemptBarred { By = Actor.Clock }, cancel: cancel);
    }

    /// <summary>A step gave or ended posts, or changed the tree: open work follows, as after a change by hand.</summary>
    internal Func<Task>? TreeChanged { get; init; }

    /// <summary>
    /// Answers a request that came before with the same answer. Almost none does, so nobody asks beforehand: its key lets nothing be written twice, and the
    /// answer is looked for after that, or when there was nothing to write.
    /// </summary>
    private static async Task<RunResult> OnceAsync(
        ITransaction session,
        bool lost,
        Idempotency? idempotency,
        Func<Task<RunResult>> step
    )
    {
        if (idempotency is null)
            return await step();
        if (lost && await RepeatedAsync(session, idempotency) is { } before)
            return before;
        return await step() is var result && result is RunResult.Done { Wrote: true }
            ? result
            : await RepeatedAsync(session, idempotency) ?? result;
    }

    private static async Task<RunResult?> RepeatedAsync(ITransaction session, Idempotency idempotency)
    {
        Answered? answered = null;
        await session.ReadAsync(
            new Query(StepStatements.ReadIdempotency.With(idempotency.Request), row => answered = Answered.Read(row))
        );
        if (answered is null)
            return null;
        if (!answered.Body.AsSpan().SequenceEqual(idempotency.Body))
            return new RunResult.Refused(Idempotency.KeyReused);
        return await StateAsync(session.ReadAsync, answered.Case) is { } @case
            ? new RunResult.Done(@case, answered.Answer, answered.Entry, Repeated: true)
            : new RunResult.NotFound();
    }

    private async Task<StepRows> RowsAsync(
        CaseState? before,
        Accepted accepted,
        Command command,
        Definition definition,
        ReferenceData current,
        FactLoader loader,
        Instant now,
        string unitPath,
        byte[] head,
        Idempotency? idempotency,
        byte[]? subjectKey = null,
        bool another = false,
        byte[]? occasionKey = null
    )
    {
        var after = accepted.State;
        var on = accepted.Events.Only<WorkItemCompleted>().LastOrDefault()?.On ?? now.Day;
        var entry = new CaseEntry(
            after.Version,
            now,
            command.By.Person,
            command.By.Name,
            command.By.Role,
            command.By.Organisation,
            on,
            accepted.Events
        );
        var moved = before is null || before.Organisation != after.Organisation;
        var path = moved ? PathOf(current.Directory, after.Organisation, now.Day) : unitPath;
        var rows = new StepRows(database.Cipher);
        rows.AddEntry(after.Id, entry, head, isSecret: after.Class.IsNeedToKnow());
        rows.AddCase(before, after, path, moved);
        rows.AddProjected(after, entry, Projection.Of(before, after, entry, definition, path, moved), clock.Real);
        rows.AddSubject(
            before,
            after,
            before?.IsClosed == true && !after.IsClosed && definition.Start.Single && after.Occasion is null
                ? StepRows.SubjectKey(after.Subject, settings.SubjectKey)
                : subjectKey,
            another
        );
        if (occasionKey is not null)
            rows.Add(
                StepStatements.InsertOpening.With(after.Procedure, occasionKey, after.Id, after.Occasion?.Period?.Id)
            );
        foreach (var undone in entry.Events.Only<RegisterUndone>())
        foreach (var call in await UndoRows.OfAsync(undone, after.Id, entry.Number, current.Directory, loader, now))
            rows.Add(call);
        if (entry.Events.Any(@event => @event is RegisterChanged))
            await EffectRows.AddAsync(rows, after, entry, current.Directory, loader, now);
        foreach (
            var call in SubCaseCalls
                .OfSubCase(before, after, path, moved, current.Directory, now.Day)
                .Concat(SubCaseCalls.OfCampaigns(before, after, entry, definition, current, now.Day))
        )
            rows.Add(call);
        foreach (var file in loader.Files)
            rows.Add(
                StepStatements.LinkFile.With(
                    file,
                    after.Id,
                    StepOf(command, before),
                    Projection.ClassOf(StepOf(command, before) ?? "", after.Class, definition)
                )
            );
        if (idempotency is not null)
            rows.Add(
                StepStatements.InsertIdempotency.With(
                    idempotency.Request,
                    database.Cipher.Encrypt(idempotency.Body),
                    after.Id,
                    after.Version,
                    JsonSerializer.Serialize(accepted.Answer, CaseJson.Options),
                    clock.Real
                )
            );
        return rows;
    }

    private static string PathOf(OrganisationDirectory directory, OrganisationId organisation, DateOnly today) =>
        directory.Find(organisation) is null ? "/" : directory.PathAt(organisation, today);

    private static string? StepOf(Command command, CaseState? before) =>
        command switch
        {
            CompleteWorkItem done => before?.WorkItems.GetValueOrDefault(done.WorkItem)?.Step,
            AddScans scans => scans.Line.Step,
            CorrectStep correct => correct.Step,
            _ => null,
        };

    private static async Task<CaseState?> StateAsync(Func<Query[], Task> read, CaseId id) =>
        (await StoredCases.ReadAsync(read, [id])).GetValueOrDefault(id);

    /// <summary>
    /// The case and the facts are read one after the other: whoever wrote between them made them two moments, which may not fit together (the number of
    /// this very paper is taken, by the twin of this very request). What came of them is no answer; it is decided again.
    /// </summary>
    private static async Task<bool> HasMovedAsync(ITransaction session, CaseState before)
    {
        var moved = false;
        await session.ReadAsync(
            new Query(StepStatements.ReadHash.With(before.Id, before.Version + 1), _ => moved = true)
        );
        return moved;
    }

    internal static async Task<bool> WasWrittenAsync(ITransaction session, CaseId id, int number, byte[] head)
    {
        var written = false;
        await session.ReadAsync(
            new Query(StepStatements.ReadHash.With(id, number), row =>
                written = row.Bytes(0).AsSpan().SequenceEqual(head)
            )
        );
        return written;
    }

    /// <param name="lost">told of a lost race: then another's entry stands there, even one that looks the same (two clicks within a millisecond)</param>
    private async Task<T> PersistAsync<T>(Func<Task<T>> step, CancellationToken cancel, Action? lost = null)
    {
        var started = Stopwatch.GetTimestamp();
        for (var tries = 1; ; tries++)
        {
            try
            {
                var result = await step();
                if (result is not (RunResult.Refused or RunResult.NotFound))
                    Measures.Step(started);
                return result;
            }
            catch (LostRaceException) when (tries < MostTries)
            {
                lost?.Invoke();
                await Task.Delay(Random.Shared.Next(1, 3 + tries * 4), cancel);
            }
            catch (Exception passing) when (database.IsPassing(passing) && Stopwatch.GetElapsedTime(started) < Patience)
            {
                await Task.Delay(Random.Shared.Next(50, 150 * Math.Min(tries, 5)), cancel);
            }
        }
    }

    private sealed record Answered(byte[] Body, CaseId Case, int Entry, Answer Answer)
    {
        public static Answered Read(Row row) =>
            new(
                row.DecryptedBytes(0),
                row.Case(1),
                row.Int(2),
                JsonSerializer.Deserialize<Answer>(row.Text(3), CaseJson.Options)!
            );
    }
}
