using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Sittings;
using Procedures.Api.Application.Viewing;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>A work item with its form. It is the response of GET /api/work-items/{id} and all the data of the step page.</summary>
public sealed record WorkItemView
{
    /// <summary>"{case}-{number}".</summary>
    public required string Id { get; init; }
    public required int Version { get; init; }
    public required CaseReference Case { get; init; }
    public required StepReference Step { get; init; }

    /// <summary>
    /// Why the viewer has the work: "vì đồng chí là bí thư chi bộ". For a substitute, a deputy or entry on behalf, it says in whose place.
    /// </summary>
    public required string Why { get; init; }

    /// <summary>open, claimed, confirm (a second person has to confirm a vote), done or closed.</summary>
    public required string State { get; init; }

    /// <summary>Whether the viewer may complete it. If false, the viewer can see it but somebody else has it.</summary>
    public required bool Mine { get; init; }

    /// <summary>The viewer would enter it on behalf of the post.</summary>
    public required bool OnBehalf { get; init; }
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

    /// <summary>
    /// What the rules cannot determine for the form's current values, and what to do about it. Null if there is no such problem.
    /// </summary>
    public string? Trouble { get; init; }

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

    /// <summary>A person or a body makes a judgement at this step.</summary>
    [JsonIgnore]
    public bool NeedsFacts { get; init; }

    /// <summary>The viewer has the work in somebody's place.</summary>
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

    /// <summary>The earliest of all limits over the work: the step's own, those over several steps, and that of a written vote.</summary>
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

    /// <summary>Some typed values may cause a warning.</summary>
    public bool MayWarn { get; init; }

    /// <summary>The work is need-to-know, so no other case may mention it.</summary>
    internal bool IsRestricted { get; init; }

    /// <summary>Null: a browser may store nothing of this work.</summary>
    [JsonIgnore]
    public DevicePermit? DevicePermit { get; init; }

    /// <summary>Id of the date field that says on which day it happened; null: the day of typing.</summary>
    public string? EventDate { get; init; }

    /// <summary>Null at steps that are no vote.</summary>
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

    /// <summary>The office's own words for the papers' free passages and blanks, by id: from the draft, or as the step was last sent.</summary>
    public IReadOnlyDictionary<string, string> Passages { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The outcome that most people choose; null if the step has none.</summary>
    [JsonIgnore]
    public string? UsualOutcome => Outcomes is [var first, ..] ? first.Id : null;

    /// <summary>The names of the dossier's papers that this step needs and prints itself. A decision's own papers are not among them.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> OwnPapers { get; init; } = [];

    /// <summary>The step has changed since the viewer saved the draft. The typed values are kept.</summary>
    public required bool DraftIsStale { get; init; }

    /// <summary>Comment kept in the draft, with outcome and return step chosen so far.</summary>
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
);

public sealed record FormView(IReadOnlyList<FieldView> Fields);

/// <summary>A field of a form, in the viewer's language.</summary>
public sealed record FieldView
{
    public required string Id { get; init; }

    /// <summary>text, longText, number, date, choice, multiChoice, yesNo, member, organisation, file, scores or repeat.</summary>
    [JsonConverter(typeof(FieldTypeJson))]
    public required FieldType Type { get; init; }
    public required string Label { get; init; }
    public required bool Required { get; init; }

    /// <summary>False if the form, with its current values, hides the field (shownWhen).</summary>
    public required bool Shown { get; init; }

    /// <summary>Whether the field appears only under a condition at all.</summary>
    public required bool Conditional { get; init; }

    /// <summary>Other values typed in the same form decide whether the field appears.</summary>
    [JsonIgnore]
    public bool Follows { get; init; }

    /// <summary>The types of organisations that its search offers; empty: all.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> For { get; init; } = [];

    /// <summary>The only outcome for which the field is asked; null if it is asked for every outcome.</summary>
    public string? OnlyWith { get; init; }

    /// <summary>The field is required with that outcome.</summary>
    [JsonIgnore]
    public bool RequiredWithIt { get; init; }

    /// <summary>It is not required now, but other answers or a check can demand it.</summary>
    [JsonIgnore]
    public bool MayBeDemanded { get; init; }

    /// <summary>It is optional, but a page asks for it: the usual outcome requires it, or a decider reads it.</summary>
    [JsonIgnore]
    public bool IsExpected { get; init; }

    /// <summary>The value with which the form started, before anybody typed.</summary>
    [JsonIgnore]
    public JsonElement? Given { get; init; }

    /// <summary>For a date: the days that one tap enters. The id of each is the day as it is typed.</summary>
    [JsonIgnore]
    public IReadOnlyList<OptionView> LikelyDays { get; init; } = [];
    public string? Help { get; init; }
    public IReadOnlyList<OptionView>? Options { get; init; }
    public string? OptionsFrom { get; init; }
    public decimal? Min { get; init; }
    public decimal? Max { get; init; }

    /// <summary>For a number: only whole numbers are allowed.</summary>
    public bool Whole { get; init; }
    public int? MinItems { get; init; }
    public int? MaxItems { get; init; }

    /// <summary>A repeat's columns.</summary>
    public IReadOnlyList<FieldView>? Fields { get; init; }

    /// <summary>A repeat with one choice in each row, such as a list of names. It fits where a table does not.</summary>
    [JsonIgnore]
    public bool IsShortList =>
        Type == FieldType.Repeat
        && Fields is [{ Type: FieldType.Member or FieldType.Choice or FieldType.Organisation }];

    /// <summary>For a column: no two rows have the same value.</summary>
    [JsonIgnore]
    public bool Unique { get; init; }

