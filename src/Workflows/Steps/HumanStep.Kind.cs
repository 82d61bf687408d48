using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>The members that a kind of step can override. The defaults here are the behaviour of a Task.</summary>
public abstract partial record HumanStep
{
    /// <summary>
    /// Fields that the kind itself adds to the form, in front of the configured ones; a configured field of the same id adds its
    /// properties.
    /// </summary>
    internal virtual ImmutableArray<Field> KindFields =>
        [.. KindParts.SelectMany(part => part.Fields).DistinctBy(own => own.Id)];

    /// <summary>The kind's own fields, public so that the designer can show their names.</summary>
    public ImmutableArray<Field> BuiltInFields => KindFields;

    /// <summary>The parts of the kind in their usual order, each with the kind's own fields. Empty: the step has no parts.</summary>
    internal virtual ImmutableArray<Part> KindParts => [];

    /// <summary>Returns the part that is due first when the case reaches the step.</summary>
    internal virtual Part? FirstPart(StepContext context) => Parts.FirstOrDefault();

    /// <summary>
    /// Returns the day on which the current work is completed automatically, with the values that it has; null: it waits for a person.
    /// </summary>
    internal virtual DateOnly? AutomaticCompletionDate(StepContext context) =>
        Outcomes.Select(outcome => outcome.ByItself?.Evaluate(InitialValues(context)).Day).Min();

    /// <summary>
    /// Returns the case's values before anybody has typed anything. The form then holds the values that were given when the work opened.
    /// </summary>
    internal static Definitions.IValues InitialValues(StepContext context) =>
        context.Item?.Prefill is { } given ? (context with { Typed = given }).Values : context.StoredValues;

    /// <summary>Returns the fields that the form shows now. By default they are those of the part that is due.</summary>
    internal virtual ImmutableArray<Field> CurrentFields(StepContext context) => context.Step.Fields;

    /// <summary>The day whose people and organisations the form offers.</summary>
    internal virtual DateOnly DayOfEvent(StepContext context) => context.On;

    /// <summary>Returns the events to emit when the step's open work ends without being done.</summary>
    internal virtual ImmutableArray<CaseEvent> Abandon(StepContext context, string reason) => [];

    /// <summary>Returns the events to emit when the members of the case's organisation change while the work is open.</summary>
    internal virtual ImmutableArray<CaseEvent> FollowRoll(StepContext context) => [];

    /// <summary>Returns the form's initial values. They override the configured ones.</summary>
    internal virtual JsonObject Prefill(StepContext context) => [];

    /// <summary>Returns the initial values for a row in a list of thousands, using only what the case itself knows.</summary>
    internal virtual JsonObject PrefillOfRow(StepContext context) => Prefill(context);

    /// <summary>
    /// Returns values that override the usual example of each field, so that the whole form passes. A null value removes a field.
    /// </summary>
    internal virtual JsonObject Example(StepContext context) => [];

    /// <summary>Returns the typed form as the kind completes it, for example with the next paper number.</summary>
    internal virtual JsonElement Fill(StepContext context) => context.Typed;

    /// <summary>Returns the information beside the form: numbers, rows and the result so far. Null: there is none.</summary>
    internal virtual OfferedSheet? Offer(StepContext context) => null;

    /// <summary>
    /// Computes the step's result. Adds errors of the form as a whole to <paramref name="errors"/>, by field path, and returns null if
    /// there is no result. It must change nothing: it is called once the fields that it reads are valid, again when a second person confirms, and in dry
    /// runs.
    /// </summary>
    /// <param name="data">the form, each value by its type; fields that are not asked for are left out</param>
    internal virtual Settled? Settle(StepContext context, JsonElement data, Errors errors) =>
        context.Chosen is { } chosen ? new Settled(chosen.Id) : null;

    /// <summary>Returns what is stored of a valid form with this result.</summary>
    internal virtual JsonElement DataToStore(JsonElement data, Settled settled) => data;

