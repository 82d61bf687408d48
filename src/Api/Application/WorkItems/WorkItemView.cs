using System.Text.Json;
using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Sittings;
using Procedures.Api.Application.Viewing;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems;

/// <summary>A work item with its form: the answer of GET /api/work-items/{id} and the whole of the step page.</summary>
public sealed record WorkItemView
{
    /// <summary>"{case}-{number}".</summary>
    public required string Id { get; init; }
    public required int Version { get; init; }
    public required CaseReference Case { get; init; }
    public required StepReference Step { get; init; }

    /// <summary>"vì đồng chí là bí thư chi bộ"; substitutes, deputies and on-behalf say whose place it is.</summary>
    public required string Why { get; init; }

    /// <summary>open, claimed, confirm (a second person has to confirm a vote), done or closed.</summary>
    public required string State { get; init; }

    /// <summary>Whether the viewer may complete it. False: he sees it, but it is another's.</summary>
    public required bool Mine { get; init; }

    /// <summary>The viewer would enter it on behalf of the post.</summary>
    public required bool OnBehalf { get; init; }
    public required IReadOnlyList<AssigneeView> Assignees { get; init; }
    public required AssigneeView? ClaimedBy { get; init; }

    /// <summary>Where it goes when the viewer gives it back: queue, or lender when he does it for a colleague; null when it is with nobody but him.</summary>
    public string? GoesBackTo { get; init; }
    public required ReturnedView? Returned { get; init; }
    public required string? Instructions { get; init; }

    /// <summary>The legal basis of the step in words.</summary>
    public required string? Basis { get; init; }

    /// <summary>What the rules cannot answer for the form as it is filled, and what to do; null when they can.</summary>
    public string? Trouble { get; init; }

    /// <summary>What to know of the form as it is filled before sending it; none of it is refused.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Whom a later step of the case will touch, in sentences; empty where the procedure shows nothing beforehand.</summary>
    public IReadOnlyList<string> Foreseen { get; init; } = [];

    /// <summary>What has to happen first. Only who may do the work is told.</summary>
    [JsonIgnore]
    public IReadOnlyList<Obstacle> Obstacles { get; init; } = [];

    /// <summary>Of a sub-case: who has asked for it, as a sentence.</summary>
    [JsonIgnore]
    public string? AskedBy { get; init; }

    /// <summary>A person or a body judges here.</summary>
    [JsonIgnore]
    public bool NeedsFacts { get; init; }

    public required FormView Form { get; init; }
    public required IReadOnlyList<DossierLineView> Dossier { get; init; }
    public required IReadOnlyList<OutcomeView> Outcomes { get; init; }
    public required DeadlineView? Deadline { get; init; }

    /// <summary>Without an outcome the step finds one from what is entered, or a part of it is finished.</summary>
    public bool FindsOutcome { get; init; }

    /// <summary>What stands beside the form; null: nothing.</summary>
    public SheetView? Sheet { get; init; }

    /// <summary>Each time stands by itself (a meeting, a paper): it is shown once more before it is sent, and is not done for many cases at once.</summary>
    public bool StandsAlone { get; init; }

    /// <summary>Somebody decides here on what others have prepared.</summary>
    public bool Decides { get; init; }

    /// <summary>What the button says that sends it; null: "Send", and the outcome.</summary>
    public string? Act { get; init; }

    /// <summary>Where it stands on a shared sheet; null: it is done on a page of its own.</summary>
    public SharedRowView? Together { get; init; }

    /// <summary>Of a meeting the shared sheets whose open work is its agenda.</summary>
    public IReadOnlyList<InboxSheetView> Agenda { get; init; } = [];

    /// <summary>The work on them, each a line that may be recorded together with the meeting.</summary>
    public IReadOnlyList<AgendaLineView> Lines { get; init; } = [];

    /// <summary>Something of what is typed may call for a warning.</summary>
    public bool MayWarn { get; init; }

