using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Turns a decision into all the rows of its entry.</summary>
internal sealed class EntryRows(IDatabase database, SettingStore settings, CaseClock clock)
{
    public async Task<StepRows> BuildCallsAsync(
        CaseState? before,
        Accepted accepted,
        Command command,
        Definition definition,
        ReferenceData current,
        FactLoader loader,
        string unitPath,
        byte[] head,
        Idempotency? idempotency,
        byte[]? subjectKey = null,
        bool isNamesake = false,
        byte[]? occasionKey = null
    )
    {
        var now = loader.Now;
        var after = accepted.State;
        var eventDate = accepted.Events.OfKind<WorkItemCompleted>().LastOrDefault()?.On ?? now.Day;
        var entry = new CaseEntry(
            after.Version,
            now,
            command.By.Person,
            command.By.Name,
            command.By.Role,
            command.By.Organisation,
            eventDate,
            accepted.Events
        );
        var moved = before is null || before.Organisation != after.Organisation;
        var path = moved ? PathOf(current.Directory, after.Organisation, now.Day) : unitPath;
        var rows = new StepRows(database.Cipher);
        rows.AddEntry(after.Id, entry, head, isSecret: after.Class.IsNeedToKnow());
        rows.AddCase(before, after, path, moved);
        rows.AddProjected(after, entry, Projection.Compute(before, after, entry, definition, path, moved), clock.Real);
        if (before is not null)
            rows.AddRange(LeftDrafts.BuildSheetMoveCalls(before, entry));
        if (before?.Parts is not null)
            rows.AddRange(await InterruptedDrafts.BuildCallsAsync(before, after, entry, loader));
        // Where a procedure is switched off, a running case sends emails only about actions of people.
        var isByClock = before is not null && command.By.Person is null;
        var isSilent = isByClock && !current.InUse.IsInUse(after.Procedure, after.Organisation, now.Day);
        if (isSilent)
            rows.Add(StepStatements.OutdateRemindersAndNotices.With(after.Id, entry.Number));
        foreach (var task in before is null ? [] : MovedTask.List(entry, before, after))
        {
            rows.AddRange(LeftDrafts.BuildCalls(task, after, definition, now.Day));
            if (!isSilent)
                rows.AddRange(
                    MovedWorkStore.BuildRecordCalls(after.Id, task.After.Id, entry, task.GainedBy, task.LostBy)
                );
        }
        rows.AddSubject(
            before,
            after,
            before?.IsClosed == true && !after.IsClosed && definition.Start.Single && after.Occasion is null
                ? SubjectKeys.Create(after.Subject, settings.SubjectKey)
                : subjectKey,
            isNamesake
        );
        // reserve the corrected name, so that nobody opens a second case under it
        if (HasCorrectedDetails(entry) && !after.IsClosed && definition.Start.Single && after.Occasion is null)
        {
            var key = Concealed.SubjectKey(after.Procedure, SubjectKeys.Create(after.Subject, settings.SubjectKey));
            rows.Add(StepStatements.EnsureOpenSubject.With(after.Procedure, key, after.Id));
        }
        if (occasionKey is not null)
            rows.Add(
                StepStatements.InsertOpening.With(after.Procedure, occasionKey, after.Id, after.Occasion?.Period?.Id)
            );
        foreach (var undone in entry.Events.OfKind<RegisterUndone>())
            rows.AddRange(
                await UndoRows.BuildCallsAsync(undone, after.Id, entry.Number, current.Directory, loader, now)
            );
        if (entry.Events.Any(@event => @event is RegisterChanged))
            await EffectRows.AddAsync(rows, after, entry, current.Directory, loader, now);
        rows.AddRange(
            SubCaseCalls
                .CallsForSubCase(before, accepted, path, moved, current.Directory, now.Day)
                .Concat(SubCaseCalls.CallsForCampaigns(before, after, entry, definition, current, now.Day))
        );
        foreach (var file in loader.Files)
            rows.Add(
                StepStatements.LinkFile.With(
                    file,
                    after.Id,
                    StepOf(command, before),
                    Projection.ClassOf(StepOf(command, before) ?? "", after.Class, definition)
                )
            );
        if (SearchQueue.MayChangeRows(before, after, definition))
            rows.Add(StepStatements.QueueForSearch.With(after.Id));
        if (ReportIndexer.MayChangeRow(before, after))
            rows.Add(StepStatements.QueueForReports.With(after.Id));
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

    private static bool HasCorrectedDetails(CaseEntry entry) =>
        entry.Events.OfKind<RegisterChanged>().Any(change => change.Effects.OfType<DetailsCorrected>().Any());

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
}