    /// <summary>
    /// Whether <see cref="Settle"/> can be called while this field is wrong. A result that a second person confirms is a count. It depends
    /// neither on who had which duty nor on free text.
    /// </summary>
    internal bool CanSettleWithout(string field) =>
        IsConfirmed
        && !IsMeeting
        && (
            field
                is VoteSheetFields.Chair
                    or VoteSheetFields.MinutesTaker
                    or VoteSheetFields.SecondPerson
                    or PaperConfirmation.Id
                    or GradedFields.Tellers
            || Field(field)?.Type is FieldType.Text or FieldType.LongText or FieldType.File
        );

    /// <summary>
    /// Reports what the form lacks as a whole while single fields are still wrong, so that the user corrects the form only once.
    /// </summary>
    /// <param name="data">the values of the form that could be read</param>
    internal virtual void ReportMissing(StepContext context, JsonElement data, Errors errors) { }

    /// <summary>
    /// The step computes its outcome, and nobody may choose it. See <see cref="Steps.Outcome.Computed"/> for a step that computes only some
    /// outcomes.
    /// </summary>
    public bool IsComputed => !Outcomes.IsEmpty && Outcomes.All(outcome => outcome.Computed);

    /// <summary>The step has no assignee. The system starts and completes it.</summary>
    public virtual bool IsUnattended => false;

    /// <summary>A province outside the system does the step, and an officer enters it from that province's paper.</summary>
    public virtual bool IsOutside => false;

    /// <summary>A second person, named in the field <c>secondPerson</c>, confirms what was entered.</summary>
    public virtual bool IsConfirmed => false;

    /// <summary>
    /// One ballot lists the people of many cases. The subject votes in their own case, and may confirm it as the second person.
    /// </summary>
    internal virtual bool ListsEverybody => false;

    /// <summary>How many of the case's group may have a grade; null: nobody counts them here.</summary>
    internal virtual OfferedQuota? QuotaOf(StepContext context) => null;

    /// <summary>
    /// Each visit is independent, like a new meeting or a new paper. Otherwise a new visit starts with the last visit's data and corrects
    /// it.
    /// </summary>
    public virtual bool StandsAlone => false;

    /// <summary>
    /// Fields that every row of a shared sheet has, configured or not. Each case has its own values, even when all other fields are typed
    /// once for a list.
    /// </summary>
    public virtual ImmutableArray<string> OfRow => [];

    /// <summary>Name of the shared sheet whose open work is discussed here; null: none is.</summary>
    public virtual string? Agenda => null;

    /// <summary>The body that acts here on <see cref="StepContext.On"/>; null: persons act by their posts.</summary>
    internal virtual Seat? Seat(StepContext context) => null;

    /// <summary>The body that votes here on this case alone; null: the step is not such a vote.</summary>
    internal virtual VotingBody? Voters => null;

    /// <summary>Returns the base of <see cref="Voters"/> when the case has a ballot of its own.</summary>
    internal virtual Votes.VoteBase BaseOfOwnBallot(StepContext context, Votes.Attendance attendance) =>
        context.Base(Voters!, attendance);

    /// <summary>Fields that other cases or a book of papers have taken over, and that no correction may change.</summary>
    internal virtual ImmutableArray<string> Uncorrectable => [];

    /// <summary>The form starts with what the same body entered for the same day's meeting in another case.</summary>
    public bool SharesMeeting { get; init; }

    /// <summary>
    /// The role in the competence table that acts here: <see cref="Places.Proposer"/> or <see cref="Places.Decider"/>. If the table names
    /// another body on the event date than when the step opened, the case is rerouted. Null: the table is not used.
    /// </summary>
    public virtual string? CompetentAs => null;

    /// <summary>The step to which a rerouted case goes; null: this step opens again.</summary>
    public string? Reroute { get; init; }

    /// <summary>The outcome which means that the competent body has decided the matter; null: the matter is not decided here.</summary>
    public virtual string? DecidesWith => null;

    /// <summary>Returns the ballot of a visit, from which the competence table finds who acts next; null: no ballot was held.</summary>
    internal virtual LastBallot? BallotOf(Visit visit) => null;

    /// <summary>Returns why an outcome cannot be chosen; null: the usual refusal for choosing a computed outcome applies.</summary>
    internal virtual Refusal? RefusalToChoose(StepContext context, string outcome) => null;