    /// <summary>Need-to-know: no other case may say anything of it.</summary>
    internal bool IsRestricted { get; init; }

    /// <summary>Id of the date field that says on which day it happened; null: the day of typing.</summary>
    public string? EventDate { get; init; }

    /// <summary>Null at steps that are no vote.</summary>
    public required VoteView? Vote { get; init; }

    /// <summary>Of work in a sitting: the items beside its fields.</summary>
    [JsonIgnore]
    public SittingFormView? Sitting { get; init; }

    /// <summary>Of a vote whose members are being asked in writing; null else.</summary>
    public WrittenRoundView? InWriting { get; init; }

    /// <summary>The viewer may ask the members for this vote in writing.</summary>
    public bool MayAskInWriting { get; init; }

    /// <summary>The sheet that a second person is asked to confirm; null else.</summary>
    public required VoteToConfirmView? ToConfirm { get; init; }

    /// <summary>Sending it prints a paper, which can be looked at before. Of a vote: once the second person confirms.</summary>
    public required bool Prints { get; init; }

    /// <summary>The viewer's draft is older than the work item: what he typed is kept, the step has changed.</summary>
    public required bool DraftIsStale { get; init; }

    /// <summary>Comment kept in the draft, with outcome and return step chosen so far.</summary>
    public required DraftChoice? Draft { get; init; }

    /// <summary>The draft's own version: a confirmation page posts nothing else.</summary>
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

    /// <summary>text, longText, number, date, choice, multiChoice, yesNo, member, organisation, file or repeat.</summary>
    public required string Type { get; init; }
    public required string Label { get; init; }
    public required bool Required { get; init; }

    /// <summary>False when the form as it is filled does not ask for it (shownWhen).</summary>
    public required bool Shown { get; init; }

    /// <summary>Whether the field appears only under a condition at all.</summary>
    public required bool Conditional { get; init; }

    /// <summary>What is typed in the same form decides whether it appears.</summary>
    [JsonIgnore]
    public bool Follows { get; init; }

    /// <summary>The types of organisations that its search offers; empty: all.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> For { get; init; } = [];

    /// <summary>The one outcome with which it is asked for; null: it is asked whatever is chosen.</summary>
    public string? OnlyWith { get; init; }

    /// <summary>With that outcome it has to be filled in.</summary>
    [JsonIgnore]
    public bool RequiredWithIt { get; init; }

    /// <summary>It is not required now, but other answers or a check can demand it.</summary>
    [JsonIgnore]
    public bool MayBeDemanded { get; init; }
    public string? Help { get; init; }
    public IReadOnlyList<OptionView>? Options { get; init; }
    public string? OptionsFrom { get; init; }
    public decimal? Min { get; init; }
    public decimal? Max { get; init; }

    /// <summary>Of a number: 14, never 14.5.</summary>
    public bool Whole { get; init; }
    public int? MinItems { get; init; }
    public int? MaxItems { get; init; }

    /// <summary>A repeat's columns.</summary>
    public IReadOnlyList<FieldView>? Fields { get; init; }

    /// <summary>Rows of one choice each, like names: they fit where a table has no room.</summary>
    [JsonIgnore]
    public bool IsShortList => Type == "repeat" && Fields is [{ Type: "member" or "choice" or "organisation" }];

    /// <summary>Of a column: no two rows have the same value.</summary>
    [JsonIgnore]
    public bool Unique { get; init; }

    /// <summary>Of a column: it gets its value when the form is sent.</summary>
    [JsonIgnore]
    public bool IsComputed { get; init; }

    /// <summary>Of a repeat whose rows are fixed: the column that says whom a row is about.</summary>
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

    /// <summary>The value as a sentence shows it: names for ids, dates 05/02/2026. For the check-answers page.</summary>
    public string? ValueWords { get; init; }

