using System.Collections.Immutable;
using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>
/// A step at which somebody does something. The engine, the pages and the checks ask the step itself; what is virtual here is what a kind may answer in another way
/// than a Task does (<see cref="HumanStep.Sheet"/>, <see cref="HumanStep.Offer"/>, <see cref="HumanStep.Settle"/> …, in HumanStep.Kind.cs).
/// </summary>
public abstract partial record HumanStep(string Id, Text Label) : Node(Id, Label)
{
    /// <summary>The port of the side road that opens when the step's deadline has passed.</summary>
    public const string Overdue = "overdue";

    public sealed override ImmutableArray<string> Ports => [.. Outcomes.Select(outcome => outcome.Id), Overdue];
    public ImmutableArray<Who> Who { get; init; } = [];
    public Text? Instructions { get; init; }
    public string? Basis { get; init; }

    /// <summary>Stricter than the case's class: only its circle sees the step; others see <see cref="Neutral"/>.</summary>
    public Confidentiality? Class { get; init; }

    /// <summary>Done once this step is done ("congress"), or with this outcome ("congress.held"): from then on it is as open as its case. Done anew it is secret anew.</summary>
    public string? SecretUntil { get; init; }
    public Text? Neutral { get; init; }
    public Text NeutralName => Neutral ?? new Text("Theo quy trình", "As the procedure goes");

    /// <summary>What is asked of who decides here: the title of his page. "{name}" stands for whom the case is about.</summary>
    public Text? Question { get; init; }

    /// <summary>Its result is among the facts shown first where somebody decides.</summary>
    public bool Key { get; init; }

    /// <summary>The person concerned may be among those who handle it: he writes his own review, or counts a ballot that lists everybody. Elsewhere nobody handles his own case.</summary>
    public bool IsForConcerned => Who.Any(who => who.Own);

    /// <summary>Every field of the form; of a step done in parts, those of all its parts.</summary>
    public ImmutableArray<Field> Fields { get; init; } = [];

    /// <summary>The parts in which it is done, each with the drawn fields that belong to it; none: in one go.</summary>
    public ImmutableArray<Part> Parts { get; init; } = [];
    public ImmutableArray<StepDossierLine> Dossier { get; init; } = [];
    public ImmutableArray<Outcome> Outcomes { get; init; } = [];
    public ImmutableArray<Check> Checks { get; init; } = [];

    /// <summary>Id of the date field that is the step's event date.</summary>
    public string? EventDate { get; init; }
    public StepDeadline? Deadline { get; init; }

    /// <summary>It is done on one sheet with the same work of other cases; null: on a page of its own.</summary>
    public SharedSheet? Together { get; init; }
    public ImmutableArray<Effect> Effects { get; init; } = [];
    public ImmutableArray<RowReminder> Reminders { get; init; } = [];

    /// <summary>A later step whose changes of the register are shown beside this one; where they could not be made, this one is not done either.</summary>
    public string? Foresees { get; init; }

    /// <summary>An outcome by its id. A finished part stands in the history like one.</summary>
    public Outcome? Outcome(string id) =>
        Outcomes.FirstOrDefault(outcome => outcome.Id == id)
        ?? (Part(id) is { } part && part.Id == id ? new Outcome(part.Id, part.Label) : null);

    /// <summary>
    /// What those outside its circle read in place of a need-to-know outcome: the open one that is called by its neutral words, so that nobody can tell them
    /// apart; where none is, these words alone.
    /// </summary>
    public Outcome InPlaceOf(Outcome secret)
    {
        var words = secret.Neutral ?? new Text("Chuyển bước tiếp theo", "Passed on");
        return Outcomes.FirstOrDefault(other => !other.Class.IsNeedToKnow() && other.Label.Vi == words.Vi)
            ?? new Outcome(Steps.Outcome.Veiled, words);
    }

    /// <summary>The port, or the outcome, as those outside the circle know it.</summary>
    public string Told(string outcome) =>
        Outcome(outcome) is { } found && found.Class.IsNeedToKnow() ? InPlaceOf(found).Id : outcome;

    /// <summary>The one outcome with which the form asks for a field; null when it is asked whatever is chosen, or with several.</summary>
    public string? OnlyWith(Field field) =>
        field is { Required: false }
        && (field.RequiredWhen ?? field.ShownWhen) is { } asked
        && IsOfOutcome(asked)
        && Outcomes.Where(outcome => asked.Holds(new FormValues(this, outcome.Id, null!))).ToArray() is [var only]
            ? only.Id
            : null;

    /// <summary>A condition that looks at the chosen outcome alone: it needs no case to answer, and says nothing before one is chosen.</summary>
    internal static bool IsOfOutcome(Condition asked) =>
        asked.References.All(reference => reference is { Name: "outcome", IsRule: false });

    public Field? Field(string id) => Fields.FirstOrDefault(field => field.Id == id);
}

public sealed record StepDossierLine(string Code, ImmutableArray<string> Outcomes);

/// <summary>A condition that must hold before one of the outcomes is taken; else the sentence is shown at the path.</summary>
public sealed record Check(string Id, ImmutableArray<string> Outcomes, string Path, Condition That, Text Sentence)
{
    /// <summary>The sentence is said as soon as the field is filled in, and nothing is refused.</summary>
    public bool Warns { get; init; }
}
