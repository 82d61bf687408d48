using System.Text;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Storage.Papers;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>All rows of one accepted command, in writing order. The event comes first, because its key decides races.</summary>
internal sealed class StepRows(DataCipher cipher)
{
    private readonly List<Call> calls = new(24);

    public IReadOnlyList<Call> Calls => calls;

    /// <summary>The hash that this entry adds to the chain. After a lost connection it shows whether the entry was written.</summary>
    public byte[] Head { get; private set; } = EventChain.Start;

    /// <summary>The tree after the step, if the step changes it.</summary>
    public OrganisationDirectory? Tree { get; set; }

    public void Add(Call call) => calls.Add(call);

    public void AddRange(IEnumerable<Call> added) => calls.AddRange(added);

    public void AddEntry(CaseId @case, CaseEntry entry, byte[] previous, bool isSecret = false)
    {
        var payload = CaseJson.WriteToSharedBuffer(entry.Events);
        if (isSecret && cipher.IsOn)
            payload = EventChain.Salted(payload);
        var digest = EventChain.DigestOf(payload);
        Head = EventChain.HashOf(@case, entry, EventChain.Format, digest, previous);
        calls.Add(
            StepStatements.InsertEvent.With(
                @case,
                entry.Number,
                entry.At,
                entry.Person,
                entry.PersonName,
                entry.Role,
                entry.Organisation,
                entry.On,
                EventChain.Format,
                digest,
                Head,
                cipher.Encrypt(Packed.Pack(payload))
            )
        );
    }

    public void AddCase(CaseState? before, CaseState after, string unitPath, bool moved)
    {
        var state =
            after.IsClosed || after.Version == 1 ? null : cipher.Encrypt(Packed.Pack(CaseJson.WriteUtf8(after)));
        var digest = after.IsClosed ? Hashes.Compute(CaseJson.WriteUtf8(after)) : null;
        var faults = after.Faults.Count();
        var isRestricted = after.Class.IsNeedToKnow();
        if (before is null)
        {
            calls.Add(
                StepStatements.InsertCase.With(
                    after.Id,
                    after.Number,
                    after.Procedure,
                    after.DefinitionVersion,
                    after.Organisation,
                    unitPath,
                    after.Subject.Kind,
                    StoredSubject(after),
                    cipher.EncryptIf(isRestricted, after.Name),
                    cipher.EncryptIf(isRestricted, IndexedText.TitleOf(after)),
                    after.Class,
                    after.Status,
                    after.Outcome,
                    after.OpenedAt,
                    after.ClosedAt,
                    after.Version,
                    faults,
                    Head,
                    state,
                    digest,
                    after.Occasion?.Period?.Id,
                    after.Parent?.Case,
                    after.Parent?.Row
                )
            );
        }
        else if (
            !moved
            && before.Status == after.Status
            && before.Name == after.Name
            && before.Faults.Count() == faults
            && before.DefinitionVersion == after.DefinitionVersion
            && before.Class == after.Class
        )
        {
            calls.Add(StepStatements.UpdateState.With(after.Id, after.Version, Head, state, digest));
        }
        else
        {
            calls.Add(
                StepStatements.UpdateCase.With(
                    after.Id,
                    after.Version,
                    Head,
                    state,
                    after.Organisation,
                    unitPath,
                    cipher.EncryptIf(isRestricted, after.Name),
                    cipher.EncryptIf(isRestricted, IndexedText.TitleOf(after)),
                    after.Status,
                    after.Outcome,
                    after.ClosedAt,
                    faults,
                    after.DefinitionVersion,
                    digest,
                    after.Class
                )
            );
        }
    }

