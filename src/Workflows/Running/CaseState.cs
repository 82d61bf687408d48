using System.Text.Json.Serialization;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The state of a case, derived only from its events. It is stored as JSON, and a replay must give the same text.</summary>
public sealed record CaseState
{
    /// <summary>Version of this shape on disk; old shapes stay readable.</summary>
    public int Format { get; init; } = 1;
    public required CaseId Id { get; init; }
    public required string Procedure { get; init; }
    public required string DefinitionVersion { get; init; }

    /// <summary>The case number, such as "KN 2026/0147".</summary>
    public required string Number { get; init; }
    public required OrganisationId Organisation { get; init; }
    public required Subject Subject { get; init; }

    /// <summary>The occasion for which the case is opened only once; null for a case that may be opened any number of times.</summary>
    public Occasion? Occasion { get; init; }

    /// <summary>The entry that ended the case because nothing was entered in time. If set, the case may be reopened.</summary>
    public int? Missed { get; init; }

    /// <summary>Whether the case was reopened after its last day, for late entry.</summary>
    public bool EnteredLater { get; init; }

    /// <summary>The text of the field that names the case, once it has been filled in.</summary>
    public string? Title { get; init; }

    // Always written: A is the enum's default value, so it would be left out and then read back as B.
    [JsonIgnore(Condition = JsonIgnoreCondition.Never)]
    public Confidentiality Class { get; init; } = Confidentiality.B;
    public CaseStatus Status { get; init; } = CaseStatus.Running;

    /// <summary>The result of the finish node, e.g. "admitted"; null while running.</summary>
    public string? Outcome { get; init; }
    public required Instant OpenedAt { get; init; }
    public Instant? ClosedAt { get; init; }

    /// <summary>The latest event date of a completed step: the day on which competence is looked up.</summary>
    public required DateOnly EventDate { get; init; }

    /// <summary>The number of the case's last entry. One entry holds all events of a command.</summary>
    public int Version { get; init; }

    /// <summary>Counter for tokens, scopes, work items and deadlines: ids are small numbers, unique in the case.</summary>
    public int LastId { get; init; }

    public ImmutableSortedDictionary<int, Token> Tokens { get; init; } = ImmutableSortedDictionary<int, Token>.Empty;
    public ImmutableSortedDictionary<int, BranchScope> Scopes { get; init; } =
        ImmutableSortedDictionary<int, BranchScope>.Empty;

    /// <summary>Open work items only; completed ones are only in the events.</summary>
    public ImmutableSortedDictionary<int, WorkItem> WorkItems { get; init; } =
        ImmutableSortedDictionary<int, WorkItem>.Empty;
    public ImmutableSortedDictionary<int, Deadline> Deadlines { get; init; } =
        ImmutableSortedDictionary<int, Deadline>.Empty;

    /// <summary>Latest completed visit of each step.</summary>
    public ImmutableSortedDictionary<string, Visit> Visits { get; init; } =
        ImmutableSortedDictionary<string, Visit>.Empty;

    /// <summary>The finished parts of steps that are not done yet; null: there are none.</summary>
    public ImmutableSortedDictionary<string, PartsDone>? Parts { get; init; }

    /// <summary>Steps that were secret for a time and are no longer secret; null: none.</summary>
    public ImmutableSortedSet<string>? Disclosed { get; init; }

    /// <summary>The people with access to the case, now or later; null: the workflow does not define them.</summary>
    public ImmutableSortedDictionary<int, AccessGrant>? Circle { get; init; }

    /// <summary>Whether this is an inspection or disciplinary review: a restricted case that is not about personnel.</summary>
    internal bool IsReview => Class.IsNeedToKnow() && Circle?.Values.Any(row => row.As == AccessGrant.Keeps) != true;
    public ImmutableSortedDictionary<string, DossierState> Dossier { get; init; } =
        ImmutableSortedDictionary<string, DossierState>.Empty;

    /// <summary>Returns the date in the field with this id, from the last completed step that has one; null if no step has one.</summary>
    public DateOnly? LatestDateOf(string field) =>
        Visits
            .Values.OrderByDescending(visit => visit.At.Milliseconds)
            .Select(visit => visit.Data.Property(field) is { } value ? Value.From(value).Day : null)
            .FirstOrDefault(day => day is not null);

