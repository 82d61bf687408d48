using System.Text.Json.Serialization;

namespace Procedures.Running;

/// <summary>Something that happened in a case. It holds all the data that a replay needs. The stored names never change.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(CaseOpened), "case-opened")]
[JsonDerivedType(typeof(TokenPlaced), "token-placed")]
[JsonDerivedType(typeof(TokenConsumed), "token-consumed")]
[JsonDerivedType(typeof(ScopeOpened), "scope-opened")]
[JsonDerivedType(typeof(RouteTaken), "route-taken")]
[JsonDerivedType(typeof(WorkItemOpened), "work-item-opened")]
[JsonDerivedType(typeof(WorkItemCompleted), "work-item-completed")]
[JsonDerivedType(typeof(WorkItemClosed), "work-item-closed")]
[JsonDerivedType(typeof(PartVoided), "part-voided")]
[JsonDerivedType(typeof(WorkItemAssigned), "work-item-assigned")]
[JsonDerivedType(typeof(SheetRowMoved), "sheet-row-moved")]
[JsonDerivedType(typeof(SheetEntered), "vote-entered")]
[JsonDerivedType(typeof(SheetDisputed), "vote-disputed")]
[JsonDerivedType(typeof(DossierTicked), "dossier-ticked")]
[JsonDerivedType(typeof(Lapsed), "lapsed")]
[JsonDerivedType(typeof(Disclosed), "disclosed")]
[JsonDerivedType(typeof(ClassEased), "class-eased")]
[JsonDerivedType(typeof(AccessListChanged), "circle-changed")]
[JsonDerivedType(typeof(PaperIssued), "paper-issued")]
[JsonDerivedType(typeof(DeadlineChanged), "deadline-changed")]
[JsonDerivedType(typeof(DeadlineAttached), "deadline-attached")]
[JsonDerivedType(typeof(DeadlineEnded), "deadline-ended")]
[JsonDerivedType(typeof(Reminded), "reminded")]
[JsonDerivedType(typeof(NoticeSent), "notice-sent")]
[JsonDerivedType(typeof(DataSent), "data-sent")]
[JsonDerivedType(typeof(MeetingCalled), "meeting-called")]
[JsonDerivedType(typeof(AgendaChanged), "agenda-changed")]
[JsonDerivedType(typeof(SittingRecorded), "sitting-recorded")]
[JsonDerivedType(typeof(PlacedAtSitting), "placed-at-sitting")]
[JsonDerivedType(typeof(VotePutOff), "vote-put-off")]
[JsonDerivedType(typeof(WrittenRoundChanged), "written-round-changed")]
[JsonDerivedType(typeof(RegisterChanged), "register-changed")]
[JsonDerivedType(typeof(SubjectLookedUp), "subject-looked-up")]
[JsonDerivedType(typeof(CaseNamed), "case-named")]
[JsonDerivedType(typeof(RulesApplied), "rules-applied")]
[JsonDerivedType(typeof(TokenFaulted), "token-faulted")]
[JsonDerivedType(typeof(TokenRepaired), "token-repaired")]
[JsonDerivedType(typeof(Rerouted), "rerouted")]
[JsonDerivedType(typeof(InterruptRaised), "interrupt-raised")]
[JsonDerivedType(typeof(CaseMoved), "case-moved")]
[JsonDerivedType(typeof(CaseSuspended), "case-suspended")]
[JsonDerivedType(typeof(CaseResumed), "case-resumed")]
[JsonDerivedType(typeof(CaseFinished), "case-finished")]
[JsonDerivedType(typeof(CaseReopened), "case-reopened")]
[JsonDerivedType(typeof(CommentAdded), "comment-added")]
[JsonDerivedType(typeof(CaseMigrated), "case-migrated")]
[JsonDerivedType(typeof(WorkItemRedrawn), "work-item-redrawn")]
[JsonDerivedType(typeof(MigrationUndone), "migration-undone")]
[JsonDerivedType(typeof(TakenBack), "taken-back")]
[JsonDerivedType(typeof(TakeBackKept), "take-back-kept")]
[JsonDerivedType(typeof(CampaignLaunched), "campaign-launched")]
[JsonDerivedType(typeof(ScopeAdjusted), "scope-adjusted")]
[JsonDerivedType(typeof(ProgressChanged), "progress-changed")]
[JsonDerivedType(typeof(CampaignChanged), "campaign-changed")]
[JsonDerivedType(typeof(CaseAdopted), "case-adopted")]
[JsonDerivedType(typeof(CampaignLeft), "campaign-left")]
[JsonDerivedType(typeof(AskingEnded), "asking-ended")]
[JsonDerivedType(typeof(AnswersClosed), "answers-closed")]
[JsonDerivedType(typeof(MilestoneMoved), "milestone-moved")]
[JsonDerivedType(typeof(OtherOpened), "other-opened")]
[JsonDerivedType(typeof(PapersHandedOver), "papers-handed-over")]
[JsonDerivedType(typeof(CaseJoined), "case-joined")]
[JsonDerivedType(typeof(PaperScanned), "paper-scanned")]
[JsonDerivedType(typeof(ScanTakenOff), "scan-taken-off")]
[JsonDerivedType(typeof(CaseDiscarded), "case-discarded")]
[JsonDerivedType(typeof(CaseRewound), "case-rewound")]
[JsonDerivedType(typeof(ClosedInBulk), ClosedInBulk.Name)]
[JsonDerivedType(typeof(ClosingUndone), ClosingUndone.Name)]
[JsonDerivedType(typeof(RegisterUndone), "register-undone")]
[JsonDerivedType(typeof(DeathNoted), "death-noted")]
[JsonDerivedType(typeof(SubjectJoined), "subject-joined")]
[JsonDerivedType(typeof(StepCorrected), "step-corrected")]
[JsonDerivedType(typeof(CorrectionProposed), "correction-proposed")]
[JsonDerivedType(typeof(CorrectionDeclined), "correction-declined")]
[JsonDerivedType(typeof(QuestionAsked), "question-asked")]
[JsonDerivedType(typeof(QuestionAnswered), "question-answered")]
[JsonDerivedType(typeof(QuestionWithdrawn), "question-withdrawn")]
public abstract record CaseEvent
{
    private protected CaseEvent() { }

