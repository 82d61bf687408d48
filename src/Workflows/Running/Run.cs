using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The kernel of one decision: the state so far, the events that led to it, and the tokens. It lives for one call of the engine.</summary>
internal sealed partial class Run(CaseState? @case, Definition published, Facts facts, Actor by, Instant now)
{
    private readonly Definition definition = published.ForCase(@case);
    private readonly ImmutableArray<CaseEvent>.Builder events = ImmutableArray.CreateBuilder<CaseEvent>();
    private readonly SortedSet<string> rulesUsed = [];
    private readonly RecursionGuard ruleDateGuard = new();
    private int lastId = @case?.LastId ?? 0;

    /// <summary>The case before this decision; null while it is being opened.</summary>
    internal CaseState? Before { get; } = @case;

    internal CaseState State { get; private set; } = @case!;

    /// <summary>The events of this decision so far.</summary>
    internal IReadOnlyList<CaseEvent> Events => events;

    internal Definition Definition => definition;

    internal Facts Facts => facts;

    internal Actor By => by;

    internal Instant Now => now;

    internal DateOnly Today => now.Day;

    internal LookupBudget Lookups { get; } = new();

    /// <summary>Returns the case as it is now under a version, for asking what that version would say. Its events are never stored.</summary>
    internal Run Under(Definition version) => new(State, version, facts, by, now);

    internal int NextId() => ++lastId;

    internal void Emit(CaseEvent @event)
    {
        if (State is { Circle: not null })
            @event = Access.RestrictRecipients(@event);
        State = @event is CaseOpened opened ? opened.Open() : @event.ApplyTo(State);
        events.Add(@event);
    }

    /// <summary>Takes over the events of a trial run that began with this run's state.</summary>
    internal void Adopt(Accepted trial)
    {
        foreach (var @event in trial.Events)
            Emit(@event);
        lastId = Math.Max(lastId, State.LastId);
    }

    /// <summary>Replaces the facts after an effect of this decision has changed the tree or was rolled back.</summary>
    internal void ReplaceFacts(Facts changed) => facts = changed;

    /// <summary>Ends the decision and returns its events and the new state.</summary>
    internal Accepted Accept(Answer answer)
    {
        if (events.Count == 0)
            return new Accepted(State, [], answer);
        Names.NameSubject();
        Campaigns.RecordProgress();
        Access.Update();
        var newlyUsedRules = rulesUsed.Where(rule => !State.RulesUsed.Contains(rule)).ToImmutableArray();
        if (!newlyUsedRules.IsEmpty)
            Emit(new RulesApplied(newlyUsedRules));
        return Close(answer);
    }

    /// <summary>Ends the decision with this event alone. Its entry is hidden from most readers, so it must hold nothing that they need.</summary>
    internal Accepted AcceptOnly(ColleagueEvent colleagueEvent)
    {
        Emit(colleagueEvent);
        return Close(new Answer(null, null));
    }

    private Accepted Close(Answer answer)
    {
        var number = (Before?.Version ?? 0) + 1;
        var all = events.ToImmutable();
        return new Accepted(CaseEntry.Finalise(State, number, by.Person, all), all, answer);
    }

    /// <summary>Returns a rule value as of a day, and records that the case used it.</summary>
    internal RuleValue Rule(string id, DateOnly on)
    {
        var value = facts.Rules.GetValue(id, DayOf(id) ?? on, facts.Province);
        rulesUsed.Add(value.Recorded);
        return value;
    }

    /// <summary>The day of the case to which the workflow binds a rule; null: the day of the event decides, as usual.</summary>
    internal DateOnly? DayOf(string rule)
    {
        var bound = definition.RulesOn.FirstOrDefault(binding => binding.Matches(rule));
        // the day itself may be counted by a rule
        return bound is null || ruleDateGuard.IsEntered
            ? null
            : ruleDateGuard.Enter(() => bound.On.Evaluate(Values()).Day);
    }

    /// <summary>The working calendar of the case's organisation, by its place in the tree today.</summary>
    internal WorkingCalendar Calendar => facts.Calendars.Get(State.Organisation, facts.Organisations, Today);

    internal PersonId? Concerned => State.Subject.Person;

    /// <summary>The values between steps: on the case's latest event date.</summary>
    internal IValues Values() => new CaseValues(this, null, null, State.EventDate, []);

    /// <summary>The values while a form is read: its own fields first, on its own event date.</summary>
    internal IValues Values(HumanStep step, JsonElement data, string? outcome = null) =>
        new CaseValues(this, step.Id, data, EventDateOf(step, data), [], outcome);

    /// <summary>The same values, but "today" is the day on which the step happened.</summary>
    internal IValues ValuesOnDayOf(HumanStep step, JsonElement data, string outcome)
    {
        var day = EventDateOf(step, data);
        return new CaseValues(this, step.Id, data, day, [], outcome)
        {
            AssumedStart = day < Today ? (step.Id, day) : null,
        };
    }

    /// <summary>The next number of the series of the step's paper, as the clerk would write it.</summary>
    internal string? NextNumber(string? step) =>
        step is not null && definition.Nodes.GetValueOrDefault(step) is HumanStep { Issues: { } paper } human
            ? paper.NextNumber(new StepContext(this, human), OfferedDateOf(human, paper))
            : null;

    /// <summary>The date that the form suggests for its paper, else today. In January it may be a date of last year's register.</summary>
    private DateOnly OfferedDateOf(HumanStep step, IssuedDocument paper)
    {
        var prefill = paper.DateField is { } field ? step.Field(field)?.Prefill : null;
        // without a step, the date cannot depend on the number in turn
        var values = new CaseValues(this, step: null, data: null, State.EventDate, []);
        return prefill?.Evaluate(values).Day ?? Today;
    }

    /// <summary>The day the step happened on paper: its event date field, else today.</summary>
    internal DateOnly EventDateOf(HumanStep step, JsonElement data) =>
        step.EventDate is { } field && data.Property(field) is { } value && Value.From(value).Day is { } day
            ? day
            : StepDay.DateOfLastPaper(data, step) ?? Today;

    internal bool IsDone(string step) => State.Visits.TryGetValue(step, out var visit) && !visit.Lapsed;

    internal IEnumerable<CaseEvent> EventsSince(int entry) =>
        facts.History().Where(stored => stored.Number >= entry).SelectMany(stored => stored.Events);
}
