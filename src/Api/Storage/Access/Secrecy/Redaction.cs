using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>
/// Removes secret steps from a case for readers without access to them, as if the case had never passed those steps. If a step ended with a
/// secret outcome, they see that it is done but not what was typed. The person who typed it still sees it.
/// </summary>
internal sealed class Redaction
{
    private static readonly JsonElement EmptyData = JsonSerializer.SerializeToElement(new { });

    private readonly Secrets secrets;
    private readonly PersonId reader;
    private readonly HashSet<int> secretItems = [],
        secretDeadlines = [];

    /// <summary>For each secret step, the human step from which the case came to it.</summary>
    private readonly Dictionary<string, string?> previousSteps = [];

    private Redaction(Secrets secrets, PersonId reader) => (this.secrets, this.reader) = (secrets, reader);

    /// <param name="versions">every version on which the case has run</param>
    public static FoundCase ApplyFor(FoundCase found, IReadOnlyList<Definition> versions, PersonId reader)
    {
        if (Secrets.Find(found.State, versions) is not { } secrets)
            return found;
        var redaction = new Redaction(secrets, reader);
        foreach (var @event in found.Entries.SelectMany(entry => entry.Events))
            redaction.CollectSecrets(@event);
        redaction.CollectSecrets(found.State);
        var trail = new TokenTrail(secrets, redaction.VisibleStepBefore);
        ImmutableArray<CaseEntry> entries =
        [
            .. found.Entries.Select(entry => redaction.Redact(entry, trail)).OfType<CaseEntry>(),
        ];
        var state = redaction.Redact(found.State);
        // take the reason for a suspension from the redacted entry that suspended the case
        if (
            state.Suspension is not null
            && entries.SelectMany(entry => entry.Events).OfType<CaseSuspended>().LastOrDefault() is { } suspended
        )
            state = state with { Suspension = suspended.Suspension };
        var hidden = state.WorkItems.IsEmpty
            ? found.State.WorkItems.Values.FirstOrDefault(item => secrets.HasStep(item.Step))
            : null;
        return found with
        {
            State = state,
            Entries = entries,
            HiddenStepName = hidden is null ? null : secrets.NameOf(hidden.Step),
        };
    }

    /// <summary>Redacts a state without its entries, for lists. It removes the open work of secret steps and what they left behind.</summary>
    public static CaseState ApplyFor(CaseState state, IReadOnlyList<Definition> versions, PersonId reader)
    {
        if (Secrets.Find(state, versions) is not { } secrets)
            return state;
        var redaction = new Redaction(secrets, reader);
        redaction.CollectSecrets(state);
        return redaction.Redact(state);
    }

    private void CollectSecrets(CaseEvent @event)
    {
        if (
            (@event is WorkItemRedrawn redrawn ? redrawn.Item : (@event as WorkItemOpened)?.Item) is { } item
            && secrets.HasStep(item.Step)
        )
            secretItems.Add(item.Id);
        if (@event is DeadlineChanged changed && secrets.HasDeadline(changed.Deadline.Of))
            secretDeadlines.Add(changed.Deadline.Id);
        if (@event is WorkItemCompleted done && secrets.HasStep(done.Step))
            previousSteps[done.Step] = done.From;
        if (@event is TokenPlaced { Token: var token } && secrets.HasStep(token.Node))
            previousSteps[token.Node] = token.From;
    }

    private void CollectSecrets(CaseState state)
    {
        secretItems.UnionWith(state.WorkItems.Values.Where(item => secrets.HasStep(item.Step)).Select(item => item.Id));
        secretDeadlines.UnionWith(
            state.Deadlines.Values.Where(deadline => secrets.HasDeadline(deadline.Of)).Select(deadline => deadline.Id)
        );
        foreach (var step in secrets.Steps)
            if (state.Visits.TryGetValue(step, out var visit))
                previousSteps.TryAdd(step, visit.From);
    }

    /// <summary>Returns the step from which a case came, skipping secret steps.</summary>
    private string? VisibleStepBefore(string? from)
    {
        for (var tries = previousSteps.Count; secrets.HasStep(from); tries--)
            if (tries < 0 || !previousSteps.TryGetValue(from!, out from))
                return null;
        return from;
    }

