using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Running;

/// <summary>The person who gives a command, and their post. <c>Person</c> is null for the system.</summary>
public sealed record Actor(
    PersonId? Person,
    string Name,
    string? Role = null,
    OrganisationId? Organisation = null,
    bool Administrator = false
)
{
    /// <summary>Quartz or the daily job.</summary>
    public static readonly Actor Clock = new(null, "Hệ thống");

    /// <summary>
    /// The person's account or session is not verified strongly enough for restricted content, so the host treats them
    /// as an outsider.
    /// </summary>
    [JsonIgnore]
    public bool IsUnconfirmed { get; init; }
}

/// <summary>What somebody asks of a case. Everything a command needs is in it; the current time is passed separately.</summary>
public abstract record Command
{
    private protected Command() { }

    /// <summary>The person who gives the command.</summary>
    public required Actor By { get; init; }

    /// <summary>
    /// Whether everything that the command names by id exists in the case as the actor sees it. If the actor may not
    /// know of something, the answer is the same as if it did not exist. Every new command must check its ids here.
    /// </summary>
    public abstract bool RefersOnlyToItemsIn(CaseState seen);
}

/// <summary>A command about the case as a whole.</summary>
public abstract record CaseCommand : Command
{
    private protected CaseCommand() { }

    public sealed override bool RefersOnlyToItemsIn(CaseState seen) => true;
}

/// <summary>A command about one open work item.</summary>
public abstract record WorkItemCommand(int WorkItem) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.WorkItems.ContainsKey(WorkItem);
}

/// <summary>Opens a case. <c>Id</c> and <c>Person</c> of an applicant come from the host.</summary>
public sealed record OpenCase(CaseId Id, OrganisationId Organisation, Subject Subject, JsonElement Data) : CaseCommand
{
    /// <summary>The id of the period to which the case will belong; null: the current period.</summary>
    public string? Period { get; init; }

    /// <summary>The occasion that the morning job found to be due.</summary>
    public Occasion? Occasion { get; init; }

    /// <summary>The step of another case that opens it.</summary>
    public Campaigns.ParentCase? Parent { get; init; }

    /// <summary>Only asks whether it may be opened. No step begins, so the returned case must not be stored.</summary>
    public bool IsPreview { get; init; }
}

/// <param name="Version">The work item's version that the person saw; null skips the check (our own automated clients never do).</param>
/// <param name="Outcome">Null for a vote: it is computed. "confirm" or "dispute" on the second person's item.</param>
public sealed record CompleteWorkItem(
    int WorkItem,
    int? Version,
    string? Outcome,
    JsonElement Data,
    ImmutableSortedDictionary<string, DossierTick> Dossier,
    string? Comment,
    string? ReturnTo
) : WorkItemCommand(WorkItem)
{
    /// <summary>True if it was entered as a row of a shared sheet.</summary>
    public bool OnSheet { get; init; }

    /// <summary>
    /// True if it was submitted from a page. A page requires two answers that other callers may leave out: the day of a
    /// step that is entered late, and
    /// whether a second person without an account has signed.
    /// </summary>
    public bool IsFromPage { get; init; }

    /// <summary>The number that another system has given to the step's one paper. Only the host sets it.</summary>
    public GivenNumber? Given { get; init; }

    /// <summary>The sitting that has called this vote. <see cref="Data"/> is then the item's entry. Only the host sets it.</summary>
    public SittingCall? Sitting { get; init; }

    /// <summary>The step was done on paper, and the actor only enters it. Only the host sets it.</summary>
    public PaperOrigin? FromPaper { get; init; }

    /// <summary>The office's own words for free passages of the step's papers, by the id of the passage.</summary>
    public ImmutableSortedDictionary<string, string>? Passages { get; init; }

    /// <summary>Creates a completion that the engine makes itself. It has no version to check and ticks no paper.</summary>
    internal static CompleteWorkItem Create(int workItem, string? outcome, JsonElement data, Actor by) =>
        new(workItem, null, outcome, data, ImmutableSortedDictionary<string, DossierTick>.Empty, null, null)
        {
            By = by,
        };

    public override bool RefersOnlyToItemsIn(CaseState seen) =>
        base.RefersOnlyToItemsIn(seen) && Dossier.Keys.All(seen.Dossier.ContainsKey);
}

public sealed record DossierTick(string State, DateOnly? PaperDate, DateOnly? ValidUntil, string? KeptAt, string? Scan);

/// <summary>Puts one row of a shared sheet off to another day; the others go on.</summary>
/// <param name="Version">the work item's version that the person saw; null skips the check</param>
public sealed record PutOff(int WorkItem, int? Version, string Reason, DateOnly NewDate) : WorkItemCommand(WorkItem);

public sealed record Claim(int WorkItem) : WorkItemCommand(WorkItem);

public sealed record Release(int WorkItem) : WorkItemCommand(WorkItem);

/// <summary>Delegates a task to a colleague; it comes back with <see cref="Release"/> or the colleague completes it.</summary>
public sealed record Delegate(int WorkItem, PersonId To, string Reason) : WorkItemCommand(WorkItem);

public sealed record Reassign(int WorkItem, PersonId To, string Reason) : WorkItemCommand(WorkItem)
{
    /// <summary>
    /// Whether the actor is a leader of both the assignees and the receiver. Leaders may hand over only ordinary work,
    /// and not to themselves.
    /// </summary>
    public bool AsLeader { get; init; }
}

/// <summary>Voids a finished part of the step and all parts after it. The part is due again, prefilled with what was entered.</summary>
/// <param name="Entry">the entry that finished it</param>
public sealed record VoidPart(int WorkItem, int Entry, string Reason) : WorkItemCommand(WorkItem);