    /// <summary>For a column: it gets its value when the form is sent.</summary>
    [JsonIgnore]
    public bool IsComputed { get; init; }

    /// <summary>For a repeat with fixed rows: the column that identifies a row.</summary>
    [JsonIgnore]
    public FieldView? KeyColumn =>
        Fields?.Where(column => column.ReadOnly && (column.Unique || column.Required)).MaxBy(column => column.Unique);

    /// <summary>The options of a column, and whoever was looked up for its rows.</summary>
    [JsonIgnore]
    public IEnumerable<OptionView> Choices =>
        (Options ?? []).UnionBy(Named?.Select(named => new OptionView(named.Key, named.Value)) ?? [], option =>
            option.Id
        );

    public bool Future { get; init; }
    public bool ReadOnly { get; init; }
    public bool Private { get; init; }

    /// <summary>Draft, else prefill, else the earlier visit. Dates "2026-02-03", member and organisation their id, repeat a list of objects.</summary>
    public JsonElement? Value { get; init; }

    /// <summary>The value as display text for the check-answers page: names instead of ids, dates as 05/02/2026.</summary>
    public string? ValueWords { get; init; }

    /// <summary>For a column of people or organisations: the names of those in its rows, by id.</summary>
    [JsonIgnore]
    public IReadOnlyDictionary<string, string>? Named { get; init; }

    /// <summary>Where the value was copied from; null if it was typed here.</summary>
    public string? Origin { get; init; }

    /// <summary>For the votes of a graded ballot: the ballot. Votes are sent by grade: <c>{ "good": 12 }</c>.</summary>
    public BallotView? Ballot { get; init; }

    /// <summary>For a points field: the points that may be given, and the grades that they allow.</summary>
    public ScoresView? Scores { get; init; }

    /// <summary>A value that passes every check; demo mode only.</summary>
    public JsonElement? Example { get; init; }
}

public sealed record OptionView(string Id, string Label)
{
    /// <summary>A shorter label for narrow places.</summary>
    [JsonIgnore]
    public string Short
    {
        get => field ?? Label;
        init;
    }

    internal static OptionView Of(FieldOption option, ViewContext context) =>
        new(option.Id, context.Say(option.Label)) { Short = context.Say(option.Short ?? option.Label) };
}

/// <summary>
/// A ballot with several grades, and the rules for counting it. With it a page can show the result while the votes are typed.
/// </summary>
/// <param name="Needed">the number of accumulated votes that a result needs</param>
public sealed record BallotView(int Base, int Needed, int PresentNeeded, IReadOnlyList<BallotGradeView> Grades)
{
    /// <summary>What one of the grades is called in a sentence: "mức", "hình thức".</summary>
    [JsonIgnore]
    public string One { get; init; } = "mức";

    /// <summary>The question that is voted on first, by member card.</summary>
    [JsonIgnore]
    public string? Question { get; init; }

    /// <summary>The grade that was proposed for the case, if it is on the ballot. Usually it gets all votes.</summary>
    [JsonIgnore]
    public BallotGradeView? Usual { get; init; }

    /// <summary>The body decides some grades and only proposes others. The page then shows which is which.</summary>
    [JsonIgnore]
    public bool IsMixed => Grades.Select(grade => grade.Decides).Distinct().Count() > 1;
}

/// <param name="Sum">what happens when the votes accumulated at this grade are enough: <see cref="Ends"/>, <see cref="GoesUp"/> or
/// <see cref="FlowsDown"/></param>
/// <param name="Needed">the votes that this grade needs by itself to be the result</param>
/// <param name="Barred">why the grade is not available; null if it is</param>
public sealed record BallotGradeView(string Id, string Name, string Short, string Sum, int Needed, string? Barred)
{
    /// <summary>
    /// Ends: the grade is the result. GoesUp: no grade is, and the whole tally goes up. FlowsDown: the votes count for the next grade.
    /// </summary>
    public const string Ends = "ends",
        GoesUp = "goes-up",
        FlowsDown = "flows-down";

    /// <summary>The body may decide it; else it only proposes it.</summary>
    public bool Decides { get; init; }
}

/// <summary>Points as they are given on a form.</summary>
/// <param name="By">criteria, groups or total</param>
/// <param name="Sum">the sum of all points; null while any are missing</param>
/// <param name="Ceiling">the best grade that is available</param>
/// <param name="Field">id of the choice field that may not exceed the ceiling; null if there is none</param>
public sealed record ScoresView(
    string By,
    IReadOnlyList<ScoreLineView> Lines,
    IReadOnlyList<BandView> Bands,
    IReadOnlyList<ScoredBeforeView> Before,
    decimal? Sum,
    string? Ceiling,
    string? Field
);

/// <param name="Kind">points, met (all or none) or computed</param>
/// <param name="Points">what was given, or computed</param>
public sealed record ScoreLineView(
    string Id,
    string? Group,
    string Label,
    decimal Max,
    decimal Step,
    string Kind,
    decimal? Points
);

/// <summary>A grade by points.</summary>
/// <param name="Barred">why the grade is not available, whatever the points</param>
public sealed record BandView(string Id, string Label, decimal From, string? Barred);

/// <summary>The sum and the grade from another column.</summary>
public sealed record ScoredBeforeView(string Column, decimal? Sum, string? Grade);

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
);

public sealed record CountedView(int Member, string Name);

public sealed record ExcludedView(int Member, string Name, string Reason);

/// <summary>The first person's sheet, read only, for the second person.</summary>
public sealed record VoteToConfirmView(string EnteredBy, IReadOnlyList<FieldView> Sheet, string? Comment);