    private CaseState Redact(CaseState state) =>
        state with
        {
            WorkItems = ReplaceWhere(
                state.WorkItems.RemoveRange(secretItems),
                item => item.Returned is not null,
                item => item with { Returned = Redact(item.Returned!, state) }
            ),
            Visits = HideSecretOutcomes(
                ReplaceWhere(
                    state.Visits.RemoveRange(secrets.Steps),
                    visit => secrets.HasStep(visit.From),
                    visit => visit with { From = VisibleStepBefore(visit.From) }
                )
            ),
            Parts = state.Parts?.RemoveRange(secrets.Steps) is { IsEmpty: false } parts ? parts : null,
            Deadlines = ReplaceWhere(
                state.Deadlines.RemoveRange(secretDeadlines),
                deadline => secrets.HasRule(deadline.Rule ?? ""),
                deadline => deadline with { Rule = null }
            ),
            Dossier = state.Dossier.RemoveRange(secrets.Papers),
            Tokens = ReplaceWhere(
                state.Tokens.RemoveRange(
                    state.Tokens.Values.Where(token => IsHidden(token) && token.Fault is null).Select(token => token.Id)
                ),
                token => IsHidden(token) || secrets.HasStep(token.From) || secrets.HasStep(token.Via),
                token =>
                    (IsHidden(token) ? token with { Node = secrets.Start, Fault = Secrets.FaultMessage } : token) with
                    {
                        From = VisibleStepBefore(token.From),
                        Via = VisibleStepBefore(token.Via),
                    }
            ),
            Papers = [.. state.Papers.Where(paper => !secrets.HasStep(paper.Step) && !secrets.HasPaper(paper.Code))],
            RulesUsed = [.. state.RulesUsed.Where(rule => !secrets.HasRule(rule))],
            Suspension = state.Suspension is { Until: not null } suspended
                ? suspended with
                {
                    Reason = "",
                    Until = null,
                    Drawn = false,
                }
                : state.Suspension,
            Rests = null,
            Last = state.Last is { } last && secrets.HasStep(last.Step) ? null : state.Last,
        };

    private Returned? Redact(Returned returned, CaseState state)
    {
        if (secrets.HasStep(returned.From))
            return null;
        if (
            state.Visits.TryGetValue(returned.From, out var visit)
            && visit.By != reader
            && secrets.VisibleOutcome(returned.From, visit.Outcome) is not null
        )
            return returned with { Reason = secrets.NeutralTextOf(returned.From, visit.Outcome).Vi };
        return returned;
    }

    /// <summary>Checks whether a token is at a secret step, or has passed one and waits for other branches.</summary>
    private bool IsHidden(Token token) =>
        secrets.HasStep(token.Node) || (secrets.IsFlowNode(token.Node) && secrets.HasStep(token.From));

    private static ImmutableSortedDictionary<TKey, T> ReplaceWhere<TKey, T>(
        ImmutableSortedDictionary<TKey, T> all,
        Func<T, bool> isAffected,
        Func<T, T> replace
    )
        where TKey : notnull =>
        all.SetItems(
            all.Where(pair => isAffected(pair.Value)).Select(pair => KeyValuePair.Create(pair.Key, replace(pair.Value)))
        );

    private ImmutableSortedDictionary<string, Visit> HideSecretOutcomes(ImmutableSortedDictionary<string, Visit> visits)
    {
        foreach (var (step, visit) in visits)
        {
            if (visit.By == reader)
                continue;
            var redacted = visit;
            foreach (var (outcome, times) in visit.Outcomes)
                if (secrets.VisibleOutcome(step, outcome) is { } name)
                    redacted = redacted with
                    {
                        Outcomes = redacted
                            .Outcomes.Remove(outcome)
                            .SetItem(name, redacted.Outcomes.GetValueOrDefault(name) + times),
                    };
            if (secrets.VisibleOutcome(step, visit.Outcome) is { } last)
                redacted = redacted with { Outcome = last, Data = EmptyData, Record = null, Words = null };
            if (redacted != visit)
                visits = visits.SetItem(step, redacted);
        }
        return visits;
    }