    /// <summary>Returns the state after the event. It looks nothing up and makes no decisions.</summary>
    public abstract CaseState ApplyTo(CaseState @case);
}

/// <summary>One accepted command: what happened in one step, at one instant, by one person. A row of the store; its number is the case's version.</summary>
/// <param name="On">The event date: when it happened on paper.</param>
public sealed record CaseEntry(
    int Number,
    Instant At,
    PersonId? Person,
    string PersonName,
    string? Role,
    OrganisationId? Organisation,
    DateOnly On,
    ImmutableArray<CaseEvent> Events
)
{
    /// <summary>The state after this entry; <paramref name="case"/> is null for the first.</summary>
    public CaseState ApplyTo(CaseState? @case)
    {
        var state = @case!;
        foreach (var @event in Events)
            state = @event is CaseOpened opened ? opened.Open() : @event.ApplyTo(state);
        return Finalise(state, Number, Person, Events);
    }

    /// <summary>
    /// Applies what every entry does besides its events: sets the version, drops scopes without tokens, and decides
    /// whether the last act can still be taken back.
    /// </summary>
    internal static CaseState Finalise(CaseState state, int number, PersonId? person, ImmutableArray<CaseEvent> events)
    {
        var changesCase = events.Any(@event =>
            @event is not (Reminded or CommentAdded or ColleagueEvent or AccessListChanged)
        );
        var keepsLast = !changesCase || state.Last?.Event == number || events.Any(@event => @event is TakeBackKept);
        var last = keepsLast ? state.Last : null;
        var migration = !changesCase || state.Migration?.Entry == number ? state.Migration : null;
        return state with { Version = number, Last = last, Migration = migration, Scopes = ScopesWithTokens(state) };
    }

    private static ImmutableSortedDictionary<int, BranchScope> ScopesWithTokens(CaseState state)
    {
        if (state.Scopes.IsEmpty)
            return state.Scopes;
        var live = new HashSet<int>();
        foreach (var token in state.Tokens.Values)
            for (var scope = token.Scope; scope != 0 && live.Add(scope); scope = state.Scopes[scope].Parent) { }
        return live.Count == state.Scopes.Count
            ? state.Scopes
            : state.Scopes.RemoveRange(state.Scopes.Keys.Where(id => !live.Contains(id)));
    }

    /// <summary>Replays a case. The result equals the stored state.</summary>
    public static CaseState Replay(IEnumerable<CaseEntry> entries) =>
        entries.Aggregate((CaseState?)null, (state, entry) => entry.ApplyTo(state))!;
}
