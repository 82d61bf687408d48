using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Meetings.Sittings;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>A task with its form. It is the response of GET /api/work-items/{id} and all the data of the step page.</summary>
public sealed record WorkItemView
{
    /// <summary>"{case}-{number}".</summary>
    public required string Id { get; init; }
    public required int Version { get; init; }
    public required CaseReference Case { get; init; }
    public required StepReference Step { get; init; }

    /// <summary>
    /// Why the viewer has the task: "vì đồng chí là bí thư chi bộ". For a substitute, a deputy or entry on behalf, it says in whose place.
    /// </summary>
    public required string Why { get; init; }

    /// <summary>open, claimed, confirm (a second person has to confirm a vote), done or closed.</summary>
    public required string State { get; init; }

    /// <summary>Whether the viewer may complete it. If false, the viewer can see it but somebody else has it.</summary>
    public required bool Mine { get; init; }

    /// <summary>The viewer would enter it on behalf of the post.</summary>
    public required bool OnBehalf { get; init; }

    /// <summary>The case is new, and the viewer may enter its steps from paper instead.</summary>
    [JsonIgnore]
    public bool MayEnterFromPaper { get; init; }
    public required IReadOnlyList<AssigneeView> Assignees { get; init; }
    public required AssigneeView? ClaimedBy { get; init; }

    /// <summary>
    /// Where the work goes when the viewer gives it back: "queue", or "lender" if a colleague delegated it. Null if nobody else can have
    /// it.
    /// </summary>
    public string? GoesBackTo { get; init; }
    public required ReturnedView? Returned { get; init; }
    public required string? Instructions { get; init; }

    /// <summary>The legal basis of the step in words.</summary>
    public required string? Basis { get; init; }

    /// <summary>The rule that is its basis, as "id@version".</summary>
    [JsonIgnore]
    public string? BasisRule { get; init; }

    /// <summary>
    /// What the rules cannot determine for the form's current values, and what to do about it. Null if there is no such problem.
    /// </summary>
    public string? Trouble { get; init; }

    /// <summary>For a vote: says that its voters have changed since it opened.</summary>
    public string? BaseChanged { get; init; }

    /// <summary>Warnings about the form's current values. They do not prevent sending it.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Sentences about whom a later step of the case will affect. Empty if the procedure has no impact preview.</summary>
    public IReadOnlyList<string> Foreseen { get; init; } = [];

    /// <summary>The body that is to meet, if the register lists none of its members.</summary>
    [JsonIgnore]
    public Seat? EmptyBody { get; init; }

    /// <summary>What has to happen first. Shown only to people who may do the work.</summary>
    [JsonIgnore]
    public IReadOnlyList<Obstacle> Obstacles { get; init; } = [];

    /// <summary>For a sub-case: a sentence that says who asked for it.</summary>
    [JsonIgnore]
    public string? AskedBy { get; init; }

    /// <summary>Whether the task is about the answers that its case has collected from the units below.</summary>
    [JsonIgnore]
    public bool HasAnswersBelow { get; init; }

    /// <summary>Whether the case is a unit's answer to a request.</summary>
    [JsonIgnore]
    public bool AnswersRequest { get; init; }

    /// <summary>A person or a body makes a judgement at this step.</summary>
    [JsonIgnore]
    public bool NeedsFacts { get; init; }

    /// <summary>The request is above the form of this task, and not folded away.</summary>
    [JsonIgnore]
    public bool ShowsRequest { get; init; }

    [JsonIgnore]
    public bool IsAboutMoney { get; init; }

    /// <summary>The facts are beside the form, and not folded away. Nobody may vote on money without seeing the amount.</summary>
    [JsonIgnore]
    public bool ShowsFactsFirst => NeedsFacts && (Decides || IsAboutMoney);

    /// <summary>The viewer has the task in somebody's place.</summary>
    [JsonIgnore]
    public bool InPlace { get; init; }

