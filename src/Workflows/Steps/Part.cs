namespace Procedures.Steps;

/// <summary>
/// One of several sheets of a step. For example, a meeting is convened, then held. Each part is a separate piece of work with its own
/// fields, event date and draft, and a confirmation if its fields ask for a second person. The history and configured checks use its id
/// like an outcome's id.
/// </summary>
public sealed record Part(string Id, Text Label)
{
    /// <summary>The part's fields. A field may be in several parts, and then the value typed last is used.</summary>
    public ImmutableArray<Field> Fields { get; init; } = [];

    /// <summary>Id of its date field that is the event date; null: the day of typing.</summary>
    public string? EventDate { get; init; }

    /// <summary>The label of the submit button. One click sends the part, without a review page. Null: the same as for the step.</summary>
    public Text? Act { get; init; }

    /// <summary>The part cannot be voided, because others rely on it as soon as it is done.</summary>
    public bool Stands { get; init; }

    /// <summary>Its own due date; null: it runs under the step's deadline.</summary>
    public Definitions.Term? Due { get; init; }
}