    /// <summary>The rule with the grades among which a body votes here; null: nobody is graded.</summary>
    public virtual string? RuleOfGrades => null;

    /// <summary>A quota limits how many of a group may get a grade here.</summary>
    public virtual bool HasQuota => false;

    /// <summary>One count may apply to many cases.</summary>
    public virtual bool VotesOnList => false;

    /// <summary>A body elects people here.</summary>
    public virtual bool Elects => false;

    /// <summary>A body is convened and meets here.</summary>
    public virtual bool IsMeeting => false;

    /// <summary>Whether this part records that people came together on a planned date.</summary>
    public virtual bool IsHeldIn(string? part) => false;

    /// <summary>Whether the members may vote in this form, such as a show of hands.</summary>
    internal virtual bool PermitsForm(string form) => false;

    /// <summary>The form of voting that a sitting proposes; null: the step has no choice of forms.</summary>
    internal virtual string? UsualForm => null;

    /// <summary>Its result can be entered on the form of a sitting.</summary>
    internal virtual bool FitsSittingForm => true;

    /// <summary>Other units are asked a question, and their answers come back here.</summary>
    public virtual bool AsksUnits => false;

    /// <summary>The form that other units get without any question or instruction; null: there is no such form.</summary>
    internal virtual ImmutableArray<Field>? FormWithoutQuestion => null;

    /// <summary>Another system is asked, and its answer completes the step.</summary>
    public virtual bool AsksSystem => false;

    /// <summary>Returns the step's result for the counts of the cases that it has opened; null: it keeps waiting.</summary>
    internal virtual Settled? End(StepContext context, Campaigns.CampaignCounts counts) => null;

    /// <summary>Returns an extension for the opened cases, instead of ending as incomplete; null: there is no extension.</summary>
    internal virtual MilestoneMoved? TryExtend(StepContext context, Campaigns.CampaignCounts counts) => null;

    /// <summary>The paper that is issued here with a number.</summary>
    public virtual IssuedDocument? Issues => null;

    /// <summary>
    /// Somebody decides on what others have prepared. The facts are shown beside the form, and the papers of the outcome count as signed.
    /// </summary>
    public virtual bool Decides => false;

    /// <summary>A person or a body judges here. The page shows who asks, the facts and what others said.</summary>
    public virtual bool NeedsFacts => Decides || Question is not null;

    /// <summary>The form holds one person's own words or judgement, and not the record of what a body did.</summary>
    public bool IsPersonal => IsForConcerned || (NeedsFacts && !IsConfirmed);

    /// <summary>The label of the submit button; null: "Send", and the outcome.</summary>
    public virtual Text? Act => null;

    /// <summary>The case begins with this form: it says whom the case is about.</summary>
    public virtual bool Opens => false;

    /// <summary>
    /// The values that the step's record holds besides the fields. A workflow reads them as "step.path", the designer
    /// offers them, and the case page shows them.
    /// </summary>
    public virtual ImmutableArray<RecordPath> Paths => [];

    /// <summary>Its record repeats values that may be private, so it is shown like a private field.</summary>
    public virtual bool HasPrivateRecord => false;

    /// <summary>The paths that a template may use for the step's result, besides the fields: "step.present", "step.vote.needed".</summary>
    internal virtual IEnumerable<RecordPath> MergeFields =>
        Field(VoteSheetFields.MinutesTaker) is null ? Paths : Paths.Add(MinutesPaths.Taker);

    /// <summary>Applies a scenario's short form of the step ("vote": {"for": 14, "of": 20}) to a valid example.</summary>
    internal virtual void ApplyShortForm(JsonObject example, JsonObject shortForm)
    {
        foreach (var (name, value) in shortForm)
            example[name] = value?.DeepClone();
    }

    /// <summary>Prefills the form with the details of the same meeting from another case.</summary>
    internal virtual void PrefillFromMeeting(JsonObject start, JsonElement meeting)
    {
        foreach (var field in meeting.EnumerateObject().Where(field => field.Name != MeetingFields.Roll))
            start[field.Name] = JsonNode.Parse(field.Value.GetRawText());
    }