    /// <summary>The issued papers, the latest last.</summary>
    public ImmutableList<IssuedPaper> Papers { get; init; } = [];

    /// <summary>Rule values the case has used, by "id@version".</summary>
    public ImmutableSortedSet<string> RulesUsed { get; init; } = [];
    public Suspension? Suspension { get; init; }

    /// <summary>The periods in which the workflow suspended the case (a deferral, a criminal procedure); null: there were none.</summary>
    public ImmutableList<Rest>? Rests { get; init; }

    /// <summary>The completion that its author may still take back: until somebody else has acted.</summary>
    public LastCompletion? Last { get; init; }

    /// <summary>The versions on which the case ran before migrations; null: none. What was secret in any of them stays secret.</summary>
    public ImmutableSortedSet<string>? RanOn { get; init; }

    /// <summary>The step of another case that opened this one; null: this is not a sub-case.</summary>
    public Campaigns.ParentCase? Parent { get; init; }

    /// <summary>The campaigns that count this case although they did not open it; null: none.</summary>
    public ImmutableArray<Campaigns.ParentCase>? AdoptedBy { get; init; }

    /// <summary>Cases that get the answer of this one; null: none.</summary>
    public ImmutableSortedSet<CaseId>? Joined { get; init; }

    /// <summary>For a sitting: the votes of other cases that it takes, in order.</summary>
    public ImmutableArray<AgendaItem>? Agenda { get; init; }

    /// <summary>The last migration, with the version that the case came from. It is cleared as soon as somebody acts.</summary>
    public Migration? Migration { get; init; }

    /// <summary>The name that lists, emails and papers show beside the case's number.</summary>
    [JsonIgnore]
    public string Name =>
        Title ?? (Occasion?.Period is { } period ? $"{Subject.Name}, {period.Name.Vi}" : Subject.Name);

    [JsonIgnore]
    public bool IsClosed => Status is CaseStatus.Finished or CaseStatus.Withdrawn;

    [JsonIgnore]
    public IEnumerable<Token> Faults => Tokens.Values.Where(token => token.Fault is not null);

    public bool IsWorkItemOpen(int workItem) => WorkItems.ContainsKey(workItem);

    /// <summary>What was entered at each step: the last visit, or the finished parts of a step in progress.</summary>
    [JsonIgnore]
    public ImmutableSortedDictionary<string, Visit> Written =>
        Parts is null
            ? Visits
            : Visits.SetItems(
                Parts
                    .Where(part => part.Value.SoFar is not null)
                    .Select(part => KeyValuePair.Create(part.Key, part.Value.SoFar!))
            );

    /// <summary>Returns the body of an organisation that met or voted last in the case; null if none has.</summary>
    public string? LastBodyOf(OrganisationId organisation) =>
        Written
            .Values.Where(visit => visit.Body?.Organisation == organisation)
            .MaxBy(visit => visit.Number)
            ?.Body?.Body;

    /// <summary>Returns the finished parts of a step that is not done yet, including voided parts.</summary>
    internal ImmutableArray<FinishedPart> PartsOf(string step) => Parts?.GetValueOrDefault(step)?.Finished ?? [];

    internal CaseState WithParts(string step, PartsDone? done)
    {
        if (done is not null)
            return this with
            {
                Parts = (Parts ?? ImmutableSortedDictionary<string, PartsDone>.Empty).SetItem(step, done),
            };
        if (Parts?.ContainsKey(step) != true)
            return this;
        return this with { Parts = Parts.Count == 1 ? null : Parts.Remove(step) };
    }

    internal CaseState WithWorkItem(WorkItem item) => this with { WorkItems = WorkItems.SetItem(item.Id, item) };

    internal WorkItem? WorkItemOf(Deadline timer) => timer.WorkItem is { } id ? WorkItems.GetValueOrDefault(id) : null;

    internal Deadline? DeadlineOfSpan(string span) =>
        Deadlines.Values.FirstOrDefault(deadline => deadline.IsSpan && deadline.Of == span);
}

public enum CaseStatus
{
    Running,
    Suspended,
    Finished,
    Withdrawn,
}

