using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>What a work item offers now: outcomes, prefilled values, options, examples, the vote's base. Computed by the engine, so that pages and robots see what it will accept.</summary>
/// <param name="Prefill">Values to start with: what was typed at an earlier visit, else drawn prefills.</param>
/// <param name="Examples">A value for every field that passes the checks, as far as the drawn examples say.</param>
/// <param name="Options">Choices of fields whose options come from the register or an earlier form, by field path.</param>
/// <param name="Late">The statutory deadline that is already past: its reason is asked for.</param>
public sealed record Offer(
    ImmutableArray<OfferedOutcome> Outcomes,
    JsonElement Prefill,
    JsonElement Examples,
    ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> Options,
    Deadline? Late
)
{
    /// <summary>The step as it asks now, with the fields of the part that is due; null when nothing could be looked at.</summary>
    public HumanStep? Step { get; init; }

    /// <summary>The part of the step that is due; null: it is done in one go.</summary>
    public Part? Part { get; init; }

    /// <summary>What stands beside the form; null: nothing.</summary>
    public OfferedSheet? Sheet { get; init; }

    /// <summary>Its fields of points, by their ids.</summary>
    public ImmutableSortedDictionary<string, OfferedScores> Scores { get; init; } =
        ImmutableSortedDictionary<string, OfferedScores>.Empty;

    /// <summary>By what a vote is measured; null for what is none, and while the rules cannot answer.</summary>
    public OfferedVote? Vote => Sheet?.Vote;

    /// <summary>It may be sent without an outcome: the step finds one, or a part of it is finished.</summary>
    public bool FindsOutcome { get; init; }

    /// <summary>Fields that the form as it is filled does not ask for (their <c>shownWhen</c> does not hold). What follows from the outcome alone is not among them: it is not chosen yet.</summary>
    public ImmutableSortedSet<string> NotAsked { get; init; } = [];

    /// <summary>Fields that may stay empty in other forms and not in this one (their <c>requiredWhen</c> holds).</summary>
    public ImmutableSortedSet<string> Demanded { get; init; } = [];

    /// <summary>Optional fields that a check or a passed deadline can demand; a column as "repeat.column".</summary>
    public ImmutableSortedSet<string> MayBeDemanded { get; init; } = [];

    /// <summary>What has to happen before the straight way can be taken.</summary>
    public ImmutableArray<Obstacle> Obstacles { get; init; } = [];

    /// <summary>What the rules cannot answer for the form as it is filled (a meeting before the oldest value that we know); null when they can.</summary>
    public Text? Trouble { get; init; }

    /// <summary>What whoever fills it in should know before he sends it, and may send all the same.</summary>
    public ImmutableArray<Text> Warnings { get; init; } = [];

    /// <summary>What a later step will do to the register as things stand; empty where the drawing foresees nothing.</summary>
    public ImmutableArray<RegisterEffect> Foreseen { get; init; } = [];

    /// <summary>On a shared sheet: what the row is answered with at one tap, by field, in the order of <see cref="SharedSheet.Same"/>.</summary>
    public ImmutableArray<JsonElement> Same { get; init; } = [];

    /// <summary>On a shared sheet: which of its <see cref="SharedSheet.Marks"/> the row has.</summary>
    public ImmutableArray<string> Marks { get; init; } = [];

    /// <summary>The meeting from which the sheet was prefilled; null when it was not.</summary>
    public SharedMeeting? Meeting { get; init; }

    /// <summary>The day whose value of the step's basis holds, where the drawing binds it to one; null: today.</summary>
    public DateOnly? BasisOn { get; init; }
}

/// <param name="Next">Where it leads: the next nodes by their drawn labels; empty for a return.</param>
public sealed record OfferedOutcome(Outcome Outcome, ImmutableArray<string> ReturnsTo, ImmutableArray<string> Next);

/// <summary>The vote as it stands for a meeting on that day.</summary>
public sealed record OfferedVote(
    OrganisationId Organisation,
    string Body,
    DateOnly On,
    VoteBase Base,
    int QuorumNeeded,
    int Needed,
    RuleValue Threshold,
    RuleValue Quorum,
    bool Committee
);

/// <summary>What <see cref="OfferWork.Look"/> gives: the offer, or the facts it still needs.</summary>
public abstract record OfferResult
{
    private protected OfferResult() { }
}

public sealed record Offered(Offer Offer) : OfferResult;

