using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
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
public sealed record Offer(ImmutableArray<OfferedOutcome> Outcomes, JsonElement Prefill, JsonElement Examples, ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> Options, Deadline? Late)
{
    /// <summary>The step as it asks now, with the fields of the part that is due; null when nothing could be looked at.</summary>
    public HumanStep? Step { get; init; }
    /// <summary>The part of the step that is due; null: it is done in one go.</summary>
    public Part? Part { get; init; }
    /// <summary>What stands beside the form; null: nothing.</summary>
    public OfferedSheet? Sheet { get; init; }
    /// <summary>Its fields of points, by their ids.</summary>
    public ImmutableSortedDictionary<string, OfferedScores> Scores { get; init; } = ImmutableSortedDictionary<string, OfferedScores>.Empty;
    /// <summary>By what a vote is measured; null for what is none, and while the rules cannot answer.</summary>
    public OfferedVote? Vote => Sheet?.Vote;
    /// <summary>It may be sent without an outcome: the step finds one, or a part of it is finished.</summary>
    public bool FindsOutcome { get; init; }

    /// <summary>Fields that the form as it is filled does not ask for (their <c>shownWhen</c> does not hold). What follows from the outcome alone is not among them: it is not chosen yet.</summary>
    public ImmutableSortedSet<string> NotAsked { get; init; } = [];
    /// <summary>Fields that may stay empty in other forms and not in this one (their <c>requiredWhen</c> holds).</summary>
    public ImmutableSortedSet<string> Demanded { get; init; } = [];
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
public sealed record OfferedVote(OrganisationId Organisation, string Body, DateOnly On, VoteBase Base, int QuorumNeeded, int Needed, RuleValue Threshold, RuleValue Quorum, bool Committee);

/// <summary>What <see cref="OfferWork.Look"/> gives: the offer, or the facts it still needs.</summary>
public abstract record OfferResult
{
    private protected OfferResult() { }
}

public sealed record Offered(Offer Offer) : OfferResult;
public sealed record OfferNeeds(ImmutableArray<FactKey> Keys) : OfferResult;

/// <summary>What a withdrawal, a move or an event would be: the drawn interrupt that fits now (null: none) with the fields that it demands now, and what may be chosen in them.</summary>
public sealed record OfferedInterrupt(Interrupt? Interrupt, ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> Options) : OfferResult;

/// <param name="Row">null: none fits</param>
public sealed record OfferedCompetence(Competence? Row) : OfferResult;

/// <summary>Looks at a work item without changing anything.</summary>
public static class OfferWork
{
    /// <param name="typed">What stands in the form now (a draft): conditions and the vote's day follow it.</param>
    /// <param name="isLike">It is one of many rows that are asked the same: examples, and choices of what is typed once for all, are left to another.</param>
    public static OfferResult Look(CaseState @case, Definition definition, Facts facts, int workItem, Actor by, Instant now, JsonElement? typed = null, bool isLike = false)
    {
        try
        {
            return new Offered(new Run(@case, definition, facts, by, now).Offer(@case.WorkItems[workItem], typed, isLike));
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

    private static Offer Nothing { get; } = new([], CaseJson.Empty, CaseJson.Empty, ImmutableSortedDictionary<string, ImmutableArray<FieldOption>>.Empty, null);

    /// <summary>The interrupts that may be raised now (withdraw, move, events).</summary>
    public static ImmutableArray<Interrupt> Interrupts(CaseState @case, Definition definition, Facts facts, Actor by, Instant now)
    {
        var run = new Run(@case, definition, facts, by, now);
        return [.. definition.Interrupts.Where(run.Fits)];
    }

    /// <summary>Looks at a withdrawal, a move or an event before it is raised. Of a move the fields speak of the cell it goes to.</summary>
    public static OfferResult LookAtInterrupt(CaseState @case, Definition definition, Facts facts, InterruptCommand command, Instant now)
    {
        try
        {
            return new Run(@case, definition, facts, command.By, now).OfferInterrupt(command);
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
    }

    /// <summary>The row of the competence table on which a paper of that day stands.</summary>
    public static OfferResult LookAtCompetence(CaseState @case, Definition definition, Facts facts, DateOnly on, Instant now)
    {
        try
        {
            return new OfferedCompetence(new Run(@case, definition, facts, Actor.Clock, now).CompetenceOfPaper(on));
        }
        catch (FactMissing missing)
        {
            return new OfferNeeds(missing.Keys);
        }
    }

    /// <summary>An example of the first form of a procedure, before there is a case.</summary>
    public static OfferResult LookAtStart(Definition definition, Facts facts, OrganisationId organisation, Subject subject, Actor by, Instant now)
    {
        var id = new CaseId(Guid.Empty);
        facts.Add(new CaseNumberFact(definition.Prefix, now.Day.Year), 0);
        return Engine.Decide(null, definition, facts, new OpenCase(id, organisation, subject, CaseJson.Empty) { By = Actor.Clock }, now) switch
        {
            Accepted opened when opened.State.WorkItems.Values.FirstOrDefault() is { } item => Look(opened.State, definition, facts, item.Id, by, now),
            Needs needs => new OfferNeeds(needs.Keys),
            _ => new Offered(Nothing),
        };
    }
}

internal sealed partial class Run
{
    internal Offer Offer(WorkItem item, JsonElement? typed, bool isLike = false)
    {
        var (step, directory, confirms) = (definition.Step(item.Step), new RunDirectory(this), item.Pending is not null);
        var look = new Look(this, step, item);
        look = look with { Typed = JsonSerializer.SerializeToElement(Drawn(look.Step)) };
        var meeting = confirms ? null : MeetingOf(look);
        var prefill = Prefill(look, meeting);
        look = look with { Typed = typed ?? prefill };
        var asked = look.Step with { Fields = step.Sheet(look) };
        var values = Values(asked, look.Typed);
        var sheet = step.Offer(look);
        var scores = Look.Try(() => OfferScores(asked, look.Typed), out var unscored);
        var (foreseen, trouble) = asked.Foresees is { } later && !isLike ? Foresee(later, values) : ([], null);
        var outcomes = confirms ? [Confirmation("confirm", "Xác nhận", "Confirm"), Confirmation("dispute", "Không xác nhận, trả lại", "Dispute")] : Outcomes(asked, look.Typed);
        return new Offer(outcomes, prefill, isLike ? CaseJson.Empty : Example(look, asked, outcomes.FirstOrDefault()?.Outcome.Id, directory), Options(asked, values, directory, isLike ? step.Together?.Header ?? [] : []), LateDeadline(item, step))
        {
            BasisOn = step.Basis is { } basis ? DayOf(basis) : null,
            Scores = scores ?? ImmutableSortedDictionary<string, OfferedScores>.Empty, Step = asked, Part = look.Part, Sheet = sheet, Trouble = sheet?.Trouble ?? unscored, Meeting = meeting,
            FindsOutcome = !confirms && (step.Outcomes.Any(outcome => outcome.Computed) || !step.Parts.IsEmpty),
            Foreseen = foreseen, Warnings = confirms ? [] : [.. Warnings(asked, look.Typed, values), .. trouble is null ? [] : new[] { trouble }], Same = [.. (step.Together?.Same ?? []).Select(same => same.Of(values))], Marks = Marks(step, values),
            NotAsked = [.. asked.Fields.Where(field => field.ShownWhen is { } shown && !shown.Holds(values) && !HumanStep.IsOfOutcome(shown)).Select(field => field.Id)], Demanded = [.. asked.Fields.Where(field => field.RequiredWhen?.Holds(values) == true).Select(field => field.Id)],
        };
    }

    private static ImmutableArray<Text> Warnings(HumanStep step, JsonElement form, IValues values) =>
        [.. step.Checks.Where(check => check.Warns && !Value.At(form, check.Path.Split('[')[0]).IsEmpty && !check.That.Holds(values)).Select(check => Merge.Fill(check.Sentence, check.That.WhereItFails(values)))];

    private ImmutableArray<OfferedOutcome> Outcomes(HumanStep step, JsonElement form) =>
    [
        .. step.Outcomes.Where(outcome => !outcome.Computed && outcome.When?.Holds(Values(step, form, outcome.Id)) != false)
            .Select(outcome => new OfferedOutcome(outcome, [.. outcome.ReturnsTo.Where(target => State.Visits.ContainsKey(target) || target == step.Id)], [.. definition.Map.From(step.Id, outcome.Id).Select(line => line.To)]))
            .Where(offered => offered.Outcome.ReturnsTo.IsEmpty || !offered.ReturnsTo.IsEmpty || !offered.Next.IsEmpty),
    ];

    /// <summary>An example of each field, with what the kind knows of the whole.</summary>
    private JsonElement Example(Look look, HumanStep asked, string? outcome, RunDirectory directory)
    {
        var usual = FormReader.Example(asked, outcome, Values(asked, CaseJson.Empty), Today, directory);
        var own = definition.Step(asked.Id).Example(look);
        if (own.Count == 0 && asked.Fields.All(field => field.Scores is null)) return usual;
        var data = JsonNode.Parse(usual.GetRawText())!.AsObject();
        Look.Try(() => ScoreExample(asked, data), out _);
        foreach (var (field, value) in own)
            if (value is null) data.Remove(field);
            else data[field] = value.DeepClone();
        return JsonSerializer.SerializeToElement(data);
    }

    internal OfferedInterrupt OfferInterrupt(InterruptCommand command)
    {
        MovesTo = command is MoveCase { Organisation: var to } && facts.Organisations.Find(to) is not null ? to : null;
        if (Fitting(command) is not { } interrupt) return new OfferedInterrupt(null, ImmutableSortedDictionary<string, ImmutableArray<FieldOption>>.Empty);
        var values = new CaseValues(this, interrupt.Id, DataOf(command), command.On, []);
        var asked = interrupt with { Fields = [.. interrupt.Fields.Select(field => field with { Required = field.Required || field.RequiredWhen?.Holds(values) == true })] };
        return new OfferedInterrupt(asked, Options(new TaskStep(interrupt.Id, interrupt.Name) { Fields = interrupt.Fields }, values, new RunDirectory(this), []));
    }

    private static OfferedOutcome Confirmation(string id, string vi, string en) => new(new Outcome(id, new Text(vi, en)) { CommentRequired = id == "dispute", Final = id == "confirm" }, [], []);

    /// <param name="row">it is one of a long list</param>
    private JsonElement Prefill(Look look, SharedMeeting? meeting, bool row = false)
    {
        var (step, item) = (look.Step, look.Item!);
        if (item.Pending is { } pending) return JsonElement.Parse(pending.Data);
        var data = JsonNode.Parse(look.Typed.GetRawText())!.AsObject();
        var own = definition.Step(step.Id);
        foreach (var (field, value) in row ? own.PrefillOfRow(look) : own.Prefill(look)) data[field] = value?.DeepClone();
        if (meeting is not null) step.TakeOver(data, meeting.Sheet);
        // A new meeting has its own counts, a new paper its own number; any other form starts with what was last written in it.
        if (!step.StandsAlone && State.Visits.TryGetValue(step.Id, out var visit)) Lay(data, visit.Data, step, item.Returned is null ? step.EventDate : null);
        if (item.Prefill is { } given) Lay(data, given, step);
        return JsonSerializer.SerializeToElement(data);
    }

    private JsonObject Drawn(HumanStep step)
    {
        // the next number is that of the step's own paper
        var values = new CaseValues(this, step.Id, null, State.EventDate, []);
        var data = new JsonObject();
        foreach (var field in step.Fields)
            if (field.Prefill?.Of(values) is { IsEmpty: false } value) data[field.Id] = value.ToJson();
        return data;
    }

    /// <summary>What a meeting that already decided another case on the same day has typed once. Who would stand in two places of this sheet is left out.</summary>
    private SharedMeeting? MeetingOf(Look look)
    {
        if (!look.Step.SharesMeeting || look.Step.Seat(look) is not (var organisation, var body) || facts.Meeting(organisation, body, look.On) is not { Sheet.ValueKind: JsonValueKind.Object } meeting) return null;
        var fields = meeting.Sheet.EnumerateObject().Where(field => (VoteSheetFields.OfMeeting.Contains(field.Name) || field.Name == MeetingFields.Roll) && !IsPerson(field, Concerned) && !(field.Name == VoteSheetFields.SecondPerson && IsPerson(field, by.Person)));
        return meeting with { Sheet = JsonSerializer.SerializeToElement(fields.ToDictionary(field => field.Name, field => field.Value)) };

        static bool IsPerson(JsonProperty field, PersonId? person) =>
            person is { } one && field.Name is (VoteSheetFields.Chair or VoteSheetFields.MinutesTaker or VoteSheetFields.SecondPerson) && Value.From(field.Value).Number is { } id && id == one.Value;
    }

    /// <param name="except">The event date of an earlier visit: a new visit has its own.</param>
    private static void Lay(JsonObject data, JsonElement given, HumanStep step, string? except = null)
    {
        if (given.ValueKind != JsonValueKind.Object) return;
        foreach (var property in given.EnumerateObject())
            if (property.Name != except && step.Field(property.Name) is { ReadOnly: false }) data[property.Name] = JsonNode.Parse(property.Value.GetRawText());
    }

    private static ImmutableSortedDictionary<string, ImmutableArray<FieldOption>> Options(HumanStep step, IValues values, RunDirectory directory, ImmutableArray<string> without)
    {
        var options = ImmutableSortedDictionary.CreateBuilder<string, ImmutableArray<FieldOption>>();
        foreach (var field in step.Fields.Where(field => !without.Contains(field.Id)))
        {
            if (field.OptionsFrom is not null) options[field.Id] = Listed(field);
            foreach (var inner in field.Fields.Where(inner => inner.OptionsFrom is not null)) options[$"{field.Id}.{inner.Id}"] = Listed(inner);
        }
        return options.ToImmutable();

        ImmutableArray<FieldOption> Listed(Field field)
        {
            var found = FormReader.Options(field, values, directory);
            return field.Type == FieldType.Member ? [.. found.OrderBy(one => NameOrder.Of(one.Label.Vi), StringComparer.Ordinal)] : found;
        }
    }

    private Deadline? LateDeadline(WorkItem item, HumanStep step)
    {
        var own = item.Deadline is { } id ? State.Deadlines.GetValueOrDefault(id) : null;
        var spans = definition.Spans.Where(span => span.Until.Contains(step.Id) && !span.Watch).Select(span => State.Deadlines.Values.FirstOrDefault(one => one.IsSpan && one.Of == span.Id));
        return spans.Prepend(own).OfType<Deadline>().FirstOrDefault(one => one.Statutory && one.RestingWith is null && Today > one.Due);
    }
}