    /// <summary>The answers in the form decide which fields, papers or outcomes it has.</summary>
    [JsonIgnore]
    public bool FollowsAnswers { get; init; }

    /// <summary>Codes of the lines of <see cref="Dossier"/> that the user is asked to check. The others are only offered.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> PapersToCheck { get; init; } = [];

    public required FormView Form { get; init; }
    public required IReadOnlyList<DossierLineView> Dossier { get; init; }
    public required IReadOnlyList<OutcomeView> Outcomes { get; init; }
    public required DeadlineView? Deadline { get; init; }

    /// <summary>The earliest deadline of the task: the step's own, those over several steps, and that of a written vote.</summary>
    public DeadlineView? BindingDeadline { get; init; }

    /// <summary>Says that a statutory deadline over several steps is at risk or has passed.</summary>
    public string? DeadlineWarning { get; init; }

    /// <summary>If no outcome is sent, the step computes one from the form, or finishes one of its parts.</summary>
    public bool FindsOutcome { get; init; }

    /// <summary>What is shown beside the form; null if nothing is.</summary>
    public SheetView? Sheet { get; init; }

    /// <summary>
    /// Each completion is a separate record (a meeting, a paper). It is shown again before it is sent, and cannot be done in bulk.
    /// </summary>
    public bool StandsAlone { get; init; }

    /// <summary>The form is a count of votes that a second person confirms.</summary>
    [JsonIgnore]
    public bool IsCount { get; init; }

    /// <summary>A warning says that the form's day does not fit the days of the other steps.</summary>
    [JsonIgnore]
    public bool IsOutOfOrder { get; init; }

    /// <summary>The day on which the system completes the task if nobody has; null: it waits for a person.</summary>
    [JsonIgnore]
    public DateOnly? EndsAutomaticallyOn { get; init; }

    /// <summary>Somebody decides here on what others have prepared.</summary>
    public bool Decides { get; init; }

    /// <summary>The label of the send button; null: "Send", with the outcome.</summary>
    public string? Act { get; init; }

    /// <summary>The work's layout on a shared sheet; null if it is done on its own page.</summary>
    public SharedRowView? Together { get; init; }

    /// <summary>For a meeting: the shared sheets whose open work is its agenda.</summary>
    public IReadOnlyList<InboxSheetView> Agenda { get; init; } = [];

    /// <summary>The work on those sheets. Each line may be recorded together with the meeting.</summary>
    public IReadOnlyList<AgendaLineView> Lines { get; init; } = [];

    /// <summary>The lines that are recorded on pages of their own. The meeting's form has the counts of its waiting votes.</summary>
    [JsonIgnore]
    public IEnumerable<AgendaLineView> LinesApart =>
        Lines
            .Where(line => line.IsAlone)
            .ExceptBy(Sitting?.Votes?.Select(vote => $"{vote.Item.Id}") ?? [], line => line.Id);

    /// <summary>Some typed values may cause a warning.</summary>
    public bool MayWarn { get; init; }

    /// <summary>The work is restricted, so no other case may mention it.</summary>
    internal bool IsRestricted { get; init; }

    /// <summary>Null: a browser may store nothing of this work.</summary>
    [JsonIgnore]
    public DevicePermit? DevicePermit { get; init; }

    /// <summary>Id of the date field that says on which day it happened; null: the day of typing.</summary>
    public string? EventDate { get; init; }

    /// <summary>Null if the step is not a vote.</summary>
    public required VoteView? Vote { get; init; }

    /// <summary>For work in a sitting: the items shown beside its fields.</summary>
    [JsonIgnore]
    public SittingFormView? Sitting { get; init; }

    /// <summary>For a vote whose members are being asked in writing; otherwise null.</summary>
    public WrittenRoundView? InWriting { get; init; }

    /// <summary>The viewer may ask the members for this vote in writing.</summary>
    public bool MayAskInWriting { get; init; }

    /// <summary>The sheet that a second person is asked to confirm; otherwise null.</summary>
    public required VoteToConfirmView? ToConfirm { get; init; }

