using System.Text.Json.Serialization;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Steps;

namespace Procedures.Running;

public sealed record CaseOpened(
    CaseId Id,
    string Procedure,
    string DefinitionVersion,
    string Number,
    OrganisationId Organisation,
    Subject Subject,
    Confidentiality Class,
    Instant At,
    ImmutableArray<string> Dossier
) : CaseEvent
{
    private static readonly Recent<
        ImmutableArray<string>,
        ImmutableSortedDictionary<string, DossierState>
    > EmptyDossiers = new(
        128,
        codes => codes.ToImmutableSortedDictionary(code => code, _ => new DossierState(DossierState.None)),
        EqualityComparer<ImmutableArray<string>>.Create(
            (first, other) => first.SequenceEqual(other),
            codes => codes.Aggregate(0, HashCode.Combine)
        )
    );

    /// <summary>The occasion for which the case is opened only once.</summary>
    public Occasion? Occasion { get; init; }

    /// <summary>The step of another case that opened it.</summary>
    public Campaigns.ParentCase? Parent { get; init; }

    /// <summary>Whether the workflow defines the people with access to the case.</summary>
    public bool HasCircle { get; init; }

    internal CaseState Open() =>
        new()
        {
            Occasion = Occasion,
            Id = Id,
            Procedure = Procedure,
            DefinitionVersion = DefinitionVersion,
            Number = Number,
            Organisation = Organisation,
            Subject = Subject,
            Class = Class,
            OpenedAt = At,
            EventDate = At.Day,
            Parent = Parent,
            Circle = HasCircle ? AccessListChanged.EmptyAccessList : null,
            Dossier = EmptyDossiers.Get(Dossier),
        };

    public override CaseState ApplyTo(CaseState @case) =>
        throw new InvalidOperationException("A case can only be opened once.");
}

/// <summary>A token was created, or moved if its id already exists.</summary>
public sealed record TokenPlaced(Token Token) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Tokens = @case.Tokens.SetItem(Token.Id, Token),
            LastId = Math.Max(@case.LastId, Token.Id),
        };
}

public sealed record TokenConsumed(int Token) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Tokens = @case.Tokens.Remove(Token) };
}

/// <summary>A fork has started its branches. Scopes without tokens are removed at the end of each entry.</summary>
public sealed record ScopeOpened(BranchScope Scope) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Scopes = @case.Scopes.SetItem(Scope.Id, Scope),
            LastId = Math.Max(@case.LastId, Scope.Id),
        };
}

/// <summary>A decision or switch chose a path. The diagram and the statistics use this event.</summary>
public sealed record RouteTaken(string Node, string Port) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}

public sealed record WorkItemOpened(WorkItem Item) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            WorkItems = @case.WorkItems.SetItem(Item.Id, Item),
            LastId = Math.Max(@case.LastId, Item.Id),
            // a step that is opened again becomes secret again
            Disclosed =
                @case.Disclosed?.Contains(Item.Step) == true ? @case.Disclosed.Remove(Item.Step) : @case.Disclosed,
        };
}