/// <summary>A form that was completed with examples.</summary>
public sealed record OfferedExample(JsonElement Form) : OfferResult;

public sealed record OfferNeeds(ImmutableArray<FactKey> Keys) : OfferResult;

/// <summary>What a withdrawal, a move or an event would be: the drawn interrupt that fits now (null: none) with the fields that it demands now, and what may be chosen in them.</summary>
public sealed record OfferedInterrupt(
    Interrupt? Interrupt,
    ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> Options
) : OfferResult;

/// <param name="Row">null: none fits</param>
public sealed record OfferedCompetence(Competence? Row) : OfferResult;

/// <summary>Looks at a work item without changing anything.</summary>
public static class OfferWork
{
    /// <param name="typed">What stands in the form now (a draft): conditions and the vote's day follow it.</param>
    /// <param name="isLike">It is one of many rows that are asked the same: examples, and choices of what is typed once for all, are left to another.</param>
    public static OfferResult Look(
        CaseState @case,
        Definition definition,
        Facts facts,
        int workItem,
        Actor by,
        Instant now,
        JsonElement? typed = null,
        bool isLike = false
    )
    {
        try
        {
            return new Offered(
                new Run(@case, definition, facts, by, now).Offers.Offer(@case.WorkItems[workItem], typed, isLike)
            );
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
        catch (RuleFaultException fault)
        {
            return new Offered(Nothing with { Trouble = fault.Sentence });
        }
    }

    /// <summary>Completes a begun form with examples that fit its answers and its outcome. Rows are replaced.</summary>
    public static OfferResult FillByExample(
        CaseState @case,
        Definition definition,
        Facts facts,
        CompleteWorkItem begun,
        Instant now
    )
    {
        try
        {
            var run = new Run(@case, definition, facts, begun.By, now);
            return new OfferedExample(
                run.Examples.FillByExample(@case.WorkItems[begun.WorkItem], begun.Data, begun.Outcome)
            );
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
        catch (RuleFaultException)
        {
            return new OfferedExample(begun.Data);
        }
    }

    private static Offer Nothing { get; } =
        new(
            [],
            CaseJson.Empty,
            CaseJson.Empty,
            ImmutableSortedDictionary<string, ImmutableArray<FieldOption>>.Empty,
            null
        );

    /// <summary>The interrupts that may be raised now (withdraw, move, events).</summary>
    public static ImmutableArray<Interrupt> Interrupts(
        CaseState @case,
        Definition definition,
        Facts facts,
        Actor by,
        Instant now
    )
    {
        var run = new Run(@case, definition, facts, by, now);
        return [.. definition.Interrupts.Where(run.Interrupts.Fits)];
    }

    /// <summary>Looks at a withdrawal, a move or an event before it is raised. Of a move the fields speak of the cell it goes to.</summary>
    public static OfferResult LookAtInterrupt(
        CaseState @case,
        Definition definition,
        Facts facts,
        InterruptCommand command,
        Instant now
    )
    {
        try
        {
            return new Run(@case, definition, facts, command.By, now).Interrupts.Offer(command);
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
    }

    /// <summary>The row of the competence table on which a paper of that day stands.</summary>
    public static OfferResult LookAtCompetence(
        CaseState @case,
        Definition definition,
        Facts facts,
        DateOnly on,
        Instant now
    )
    {
        try
        {
            return new OfferedCompetence(new Run(@case, definition, facts, Actor.Clock, now).Competence.OfPaper(on));
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
    }

    /// <summary>An example of the first form of a procedure, before there is a case.</summary>
    public static OfferResult LookAtStart(
        Definition definition,
        Facts facts,
        OrganisationId organisation,
        Subject subject,
        Actor by,
        Instant now
    )
    {
        var id = new CaseId(Guid.Empty);
        facts.Add(new CaseNumberFact(definition.Prefix, now.Day.Year), 0);
        return Engine.Decide(
            null,
            definition,
            facts,
            new OpenCase(id, organisation, subject, CaseJson.Empty) { By = Actor.Clock },
            now
        ) switch
        {
            Accepted opened when opened.State.WorkItems.Values.FirstOrDefault() is { } item => Look(
                opened.State,
                definition,
                facts,
                item.Id,
                by,
                now
            ),
            Needs needs => new OfferNeeds(needs.Keys),
            _ => new Offered(Nothing),
        };
    }
}