    /// <summary>
    /// Returns the command with which the system completes the step after people have done their part. A scenario describes it as the
    /// step's completion. Null: a person completes the step.
    /// </summary>
    internal virtual Command? AutomaticCommand(WorkItem item, JsonObject? shortForm) => null;

    public override bool Holds => true;

    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.WorkItems.Open(token, this, returned);

    /// <summary>
    /// Returns the step with return targets for its outcomes that have no line: the step itself, or the steps that had the case before.
    /// Optional outcomes that are not connected are removed.
    /// </summary>
    /// <param name="nodes">all steps of the workflow; null: nobody had the case before</param>
    internal HumanStep WithReturnTargets(ImmutableArray<Line> lines, IReadOnlyDictionary<string, Node>? nodes = null)
    {
        if (!Outcomes.Any(outcome => StaysHere(outcome) || outcome.GoesBack || outcome.Optional))
            return this;
        // at the first step there is no earlier handler who could supply what is missing, so the case waits there
        bool StaysHere(Outcome outcome) => outcome.ReturnsToItself || Opens && outcome.Supplement;
        bool IsConnected(Outcome outcome) =>
            !outcome.ReturnsTo.IsEmpty || lines.Any(line => (line.From, line.Port) == (Id, outcome.Id));
        var hasOptional = Outcomes.Any(outcome => outcome.Optional && IsConnected(outcome));
        var needed = Outcomes.Where(outcome => !outcome.Optional || !hasOptional || IsConnected(outcome));
        return this with { Outcomes = [.. needed.Select(WithTargets)] };

        Outcome WithTargets(Outcome outcome)
        {
            if (IsConnected(outcome))
                return outcome;
            if (StaysHere(outcome))
                return outcome with { ReturnsTo = [Id], Supplement = false };
            return outcome.GoesBack && nodes is not null
                ? outcome with
                {
                    ReturnsTo = StepsBefore(lines, nodes),
                }
                : outcome;
        }
    }

    /// <summary>
    /// Returns the last human step on each path to this step. Several steps had the case at once before a join, so the search ends there.
    /// If it finds no step at all, it searches again and continues before the join's fork.
    /// </summary>
    private ImmutableArray<string> StepsBefore(ImmutableArray<Line> lines, IReadOnlyDictionary<string, Node> nodes)
    {
        return Search(passesJoins: false) is { IsEmpty: false } found ? found : Search(passesJoins: true);

        ImmutableArray<string> Search(bool passesJoins)
        {
            var targets = ImmutableArray.CreateBuilder<string>();
            var seen = new HashSet<string> { Id };
            var queue = new Queue<(string Node, int Joins)>([(Id, 0)]);
            while (queue.TryDequeue(out var current))
                foreach (var line in lines.Where(line => line.To == current.Node && line.Port != Overdue))
                {
                    if (!seen.Add(line.From))
                        continue;
                    var node = nodes[line.From];
                    var isTarget = node is HumanStep && current.Joins == 0;
                    if (isTarget)
                        targets.Add(node.Id);
                    // the case may have skipped a step that has a condition
                    var endsHere = isTarget ? node.OnlyWhen is null : node is FlowJoin && !passesJoins;
                    if (!endsHere)
                        queue.Enqueue((node.Id, JoinsBefore(node, current.Joins)));
                }
            return targets.ToImmutable();
        }

        static int JoinsBefore(Node node, int open) =>
            node switch
            {
                FlowJoin => open + 1,
                FlowFork => Math.Max(0, open - 1),
                _ => open,
            };
    }

    /// <summary>Returns the step as part of its procedure. A kind that defines a small inner procedure adds it here.</summary>
    internal virtual HumanStep InProcedure(ProcedureHead procedure) => this;

    /// <summary>
    /// Returns the part with this id, or the first part if the id is null or not in the workflow. Null: the step has no parts.
    /// </summary>
    internal Part? Part(string? id) => Parts.FirstOrDefault(part => part.Id == id) ?? Parts.FirstOrDefault();

    /// <summary>Returns the step with the fields and event date of one of its parts.</summary>
    internal HumanStep ForPart(Part? part) =>
        part is null ? this : this with { Fields = part.Fields, EventDate = part.EventDate };
}