/// <summary>Undoes the actor's last completion, if nobody has acted since. <c>WorkItem</c> is the completed task.</summary>
public sealed record TakeBack(int WorkItem) : CaseCommand;

public sealed record TickDossier(string Code, DossierTick Tick) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.Dossier.ContainsKey(Code);
}

/// <summary>
/// Ticks several lines of the dossier in one entry. Errors have the path "dossier.{code}". If one line is wrong, none is ticked.
/// </summary>
public sealed record TickPapers(ImmutableSortedDictionary<string, DossierTick> Lines) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => Lines.Keys.All(seen.Dossier.ContainsKey);
}

public sealed record AddComment(string Text) : CaseCommand;

/// <summary>Asks for access to a restricted case. The actor heads the body that handles the case or may take it over.</summary>
public sealed record AskToKnow(string? Reason) : CaseCommand;

/// <summary>One of the definition's interrupts: withdraw, move or a named event.</summary>
public abstract record InterruptCommand(string Reason, DateOnly On) : CaseCommand
{
    /// <summary>The interrupt's further fields.</summary>
    public JsonElement? Data { get; init; }
}

public sealed record Withdraw(string Reason, DateOnly On) : InterruptCommand(Reason, On);

public sealed record MoveCase(OrganisationId Organisation, string Reason, DateOnly On) : InterruptCommand(Reason, On);

public sealed record RaiseInterrupt(string Interrupt, string Reason, DateOnly On) : InterruptCommand(Reason, On);

public sealed record Suspend(string Reason, DateOnly On) : CaseCommand;

public sealed record Resume(string Reason, DateOnly On) : CaseCommand;

/// <summary>Opens a case again that ended because nothing had been entered in time.</summary>
public sealed record Reopen : CaseCommand;

public sealed record ExtendDeadline(int Deadline, int WorkingDays, string Reason) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.Deadlines.ContainsKey(Deadline);
}

/// <summary>
/// An administrator restarts a parked token: by retrying, by skipping the step (with an outcome, or else along the
/// normal path), or by moving it to a step.
/// </summary>
public sealed record Repair(int Token, RepairAct Act, string? To, string Reason) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.Tokens.ContainsKey(Token);
}

public enum RepairAct
{
    Retry,
    Skip,
    Move,
}

/// <summary>An administrator migrates the case to another version of its procedure.</summary>
/// <param name="From">the version on which the case runs; it gives the names and the confidentiality of the removed steps</param>
/// <param name="Version">the target version</param>
/// <param name="Mapping">steps of the old version that the new one no longer has, each with the step that takes its place</param>
public sealed record MigrateCase(
    Definition From,
    string Version,
    ImmutableSortedDictionary<string, string> Mapping,
    string Reason
) : CaseCommand
{
    /// <summary>The target version brings a release's corrections. Work that this makes overdue counts against nobody.</summary>
    public bool IsCorrection { get; init; }
}

/// <summary>Takes the case back to the version from which it was migrated, if nobody has acted in it since.</summary>
public sealed record UndoMigration(string Reason) : CaseCommand;

/// <summary>
/// The clock has reached the deadline's next instant. The command may arrive late or twice, so the state decides what happens.
/// </summary>
public sealed record TimePassed(int Deadline) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.Deadlines.ContainsKey(Deadline);
}

/// <summary>The calendar was changed: every open deadline is counted again.</summary>
public sealed record RecountDeadlines(string Reason) : CaseCommand
{
    /// <summary>A release has corrected the rules. Work that this makes overdue counts against nobody.</summary>
    public bool IsCorrection { get; init; }
}

/// <summary>
/// Carries the store's counts of a step's sub-cases. The step ends if enough are done or its last day has come.
/// </summary>
public sealed record EndCampaign(string Step, Campaigns.CampaignCounts Counts) : CaseCommand;

/// <summary>A milestone of a running campaign gets another day, in all its cases.</summary>
public sealed record MoveMilestone(string Step, string Milestone, DateOnly To, string Reason) : CaseCommand;

/// <summary>The subject has left the scope of the campaign that opened the case.</summary>
public sealed record LeaveScope(string Reason) : CaseCommand
{
    /// <summary>The launching case; null: the one that opened this case.</summary>
    public CaseId? Campaign { get; init; }
}

/// <summary>A campaign counts this case, running or finished, in place of opening another.</summary>
public sealed record AdoptCase(Campaigns.ParentCase Campaign) : CaseCommand;

/// <summary>The case that asked this one for an answer has moved on.</summary>
/// <param name="Withdrawn">nobody needs the answer any more</param>
public sealed record EndAsking(bool Withdrawn) : CaseCommand
{
    /// <summary>The launching case; null: the one that opened this case.</summary>
    public CaseId? Campaign { get; init; }

    /// <summary>The launching case is discarded.</summary>
    public bool Discarded { get; init; }
}

/// <summary>The campaign that opened the case has a new name, or its milestones have new due dates.</summary>
public sealed record ChangeCampaign(string Name, ImmutableSortedDictionary<string, JsonElement> Given, string Reason)
    : CaseCommand
{
    /// <summary>The launching case; null: the one that opened this case.</summary>
    public CaseId? Campaign { get; init; }
}

/// <summary>Posts, absences or organisations have changed, so the assignees of open tasks are found again.</summary>
public sealed record RerouteWork(string Reason) : CaseCommand
{
    /// <summary>The subject has moved to another cell, so the case may have to move there too.</summary>
    public bool Moved { get; init; }
}

/// <summary>Somebody outside the case was refused an action because this case is open about the person.</summary>
public sealed record AttemptBarred : CaseCommand
{
    public const string Name = "attempt-barred";
}
