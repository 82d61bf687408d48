using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Running;

/// <summary>
/// Everything that a page or an API client needs for a task's form: outcomes, initial values, options, examples and the eligible
/// voters. The engine computes it without changing the case.
/// </summary>
/// <param name="Prefill">Values to start with: what was typed at an earlier visit, else configured prefills.</param>
/// <param name="Examples">A value for every field that passes the checks, as far as the configured examples say.</param>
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
    /// <summary>The step with the fields that it asks now, those of the part that is due; null if the offer could not be computed.</summary>
    public HumanStep? Step { get; init; }

    /// <summary>The part of the step that is due; null: it is done in one go.</summary>
    public Part? Part { get; init; }

    /// <summary>The information shown beside the form; null: none.</summary>
    public OfferedSheet? Sheet { get; init; }

    /// <summary>The body that is to meet, if the register lists none of its members on that day.</summary>
    public Seat? EmptyBody { get; init; }

    /// <summary>Its fields of points, by their ids.</summary>
    public ImmutableSortedDictionary<string, OfferedScores> Scores { get; init; } =
        ImmutableSortedDictionary<string, OfferedScores>.Empty;

    /// <summary>The base and thresholds of a vote; null if the step is not a vote, or the rules cannot answer.</summary>
    public OfferedVote? Vote => Sheet?.Vote;

    /// <summary>Whether the form may be sent without an outcome, because the step computes one or only a part is finished.</summary>
    public bool FindsOutcome { get; init; }

    /// <summary>
    /// Fields that the form does not ask for with its current values (their <c>shownWhen</c> does not hold). Fields
    /// that depend only on the outcome are not listed, because it is not chosen yet.
    /// </summary>
    public ImmutableSortedSet<string> NotAsked { get; init; } = [];

    /// <summary>Optional fields that are required with the form's current values (their <c>requiredWhen</c> holds).</summary>
    public ImmutableSortedSet<string> Demanded { get; init; } = [];

    /// <summary>Optional fields that a check or a passed deadline can demand; a column as "repeat.column".</summary>
    public ImmutableSortedSet<string> MayBeDemanded { get; init; } = [];

    /// <summary>Fields that refuse the case's own organisation, such as the destination of a transfer. A search leaves it out.</summary>
    public ImmutableSortedSet<string> RefusesOwnOrganisation { get; init; } = [];

    /// <summary>Optional fields that the user will probably need: for the first outcome, for a paper, or to explain a delay.</summary>
    public ImmutableSortedSet<string> Expected { get; init; } = [];

    /// <summary>Codes of the step's papers that this case does not need.</summary>
    public ImmutableSortedSet<string> PapersNotNeeded { get; init; } = [];

    /// <summary>Up to three likely days for a date field, by its id. Each is within the limits of the field.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<DateOnly>> LikelyDays { get; init; } =
        ImmutableSortedDictionary<string, ImmutableArray<DateOnly>>.Empty;

    /// <summary>The place and the people of the body's last meeting, for fields that <see cref="Prefill"/> leaves empty.</summary>
    public JsonElement AsLastMeeting { get; init; } = CaseJson.Empty;

    /// <summary>What must happen before the step's first outcome can be chosen.</summary>
    public ImmutableArray<Obstacle> Obstacles { get; init; } = [];

    /// <summary>
    /// Why the rules cannot answer for the form's current values (such as a meeting before the oldest known rule
    /// value); null if they can.
    /// </summary>
    public Text? Trouble { get; init; }

    /// <summary>Warnings to read before sending the form. They do not block it.</summary>
    public ImmutableArray<Text> Warnings { get; init; } = [];

    /// <summary>One of the warnings says that the form's day does not fit the days of the other steps.</summary>
    public bool IsOutOfOrder { get; init; }

    /// <summary>What a later step would do to the register as of now; empty if the workflow has no impact preview.</summary>
    public ImmutableArray<RegisterEffect> Foreseen { get; init; } = [];

    /// <summary>
    /// On a shared sheet: the values with which one tap answers the row, by field, in the order of <see cref="SharedSheet.Same"/>.
    /// </summary>
    public ImmutableArray<JsonElement> Same { get; init; } = [];

    /// <summary>On a shared sheet: which of its <see cref="SharedSheet.Marks"/> the row has.</summary>
    public ImmutableArray<string> Marks { get; init; } = [];

    /// <summary>The meeting from which the sheet was prefilled; null when it was not.</summary>
    public SharedMeeting? Meeting { get; init; }

    /// <summary>The day whose rule value applies as the step's basis, if the workflow binds it to a day; null: today.</summary>
    public DateOnly? BasisOn { get; init; }
}

