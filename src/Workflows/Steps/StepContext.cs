using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Votes;

namespace Procedures.Steps;

/// <summary>
/// The read-only view that a step gets: the case, the register, the rules of the day, the actor and the form's data. Reading a fact that is
/// not loaded yet aborts the call, which is then repeated. So the step must keep no state.
/// </summary>
internal sealed record StepContext
{
    private readonly Run run;
    private readonly DateOnly? on;

    internal StepContext(Run run, HumanStep step, WorkItem? item = null)
    {
        this.run = run;
        Item = item;
        Part = step.Part(item?.Part);
        Step = StepDay.AddTo(step.ForPart(Part), run.Definition);
    }

    /// <summary>The step as it applies now. For a step with parts, it has the fields and the event date of the current part.</summary>
    public HumanStep Step { get; }

    /// <summary>The part now due; null: the step is done in one go.</summary>
    public Part? Part { get; }

    /// <summary>The open work item; null when nobody is handling the step.</summary>
    public WorkItem? Item { get; }

    /// <summary>The form's data: a draft, the submitted values or the initial values.</summary>
    public JsonElement Typed { get; init; } = CaseJson.Empty;

    /// <summary>In a correction, the form as it was recorded; otherwise null.</summary>
    public JsonElement? Recorded { get; init; }

    /// <summary>The outcome that somebody chose; null: none was chosen, or the step computes it.</summary>
    public Outcome? Chosen { get; init; }

    /// <summary>The number that another system has given to the step's paper; null: it is numbered here.</summary>
    public GivenNumber? Given { get; init; }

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

    /// <summary>The subject of the case, if it is a person. With few exceptions, the subject neither votes nor gets tasks.</summary>
    public PersonId? Concerned => run.Concerned;

    /// <summary>The parts finished since the case came to the step, in their order.</summary>
    public ImmutableArray<FinishedPart> Finished => [.. run.State.PartsOf(Step.Id).Where(part => part.Voided is null)];

    /// <summary>The parts that were voided since the case came to the step, each with the reason.</summary>
    public ImmutableArray<FinishedPart> Voided =>
        [.. run.State.PartsOf(Step.Id).Where(part => part.Voided is not null)];

    /// <summary>The values that terms and conditions read. The form's values take precedence.</summary>
    public IValues Values => run.Values(Step, Typed, Chosen?.Id);

    /// <summary>The values without the form's data. The step's own fields come from its last visit.</summary>
    public IValues StoredValues => run.Values();

    /// <summary>The rule's value on <see cref="On"/>; the case remembers that it was used.</summary>
    public RuleValue Rule(string id) => run.Rule(id, On);

    /// <summary>Adds a rule's duration to a day, using the working calendar of the case's organisation.</summary>
    public DateOnly After(DateOnly day, string rule) => Shift(day, rule, 1);

    /// <summary>Subtracts a rule's duration from a day.</summary>
    public DateOnly Before(DateOnly day, string rule) => Shift(day, rule, -1);

    private DateOnly Shift(DateOnly day, string rule, int sign)
    {
        var length = Rule(rule).Duration.Duration;
        return DeadlineArithmetic.Due(day, length with { Amount = sign * Math.Abs(length.Amount) }, run.Calendar);
    }

    /// <summary>Resolves a place of the workflow, such as "cell" or "decider", to an organisation; null if there is none.</summary>
    public OrganisationId? Place(string of) => run.Routing.PlaceOf(of);

    /// <summary>
    /// The organisation of the step's post, if somebody does the step on behalf of that post. Null if the actor has the
    /// task in their own right.
    /// </summary>
    public OrganisationId? StandsInAt
    {
        get
        {
            var item = Item ?? Case.WorkItems.Values.FirstOrDefault(open => open.Step == Step.Id);
            if (item is null || By.Person is null || Step.Who.All(who => who.Role is null))
                return null;
            if (item.Assignees.Any(assignee => assignee.Person == By.Person && assignee.How != Holder.OnBehalf))
                return null;
            return run.Routing.HandledAt(item, Step, seat: null) ?? Case.Organisation;
        }
    }

    /// <summary>
    /// The organisation that the step's printed papers name as their handler; null if that is the actor's organisation.
    /// </summary>
    public OrganisationId? PrintsFor =>
        Definition.Papers.Any(paper => paper.Issuer == IssuedDocument.Handler && paper.Of.Contains(Step.Id))
            ? StandsInAt
            : null;