    /// <summary>Redacts an entry. Returns null if nothing is left that a reader would notice.</summary>
    private CaseEntry? Redact(CaseEntry entry, TokenTrail trail)
    {
        var secret = entry
            .Events.OfType<WorkItemCompleted>()
            .FirstOrDefault(done => secrets.HasStep(done.Step) || HasHiddenOutcome(done));
        var visible = trail.Follow(entry.Events).Select(Redact).OfType<CaseEvent>().ToImmutableArray();
        if (
            visible.Length < entry.Events.Length
            && visible.All(@event =>
                @event is TokenPlaced or TokenConsumed or ScopeOpened or RouteTaken or RulesApplied or SubjectLookedUp
            )
        )
            return null;
        if (secret is null)
            return entry with { Events = visible };
        var words = secrets.NeutralTextOf(secret.Step, secret.Outcome);
        visible = [.. visible.Select(@event => HideReason(@event, secret, words))];
        // the effects of a secret step must not name the person who did it
        return !secrets.HasStep(secret.Step)
            ? entry with
            {
                Events = visible,
            }
            : entry with
            {
                Events = visible,
                Person = null,
                PersonName = Actor.Clock.Name,
                Role = null,
                Organisation = null,
                On = entry.At.Day,
            };
    }

    private bool HasHiddenOutcome(WorkItemCompleted done) =>
        done.By != reader && secrets.VisibleOutcome(done.Step, done.Outcome) is not null;

    private CaseEvent? Redact(CaseEvent @event) =>
        @event switch
        {
            WorkItemOpened e => secretItems.Contains(e.Item.Id) ? null
            : secrets.HasStep(e.Item.Returned?.From) ? new WorkItemOpened(e.Item with { Returned = null })
            : e,
            WorkItemRedrawn e => secretItems.Contains(e.Item.Id) || secrets.HasStep(e.From) ? null : e,
            WorkItemCompleted e => secrets.HasStep(e.Step) ? null : Redact(e),
            WorkItemClosed e => secrets.HasStep(e.Step) ? null : e,
            PartVoided e => secrets.HasStep(e.Step) ? null : e,
            WorkItemAssigned e => secretItems.Contains(e.WorkItem) ? null : e,
            PlacedAtSitting e => secrets.HasStep(e.Step) ? null : e,
            VotePutOff e => secrets.HasStep(e.Step) ? null : e,
            WrittenRoundChanged e => secretItems.Contains(e.Item.Id) ? null : e,
            SheetRowMoved e => secrets.HasStep(e.Step) ? null : e,
            SheetEntered e => secretItems.Contains(e.WorkItem) ? null : e,
            SheetDisputed e => secretItems.Contains(e.WorkItem) ? null : e,
            DossierTicked e => secrets.HasPaper(e.Code) ? null : e,
            PaperScanned e => secrets.HasStep(e.Line.Step) || secrets.HasPaper(e.Line.Code) ? null : e,
            ScanTakenOff e => secrets.HasStep(e.Line.Step) || secrets.HasPaper(e.Line.Code) ? null : e,
            PaperIssued e => secrets.HasStep(e.Paper.Step) || secrets.HasPaper(e.Paper.Code) ? null : e,
            DeadlineChanged e => secretDeadlines.Contains(e.Deadline.Id) ? null : e,
            DeadlineAttached e => secretItems.Contains(e.WorkItem) ? null : e,
            DeadlineEnded e => secretDeadlines.Contains(e.Deadline) ? null : e,
            Reminded e => secretDeadlines.Contains(e.Deadline) ? null : e,
            NoticeSent e => secrets.HasStep(e.Step) ? null : e,
            ColleagueEvent e => secrets.HasStep(e.Question.Step) ? null : e,
            // another version of the workflow may make a sent value secret
            DataSent e => secrets.HasStep(e.Step) ? null : e with { Values = EmptyData },
            MeetingCalled e => secrets.HasStep(e.Step) ? null : e,
            RegisterChanged e => secrets.HasStep(e.Step) ? null : e,
            Rerouted e => secrets.HasStep(e.Step) ? null : e,
            CampaignLaunched e => secrets.HasStep(e.Step) ? null : e,
            MilestoneMoved e => secrets.HasStep(e.Step) ? null : e,
            ScopeAdjusted e => secrets.HasStep(e.Step) ? null : e,
            AskingEnded e => secrets.HasStep(e.Step) ? null : e,
            RulesApplied e => e.Rules.Any(secrets.HasRule)
                ? e.Rules.Where(rule => !secrets.HasRule(rule)).ToImmutableArray() is { IsEmpty: false } rules
                    ? new RulesApplied(rules)
                    : null
                : e,
            Lapsed e => e with
            {
                Codes = [.. e.Codes.Where(code => !secrets.HasPaper(code))],
                Steps = [.. e.Steps.Where(step => !secrets.HasStep(step))],
            },
            Disclosed e => e.Steps.Where(step => !secrets.HasStep(step)).ToImmutableArray() is { IsEmpty: false } open
                ? new Disclosed(open)
                : null,
            AccessListChanged => null,
            CaseOpened e => e with { Dossier = [.. e.Dossier.Where(code => !secrets.HasPaper(code))] },
            CaseMigrated e => e with
            {
                Mapping = e.Mapping.RemoveRange(
                    e.Mapping.Where(pair => secrets.HasStep(pair.Key) || secrets.HasStep(pair.Value))
                        .Select(pair => pair.Key)
                ),
                Redrawn = e.Redrawn?.RemoveAll(secrets.HasStep),
                Asked = [.. e.Asked.Where(code => !secrets.HasPaper(code))],
                Dropped = [.. e.Dropped.Where(code => !secrets.HasPaper(code))],
            },
            StepCorrected e => secrets.HasStep(e.Step) ? null : e,
            CorrectionProposed e => secrets.HasStep(e.Correction.Step) ? null : e,
            CorrectionDeclined e => secrets.HasStep(e.Step) ? null : e,
            CaseRewound e => secrets.HasStep(e.Step) ? null : e with { Before = Redact(e.Before) },
            RegisterUndone e => e with { Kept = null },
            CaseReopened e => e with { Before = Redact(e.Before) },
            TakenBack e => secrets.HasStep(e.Step) ? null : e with { Before = Redact(e.Before) },
            TakeBackKept e => secrets.HasStep(e.Last.Step) ? null : e,
            MigrationUndone e => e with { Before = Redact(e.Before) },
            _ => @event,
        };

