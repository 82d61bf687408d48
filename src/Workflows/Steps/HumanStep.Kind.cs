using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>What a kind answers for itself. Each answer here is that of a Task.</summary>
public abstract partial record HumanStep
{
    /// <summary>Fields that the kind itself adds to the form, in front of the drawn ones; a drawn field of the same id adds its properties.</summary>
    internal virtual ImmutableArray<Field> OwnFields =>
        [.. OwnParts.SelectMany(part => part.Fields).DistinctBy(own => own.Id)];

    /// <summary>The same for the designer, which shows their names.</summary>
    public ImmutableArray<Field> BuiltInFields => OwnFields;

    /// <summary>The parts in which the kind is done, in their usual order, each with the kind's own fields. None: in one go.</summary>
    internal virtual ImmutableArray<Part> OwnParts => [];

    /// <summary>The part with which it begins when the case comes to it.</summary>
    internal virtual Part? First(StepContext context) => Parts.FirstOrDefault();

    /// <summary>The day on which what is due now is done by itself, as it stands; null: it waits for somebody.</summary>
    internal virtual DateOnly? DoneByItselfOn(StepContext context) =>
        Outcomes.Select(outcome => outcome.ByItself?.Of(Untouched(context)).Day).Min();

    /// <summary>The case as it stands while nobody has typed anything: what was given with the opening is in the form.</summary>
    internal static Definitions.IValues Untouched(StepContext context) =>
        context.Item?.Prefill is { } given ? (context with { Typed = given }).Values : context.Standing;

    /// <summary>The fields as they are asked now: those of the part now due.</summary>
    internal virtual ImmutableArray<Field> Sheet(StepContext context) => context.Step.Fields;

    /// <summary>The day whose people and organisations the form offers.</summary>
    internal virtual DateOnly DayOfEvent(StepContext context) => context.On;

    /// <summary>What has to be told when its open work ends without being done.</summary>
    internal virtual ImmutableArray<CaseEvent> Abandon(StepContext context, string reason) => [];

    /// <summary>What has to be told when the members of the case's organisation have changed while its work is open.</summary>
    internal virtual ImmutableArray<CaseEvent> FollowRoll(StepContext context) => [];

    /// <summary>Values to start with, over those that are drawn.</summary>
    internal virtual JsonObject Prefill(StepContext context) => [];

    /// <summary>The same for a row of a list with thousands of them, as far as the case itself says it.</summary>
    internal virtual JsonObject PrefillOfRow(StepContext context) => Prefill(context);

    /// <summary>Over the usual example of each field, so that the whole of the form passes; null takes a field out.</summary>
    internal virtual JsonObject Example(StepContext context) => [];

    /// <summary>What was typed, with what the kind puts into fields that were left empty: the next number of a register.</summary>
    internal virtual JsonElement Fill(StepContext context) => context.Typed;

    /// <summary>What stands beside the form: numbers, rows, the result so far. Null: nothing.</summary>
    internal virtual OfferedSheet? Offer(StepContext context) => null;

    /// <summary>
    /// What the step comes to. Adds what is wrong with the form as a whole to <paramref name="errors"/>, by the path of the field; null when nothing can be found then.
    /// Asked once every field is right by itself, again when a second person confirms, and by pages that only try: it changes nothing.
    /// </summary>
    /// <param name="data">the form, each value by its type; fields that are not asked for are left out</param>
    internal virtual Settled? Settle(StepContext context, JsonElement data, Errors errors) =>
        context.Chosen is { } chosen ? new Settled(chosen.Id) : null;

    /// <summary>What the form lacks as a whole, said while single fields are still wrong: nobody corrects a form twice.</summary>
    /// <param name="data">as far as it could be read</param>
    internal virtual void Miss(StepContext context, JsonElement data, Errors errors) { }

    /// <summary>Nobody may choose an outcome: the step finds it. See <see cref="Steps.Outcome.Computed"/> for a step of which only some are found.</summary>
    public bool IsComputed => !Outcomes.IsEmpty && Outcomes.All(outcome => outcome.Computed);

    /// <summary>Nobody has it as his work: the system does it, and ends it.</summary>
    public virtual bool IsUnattended => false;

    /// <summary>A second person, named in the field <c>secondPerson</c>, confirms what was entered.</summary>
    public virtual bool IsConfirmed => false;