/// <summary>A step was done.</summary>
/// <param name="On">The step's event date.</param>
/// <param name="How">The right through which the person acted: holder, substitute, deputy, on-behalf, person, paper, administrator.</param>
public sealed record WorkItemCompleted(
    int WorkItem,
    string Step,
    string Outcome,
    JsonElement Data,
    DateOnly On,
    Instant At,
    PersonId By,
    string How,
    string? From,
    string? Comment,
    string? ReturnTo,
    VoteRecord? Vote
) : CaseEvent
{
    /// <summary>True if the step was entered as a row of a shared sheet.</summary>
    public bool OnSheet { get; init; }

    /// <summary>The sitting at which the vote was taken; null: it was not taken at a sitting.</summary>
    public SittingLink? Sitting { get; init; }

    /// <summary>Who did the step on paper, if <see cref="By"/> has only entered it.</summary>
    public PaperAuthor? PaperAuthor { get; init; }

    /// <summary>See <see cref="Settled.PrintsNothing"/>.</summary>
    public bool PrintsNothing { get; init; }

    /// <summary>The part of the step that is due next; null: the step is done. If set, the outcome is the id of the finished part.</summary>
    public string? Next { get; init; }

    /// <summary>The result data of any kind of step other than a vote.</summary>
    public JsonElement? Record { get; init; }
    public Text? Words { get; init; }
    public Seat? Seat { get; init; }

    /// <summary>The organisation of the post through which the step was done; null: the case's own.</summary>
    public OrganisationId? Handler { get; init; }

    /// <summary>
    /// The organisation on whose behalf the step was done, if one of the step's papers has the issuer "handler"; null:
    /// the actor's own.
    /// </summary>
    public OrganisationId? PrintedFor { get; init; }

    /// <summary>The office's own words for free passages of the step's papers, by the id of the passage; null: there are none.</summary>
    public ImmutableSortedDictionary<string, string>? Passages { get; init; }

    /// <summary>The result in words, with its arithmetic; null: the outcome needs no explanation.</summary>
    [JsonIgnore]
    public Text? Explanation => Vote is { } vote ? new(vote.Vi, vote.En) : Words;

    /// <summary>The body that acted; null: a person did.</summary>
    [JsonIgnore]
    public Seat? Body => Vote?.Seat ?? Seat;

    public override CaseState ApplyTo(CaseState @case)
    {
        var done = @case with
        {
            WorkItems = @case.WorkItems.Remove(WorkItem),
            EventDate = On > @case.EventDate || @case.Visits.IsEmpty ? On : @case.EventDate,
            Last = new LastCompletion(@case.Version + 1, WorkItem, Step, By),
        };
        if (Next is not { } next)
            return done.WithParts(Step, null) with { Visits = @case.Visits.SetItem(Step, NewVisit(@case)) };
        var part = new FinishedPart(Outcome, On, At, By, @case.Version + 1, Data) { Record = Record, Words = Words };
        return done.WithParts(Step, new PartsDone([.. @case.PartsOf(Step), part], next));
    }

    private Visit NewVisit(CaseState @case)
    {
        var before = @case.Visits.GetValueOrDefault(Step);
        var outcomes = before?.Outcomes ?? ImmutableSortedDictionary<string, int>.Empty;
        return new Visit((before?.Count ?? 0) + 1, Outcome, On, At, By, PartsDone.MergeForms(@case.PartsOf(Step), Data))
        {
            From = From,
            Vote = Vote,
            Record = Record,
            Words = Words,
            Seat = Seat,
            Sitting = Sitting,
            Handler = Handler,
            DoneOnPaperBy = PaperAuthor?.Person,
            Outcomes = outcomes.SetItem(Outcome, outcomes.GetValueOrDefault(Outcome) + 1),
            Number = @case.Version + 1,
            OpenedOn = @case.WorkItems.GetValueOrDefault(WorkItem)?.OpenedOn,
        };
    }
}

/// <summary>A finished part of a step was voided, with all parts after it. That part is due again.</summary>
/// <param name="Part">the part that is due now</param>
/// <param name="Entry">the entry that had finished it</param>
public sealed record PartVoided(int WorkItem, string Step, string Part, int Entry, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        (@case with { WorkItems = @case.WorkItems.Remove(WorkItem), Last = null }).WithParts(
            Step,
            new PartsDone(
                [
                    .. @case
                        .PartsOf(Step)
                        .Select(part =>
                            part.Number >= Entry && part.Voided is null ? part with { Voided = Reason } : part
                        ),
                ],
                Part
            )
        );
}

/// <summary>
/// A work item ended without being done: another branch won, or the case was returned, moved or closed. The finished
/// parts of its step are dropped too.
/// </summary>
public sealed record WorkItemClosed(int WorkItem, string Step, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        (@case with { WorkItems = @case.WorkItems.Remove(WorkItem) }).WithParts(Step, null);
}