/// <summary>The person or organisation that the case is about. <c>Person</c> does not change when the person becomes a member.</summary>
public sealed record Subject(string Kind, PersonId? Person, OrganisationId? Organisation, string Name)
{
    public const string Applicant = "applicant",
        Member = "member",
        OrganisationKind = "organisation";

    /// <summary>The dates and states from the register that conditions read as subject.*.</summary>
    public SubjectFacts Facts { get; init; } = new();

    /// <summary>Takes another copy's name, and its date of birth if it has one.</summary>
    internal Subject WithNameOf(Subject other) =>
        this with
        {
            Name = other.Name,
            Facts = other.Facts.Born is { } born
                ? Facts with
                {
                    BirthDate = born.First,
                    BirthKnown = born.Part,
                }
                : Facts,
        };
}

/// <summary>The subject's row of the register, as the case last read it.</summary>
public sealed record SubjectFacts
{
    public string? State { get; init; }
    public DateOnly? BirthDate { get; init; }
    public KnownPart BirthKnown { get; init; }
    public DateOnly? JoinDate { get; init; }
    public KnownPart JoinKnown { get; init; }
    public DateOnly? ProbationEnd { get; init; }
    public DateOnly? OfficialDate { get; init; }
    public DateOnly? DecisionDate { get; init; }
    public OrganisationId? Cell { get; init; }
    public PersonId? Helper { get; init; }

    /// <summary>The date of birth as far as the register knows it.</summary>
    [JsonIgnore]
    public KnownDay? Born => BirthDate is { } first ? new KnownDay(first, BirthKnown) : null;

    [JsonIgnore]
    public KnownDay? Joined => JoinDate is { } first ? new KnownDay(first, JoinKnown) : null;

    /// <summary>What the register says of a person.</summary>
    public static SubjectFacts From(MemberRecord record) =>
        new()
        {
            State = record.State,
            BirthDate = record.BirthDate,
            BirthKnown = record.BirthKnown,
            JoinDate = record.JoinDate,
            JoinKnown = record.JoinKnown,
            ProbationEnd = record.ProbationEnd,
            OfficialDate = record.OfficialDate,
            DecisionDate = record.DecisionDate,
            Cell = record.Cell,
            Helper = record.Helper,
        };
}

/// <summary>A place in the flowchart where the case is. <c>Scope</c> 0 is the case itself.</summary>
/// <param name="From">The last step on its path that a person did.</param>
/// <param name="Via">The node directly before this one, of any kind.</param>
/// <param name="Host">The work item whose missed deadline started this side token; null on the main paths.</param>
public sealed record Token(int Id, string Node, int Scope, string? From, string? Via = null, int? Host = null)
{
    /// <summary>Why the token is parked for an administrator; null when it runs.</summary>
    public string? Fault { get; init; }
}

/// <summary>The parallel branches of one fork, or of one port with several lines.</summary>
public sealed record BranchScope(int Id, int Parent, string Fork);

/// <summary>A task: something that a person has to do.</summary>
public sealed record WorkItem
{
    public required int Id { get; init; }
    public required string Step { get; init; }
    public required int Token { get; init; }

    /// <summary>The form posts it back, to detect a stale page. A claim or a reassignment does not raise it.</summary>
    public int Version { get; init; } = 1;
    public required ImmutableArray<Assignee> Assignees { get; init; }
    public PersonId? ClaimedBy { get; init; }

    /// <summary>The person who delegated the item, if it is delegated. It goes back to that person.</summary>
    public PersonId? DelegatedBy { get; init; }
    public required Instant OpenedAt { get; init; }

    /// <summary>The date on which the task was created.</summary>
    public required DateOnly OpenedOn { get; init; }
    public int? Deadline { get; init; }

    /// <summary>The id of the step's part that is due; null: the step has no parts, or the first one is due.</summary>
    public string? Part { get; init; }

    /// <summary>Initial values of the form: from the opening of the case, or from an earlier attempt at the step.</summary>
    public JsonElement? Prefill { get; init; }

    /// <summary>Set when the case was returned to this step: from which step, by whom and why.</summary>
    public Returned? Returned { get; init; }

    /// <summary>What the first person entered (a vote's counts), waiting for the second.</summary>
    public PendingSheet? Pending { get; init; }

