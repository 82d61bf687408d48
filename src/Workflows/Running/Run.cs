using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Running;

/// <summary>One decision in the making: the state so far and the events that led to it. Lives for one call of the engine.</summary>
internal sealed partial class Run(CaseState? @case, Definition definition, Facts facts, Actor by, Instant now)
{
    private readonly CaseState? before = @case;
    private readonly ImmutableArray<CaseEvent>.Builder events = ImmutableArray.CreateBuilder<CaseEvent>();
    private readonly SortedSet<string> rulesUsed = [];
    private int lastId = @case?.LastId ?? 0;

    internal CaseState State { get; private set; } = @case!;
    internal Definition Definition => definition;
    internal Facts Facts => facts;
    internal Actor By => by;
    internal Instant Now => now;
    internal DateOnly Today => now.Day;
    internal LookupBudget Lookups { get; } = new();

    private int NextId() => ++lastId;

    internal void Emit(CaseEvent @event)
    {
        if (State is { Circle: not null })
            @event = WithinCircle(@event);
        State = @event is CaseOpened opened ? opened.Open() : @event.ApplyTo(State);
        events.Add(@event);
    }

    /// <summary>Lets tokens run until all wait, then hands over what happened.</summary>
    private Accepted Accept(Answer answer)
    {
        if (events.Count == 0)
            return new Accepted(State, [], answer);
        NameSubject();
        SayProgress();
        KeepCircle();
        var unseen = rulesUsed.Where(rule => !State.RulesUsed.Contains(rule)).ToImmutableArray();
        if (!unseen.IsEmpty)
            Emit(new RulesApplied(unseen));
        var number = (before?.Version ?? 0) + 1;
        var all = events.ToImmutable();
        return new Accepted(CaseEntry.Close(State, number, by.Person, all), all, answer);
    }

    private static Answer Nothing { get; } = new(null, null);

    private static void RefuseUnless(bool allowed, Refusal refusal)
    {
        if (!allowed)
            throw new RefusedException(refusal);
    }

    private static void RequireReason(string? reason)
    {
        RefuseUnless(
            !string.IsNullOrWhiteSpace(reason),
            Refusal.At("reason", Refusal.ReasonMissing.Code, Refusal.ReasonMissing.Sentence)
        );
        if (Remarks.TooLong(reason) is { } tooLong)
            throw new RefusedException(tooLong);
    }

    /// <summary>A date that somebody typed beside a command: not in the future.</summary>
    private void RequirePast(DateOnly on) =>
        RefuseUnless(
            on <= Today,
            Refusal.At(
                "on",
                "invalid",
                new Text(
                    $"Ngày {on:dd/MM/yyyy} ở sau hôm nay ({Today:dd/MM/yyyy}).",
                    $"{on:dd/MM/yyyy} is after today ({Today:dd/MM/yyyy})."
                )
            )
        );

    /// <summary>A rule value of that day; remembered as used by the case.</summary>
    internal RuleValue Rule(string id, DateOnly on)
    {
        var value = facts.Rules.At(id, DayOf(id) ?? on, facts.Province);
        rulesUsed.Add(value.Recorded);
        return value;
    }

    private bool choosing;

    /// <summary>The day of the case to which the drawing binds a rule; null: the day of the event decides, as usual.</summary>
    private DateOnly? DayOf(string rule)
    {
        if (choosing || definition.RulesOn.FirstOrDefault(one => one.Names(rule)) is not { } bound)
            return null;
        // the day itself may be counted by a rule
        choosing = true;
        try
        {
            return bound.On.Of(Values()).Day;
        }
        finally
        {
            choosing = false;
        }
    }

    /// <summary>The working days of the case's organisation, where it hangs today.</summary>
    internal Deadlines.WorkingCalendar Calendar => facts.Calendars.Of(State.Organisation, facts.Organisations, Today);

    internal PersonId? Concerned => State.Subject.Person;

    /// <summary>Who handles nothing here: the person concerned, and who is involved beside him.</summary>
    internal ImmutableHashSet<PersonId> Excluded
    {
        get
        {
            ImmutableHashSet<PersonId> concerned = Concerned is { } person ? [person] : [];
            return State.Circle is null || definition.Circle is not { } circle
                ? concerned
                : concerned.Union(circle.Never.SelectMany(PeopleAt));
        }
    }
}