    /// <summary>One ballot lists the people of many cases: who is concerned has a vote in his own, and may be the second person who confirms it.</summary>
    internal virtual bool ListsEverybody => false;

    /// <summary>How many of the case's group may have a grade; null: nobody counts them here.</summary>
    internal virtual OfferedQuota? QuotaOf(StepContext context) => null;

    /// <summary>Each time it is done stands by itself: a new meeting, a new paper. Else a new visit corrects what the last one wrote, and begins with it.</summary>
    public virtual bool StandsAlone => false;

    /// <summary>Fields that stand in every row of a shared sheet, drawn or not: each case has its own, also where all others are typed once for a list.</summary>
    public virtual ImmutableArray<string> OfRow => [];

    /// <summary>Name of the shared sheet whose open work is discussed here; null: none is.</summary>
    public virtual string? Agenda => null;

    /// <summary>The body that acts here on <see cref="StepContext.On"/>; null: persons act by their posts.</summary>
    internal virtual Seat? Seat(StepContext context) => null;

    /// <summary>The body that votes here on this case alone; null: the step is no such vote.</summary>
    internal virtual VotingBody? Voters => null;

    /// <summary>Who of <see cref="Voters"/> counts when the case has a ballot of its own.</summary>
    internal virtual Votes.VoteBase BaseOfOwnBallot(StepContext context) => context.Base(Voters!);

    /// <summary>Fields that other cases have taken over, and that no correction may change.</summary>
    internal virtual ImmutableArray<string> Uncorrectable => [];

    /// <summary>The form starts with what the same body has typed of the same day's meeting in another case.</summary>
    public bool SharesMeeting { get; init; }

    /// <summary>Who acts here by the competence table: <see cref="Places.Proposer"/> or <see cref="Places.Decider"/>. When it names another body on the event date than when the step opened, the case is routed anew. Null: the table has no say.</summary>
    public virtual string? CompetentAs => null;

    /// <summary>Where the case goes then; null: the step opens anew.</summary>
    public string? Reroute { get; init; }

    /// <summary>The outcome with which the body that may decide the matter has decided it; null: it is not decided here.</summary>
    public virtual string? DecidesWith => null;

    /// <summary>What a ballot held here says of who acts next by the competence table; null: no ballot was held.</summary>
    internal virtual LastBallot? Voted(Visit visit) => null;

    /// <summary>Why an outcome cannot be had by asking for it; null: the usual answer to whoever chooses what is computed.</summary>
    internal virtual Refusal? NotByChoice(StepContext context, string outcome) => null;

    /// <summary>The rule with the grades among which a body votes here; null: nobody is graded.</summary>
    public virtual string? RuleOfGrades => null;

    /// <summary>Only so many of a group may get the best grade here.</summary>
    public virtual bool HasQuota => false;

    /// <summary>One count may hold for many cases.</summary>
    public virtual bool VotesOnList => false;

    /// <summary>A body elects people here.</summary>
    public virtual bool Elects => false;

    /// <summary>A body is convened and meets here.</summary>
    public virtual bool IsMeeting => false;

    /// <summary>Whether this part records that people came together on a planned day.</summary>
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

    /// <summary>What the step comes to by the counts of the cases that it has opened; null: it goes on waiting.</summary>
    internal virtual Settled? End(StepContext context, Campaigns.CampaignCounts counts) => null;

    /// <summary>More time for those cases, in place of an incomplete end; null: they get none.</summary>
    internal virtual MilestoneMoved? Extended(StepContext context, Campaigns.CampaignCounts counts) => null;

    /// <summary>The paper that is issued here with a number.</summary>
    public virtual IssuedDocument? Issues => null;

    /// <summary>Somebody decides on what others have prepared: the facts stand beside his form, and what is printed with his outcome is thereby signed.</summary>
    public virtual bool Decides => false;

    /// <summary>A person or a body judges here. The page shows who asks, the facts and what others said.</summary>
    public virtual bool NeedsFacts => Decides || Question is not null;

    /// <summary>What the button says that sends it; null: "Send", and the outcome.</summary>
    public virtual Text? Act => null;

    /// <summary>The case begins with this form: it says whom the case is about.</summary>
    public virtual bool Opens => false;

    /// <summary>What its record holds beside the fields: read as "step.path", offered by the designer, shown on the case page.</summary>
    public virtual ImmutableArray<RecordPath> Paths => [];