    /// <summary>Its row on a shared sheet; null: it has a page of its own.</summary>
    public SheetRow? Together { get; init; }

    /// <summary>For a restricted vote: its place at a sitting.</summary>
    public SittingLink? Sitting { get; init; }

    /// <summary>The day to which a sitting has put the vote off.</summary>
    public DateOnly? PutOffTo { get; init; }

    /// <summary>The written vote in progress; null: there is none.</summary>
    public WrittenRound? InWriting { get; init; }

    /// <summary>A member has asked for a discussion, so no further written vote may start.</summary>
    public bool MustBeDiscussed { get; init; }

    /// <summary>The person concerned has typed the count, and it waits for the stand-in to enter it.</summary>
    public bool IsPassedOn { get; init; }

    /// <summary>The count of a vote that was held, while it waits for the stand-in or the second person.</summary>
    [JsonIgnore]
    public JsonElement? WaitingCount =>
        this switch
        {
            { Pending: { } entered } => JsonElement.Parse(entered.Data),
            { IsPassedOn: true } => Prefill,
            _ => null,
        };

    /// <summary>The bodies as the competence table named them when the item opened.</summary>
    public CompetentBodies? Bodies { get; init; }
}

/// <summary>A person who may do a work item, and through which post.</summary>
/// <param name="How">holder, substitute, deputy, on-behalf, person or colleague.</param>
public sealed record Assignee(PersonId Person, string Name, string Role, OrganisationId Organisation, string How);

public sealed record Returned(string From, string By, string Reason, Instant At);

public sealed record PendingSheet(
    PersonId EnteredBy,
    string EnteredByName,
    PersonId Second,
    string Data,
    string? Comment,
    ImmutableArray<Assignee> First
)
{
    /// <summary>The outcome that the first person chose; null: the step computes it.</summary>
    public string? Outcome { get; init; }

    /// <summary>The sitting at which the vote was taken; null: it was not taken at a sitting.</summary>
    public SittingLink? Sitting { get; init; }

    /// <summary>The first person's words for free passages of the step's papers; null: there are none.</summary>
    public ImmutableSortedDictionary<string, string>? Passages { get; init; }
}

public sealed record CompetentBodies(
    string Case,
    OrganisationId? Proposer,
    string? ProposerBody,
    OrganisationId Decider,
    string DeciderBody,
    string DeciderRule,
    string? ProposerRule
);

/// <summary>The latest completion of a step.</summary>
/// <param name="Count">How often it was completed.</param>
public sealed record Visit(int Count, string Outcome, DateOnly EventDate, Instant At, PersonId By, JsonElement Data)
{
    /// <summary>The human step from which the token came into this one.</summary>
    public string? From { get; init; }

    /// <summary>Outcomes so far, for rounds and loops: outcome → times.</summary>
    public ImmutableSortedDictionary<string, int> Outcomes { get; init; } =
        ImmutableSortedDictionary<string, int>.Empty;

    /// <summary>Who did the step on paper, if <see cref="By"/> has only entered it.</summary>
    public PersonId? DoneOnPaperBy { get; init; }

    /// <summary>The result of a vote, for the page and the history.</summary>
    public VoteRecord? Vote { get; init; }

    /// <summary>The result data of any other kind of step. See the Paths of the step.</summary>
    public JsonElement? Record { get; init; }

    /// <summary>The step's result data, by the paths of its kind.</summary>
    [JsonIgnore]
    public JsonElement? Found =>
        Record
        ?? (
            Vote is { } vote
                ? JsonSerializer.SerializeToElement(
                    new
                    {
                        vote.Base,
                        vote.Needed,
                        vote.PresentNeeded,
                    },
                    CaseJson.Options
                )
                : null
        );

    /// <summary>Returns what was typed at a path, or else the step's result data at that path.</summary>
    internal Value ValueAt(string path, Node? step)
    {
        if (Value.GetValue(Data, path) is { IsEmpty: false } typed)
            return typed;
        var stored = Found is { } found ? Value.GetValue(found, path) : Value.Empty;
        if (stored.Number is null || step is not HumanStep human)
            return stored;
        return human.Paths.FirstOrDefault(known => known.Path == path)?.Read(stored) ?? stored;
    }