    private WorkItemCompleted Redact(WorkItemCompleted done)
    {
        if (secrets.HasStep(done.From))
            done = done with { From = VisibleStepBefore(done.From) };
        return HasHiddenOutcome(done)
            ? done with
            {
                Outcome = secrets.VisibleOutcome(done.Step, done.Outcome)!,
                Data = EmptyData,
                Comment = null,
                Record = null,
                Words = null,
                Passages = null,
            }
            : done;
    }

    /// <summary>
    /// Hides the text of a secret act where it is the reason for an effect: a suspended case, its paused deadlines, or ended work.
    /// </summary>
    private CaseEvent HideReason(CaseEvent @event, WorkItemCompleted secret, Text words)
    {
        return @event switch
        {
            CaseSuspended e => new CaseSuspended(
                e.Suspension with
                {
                    Reason = NeutralReason(e.Suspension.Reason),
                    Until = null,
                    Drawn = false,
                    By = secrets.HasStep(secret.Step) ? default : e.Suspension.By,
                }
            ),
            DeadlineChanged e => e with { Reason = e.Reason is { } reason ? NeutralReason(reason) : null },
            DeadlineEnded e => e with { BreachReason = e.BreachReason is null ? null : words.Vi },
            WorkItemClosed e => e with { Reason = NeutralReason(e.Reason) },
            WorkItemAssigned e => e with { Reason = e.Reason is { } reason ? NeutralReason(reason) : null },
            WorkItemOpened { Item.Returned: { } returned } e => new WorkItemOpened(
                e.Item with
                {
                    Returned = returned with { Reason = NeutralReason(returned.Reason) },
                }
            ),
            Lapsed e => e with { Reason = NeutralReason(e.Reason) },
            CaseMoved e => e with { Reason = NeutralReason(e.Reason) },
            _ => @event,
        };

        string NeutralReason(string reason) =>
            reason == secret.Comment || secrets.IsSecretOutcomeLabel(reason) ? words.Vi : reason;
    }

    /// <summary>Returns every version on which the case has run, the current one last.</summary>
    internal static Definition[] VersionsOf(CaseState state, DefinitionCatalogue definitions) =>
        [
            .. (state.RanOn ?? [])
                .Where(version => version != state.DefinitionVersion)
                .Append(state.DefinitionVersion)
                .Select(definitions.Find)
                .OfType<Definition>()
                .Select(version => version.WithDisclosedSteps(state.Disclosed)),
        ];
}