/// <summary>The assignment of a work item changed: it was claimed, released, delegated, reassigned or re-routed.</summary>
/// <param name="Act">claimed, released, delegated, reassigned, rerouted.</param>
public sealed record WorkItemAssigned(
    int WorkItem,
    string Act,
    ImmutableArray<Assignee> Assignees,
    PersonId? ClaimedBy,
    PersonId? DelegatedBy,
    string? Reason
) : CaseEvent
{
    /// <summary>The form is unchanged, so the item keeps its version. An open page and a draft stay valid.</summary>
    public bool KeepsForm { get; init; }

    /// <summary>What the former assignee has typed, with which the form starts. Null: nothing is passed on.</summary>
    public JsonElement? Prefill { get; init; }

    public override CaseState ApplyTo(CaseState @case)
    {
        var item = @case.WorkItems[WorkItem];
        return @case.WithWorkItem(
            item with
            {
                Assignees = Assignees,
                ClaimedBy = ClaimedBy,
                DelegatedBy = DelegatedBy,
                Prefill = Prefill ?? item.Prefill,
                IsPassedOn = item.IsPassedOn || Prefill is not null,
                Version = KeepsForm ? item.Version : item.Version + 1,
            }
        );
    }
}

/// <summary>The first person entered a sheet; a second one has to confirm it.</summary>
public sealed record SheetEntered(
    int WorkItem,
    [property: JsonPropertyName("vote")] PendingSheet Sheet,
    ImmutableArray<Assignee> Second
) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case)
    {
        var item = @case.WorkItems[WorkItem];
        return @case.WithWorkItem(
            item with
            {
                Pending = Sheet,
                IsPassedOn = false,
                Assignees = Second,
                ClaimedBy = null,
                Version = item.Version + 1,
            }
        );
    }
}

/// <summary>The form goes back to the first person: it was disputed, taken back, or can no longer be confirmed.</summary>
public sealed record SheetDisputed(
    int WorkItem,
    PersonId By,
    string Reason,
    ImmutableArray<Assignee> First,
    Returned Returned
) : CaseEvent
{
    /// <summary>
    /// The entered figures, with which the form starts again. Null if the event did not keep them, as in older
    /// disputes.
    /// </summary>
    public JsonElement? Unconfirmed { get; init; }

    public override CaseState ApplyTo(CaseState @case)
    {
        var item = @case.WorkItems[WorkItem];
        return @case.WithWorkItem(
            item with
            {
                Pending = null,
                Assignees = First,
                ClaimedBy = null,
                Returned = Returned,
                Prefill = Unconfirmed ?? item.Prefill,
                Version = item.Version + 1,
            }
        );
    }
}

public sealed record DossierTicked(string Code, DossierState Line) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Dossier = @case.Dossier.SetItem(Code, Line) };
}

/// <summary>Papers and dossier lines are no longer valid. Steps that relied on them count as not done. The papers keep their numbers.</summary>
public sealed record Lapsed(ImmutableArray<string> Codes, ImmutableArray<string> Steps, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case)
    {
        var dossier = @case.Dossier;
        foreach (var code in Codes)
            if (dossier.TryGetValue(code, out var line) && line.State != DossierState.None)
                dossier = dossier.SetItem(code, line with { State = DossierState.LapsedState });
        var visits = @case.Visits;
        foreach (var step in Steps)
            if (visits.TryGetValue(step, out var visit))
                visits = visits.SetItem(step, visit with { Lapsed = true });
        return @case with
        {
            Dossier = dossier,
            Visits = visits,
            Papers =
            [
                .. @case.Papers.Select(paper => Codes.Contains(paper.Code) ? paper with { Lapsed = true } : paper),
            ],
        };
    }
}

public sealed record PaperIssued(IssuedPaper Paper, string Series, int Year) : CaseEvent
{
    /// <summary>The term whose book holds the number (<see cref="PaperBook.Begins"/>); 0: the book of its year.</summary>
    public int Term { get; init; }

    /// <summary>The number is shared: another case of the same list has already taken it.</summary>
    public bool Again { get; init; }

    /// <summary>A province outside the system issued it. It is in no book here, and is not printed.</summary>
    public bool IsOutside { get; init; }

    /// <summary>Whether it gets a line in its book.</summary>
    [JsonIgnore]
    public bool TakesNumber => !Again && !IsOutside;