/// <param name="Next">Where it leads: the next nodes by their ids; empty for a return.</param>
public sealed record OfferedOutcome(Outcome Outcome, ImmutableArray<string> ReturnsTo, ImmutableArray<string> Next)
{
    /// <summary>The only fields that are recorded, because the event did not happen. Null: the whole form is recorded.</summary>
    public IReadOnlySet<string>? KeptFields { get; init; }
}

/// <summary>The base, quorum and threshold of a vote for a meeting on that day.</summary>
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

/// <summary>What <see cref="OfferWork.Preview"/> gives: the offer, or the facts it still needs.</summary>
public abstract record OfferResult
{
    private protected OfferResult() { }

    /// <summary>Returns the result, or the facts that it still needs.</summary>
    /// <param name="onRuleFault">gives the result when the rules cannot answer; null: the exception is not caught</param>
    internal static OfferResult Compute(Func<OfferResult> compute, Func<Text, OfferResult>? onRuleFault = null)
    {
        try
        {
            return compute();
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
        catch (RuleFaultException fault) when (onRuleFault is not null)
        {
            return onRuleFault(fault.Sentence);
        }
    }
}

public sealed record Offered(Offer Offer) : OfferResult;

/// <summary>A form that was completed with examples.</summary>
public sealed record OfferedExample(JsonElement Form) : OfferResult;

public sealed record OfferNeeds(ImmutableArray<FactKey> Keys) : OfferResult;

/// <summary>
/// The preview of a withdrawal, a move or an event: the configured interrupt that fits now (null: none), with its required
/// fields and their options.
/// </summary>
public sealed record OfferedInterrupt(
    Interrupt? Interrupt,
    ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> Options
) : OfferResult;

/// <param name="Row">null: none fits</param>
public sealed record OfferedCompetence(Competence? Row) : OfferResult;

/// <summary>Computes what a work item offers, without changing anything.</summary>
public static class OfferWork
{
    /// <param name="typed">The form's current values (a draft). Conditions and the vote's day depend on them.</param>
    /// <param name="isRepeatedRow">
    /// The item is one of many rows with the same form. Examples and the options of the shared fields are left to another row.
    /// </param>
    public static OfferResult Preview(
        CaseState @case,
        Definition definition,
        Facts facts,
        int workItem,
        Actor by,
        Instant now,
        JsonElement? typed = null,
        bool isRepeatedRow = false
    )
    {
        var run = new Run(@case, definition, facts, by, now);
        return OfferResult.Compute(
            () => new Offered(run.Offers.Offer(@case.WorkItems[workItem], typed, isRepeatedRow)),
            onRuleFault: error => new Offered(EmptyOffer with { Trouble = error })
        );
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
        var run = new Run(@case, definition, facts, begun.By, now);
        var item = @case.WorkItems[begun.WorkItem];
        return OfferResult.Compute(
            () => new OfferedExample(run.Examples.FillByExample(item, begun.Data, begun.Outcome)),
            onRuleFault: _ => new OfferedExample(begun.Data)
        );
    }

    private static Offer EmptyOffer { get; } =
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

    /// <summary>Previews a withdrawal, a move or an event before it is raised. For a move, the fields refer to the target cell.</summary>
    public static OfferResult PreviewInterrupt(
        CaseState @case,
        Definition definition,
        Facts facts,
        InterruptCommand command,
        Instant now
    ) => OfferResult.Compute(() => new Run(@case, definition, facts, command.By, now).Interrupts.Offer(command));

    /// <summary>Returns the row of the competence table that applies to a paper of that day.</summary>
    public static OfferResult PreviewCompetence(
        CaseState @case,
        Definition definition,
        Facts facts,
        DateOnly on,
        Instant now
    ) =>
        OfferResult.Compute(() =>
            new OfferedCompetence(new Run(@case, definition, facts, Actor.Clock, now).Competence.FindForPaper(on))
        );

    /// <summary>An example of the first form of a procedure, before there is a case.</summary>
    public static OfferResult PreviewStart(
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
            Accepted opened when opened.State.WorkItems.Values.FirstOrDefault() is { } item => Preview(
                opened.State,
                definition,
                facts,
                item.Id,
                by,
                now
            ),
            Needs needs => new OfferNeeds(needs.Keys),
            _ => new Offered(EmptyOffer),
        };
    }
}