    /// <summary>The result in words, with its arithmetic.</summary>
    public Text? Words { get; init; }
    public Seat? Seat { get; init; }

    /// <summary>The sitting at which the vote was taken; null: it was not taken at a sitting.</summary>
    public SittingLink? Sitting { get; init; }

    /// <summary>The body that acted; null: a person did.</summary>
    [JsonIgnore]
    public Seat? Body => Vote?.Seat ?? Seat;

    /// <summary>The organisation of the post through which the step was done; null: the case's own.</summary>
    public OrganisationId? Handler { get; init; }

    /// <summary>The number of the entry that completed it. It shows which of two values was given last.</summary>
    public int Number { get; init; }

    /// <summary>The day it was opened.</summary>
    public DateOnly? OpenedOn { get; init; }

    /// <summary>Whether it no longer counts as done, because the case was returned or its papers have lapsed.</summary>
    public bool Lapsed { get; init; }
}

public sealed record VoteRecord(
    int Base,
    int PresentNeeded,
    int Needed,
    int For,
    string Rule,
    string Quorum,
    ImmutableArray<PersonId> Counted,
    ImmutableArray<ExcludedVoter> Excluded,
    string Vi,
    string En
)
{
    /// <summary>The body that voted: its organisation and which body of it.</summary>
    public OrganisationId? Organisation { get; init; }
    public string? Body { get; init; }

    [JsonIgnore]
    public Seat? Seat => Organisation is { } at && Body is { } body ? new Seat(at, body) : null;
}

public sealed record ExcludedVoter(PersonId Person, string Reason);

/// <summary>A line of the dossier checklist.</summary>
/// <param name="State">none, have, checked, expired or lapsed.</param>
public sealed record DossierState(
    string State,
    DateOnly? PaperDate = null,
    DateOnly? ValidUntil = null,
    string? KeptAt = null,
    PersonId? CheckedBy = null,
    string? Scan = null
)
{
    public const string None = "none",
        Have = "have",
        Checked = "checked",
        Expired = "expired",
        LapsedState = "lapsed";

    /// <summary>
    /// True if the paper is not checked now, but was checked before. This distinguishes a lost paper from one that was
    /// never asked for.
    /// </summary>
    public bool WasChecked { get; init; }

    public static Text NameOf(string state) =>
        state switch
        {
            None => new("Chưa có", "Missing"),
            Have => new("Đã có, chưa kiểm tra", "Received, not checked"),
            Checked => new("Đã kiểm tra", "Checked"),
            Expired => new("Hết hạn", "Expired"),
            LapsedState => new("Hết hiệu lực", "Lapsed"),
            _ => new(state),
        };
}

/// <summary>A paper issued by the case. A lapsed one keeps its number, which is never used again.</summary>
public sealed record IssuedPaper(
    string Code,
    string Number,
    DateOnly Date,
    OrganisationId Issuer,
    string Step,
    bool Lapsed = false
)
{
    /// <summary>
    /// Whether the paper has this code, number and date. A book starts again each year or term, so a number alone may
    /// name two papers.
    /// </summary>
    /// <param name="date">null matches any day</param>
    public bool Matches(string code, string number, DateOnly? date) =>
        Code == code && Number == number && (date is null || Date == date);
}

/// <summary>A deadline of a step or of a span.</summary>
public sealed record Deadline
{
    public required int Id { get; init; }

    /// <summary>Step id, or span id.</summary>
    public required string Of { get; init; }
    public bool IsSpan { get; init; }

    /// <summary>Whether this is the day of a wait. Reaching it completes the step, and it is never late.</summary>
    public bool IsWait { get; init; }
    public int? WorkItem { get; init; }
    public int? Token { get; init; }
    public bool Statutory { get; init; }
    public string? Rule { get; init; }

    /// <summary>The rule id of the preset reminder schedule.</summary>
    public string? Ladder { get; init; }

    /// <summary>
    /// In place of a preset reminder schedule: the days that the workflow itself names, as <see cref="StepDeadline.Remind"/>.
    /// </summary>
    public ImmutableArray<int>? Remind { get; init; }