    /// <summary>Sending the form prints a paper, which can be previewed. The minutes of a vote exist once the second person confirms.</summary>
    public required bool Prints { get; init; }

    /// <summary>The step gives a paper its number.</summary>
    [JsonIgnore]
    public bool Issues { get; init; }

    /// <summary>The typed text for the papers' free passages and blanks, by id: from the draft, or as the step was last sent.</summary>
    public IReadOnlyDictionary<string, string> Passages { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The outcome that most people choose; null if the step has none.</summary>
    [JsonIgnore]
    public string? UsualOutcome => Outcomes is [var first, ..] ? first.Id : null;

    /// <summary>The names of the dossier's papers that this step needs and prints itself. A decision's own papers are not among them.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> OwnPapers { get; init; } = [];

    /// <summary>The step has changed since the viewer saved the draft. The typed values are kept.</summary>
    public required bool DraftIsStale { get; init; }

    /// <summary>The comment, outcome and return step that are saved in the draft.</summary>
    public required DraftChoice? Draft { get; init; }

    /// <summary>The version of the draft itself.</summary>
    public required int? DraftVersion { get; init; }
}

/// <param name="Dossier">lines typed and not yet ticked</param>
/// <param name="SavedAt">in real time; null when what is shown was not saved</param>
public sealed record DraftChoice(
    string? Outcome,
    string? ReturnTo,
    string? Comment,
    IReadOnlyDictionary<string, TypedLine> Dossier,
    DateTimeOffset? SavedAt
)
{
    /// <summary>The name of the post's former holder who began the draft; null if it is your own.</summary>
    public string? LeftBy { get; init; }
}

/// <param name="Consequence">what happens when it is chosen, in one sentence</param>
/// <param name="Final">the page asks once more before it is done</param>
public sealed record OutcomeView(
    string Id,
    string Label,
    string Consequence,
    bool CommentRequired,
    IReadOnlyList<ReturnStepView> ReturnsTo,
    bool Final,
    IReadOnlyList<string> DossierNeeded
)
{
    /// <summary>
    /// The id of the outcome that the step computes itself, for example whether a meeting had its quorum. It is listed before the outcomes
    /// that can be chosen, and is sent as no outcome.
    /// </summary>
    public const string Found = "";

    /// <summary>The step prints a paper with this outcome.</summary>
    [JsonIgnore]
    public bool Prints { get; init; }

    /// <summary>The only fields that are recorded with this outcome. Null: all.</summary>
    [JsonIgnore]
    public IReadOnlySet<string>? KeptFields { get; init; }
}

public sealed record ReturnStepView(string Id, string Name);

/// <summary>The base and thresholds of a vote. If the form has no meeting date, today's base is used.</summary>
/// <param name="Base">members counted</param>
/// <param name="Quorum">the number of members who must be present</param>
/// <param name="Threshold">"ít nhất 2/3 đảng viên chính thức"</param>
/// <param name="Basis">the source of the threshold</param>
/// <param name="Words">"Cần 14/20 (…)"</param>
/// <param name="Committee">a committee's body votes: written opinions are allowed</param>
public sealed record VoteView(
    int Base,
    IReadOnlyList<CountedView> Counted,
    IReadOnlyList<ExcludedView> Excluded,
    int Quorum,
    int Needed,
    string Threshold,
    string Basis,
    string Body,
    string Words,
    bool Committee,
    string QuorumWords
)
{
    /// <summary>The rule of the threshold, as "id@version".</summary>
    [JsonIgnore]
    public string? Rule { get; init; }
}

/// <param name="Reason">why the member counts only because they came; null for everybody else</param>
public sealed record CountedView(int Member, string Name, string? Reason);

public sealed record ExcludedView(int Member, string Name, string Reason);

/// <summary>The first person's sheet, read only, for the second person.</summary>
public sealed record VoteToConfirmView(string EnteredBy, IReadOnlyList<FieldView> Sheet, string? Comment);