    /// <summary>Of a column in which people or organisations are looked up: what those in its rows are called, by their id.</summary>
    [JsonIgnore]
    public IReadOnlyDictionary<string, string>? Named { get; init; }

    /// <summary>Where a value that nobody typed here comes from; null when somebody did.</summary>
    public string? Origin { get; init; }

    /// <summary>Of the votes of a ballot with several grades: what stands on it. They are sent by grade: <c>{ "good": 12 }</c>.</summary>
    public BallotView? Ballot { get; init; }

    /// <summary>Of points: what may be given, and what follows from it.</summary>
    public ScoresView? Scores { get; init; }

    /// <summary>A value that passes every check; demo mode only.</summary>
    public JsonElement? Example { get; init; }
}

public sealed record OptionView(string Id, string Label)
{
    /// <summary>Where there is little room.</summary>
    [JsonIgnore]
    public string Short
    {
        get => field ?? Label;
        init;
    }

    internal static OptionView Of(FieldOption option, ViewContext context) =>
        new(option.Id, context.Say(option.Label)) { Short = context.Say(option.Short ?? option.Label) };
}

/// <summary>A ballot on which one of several grades is marked, as it is counted: a page needs nothing else to say the result while the votes are typed.</summary>
/// <param name="Needed">votes that make a result when they are added up</param>
public sealed record BallotView(int Base, int Needed, int PresentNeeded, IReadOnlyList<BallotGradeView> Grades)
{
    /// <summary>What one of the grades is called in a sentence: "mức", "hình thức".</summary>
    [JsonIgnore]
    public string One { get; init; } = "mức";

    /// <summary>What is put first, by card.</summary>
    [JsonIgnore]
    public string? Question { get; init; }

    /// <summary>Some of them the body decides, others it only proposes: then a page says which.</summary>
    [JsonIgnore]
    public bool IsMixed => Grades.Select(grade => grade.Decides).Distinct().Count() > 1;
}

/// <param name="Sum">what becomes of votes that are added up to here and are enough: <see cref="Ends"/>, <see cref="GoesUp"/> or <see cref="FlowsDown"/></param>
/// <param name="Needed">votes of its own that make it the result</param>
/// <param name="Barred">why it is not open; null when it is</param>
public sealed record BallotGradeView(string Id, string Name, string Short, string Sum, int Needed, string? Barred)
{
    /// <summary>The grade is the result; no grade is, and the whole tally goes up; they count for the next grade.</summary>
    public const string Ends = "ends",
        GoesUp = "goes-up",
        FlowsDown = "flows-down";

    /// <summary>The body may decide it; else it only proposes it.</summary>
    public bool Decides { get; init; }
}

/// <summary>Points as they are given on a form.</summary>
/// <param name="By">criteria, groups or total</param>
/// <param name="Sum">all of them; null while one is missing</param>
/// <param name="Ceiling">the best grade that is open</param>
/// <param name="Field">id of the choice beside it that may not go beyond; null: there is none</param>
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
/// <param name="Barred">why it is not open whatever the points</param>
public sealed record BandView(string Id, string Label, decimal From, string? Barred);

/// <summary>What another column says.</summary>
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
    /// <summary>Stands first among outcomes that may be chosen where the step finds one by itself: a meeting was held, and whether enough came is counted. It is sent as no outcome.</summary>
    public const string Found = "";
}

public sealed record ReturnStepView(string Id, string Name);

/// <summary>What a vote will be measured by. On a form without meeting date the base is that of today.</summary>
/// <param name="Base">members counted</param>
/// <param name="Quorum">members present that make a meeting</param>
/// <param name="Threshold">"ít nhất 2/3 đảng viên chính thức"</param>
/// <param name="Basis">the source of the threshold</param>
/// <param name="Words">"Cần 14/20 (…)"</param>
/// <param name="SecondPersons">who may be the second person</param>
/// <param name="Subject">the person voted on, for the heading of the sheet</param>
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