    /// <summary>The register of papers had held the number for this paper.</summary>
    public bool Held { get; init; }

    /// <summary>It corrects an earlier paper of the same code. Later steps go on citing that one.</summary>
    public PaperAmendment? Amends { get; init; }

    /// <summary>A void paper of the case that is entered again. This one takes its line in the book.</summary>
    public IssuedPaper? Replaces { get; init; }

    /// <summary>Whether this paper corrects the earlier one.</summary>
    public bool Corrects(IssuedPaper earlier) =>
        Amends is { } amends && earlier.Matches(Paper.Code, amends.Number, amends.Date);

    public override CaseState ApplyTo(CaseState @case) =>
        Amends is not null
            ? @case
            : @case with
            {
                Papers = @case.Papers.Add(Paper),
                Last = null,
                Dossier = @case.Dossier.ContainsKey(Paper.Code)
                    ? @case.Dossier.SetItem(Paper.Code, new DossierState(DossierState.Checked, Paper.Date))
                    : @case.Dossier,
            };
}

/// <summary>A deadline was started, paused, resumed, extended, restarted or recounted.</summary>
/// <param name="Change">such as started, rested (paused), resumed, extended, restarted, recounted, migrated, excused, passed or kept</param>
public sealed record DeadlineChanged(Deadline Deadline, string Change, string? Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Deadlines = @case.Deadlines.SetItem(Deadline.Id, Deadline),
            LastId = Math.Max(@case.LastId, Deadline.Id),
        };
}

/// <summary>A deadline was attached to a work item.</summary>
public sealed record DeadlineAttached(int WorkItem, int Deadline) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case.WithWorkItem(@case.WorkItems[WorkItem] with { Deadline = Deadline });
}

/// <param name="LateDays">Working days late as of the event date; 0 if the deadline was met.</param>
public sealed record DeadlineEnded(int Deadline, string Of, DateOnly? On, int LateDays, string? BreachReason)
    : CaseEvent
{
    /// <summary>It was missed only because a rule was corrected. See <see cref="Running.Deadline.ExcusedUntil"/>.</summary>
    public bool IsExcused { get; init; }

    public override CaseState ApplyTo(CaseState @case) => @case with { Deadlines = @case.Deadlines.Remove(Deadline) };
}

/// <summary>A reminder about a deadline was emailed. Each row of the reminder schedule is sent once.</summary>
/// <param name="Rung">The index of the row in the reminder schedule, in the order of sending. Earlier rows count as
/// sent too.</param>
public sealed record Reminded(
    int Deadline,
    string Of,
    int Rung,
    DateOnly On,
    DateOnly Due,
    int DaysLeft,
    ImmutableArray<Recipient> To,
    Instant? Next
) : CaseEvent
{
    /// <summary>The office's own sentence, with its fields filled in; null: the reminder has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Text? Note { get; init; }

    /// <summary>Whether the reminder is a row of the step or span itself, and not of a preset rule.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDesigned { get; init; }

    public override CaseState ApplyTo(CaseState @case)
    {
        var deadline = @case.Deadlines[Deadline];
        return @case with
        {
            Deadlines = @case.Deadlines.SetItem(
                Deadline,
                deadline with
                {
                    Sent = deadline.Sent.Union(Enumerable.Range(0, Rung + 1)),
                    Next = Next,
                }
            ),
        };
    }
}

/// <param name="As">handler, head, or the role and place from the reminder schedule.</param>
public sealed record Recipient(PersonId Person, string Name, string As)
{
    internal static Recipient From(Assignee assignee) => new(assignee.Person, assignee.Name, assignee.Role);

    /// <summary>Lists each person once, under their first post.</summary>
    internal static ImmutableArray<Recipient> FromAssignees(IEnumerable<Assignee> assignees) =>
        [.. assignees.DistinctBy(assignee => assignee.Person).Select(From)];

    internal static ImmutableArray<Recipient> FromAssigneesAsHandlers(IEnumerable<Assignee> assignees) =>
        [.. FromAssignees(assignees).Select(recipient => recipient with { As = "handler" })];
}