    /// <summary>Its record repeats values that may be private, so it is shown like a private field.</summary>
    public virtual bool HasPrivateRecord => false;

    /// <summary>What a template may say of its result beside the fields: "step.present", "step.vote.needed".</summary>
    internal virtual IEnumerable<RecordPath> PaperWords => Paths;

    /// <summary>Lays the short form in which a scenario tells the step ("vote": {"for": 14, "of": 20}) over an example that passes.</summary>
    internal virtual void Lay(JsonObject example, JsonObject told)
    {
        foreach (var (name, value) in told)
            example[name] = value?.DeepClone();
    }

    /// <summary>Fills its form with what another case of the same meeting has typed.</summary>
    internal virtual void TakeOver(JsonObject start, JsonElement meeting)
    {
        foreach (var field in meeting.EnumerateObject().Where(field => field.Name != MeetingFields.Roll))
            start[field.Name] = JsonNode.Parse(field.Value.GetRawText());
    }

    /// <summary>What the system does here after people have done theirs: told in a scenario as the step's completion. Null: somebody completes it.</summary>
    internal virtual Command? Automatic(WorkItem item, JsonObject? told) => null;

    public override bool Holds => true;

    internal override void Arrive(Run run, Token token, Returned? returned) =>
        run.WorkItems.Open(token, this, returned);

    /// <summary>The step with the outcomes that lead back to it or to who had the case before, because no line leaves them, and without the optional ones that nobody has drawn.</summary>
    /// <param name="nodes">all steps of the drawing; null: nobody had the case before</param>
    internal HumanStep Returning(ImmutableArray<Line> lines, IReadOnlyDictionary<string, Node>? nodes = null)
    {
        if (!Outcomes.Any(outcome => StaysHere(outcome) || outcome.GoesBack || outcome.Optional))
            return this;
        // where a case begins nobody had it before who could bring what is missing: it waits there
        bool StaysHere(Outcome outcome) => outcome.ReturnsToItself || Opens && outcome.Supplement;
        bool IsDrawn(Outcome outcome) =>
            !outcome.ReturnsTo.IsEmpty || lines.Any(line => (line.From, line.Port) == (Id, outcome.Id));
        var hasOptional = Outcomes.Any(outcome => outcome.Optional && IsDrawn(outcome));
        return this with
        {
            Outcomes =
            [
                .. Outcomes
                    .Where(outcome => !outcome.Optional || !hasOptional || IsDrawn(outcome))
                    .Select(outcome =>
                        IsDrawn(outcome) ? outcome
                        : StaysHere(outcome) ? outcome with { ReturnsTo = [Id], Supplement = false }
                        : outcome.GoesBack && nodes is not null ? outcome with { ReturnsTo = StepsBefore(lines, nodes) }
                        : outcome
                    ),
            ],
        };
    }

    /// <summary>Who had the case last on each way to here. Behind a join that is several at once: none of them.</summary>
    private ImmutableArray<string> StepsBefore(ImmutableArray<Line> lines, IReadOnlyDictionary<string, Node> nodes)
    {
        var (before, seen, from) = (
            ImmutableArray.CreateBuilder<string>(),
            new HashSet<string> { Id },
            new Queue<string>([Id])
        );
        while (from.TryDequeue(out var at))
            foreach (
                var id in lines
                    .Where(line => line.To == at && line.Port != Overdue)
                    .Select(line => line.From)
                    .Where(seen.Add)
            )
                if (nodes[id] is HumanStep)
                    before.Add(id);
                else if (nodes[id] is not FlowJoin)
                    from.Enqueue(id);
        return before.ToImmutable();
    }

    /// <summary>The step as it stands in its procedure: of a kind that draws a small procedure itself, with that.</summary>
    internal virtual HumanStep Within(ProcedureHead procedure) => this;

    /// <summary>A part by its id; without one, or with an id that the drawing no longer has, the first. Null: the step has no parts.</summary>
    internal Part? Part(string? id) => Parts.FirstOrDefault(part => part.Id == id) ?? Parts.FirstOrDefault();

    /// <summary>The step as one of its parts asks it.</summary>
    internal HumanStep In(Part? part) =>
        part is null ? this : this with { Fields = part.Fields, EventDate = part.EventDate };
}
