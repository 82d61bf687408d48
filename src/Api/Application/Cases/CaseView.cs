using System.Text.Json.Serialization;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Requests;

namespace Procedures.Api.Application.Cases;

/// <summary>A case as one viewer may see it. It is the response of GET /api/cases/{id} and all the data of the case page.</summary>
public sealed record CaseView
{
    public required string Id { get; init; }
    public required string Number { get; init; }
    public required int Version { get; init; }
    public required string Title { get; init; }
    public required ProcedureReference Procedure { get; init; }
    public required OrganisationReference Organisation { get; init; }

    /// <summary>"Chi bộ thôn 3, Đảng bộ xã A".</summary>
    public required string OrganisationWords { get; init; }
    public required SubjectView Subject { get; init; }

    /// <summary>running, suspended, finished or withdrawn.</summary>
    public required string State { get; init; }
    public required string StateWords { get; init; }
    public required IReadOnlyList<FaultView> Faults { get; init; }

    /// <summary>The finish's result id, and its label; null while running.</summary>
    public required string? Outcome { get; init; }
    public required string? OutcomeWords { get; init; }
    public required DateOnly OpenedOn { get; init; }
    public required DateOnly? ClosedOn { get; init; }
    public required IReadOnlyList<OpenWorkItemView> OpenWorkItems { get; init; }

    /// <summary>Describes what is happening when the viewer is shown no open work; null otherwise.</summary>
    public string? Meanwhile { get; init; }
    public required IReadOnlyList<DossierLineView> Dossier { get; init; }
    public required int DossierChecked { get; init; }
    public required int DossierRequired { get; init; }

    /// <summary>Every date of the case: the subject's by name ("probationEnd"), a step's event date by its id, a date field as "step.field".</summary>
    public required IReadOnlyDictionary<string, DateOnly> Dates { get; init; }

    /// <summary>What was entered, by step: the latest visit.</summary>
    public required IReadOnlyDictionary<string, JsonElement> Data { get; init; }
    public required IReadOnlyList<RuleUsedView> RulesUsed { get; init; }
    public required IReadOnlyList<PaperView> Papers { get; init; }
    public required IReadOnlyList<DeadlineView> Deadlines { get; init; }

    /// <summary>The deadline that the header's clock shows: the first overdue one, else the statutory one, else the next.</summary>
    public required DeadlineView? Clock { get; init; }
    public required SuspensionView? Suspension { get; init; }
    public required IReadOnlyList<ProgressView> Progress { get; init; }
    public required IReadOnlyList<VoteResultView> Votes { get; init; }

    /// <summary>The case is a sitting whose agenda was sent.</summary>
    [JsonIgnore]
    public bool HasAgenda { get; init; }

    /// <summary>Null unless the case is a request to the units below, or an answer to one.</summary>
    [JsonIgnore]
    public CaseRequestView? Request { get; init; }

    /// <summary>Of a request and its answers, only an answer can be corrected.</summary>
    public bool TakesCorrections(string step) => Request is null || step == RequestSteps.Answer;

    /// <summary>A step has sent something to another system.</summary>
    [JsonIgnore]
    public bool HasSentData { get; init; }

    /// <summary>The case is restricted. GET /api/cases/{id}/circle lists the people with access.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasCircle { get; init; }

    /// <summary>The number of corrections that wait for an officer. GET /api/cases/{id}/corrections lists them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int WaitingCorrections { get; init; }

    /// <summary>What this viewer may do to the case as a whole.</summary>
    public required CaseActsView May { get; init; }
}

/// <summary>A task that waits. <c>Mine</c>: the viewer is among its assignees.</summary>
public sealed record OpenWorkItemView(
    string Id,
    StepReference Step,
    IReadOnlyList<AssigneeView> Assignees,
    DeadlineView? Deadline,
    bool Mine,
    string Why,
    AssigneeView? ClaimedBy,
    ReturnedView? Returned,
    bool AwaitsSecondPerson
)
{
    /// <summary>The earliest deadline of the task: the step's own, those over several steps, and that of a written vote.</summary>
    public DeadlineView? BindingDeadline { get; init; }

    /// <summary>Says that a statutory deadline over several steps is at risk or has passed.</summary>
    public string? DeadlineWarning { get; init; }

    /// <summary>The part that is due, if the step has parts (a meeting is convened, then held). Null: the whole step.</summary>
    public string? Part { get; init; }

    /// <summary>The task is restricted, and none of its assignees can see it until their account is confirmed.</summary>
    [JsonIgnore]
    public bool AwaitsConfirmedAccount { get; init; }

    /// <summary>False for a step that runs by itself, and while the members are asked in writing.</summary>
    [JsonIgnore]
    public bool CanChangeHands { get; init; }
}