    public void AddProjected(CaseState after, CaseEntry entry, ProjectedRows rows, Instant realNow)
    {
        AddWorkItems(after, entry, rows);
        AddDeadlines(after, entry, rows);
        AddEmails(after, entry, rows, realNow);
        AddPapers(after, entry, rows);
        calls.AddRange(WaitingCorrectionStore.BuildCalls(after.Id, entry));
        if (WaitingQuestionStore.BuildCall(after.Id, entry) is { } question)
            calls.Add(question);
        calls.AddRange(WebhookOutbox.BuildCallsForEntry(after.Id, entry, rows.TakenBack, realNow));
        AddMeetings(after, entry, rows);
        foreach (var code in rows.LapsedPapers)
            calls.Add(StepStatements.LapsePapers.With(after.Id, code));
    }

    private void AddWorkItems(CaseState after, CaseEntry entry, ProjectedRows rows)
    {
        foreach (var item in rows.WorkItems)
            calls.Add(
                UpsertFor(entry, StepStatements.PutWorkItem)
                    .With(
                        item.CaseId,
                        item.Item,
                        item.Step,
                        item.Class,
                        item.State,
                        item.Version,
                        item.ClaimedBy,
                        item.Returned,
                        item.OpenedAt,
                        item.DoneAt,
                        item.DoneBy,
                        item.Outcome,
                        item.Due,
                        item.Statutory,
                        item.UnitPath,
                        item.SheetGroup,
                        item.Part
                    )
            );
        foreach (var assignee in rows.Assignees)
            calls.Add(
                UpsertFor(entry, StepStatements.PutAssignee)
                    .With(
                        assignee.CaseId,
                        assignee.Item,
                        assignee.Person,
                        assignee.Role,
                        assignee.Organisation,
                        assignee.How,
                        assignee.Box,
                        assignee.Returned
                    )
            );
        calls.AddRange(CaseAccessStatements.BuildCalls(after, rows, cipher));
        // the work comes back with its drafts when a closing in bulk or a migration is undone, or a voided part is done again
        var keepsDrafts = entry.Events is [ClosedInBulk or CaseMigrated, ..] || entry.Events.OfKind<PartVoided>().Any();
        foreach (var item in rows.WorkItems)
            if (item.State != WorkItemRow.Open && !keepsDrafts)
                calls.Add(StepStatements.DropDrafts.With(item.CaseId, item.Item));
    }

    private void AddDeadlines(CaseState after, CaseEntry entry, ProjectedRows rows)
    {
        foreach (var ended in rows.EndedDeadlines)
            calls.Add(StepStatements.EndDeadline.With(after.Id, ended));
        foreach (var deadline in rows.Deadlines)
            calls.Add(
                UpsertFor(entry, StepStatements.PutDeadline)
                    .With(
                        deadline.CaseId,
                        deadline.Deadline,
                        deadline.Of,
                        deadline.IsSpan,
                        deadline.IsWait,
                        deadline.WorkItem,
                        deadline.Statutory,
                        deadline.Start,
                        deadline.Due,
                        deadline.Passed,
                        deadline.Resting,
                        deadline.NextAt,
                        deadline.UnitPath,
                        deadline.Class,
                        deadline.IsReminder,
                        deadline.WorkingDays,
                        deadline.ExtendedBy,
                        deadline.ExcusedUntil
                    )
            );
    }

    private void AddEmails(CaseState after, CaseEntry entry, ProjectedRows rows, Instant realNow)
    {
        if (rows.TakenBack is { } first)
            calls.Add(StepStatements.OutdateMails.With(after.Id, first, entry.Number));
        foreach (var moved in rows.Moved)
            calls.Add(
                StepStatements.OutdateReminders.With(
                    after.Id,
                    ReminderKey.PatternForDeadline(after.Id, moved.Id, moved.Due)
                )
            );
        foreach (var mail in rows.Mails)
            calls.Add(
                StepStatements.QueueMail.With(
                    mail.Key,
                    mail.Kind,
                    mail.CaseId,
                    mail.Class,
                    mail.Person,
                    mail.Name,
                    entry.Number,
                    entry.At,
                    realNow
                )
            );
    }

