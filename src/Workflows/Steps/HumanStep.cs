using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>
/// A step at which somebody does something. The engine, the pages and the checks ask the step itself. A kind overrides the virtual members
/// to behave differently from a Task (<see cref="HumanStep.CurrentFields"/>, <see cref="HumanStep.Offer"/>, <see cref="HumanStep.Settle"/> …, in
/// HumanStep.Kind.cs).
/// </summary>
public abstract partial record HumanStep(string Id, Text Label) : Node(Id, Label)
{
    /// <summary>The port of the side path that opens when the step's deadline has passed.</summary>
    public const string Overdue = "overdue";

    public sealed override ImmutableArray<string> Ports => [.. Outcomes.Select(outcome => outcome.Id), Overdue];
    public ImmutableArray<Who> Who { get; init; } = [];
    public Text? Instructions { get; init; }
    public string? Basis { get; init; }

    /// <summary>Stricter than the case's class: only people with access see the step; others see <see cref="Neutral"/>.</summary>
    public Confidentiality? Class { get; init; }

    /// <summary>
    /// The step is secret until the named step is done ("congress"), or done with an outcome ("congress.held"). After that it is as open as
    /// its case. If it is done again, it becomes secret again.
    /// </summary>
    public string? SecretUntil { get; init; }
    public Text? Neutral { get; init; }
    public Text NeutralName => Neutral ?? new Text("Theo quy trình", "Standard process");

    /// <summary>The question for the person who decides here, shown as the page title. "{name}" is replaced by the subject of the case.</summary>
    public Text? Question { get; init; }

    /// <summary>Its result is among the facts shown first where somebody decides.</summary>
    public bool Key { get; init; }

    /// <summary>
    /// The case's subject may handle the step, for example to write their own review or to count a ballot that lists everybody. At other
    /// steps nobody handles their own case.
    /// </summary>
    public bool IsForConcerned => Who.Any(who => who.Own);

    /// <summary>Every field of the form. For a step with parts, these are the fields of all its parts.</summary>
    public ImmutableArray<Field> Fields { get; init; } = [];

    /// <summary>The step's parts, each with the configured fields that belong to it. Empty: the step has no parts.</summary>
    public ImmutableArray<Part> Parts { get; init; } = [];
    public ImmutableArray<StepDossierLine> Dossier { get; init; } = [];
    public ImmutableArray<Outcome> Outcomes { get; init; } = [];
    public ImmutableArray<OutcomeCheck> Checks { get; init; } = [];

    /// <summary>Id of the date field that is the step's event date.</summary>
    public string? EventDate { get; init; }
    public StepDeadline? Deadline { get; init; }

    /// <summary>The shared sheet on which the step is done for many cases; null: each task has a separate page.</summary>
    public SharedSheet? Together { get; init; }
    public ImmutableArray<Effect> Effects { get; init; } = [];
    public ImmutableArray<RowReminder> Reminders { get; init; } = [];

    /// <summary>
    /// A later step whose register changes are previewed beside this step. If they could not be made, this step is refused too.
    /// </summary>
    public string? Foresees { get; init; }

    /// <summary>Returns an outcome by its id. A part is also returned as an outcome, because the history records it like one.</summary>
    public Outcome? Outcome(string id) =>
        Outcomes.FirstOrDefault(outcome => outcome.Id == id)
        ?? (Part(id) is { } part && part.Id == id ? new Outcome(part.Id, part.Label) : null);

    /// <summary>
    /// Returns what people without access see instead of a restricted outcome. That is the open outcome whose label equals the
    /// neutral words, so that nobody can tell the two apart. If there is no such outcome, they see only the neutral words.
    /// </summary>
    public Outcome PublicOutcomeFor(Outcome secret)
    {
        var words = secret.Neutral ?? new Text("Chuyển bước tiếp theo", "Forwarded");
        return Outcomes.FirstOrDefault(other => !other.Class.IsNeedToKnow() && other.Label.Vi == words.Vi)
            ?? new Outcome(Steps.Outcome.RedactedId, words);
    }

    /// <summary>Returns the id of an outcome or port as people without access see it.</summary>
    public string RedactOutcome(string outcome) =>
        Outcome(outcome) is { } found && found.Class.IsNeedToKnow() ? PublicOutcomeFor(found).Id : outcome;

    /// <summary>
    /// Returns the only outcome for which the form asks for a field; null when the field is asked for always, or for several outcomes.
    /// </summary>
    public string? OnlyOutcomeAskingFor(Field field) =>
        field is { Required: false }
        && OutcomeConditionOf(field) is { } condition
        && Outcomes.Where(outcome => condition.Holds(new FormValues(this, outcome.Id, null!))).ToArray() is [var only]
            ? only.Id
            : null;

    /// <summary>Returns the part of a field's conditions that reads only the outcome.</summary>
    private Condition? OutcomeConditionOf(Field field)
    {
        if ((field.RequiredWhen ?? field.ShownWhen) is { } whole && ReadsOnlyOutcome(whole))
            return whole;
        // a computed outcome has no button beside which the field could stand
        if (field.ShownWhen is not { } shown || Outcomes.Any(outcome => outcome.Computed))
            return null;
        return (shown is All all ? all.Conditions : [shown]).FirstOrDefault(ReadsOnlyOutcome);
    }

    /// <summary>Whether the field is required whenever its only outcome shows it.</summary>
    public static bool IsRequiredWithOutcome(Field field) =>
        field.RequiredWhen is { } required
        && (ReadsOnlyOutcome(required) || field.ShownWhen is not { } shown || !ReadsOnlyOutcome(shown));

    /// <summary>
    /// Checks whether a condition reads only the chosen outcome. Such a condition needs no case, and means nothing until an outcome is
    /// chosen.
    /// </summary>
    internal static bool ReadsOnlyOutcome(Condition condition) =>
        condition.References.All(reference => reference is { Name: "outcome", IsRule: false });

    public Field? Field(string id) => Fields.FirstOrDefault(field => field.Id == id);
}

public sealed record StepDossierLine(string Code, ImmutableArray<string> Outcomes);

/// <summary>A condition that must hold before one of the outcomes is taken; else the sentence is shown at the path.</summary>
public sealed record OutcomeCheck(
    string Id,
    ImmutableArray<string> Outcomes,
    string Path,
    Condition That,
    Text Sentence
)
{
    /// <summary>The sentence is only a warning. It is shown as soon as the field is filled in, and nothing is refused.</summary>
    public bool Warns { get; init; }

    /// <summary>
    /// The condition as the engine applies it. If the limit for the field is empty, the check passes. Otherwise no
    /// entry could pass it.
    /// </summary>
    internal Condition EffectiveCondition =>
        Limit is null ? That : new Any([That, new Compare(Limit, Operator.IsEmpty, null)]);

    private Term? Limit =>
        That is Compare { Field: PathTerm limited } compare
        && limited.Path == Path
        && compare.Operator is Operator.AtLeast or Operator.AtMost or Operator.MoreThan or Operator.LessThan
            ? compare.Value
            : null;
}