public sealed record SuspensionView(DateOnly On, string Reason, string By);

/// <summary>Why a step came back.</summary>
public sealed record ReturnedView(string From, string By, string Reason, DateOnly On);

/// <summary>A row of the progress list. <c>State</c>: done, waiting or ahead. <c>Used</c> of <c>Allowed</c> working days; null without a deadline.</summary>
public sealed record ProgressView(
    string Step,
    string Name,
    string State,
    DateOnly? On,
    string? By,
    string? Outcome,
    int Times,
    int? Used,
    int? Allowed,
    bool Lapsed,
    bool EnteredLater
)
{
    /// <summary>Null when the procedure has no phases.</summary>
    public PhaseReference? Phase { get; init; }

    /// <summary>The name of whoever did the step.</summary>
    [JsonIgnore]
    public string? Person { get; init; }

    /// <summary>What that person wrote with the step's outcome.</summary>
    [JsonIgnore]
    public string? Comment { get; init; }

    /// <summary>Nobody gave the step a date, although the case was entered after the fact.</summary>
    [JsonIgnore]
    public bool IsDayOfEntry { get; init; }
}

/// <param name="Number">from 1</param>
/// <param name="Title">"II. Thẩm tra"</param>
public sealed record PhaseReference(int Number, string Title);

/// <param name="Id">id of the sitting's case; null if the viewer may not see the committee's cases</param>
public sealed record SittingReference(string? Id, string Number);

/// <summary>The result of a vote, in words and with its calculation.</summary>
public sealed record VoteResultView(
    string Step,
    string Name,
    DateOnly On,
    string Outcome,
    string Words,
    int Base,
    int PresentNeeded,
    int Needed,
    int For,
    bool Lapsed
)
{
    /// <summary>The register gives a different base for that day than when the vote was counted. The vote stays valid as counted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool BaseChanged { get; init; }

    /// <summary>The sitting at which the vote was taken.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SittingReference? Sitting { get; init; }
}

/// <summary>
/// The actions that a page offers to this viewer. Each flag, such as <c>Move</c>, says whether that action is offered.
/// <c>TakeBack</c> is the id of the task that the viewer may undo.
/// </summary>
public sealed record CaseActsView(
    bool Withdraw,
    bool Suspend,
    bool Resume,
    bool Reassign,
    bool Comment,
    bool Move,
    bool TickDossier,
    bool ExtendDeadline,
    bool Repair,
    string? TakeBack,
    IReadOnlyList<InterruptView> Interrupts
)
{
    /// <summary>The fields that a withdrawal asks for now; null if it asks only for a reason and a date.</summary>
    public InterruptView? Withdrawal { get; init; }

    /// <summary>The interrupts that a move can raise now. The first one that fits the destination is used.</summary>
    public IReadOnlyList<InterruptView> Moves { get; init; } = [];

    /// <summary>The case ended because nothing was entered in time. The viewer may reopen it to enter the data late.</summary>
    public bool Reopen { get; init; }

    /// <summary>The viewer may discard the case, so that it counts nowhere.</summary>
    public bool Discard { get; init; }

    /// <summary>The id of the closing in bulk that the viewer may undo for this case.</summary>
    public Guid? UndoClosing { get; init; }

    /// <summary>The finished steps that the viewer may correct, or propose to correct.</summary>
    public IReadOnlyList<StepReference> Correct { get; init; } = [];

    /// <summary>The finished steps from which the viewer may reopen the case.</summary>
    public IReadOnlyList<StepReference> ReopenFrom { get; init; } = [];

    /// <summary>The viewer may attach photos and scans to a paper's line, even after the case has ended.</summary>
    public bool Scan { get; init; }

    /// <summary>The viewer may propose a repair for a fault in a restricted case. An administrator then approves it.</summary>
    [JsonIgnore]
    public bool AskRepair { get; init; }

    /// <summary>The viewer may enter steps that were done on paper.</summary>
    public bool EnterFromPaper { get; init; }

    /// <summary>The viewer is recorded as having done steps on paper, and may object.</summary>
    public bool ObjectToPaperEntry { get; init; }
}

/// <summary>An interrupt that may be raised now, with the fields that it needs besides a reason and a date.</summary>
public sealed record InterruptView(string Id, string Name, string? Consequence, IReadOnlyList<FieldView> Fields);