    /// <summary>In place of a preset reminder schedule: the workflow's own rows, as <see cref="StepDeadline.Schedule"/>.</summary>
    public ImmutableArray<ScheduledReminder>? Schedule { get; init; }
    internal ReminderPlan Plan => new(Schedule, Remind, Ladder);
    public required DateOnly Start { get; init; }
    public required DateOnly Due { get; init; }
    public DateOnly OriginalDue { get; init; }

    /// <summary>The length of the deadline; null for a fixed date.</summary>
    public Duration? Length { get; init; }
    public int Extensions { get; init; }

    /// <summary>Working days added by extensions.</summary>
    public int ExtendedBy { get; init; }

    /// <summary>Set while the deadline is paused: the working days that were left, negative if it was late.</summary>
    public int? RestingWith { get; init; }

    /// <summary>The working days of past pauses. They do not count towards the deadline.</summary>
    public int RestedFor { get; init; }

    /// <summary>Whether it is paused only until the token returns from a supplement.</summary>
    public bool AwaitsSupplement { get; init; }

    /// <summary>Whether the current pause stops only the reminders, and does not move the due date.</summary>
    public bool KeepsItsDay { get; init; }

    /// <summary>The indexes of the reminders that were already sent, so that each is sent once.</summary>
    public ImmutableSortedSet<int> Sent { get; init; } = [];

    /// <summary>
    /// Set when this is not a deadline but a timer for the day <see cref="Due"/>. The value is "id:row" for a configured
    /// reminder about an unanswered row, <see cref="Review"/> for a suspended case, or <see cref="ByItself"/> if the
    /// work is then completed automatically as it is. Pages do not show these.
    /// </summary>
    public string? Reminder { get; init; }
    public const string Review = "review",
        ByItself = "by-itself";

    /// <summary>The timer for the last day on which a case of a period may be entered.</summary>
    public const string Closing = "closing";

    /// <summary>The timer for the last day of a sanction of the case's subject.</summary>
    public const string Lapse = "lapse";

    /// <summary>Whether this timer also fires while the case is suspended.</summary>
    [JsonIgnore]
    public bool ComesInRest => Reminder is Review or Closing or Lapse;

    /// <summary>
    /// The former due date, if a corrected rule has moved the deadline into the past. Until then the delay counts against nobody.
    /// </summary>
    public DateOnly? ExcusedUntil { get; init; }

    /// <summary>The last day on which the work does not count as late.</summary>
    internal DateOnly LateAfter => ExcusedUntil > Due ? ExcusedUntil.Value : Due;

    /// <summary>Checks whether the work is overdue on this day only because a rule was corrected.</summary>
    public bool IsExcusedOn(DateOnly day) => Due < day && day <= LateAfter;

    /// <summary>Whether the overdue path was started, or lateness was recorded.</summary>
    public bool Passed { get; init; }

    /// <summary>When the engine must check it next; null while it is paused or nothing is left to do.</summary>
    public Instant? Next { get; init; }
    public required Text Explanation { get; init; }
}

public sealed record Suspension(Instant At, DateOnly On, string Reason, PersonId By)
{
    /// <summary>The day on which the assignees review the suspended case.</summary>
    public DateOnly? Until { get; init; }

    /// <summary>Whether an outcome or event of the workflow suspended the case, rather than a person by hand.</summary>
    public bool Drawn { get; init; }

    /// <summary>
    /// Returns the period of suspension up to a day, but not beyond its planned end. Null for a manual suspension, which is not counted.
    /// </summary>
    internal Rest? EndingOn(DateOnly day)
    {
        if (!Drawn)
            return null;
        var end = Until < day ? Until.Value : day;
        return new(On, end > On ? end : On);
    }
}

/// <summary>A period in which a case was suspended.</summary>
/// <param name="To">the day from which the case continues</param>
public sealed record Rest(DateOnly From, DateOnly To)
{
    [JsonIgnore]
    public int Days => To.DayNumber - From.DayNumber;

    public bool Covers(DateOnly day) => From <= day && day < To;
}

/// <summary>The migration that can still be undone. <c>Entry</c> is the entry that made it.</summary>
/// <param name="From">the version before</param>
public sealed record Migration(int Entry, string From);

/// <summary>The completion that can still be undone. <c>Event</c> is the number of its entry.</summary>
public sealed record LastCompletion(int Event, int WorkItem, string Step, PersonId By);
