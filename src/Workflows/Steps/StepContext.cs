using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// What a step sees when it is asked about itself: the case, the register and the rules of the day, who asks, and what stands in the form. Nothing can be changed
/// through it. A fact that is not loaded yet ends the question, which is then asked again: whoever answers keeps nothing.
/// </summary>
internal sealed record StepContext
{
    private readonly Run run;
    private readonly DateOnly? on;

    internal StepContext(Run run, HumanStep step, WorkItem? item = null)
    {
        (this.run, Item) = (run, item);
        Part = step.Part(item?.Part);
        Step = step.In(Part);
    }

    /// <summary>The step as it asks now: of one that is done in parts, the fields and the event date of the part now due.</summary>
    public HumanStep Step { get; }

    /// <summary>The part now due; null: the step is done in one go.</summary>
    public Part? Part { get; }

    /// <summary>The open work; null when the step is asked about while nobody handles it.</summary>
    public WorkItem? Item { get; }

    /// <summary>What stands in the form: a draft, what is being sent, or what it starts with.</summary>
    public JsonElement Typed { get; init; } = CaseJson.Empty;

    /// <summary>The outcome that somebody chose; null: none, or the step finds it.</summary>
    public Outcome? Chosen { get; init; }

    /// <summary>The day on which it happens on paper: the event date as typed, else today. Rules and the register are those of this day.</summary>
    public DateOnly On
    {
        get => on ?? run.EventDateOf(Step, Typed);
        init => on = value;
    }

    public CaseState Case => run.State;
    public Definition Definition => run.Definition;
    public Actor By => run.By;
    public DateOnly Today => run.Today;

    /// <summary>The organisations, the register and the meetings of other cases.</summary>
    public Facts Facts => run.Facts;

    /// <summary>Whom the case is about: he counts in no base and handles nothing.</summary>
    public PersonId? Concerned => run.Concerned;

    /// <summary>The parts finished since the case came to the step, in their order.</summary>
    public ImmutableArray<FinishedPart> Finished => [.. run.State.PartsOf(Step.Id).Where(part => part.Voided is null)];

    /// <summary>Those that were voided since, each with the reason.</summary>
    public ImmutableArray<FinishedPart> Voided =>
        [.. run.State.PartsOf(Step.Id).Where(part => part.Voided is not null)];

    /// <summary>What terms and conditions see, the form in front.</summary>
    public IValues Values => run.Values(Step, Typed, Chosen?.Id);

    /// <summary>The same while nothing is being typed: the step's own last visit counts.</summary>
    public IValues Standing => run.Values();

    /// <summary>The rule's value on <see cref="On"/>; the case remembers that it was used.</summary>
    public RuleValue Rule(string id) => run.Rule(id, On);

    /// <summary>The day that lies a rule's time after another, in the working days of the case's organisation.</summary>
    public DateOnly After(DateOnly day, string rule) => Away(day, rule, 1);

    /// <summary>The day that lies a rule's time before another.</summary>
    public DateOnly Before(DateOnly day, string rule) => Away(day, rule, -1);

    private DateOnly Away(DateOnly day, string rule, int way) =>
        Rule(rule).Duration.Duration is var time
            ? DeadlineArithmetic.Due(day, time with { Amount = way * Math.Abs(time.Amount) }, run.Calendar)
            : day;

    /// <summary>The organisation that a place word means for this case; null where there is none.</summary>
    public OrganisationId? Place(string of) => run.Routing.PlaceOf(of);

    /// <summary>Where a body sits on <see cref="On"/>; "proposer" and "decider" by the competence table.</summary>
    public Seat Seat(VotingBody body) => run.Bodies.Seat(body, On);

    /// <summary>Whoever belongs to the body's meetings on <see cref="On"/>: of a cell those without a vote too.</summary>
    public ImmutableArray<RollMember> Members(VotingBody body) => run.Bodies.MembersOf(body, On);

    /// <summary>Who counts when the body votes on <see cref="On"/>.</summary>
    public VoteBase Base(VotingBody body) => run.Bodies.BaseOf(body, On);

    /// <summary>The same by the base that a threshold names.</summary>
    /// <param name="everybody">one ballot lists them all: nobody is taken out of his own row</param>
    public VoteBase Base(VotingBody body, string by, bool everybody) => run.Bodies.BaseOf(body, On, by, everybody);

    /// <summary>Whether a sanction keeps somebody from every post and seat on that day.</summary>
    public bool MayHoldNoPost(PersonId person) => run.Bars.MayHoldNoPost(person, On);

    /// <summary>Grades that are not open on <see cref="On"/>, each with the reason: by a rule of gates, or by the points at a path.</summary>
    public ImmutableSortedDictionary<string, Text> Barred(string gates) => run.Scores.Barred(gates, Values, On);

    /// <summary>What the body may do with a grade; null for one that is not on its ballot. Of a matter that the competence table does not know every body decides.</summary>
    public Func<string, Power?> PowersOf(VotingBody body)
    {
        if (!IsInTable)
            return _ => Power.Decide;
        var (table, seat) = (Competence, Seat(body));
        // that nothing is done may say whoever may do something
        return grade =>
            grade == Grade.None
                ? table.DecidesAny(seat.Organisation, seat.Body)
                    ? Power.Decide
                    : Power.Propose
                : table.PowerOf(seat.Organisation, seat.Body, grade);
    }

    /// <summary>The last ballot of the case, where it says who acts now; null: none does.</summary>
    public LastBallot? LastVoted => IsInTable && Competence.IsByGrade ? run.Competence.LastVoted : null;

    /// <summary>Where the matter is decided. What the competence table does not know is decided where the step is done: by the body that meets there, else by whoever has the work.</summary>
    public OrganisationId? DecidedAt =>
        IsInTable
            ? Place(Places.Decider)
            : Step.Seat(this)?.Organisation
                ?? Item?.Assignees.Select(assignee => (OrganisationId?)assignee.Organisation).FirstOrDefault()
                ?? Case.Organisation;

    /// <summary>Whether the competence table knows the matter, on whatever day.</summary>
    private bool IsInTable => !run.Facts.Competence.Parties(run.Definition.Matter, null).IsEmpty;

    /// <summary>The share that a vote of the body must reach: of the rule, or of the competence table where the rule is called <see cref="VotingBody.OfCompetence"/>.</summary>
    public RuleValue Threshold(string rule, VotingBody body) => run.Bodies.ThresholdOf(rule, body, On);

    /// <summary>What the competence table says on <see cref="On"/>.</summary>
    public Competence Competence => run.Competence.On(On);

    /// <summary>What it says on the day to which the case had come before: the body that has acted so far.</summary>
    public Competence CompetenceBefore => run.Competence.On(run.State.EventDate);

    /// <summary>An answer, or null with the sentence of a rule that has no value for the day: what is shown beside a form must not take the form away.</summary>
    public static T? Try<T>(Func<T?> ask, out Text? trouble)
        where T : class
    {
        trouble = null;
        try
        {
            return ask();
        }
        catch (RuleFaultException fault)
        {
            trouble = fault.Sentence;
            return null;
        }
    }

    public ImmutableArray<FieldOption> OptionsOf(Field field) =>
        FormReader.Options(field, Standing, new RunDirectory(run, On));

    /// <summary>The last time that another step was done: data, record, day; null: not yet.</summary>
    public Visit? Visit(string step) => run.State.Visits.GetValueOrDefault(step);
}