public sealed record NoticeSent(string Step, ImmutableArray<Recipient> To, Text Subject, Text Body) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <summary>The register changes as of a date. The host writes its rows in the same transaction.</summary>
public sealed record RegisterChanged(string Step, ImmutableArray<RegisterEffect> Effects) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}

/// <summary>What the register says of the subject now.</summary>
public sealed record SubjectLookedUp(string Name, SubjectFacts Facts) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Subject = @case.Subject with { Name = Name, Facts = Facts },
        };
}

/// <summary>The field that names the case was filled in, or corrected.</summary>
public sealed record CaseNamed(string Title) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Title = Title };
}

/// <summary>The rule values that were used for a decision, as "id@version".</summary>
public sealed record RulesApplied(ImmutableArray<string> Rules) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { RulesUsed = @case.RulesUsed.Union(Rules) };
}

/// <summary>
/// Something happened that the definition did not foresee. The token is parked for an administrator, and the other tokens go on.
/// </summary>
public sealed record TokenFaulted(int Token, string Reason) : CaseEvent
{
    /// <summary>The reason in English, for a simulation. It is not stored.</summary>
    internal string? English { get; init; }

    /// <summary>The terms that had no value, for a simulation. They are not stored.</summary>
    internal IReadOnlyList<Definitions.Term>? Lacking { get; init; }

    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Tokens = @case.Tokens.SetItem(Token, @case.Tokens[Token] with { Fault = Reason }),
        };
}

public sealed record TokenRepaired(int Token, RepairAct Act, string? To, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Tokens = @case.Tokens.SetItem(Token, @case.Tokens[Token] with { Fault = null }),
        };
}

/// <summary>The competence table named another body on the event date: the work goes to it.</summary>
public sealed record Rerouted(int WorkItem, string Step, string To, DateOnly On, Text Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            EventDate = On > @case.EventDate ? On : @case.EventDate,
        };
}

/// <summary>An interrupt happened: a withdrawal, a move or a named event. In paths it counts as a step.</summary>
public sealed record InterruptRaised(
    string Interrupt,
    Text Name,
    string Reason,
    DateOnly On,
    string? GoTo,
    string? Document,
    JsonElement Data,
    Instant At,
    PersonId By
) : CaseEvent
{
    /// <summary>The organisation whose post raised it; null: the case's own.</summary>
    public OrganisationId? Handler { get; init; }

    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            EventDate = On > @case.EventDate ? On : @case.EventDate,
            Last = null,
            Visits = @case.Visits.SetItem(
                Interrupt,
                new Visit((@case.Visits.GetValueOrDefault(Interrupt)?.Count ?? 0) + 1, Interrupt, On, At, By, Data)
                {
                    Number = @case.Version + 1,
                    Handler = Handler,
                }
            ),
        };
}

public sealed record CaseMoved(OrganisationId From, OrganisationId To, string Reason, DateOnly On) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Organisation = To };
}

public sealed record CaseSuspended(Suspension Suspension) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Status = CaseStatus.Suspended,
            Suspension = Suspension,
        };
}

public sealed record CaseResumed(DateOnly On, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Status = CaseStatus.Running,
            Suspension = null,
            Rests = @case.Suspension?.EndingOn(On) is { } rest ? (@case.Rests ?? []).Add(rest) : @case.Rests,
        };
}

/// <summary>The case is closed: by a finish node, by withdrawal, or because no token was left.</summary>
public sealed record CaseFinished(string Outcome, bool Withdrawn, Instant At) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Status = Withdrawn ? CaseStatus.Withdrawn : CaseStatus.Finished,
            Outcome = Outcome,
            ClosedAt = At,
            Tokens = @case.Tokens.Clear(),
            Scopes = @case.Scopes.Clear(),
            Suspension = null,
            Last = null,
            Missed = Outcome == PeriodEnds.NoEntry && @case.Occasion is not null ? @case.Version + 1 : null,
        };
}

/// <summary>
/// A case that ended because nothing was entered in time is reopened for late entry. It returns to its state before it ended.
/// </summary>
public sealed record CaseReopened(CaseState Before) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => TakenBack.Restore(Before, @case) with { EnteredLater = true };
}