    private void AddPapers(CaseState after, CaseEntry entry, ProjectedRows rows)
    {
        // only the person who typed a held number gets it; for everybody else it counts as used
        var held = entry
            .Events.OfKind<PaperIssued>()
            .Where(issued => issued.Held)
            .Select(issued => issued.Paper.Number);
        foreach (var paper in rows.Papers)
        {
            if (held.Contains(paper.Number))
                calls.Add(StepStatements.EndHold.With(paper.Issuer, paper.Series, paper.Book, paper.Serial));
            var again = rows.PapersEnteredAgain.FirstOrDefault(issued =>
                issued.Paper.Matches(paper.Code, paper.Number, paper.PaperDate)
            );
            calls.Add(again?.Replaces is { } lapsed ? BuildReplacePaperCall(lapsed, paper) : BuildAddPaperCall(paper));
        }
        if (!entry.Events.OfKind<PaperIssued>().IsEmpty)
            calls.Add(FrozenPaperStore.BuildEnqueueCall(after.Id, entry.Number));
    }

    private void AddMeetings(CaseState after, CaseEntry entry, ProjectedRows rows)
    {
        foreach (var corrected in entry.Events.OfKind<StepCorrected>())
            calls.Add(StepStatements.DropMeeting.With(after.Id, corrected.Entry));
        foreach (var meeting in rows.Meetings)
            calls.Add(
                StepStatements.PutMeeting.With(
                    meeting.Organisation,
                    meeting.Body,
                    meeting.Day,
                    meeting.CaseId,
                    meeting.Entry,
                    meeting.Class,
                    cipher.EncryptIf(meeting.Class.IsNeedToKnow(), meeting.Sheet)
                )
            );
        if (rows.VoidMeetingsFrom is { } firstVoided)
            calls.Add(StepStatements.DropMeetings.With(after.Id, firstVoided));
    }

    /// <summary>A new case has no rows yet, so its first entry uses a plain insert.</summary>
    private static Statement UpsertFor(CaseEntry entry, Statement upsert) =>
        entry.Number == 1 ? upsert.ForNew() : upsert;

    private static Call BuildAddPaperCall(PaperRow paper) =>
        StepStatements.InsertPaper.With(
            paper.Issuer,
            paper.Series,
            paper.Book,
            paper.Number,
            paper.Serial,
            paper.CaseId,
            paper.Code,
            paper.Step,
            paper.PaperDate,
            paper.Lapsed
        );

    private static Call BuildReplacePaperCall(IssuedPaper lapsed, PaperRow paper) =>
        StepStatements.ReplacePaper.With(
            paper.CaseId,
            lapsed.Code,
            lapsed.Number,
            lapsed.Date,
            paper.Series,
            paper.Book,
            paper.Number,
            paper.Serial,
            paper.PaperDate
        );

    /// <param name="isNamesake">the case opens although somebody of the same name and birthday has an open case</param>
    public void AddSubject(CaseState? before, CaseState after, byte[]? subjectKey, bool isNamesake)
    {
        var storedKey = subjectKey is null ? null : Concealed.SubjectKey(after.Procedure, subjectKey).For(cipher);
        if (before is null && storedKey is not null)
            calls.Add(
                (isNamesake ? StepStatements.OpenNamesake : StepStatements.OpenSubject).With(
                    after.Procedure,
                    storedKey,
                    after.Id
                )
            );
        // a closed case opens again
        if (before?.IsClosed == true && !after.IsClosed && storedKey is not null)
            calls.Add(StepStatements.EnsureOpenSubject.With(after.Procedure, storedKey, after.Id));
        if (after.IsClosed && before?.IsClosed != true)
            calls.Add(StepStatements.CloseSubject.With(after.Id));
        if (after.Outcome == CaseEnds.Discarded)
            calls.Add(StepStatements.DropOpening.With(after.Id));
        if (before is null)
            return;
        if (StoredSubject(before) != StoredSubject(after))
            calls.Add(StepStatements.SetSubjectPerson.With(after.Id, StoredSubject(after)));
        calls.AddRange(CaseAccessStatements.BuildClassChangeCalls(before, after, cipher));
    }

