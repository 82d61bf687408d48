using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>A finished step as it can be corrected: the form of its last part, with all corrections so far.</summary>
/// <param name="Entry">the entry that finished it</param>
public sealed record SentForm(CaseEntry Entry, WorkItemCompleted Done, JsonElement Data)
{
    /// <summary>The entry of the person who typed the form, if a second person has confirmed it.</summary>
    public CaseEntry? Entered { get; init; }
}

/// <summary>Who may correct what was sent at a step. The engine and the pages ask the same questions here.</summary>
public sealed class CorrectionRights(
    CaseState @case,
    IReadOnlyList<CaseEntry> history,
    Definition definition,
    OrganisationDirectory directory,
    PersonId person,
    DateOnly today
)
{
    /// <summary>The id of the rule value that says for how long the author may correct without approval.</summary>
    public const string AuthorRuleId = "correction.by-author";

    /// <summary>The code of the refusal for a step without a valid form.</summary>
    public const string CannotCorrectCode = "cannot-correct";

    /// <summary>The steps that the person may correct or propose to correct, in the order in which they were done.</summary>
    public IEnumerable<string> Correctable =>
        @case
            .Visits.OrderBy(visit => visit.Value.Number)
            .Select(visit => visit.Key)
            .Where(step => RefusalToCorrect(step) is null);

    /// <summary>The proposals that wait for an answer, each with its entry.</summary>
    public IEnumerable<(CaseEntry Entry, CorrectionProposed Proposal)> Waiting
    {
        get
        {
            var waiting = new Dictionary<string, (CaseEntry, CorrectionProposed)>();
            foreach (var entry in history)
            foreach (var @event in entry.Events)
                if (@event is CorrectionProposed proposed)
                    waiting[proposed.Correction.Step] = (entry, proposed);
                else if (AnsweredStep(@event) is { } step)
                    waiting.Remove(step);
            return waiting.Values;
        }
    }

    /// <summary>The step whose proposal an event settles; null: it settles none.</summary>
    public static string? AnsweredStep(CaseEvent @event) =>
        @event switch
        {
            StepCorrected { IsFollowUp: false } corrected => corrected.Step,
            CorrectionDeclined declined => declined.Step,
            CaseRewound { KeepsCorrections: true } rewound => rewound.Step,
            _ => null,
        };

    /// <summary>Returns the form that was sent at a step, with its corrections; null if the step has no valid form.</summary>
    public SentForm? FindSentForm(string step)
    {
        if (@case.Visits.GetValueOrDefault(step) is not { Lapsed: false } visit)
            return null;
        var entry = history.FirstOrDefault(candidate => candidate.Number == visit.Number);
        if (entry?.Events.OfType<WorkItemCompleted>().LastOrDefault(done => done.Step == step) is not { } done)
            return null;
        var data = done.Data;
        var versions = new Stack<(int Entry, JsonElement Before)>();
        foreach (var later in history.Where(candidate => candidate.Number > entry.Number))
        foreach (var @event in later.Events)
            if (@event is StepCorrected corrected && corrected.Step == step && corrected.Entry == entry.Number)
            {
                versions.Push((later.Number, data));
                data = corrected.Data;
            }
            else if (@event is CaseRewound { KeepsCorrections: false } rewound)
            {
                while (versions.TryPeek(out var last) && last.Entry >= rewound.Entry)
                    data = versions.Pop().Before;
            }
        return new(entry, done, data) { Entered = EntryOfSheet(done, entry) };
    }

    /// <summary>Whether the person has sent the step or done it on paper, holds the post of its author, or is an officer above.</summary>
    public bool IsResponsibleFor(SentForm sent) =>
        person != @case.Subject.Person
        && (
            IsAuthor(sent)
            || sent.Done.PaperAuthor?.Person == person
            || HoldsPostOfAuthor(sent)
            || IsOfficerAbove(sent.Done.Step)
        );

    public Refusal? RefusalToCorrect(string step)
    {
        if (RefusalToAnybody(step) is { } refusal)
            return refusal;
        return IsResponsibleFor(FindSentForm(step)!)
            ? null
            : new(
                Refusal.NotAllowed.Code,
                "Chỉ người đã gửi, người giữ cùng chức danh hoặc cán bộ cấp trên mới đính chính được.",
                "Only the person who submitted it, someone in the same post or a higher-level officer can correct it."
            );
    }

    /// <summary>Returns why nobody can correct the step; null if somebody can.</summary>
    internal Refusal? RefusalToAnybody(string step)
    {
        if (
            definition.Nodes.GetValueOrDefault(step) is not HumanStep humanStep
            || FindSentForm(step) is not { } sent
            || !IsCorrectable(humanStep, sent)
        )
            return new(
                CannotCorrectCode,
                "Bước này không có nội dung đính chính được.",
                "This step has nothing that can be corrected."
            );
        if (
            @case.Outcome is CaseEnds.Discarded or ClosingReasons.OpenedByMistake
            || @case.Parent?.AnswersClosed is not null
        )
            return Refusal.CaseClosed;
        // A correction bars the undo of a closing, and that refusal would reveal the secret step to a person without
        // access.
        if (ClosingReasons.Find(@case) is not null && definition.SecretStepsIn(@case).Contains(step))
            return Refusal.CaseClosed;
        return null;
    }

    /// <summary>
    /// Returns the meeting whose roll gives the step's number of members present; null if the step records its own
    /// attendance.
    /// </summary>
    public static SittingLink? MeetingWithRollOf(CaseState @case, HumanStep step) =>
        WaitingVote.IsRestricted(@case, step) ? null : @case.Visits.GetValueOrDefault(step.Id)?.Sitting;

    /// <summary>The fields that were asked with the step's outcome, and that people type.</summary>
    public static IEnumerable<Field> FieldsOf(HumanStep step, SentForm sent) =>
        step.Fields.Where(field =>
            IsTyped(field)
            && !step.Uncorrectable.Contains(field.Id)
            && (field.Id != PaperConfirmation.Id || Value.TextAt(sent.Data, field.Id) is not null)
            && (step.OnlyOutcomeAskingFor(field) ?? sent.Done.Outcome) == sent.Done.Outcome
        );

    /// <summary>
    /// Whether people type the field. Files and rows that the system filled in cannot be corrected, but a carried list has typed columns.
    /// </summary>
    private static bool IsTyped(Field field)
    {
        var columns = CarriedRows.KeyOf(field) is null
            ? field.Fields
            : field.Fields.RemoveAll(column => column.ReadOnly);
        return field is { ReadOnly: false, Type: not FieldType.File } && columns.All(IsTyped);
    }

    public bool IsAuthor(SentForm sent) => sent.Done.By == person || sent.Entered?.Person == person;

    /// <summary>Whether the person may correct the step without approval and answer proposals.</summary>
    public bool IsOfficerAbove(string step) => IsOfficerAbove(step, person);

    /// <summary>The nearest officers who may agree to a correction of the step.</summary>
    /// <param name="concerned">the people whose records would change; they may not agree to the correction</param>
    public ImmutableArray<Recipient> OfficersAbove(string step, IReadOnlySet<PersonId> concerned) =>
        NearestOfficers(officer => !concerned.Contains(officer) && IsOfficerAbove(step, officer));

    /// <summary>The nearest officers who may reopen the case from the step.</summary>
    internal ImmutableArray<Recipient> OfficersWhoReopen(string step) =>
        NearestOfficers(officer =>
            new UndoRights(@case, history, definition, directory, officer, today).RefusalToReopen(step) is null
        );

    private ImmutableArray<Recipient> NearestOfficers(Func<PersonId, bool> qualifies)
    {
        foreach (var organisation in directory.AncestorsAt(@case.Organisation, today))
        {
            ImmutableArray<Recipient> officers =
            [
                .. directory
                    .Holders(Roles.OrganisationOfficer, organisation, today)
                    .Where(officer => qualifies(officer.Person))
                    .Select(officer => new Recipient(officer.Person, officer.Name, officer.Role)),
            ];
            if (!officers.IsEmpty)
                return officers;
        }
        return [];
    }

    /// <summary>
    /// Whether the person may issue a paper that corrects this one. The person must have issued it, or keep its issuer's books.
    /// </summary>
    public bool MayCorrect(IssuedPaper paper)
    {
        var hasIssuedIt = @case.Visits.GetValueOrDefault(paper.Step)?.By == person;
        var managesPaperRegister = directory
            .PostsOf(person, today)
            .Any(post =>
                post.Organisation == paper.Issuer
                && (post.Role == Roles.Clerk || directory.Roles.May(post.Role, PostRight.Lead))
            );
        return !paper.Lapsed && person != @case.Subject.Person && (hasIssuedIt || managesPaperRegister);
    }

    private bool IsOfficerAbove(string step, PersonId officer)
    {
        var visit = @case.Visits.GetValueOrDefault(step);
        var handler = visit?.Body?.Organisation ?? visit?.Handler ?? @case.Organisation;
        return officer != @case.Subject.Person
            && new Oversight(@case, directory, today).IsResponsible(officer, [handler], fromAbove: true);
    }

    private bool HoldsPostOfAuthor(SentForm sent)
    {
        var entry = sent.Entered ?? sent.Entry;
        return directory
            .PostsOf(person, today)
            .Any(post => post.Role == entry.Role && post.Organisation == entry.Organisation);
    }

    /// <summary>Returns the entry with the sheet that a second person has confirmed; null if one person did the step.</summary>
    private CaseEntry? EntryOfSheet(WorkItemCompleted done, CaseEntry finished)
    {
        var last = history.LastOrDefault(entry => entry.Number < finished.Number && entry.Events.Any(ConcernsSheet));
        return last?.Events.Last(ConcernsSheet) is SheetEntered ? last : null;

        bool ConcernsSheet(CaseEvent @event) =>
            @event switch
            {
                SheetEntered entered => entered.WorkItem == done.WorkItem,
                SheetDisputed disputed => disputed.WorkItem == done.WorkItem,
                CaseRewound rewound => rewound.Step == done.Step,
                _ => false,
            };
    }

    /// <summary>
    /// Whether the step's form can be corrected. A list belongs to many cases, and a launch is corrected by adjusting its scope.
    /// </summary>
    private bool IsCorrectable(HumanStep step, SentForm sent)
    {
        var hasForm = sent.Data.ValueKind == JsonValueKind.Object && FieldsOf(step, sent).Any();
        var endedOpenly =
            step.Outcome(sent.Done.Outcome) is { Unfinished: false } outcome && !outcome.Class.IsNeedToKnow();
        var wasChangedByMigration = Migrations
            .After(sent.Entry.Number, history)
            .Any(migrated => migrated.HasChanged(step.Id));
        var isDueAgain = @case.WorkItems.Values.Any(item => item.Step == step.Id);
        // a person without access sees a secret outcome as an ordinary one with an empty form
        var isConcealed =
            hasForm && sent.Data.GetPropertyCount() == 0 && FieldsOf(step, sent).Any(field => field.Required);
        return hasForm
            && endedOpenly
            && !isConcealed
            && !wasChangedByMigration
            && !isDueAgain
            && sent.Entry.Number > 1
            && step is { Issues: not { List: true }, Campaign: null };
    }
}