public sealed record CommentAdded(string Text) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}

/// <summary>The case was migrated to another version of its procedure. Changes to work items and deadlines follow as separate events.</summary>
/// <param name="ToVersion">the number of the new version</param>
/// <param name="Mapping">steps and forks that the new version no longer has, each with the one that took its place</param>
/// <param name="Asked">dossier lines that are new</param>
/// <param name="Dropped">dossier lines that are no longer required and for which nothing was received</param>
public sealed record CaseMigrated(
    string From,
    string To,
    int ToVersion,
    string Reason,
    ImmutableSortedDictionary<string, string> Mapping,
    Confidentiality Class,
    ImmutableArray<string> Asked,
    ImmutableArray<string> Dropped
) : CaseEvent
{
    /// <summary>The nodes that were removed, and the steps that ask or do something different in the new version. Null: not recorded.</summary>
    public ImmutableArray<string>? Redrawn { get; init; }

    /// <summary>Whether the new version defines the people with access to the case.</summary>
    public bool HasCircle { get; init; }

    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            DefinitionVersion = To,
            RanOn = (@case.RanOn ?? []).Add(From),
            Class = Class,
            Circle = HasCircle ? @case.Circle ?? AccessListChanged.EmptyAccessList : @case.Circle,
            Last = null,
            Migration = new Migration(@case.Version + 1, From),
            Scopes = @case.Scopes.SetItems(
                @case
                    .Scopes.Where(pair => Mapping.ContainsKey(pair.Value.Fork))
                    .Select(pair => KeyValuePair.Create(pair.Key, pair.Value with { Fork = Mapping[pair.Value.Fork] }))
            ),
            Dossier = @case
                .Dossier.RemoveRange(Dropped)
                .SetItems(Asked.Select(code => KeyValuePair.Create(code, new DossierState(DossierState.None)))),
        };
}

/// <summary>
/// A work item continues under another version. It is the same work, but its step may have another id and its assignees are found again.
/// </summary>
/// <param name="From">the id of its step in the old version</param>
public sealed record WorkItemRedrawn(WorkItem Item, string From) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case)
    {
        var redrawn = @case.WithWorkItem(Item);
        return From != Item.Step && @case.Parts?.GetValueOrDefault(From) is { } parts
            ? redrawn.WithParts(From, null).WithParts(Item.Step, parts)
            : redrawn;
    }
}

/// <summary>The case returns to its state before the migration. Used ids stay used, and sent reminders stay sent.</summary>
public sealed record MigrationUndone(string From, string To, int ToVersion, string Reason, CaseState Before) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => TakenBack.Restore(Before, @case);
}

/// <summary>
/// The author took back the last act, and the case returns to its state before it. Used ids stay used, and sent reminders stay sent.
/// </summary>
public sealed record TakenBack(string Step, CaseState Before) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => Restore(Before, @case);

    internal static CaseState Restore(CaseState before, CaseState @case)
    {
        var deadlines = before.Deadlines;
        foreach (var earlier in before.Deadlines.Values)
        {
            var current = @case.Deadlines.GetValueOrDefault(earlier.Id);
            if (current is not null && current.Due == earlier.Due && current.Sent.Count > earlier.Sent.Count)
                deadlines = deadlines.SetItem(earlier.Id, earlier with { Sent = current.Sent, Next = current.Next });
        }
        return before with
        {
            Version = @case.Version,
            LastId = @case.LastId,
            RulesUsed = @case.RulesUsed,
            // the access list is not restored, so it still shows who had access to the case in the meantime
            Circle = @case.Circle ?? before.Circle,
            Parent = @case.Parent is { HasLeft: true } ? @case.Parent : before.Parent,
            AdoptedBy = @case.AdoptedBy,
            Deadlines = deadlines,
        };
    }
}

/// <summary>
/// Nobody acted in this entry: the case only adapted to changed posts, a calendar or a version. The last completion can
/// still be taken back.
/// </summary>
public sealed record TakeBackKept(LastCompletion Last) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case with { Last = Last };
}