    private PersonId? StoredSubject(CaseState @case) =>
        @case.Subject.Person is { } person && @case.Class.IsNeedToKnow()
            ? cipher.AliasOf(person)
            : @case.Subject.Person;

    /// <summary>Adds the register rows that the entry's effects produce for one person, on top of the history that was read.</summary>
    public void AddRegister(
        CaseState after,
        CaseEntry entry,
        PersonId person,
        IEnumerable<MemberEffect> effects,
        List<MemberRow> history,
        OrganisationDirectory directory,
        Instant now
    )
    {
        var cause = MemberRow.CauseOf(after.Id, entry.Number);
        MemberRow[] earlierRows = [.. history];
        var added = new List<MemberRow>();
        foreach (var effect in effects)
        {
            // The register does not know this person. The engine treated them as a sympathiser of the cell, so the register does too.
            if (history.Count == 0)
                Append(
                    new MemberRow(
                        new MemberRecord(
                            person,
                            after.Subject.Name,
                            null,
                            "",
                            "",
                            MemberStates.Sympathiser,
                            after.Organisation
                        ),
                        effect.From,
                        null,
                        now,
                        cause
                    )
                );
            foreach (var row in MemberHistory.BuildEffectRows(history, effect, now, cause))
                Append(row);
        }
        calls.AddRange(RegisterRows.BuildCalls(earlierRows, added, directory, now));
        calls.AddRange(
            VoteBaseStore.BuildAddCalls(VoteBaseChange.ListForMember(earlierRows, added, directory, now), now)
        );

        void Append(MemberRow row)
        {
            history.Add(row);
            added.Add(row);
        }
    }

    /// <summary>What people type when somebody has no number. These values identify nobody.</summary>
    private static readonly string[] Placeholders =
    [
        "",
        "KHÔNG",
        "KHÔNGCÓ",
        "KHÔNGCÓSỐ",
        "CHƯA",
        "CHƯACÓ",
        "CHƯACẤP",
        "KHÔNGRÕ",
        "NONE",
        "NA",
    ];

    /// <summary>
    /// Returns the values in the completed forms that identify a person, hashed like the subject. Each value may have one open case.
    /// </summary>
    public static ImmutableArray<(string Field, byte[] Key)> Identities(
        Accepted accepted,
        Definition definition,
        byte[] key
    ) =>
        [
            .. from done in FormsOf(accepted)
            where
                definition.Nodes.GetValueOrDefault(done.Step) is HumanStep
                && done.Data.ValueKind == JsonValueKind.Object
            from field in definition.Step(done.Step).Fields
            where
                field.Identity
                && done.Data.TryGetProperty(field.Id, out var value)
                && value.ValueKind == JsonValueKind.String
                && value.GetString()!.Trim().Length > 0
            let number = string.Concat(done.Data.GetProperty(field.Id).GetString()!.Where(char.IsLetterOrDigit))
                .ToUpperInvariant()
            where !Placeholders.Contains(number)
            select (field.Id, Hashes.Keyed(key, Encoding.UTF8.GetBytes($"{done.Step}.{field.Id}|{number}"))),
        ];

    private static IEnumerable<(string Step, JsonElement Data)> FormsOf(Accepted accepted)
    {
        foreach (var @event in accepted.Events)
            if (@event is WorkItemCompleted done)
                yield return (done.Step, done.Data);
            else if (@event is StepCorrected corrected)
                yield return (corrected.Step, corrected.Data);
            else if (@event is ClosingUndone)
                foreach (var (step, visit) in accepted.State.Visits)
                    yield return (step, visit.Data);
    }
}