    /// <summary>Where a body sits on <see cref="On"/>; "proposer" and "decider" by the competence table.</summary>
    public Seat Seat(VotingBody body) => run.Bodies.Seat(body, On);

    /// <summary>
    /// Returns everybody who belongs to the body's meetings on <see cref="On"/>. For a cell this includes members without a vote.
    /// </summary>
    public ImmutableArray<RollMember> Members(VotingBody body) => run.Bodies.MembersOf(body, On);

    /// <summary>Who counts when the body votes on <see cref="On"/>.</summary>
    public VoteBase Base(VotingBody body, Attendance attendance) => run.Bodies.BaseOf(body, On, attendance);

    /// <summary>Returns who counts when the body votes, by the base that a threshold names.</summary>
    /// <param name="listsEverybody">one ballot lists everybody, so the case's subject also counts for their own row</param>
    public VoteBase Base(VotingBody body, Attendance attendance, string baseRuleId, bool listsEverybody) =>
        run.Bodies.BaseOf(body, On, attendance, baseRuleId, listsEverybody);

    /// <summary>Whether something confidential keeps a person from standing on that day.</summary>
    public bool IsBarredFromStanding(PersonId person, DateOnly day) => run.Bars.IsBarred(Purpose.Election, person, day);

    /// <summary>Grades that are not open on <see cref="On"/>, each with the reason: by a rule of gates, or by the points at a path.</summary>
    public ImmutableSortedDictionary<string, Text> BarredGrades(string gates) =>
        run.Scores.BarredGrades(gates, Values, On);

    /// <summary>
    /// Returns what the body may do with each grade; null for a grade that is not on its ballot. If the matter is not in the competence
    /// table, every body may decide.
    /// </summary>
    public Func<string, Power?> PowersOf(VotingBody body)
    {
        if (!IsInCompetenceTable)
            return _ => Power.Decide;
        var table = Competence;
        var seat = Seat(body);
        // a body that may decide any grade may also decide on "none"
        return grade =>
            grade == Grade.None
                ? table.DecidesAny(seat.Organisation, seat.Body)
                    ? Power.Decide
                    : Power.Propose
                : table.PowerOf(seat.Organisation, seat.Body, grade);
    }

    /// <summary>The case's last ballot, if it determines who acts now; else null.</summary>
    public LastBallot? LastVoted => IsInCompetenceTable && Competence.IsByGrade ? run.Competence.LastVoted : null;

    /// <summary>
    /// The organisation where the matter is decided. A matter that is not in the competence table is decided where the step is done: by the
    /// body that meets there, or else by the organisation that has the work.
    /// </summary>
    public OrganisationId? DecidedAt =>
        IsInCompetenceTable
            ? Place(Places.Decider)
            : Step.Seat(this)?.Organisation
                ?? Item?.Assignees.Select(assignee => (OrganisationId?)assignee.Organisation).FirstOrDefault()
                ?? Case.Organisation;

    /// <summary>Whether the competence table has the matter on any date.</summary>
    private bool IsInCompetenceTable => run.Facts.Competence.HasDeciderFor(run.Definition.Matter);

    /// <summary>
    /// Returns the threshold that a vote of the body must reach. It comes from the rule, or from the competence table
    /// if the rule id is <see cref="VotingBody.OfCompetence"/>.
    /// </summary>
    public RuleValue Threshold(string rule, VotingBody body) => run.Bodies.ThresholdOf(rule, body, On);

    /// <summary>What the competence table says on <see cref="On"/>.</summary>
    public Competence Competence => run.Competence.On(On);

    /// <summary>What the competence table says on the case's previous event date. It names the body that has acted so far.</summary>
    public Competence CompetenceBefore => run.Competence.On(run.State.EventDate);

    /// <summary>
    /// Returns the result, or null and a message when a rule or value cannot be evaluated. Such a failure must not hide the form.
    /// </summary>
    public static T? Try<T>(Func<T?> compute, out Text? error)
        where T : class
    {
        error = null;
        try
        {
            return compute();
        }
        catch (RuleFaultException fault)
        {
            error = fault.Sentence;
            return null;
        }
    }

    public ImmutableArray<FieldOption> OptionsOf(Field field) =>
        FormReader.Options(field, StoredValues, new RunDirectory(run, On));

    /// <summary>Returns the last completion of a step; null if there is none.</summary>
    public Visit? Visit(string step) => run.State.Visits.GetValueOrDefault(step);
}
