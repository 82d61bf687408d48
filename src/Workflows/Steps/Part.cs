using System.Collections.Immutable;

namespace Procedures.Steps;

/// <summary>
/// One of several sheets with which a step is done: a meeting is convened, then held. Each is a piece of work of its own with its fields, event date, draft and, where its
/// fields ask for a second person, confirmation. Its id stands where that of an outcome would, in the history and for drawn checks.
/// </summary>
public sealed record Part(string Id, Text Label)
{
    /// <summary>What it asks for. A field may stand in several parts; what was typed last is read.</summary>
    public ImmutableArray<Field> Fields { get; init; } = [];

    /// <summary>Id of its date field that is the event date; null: the day of typing.</summary>
    public string? EventDate { get; init; }

    /// <summary>What the button says that sends it; it is sent with this one press, without being shown once more. Null: as the step.</summary>
    public Text? Act { get; init; }

    /// <summary>Others have gone on with it as soon as it is done: it is not voided.</summary>
    public bool Stands { get; init; }

    /// <summary>Its own due day; null: it runs under the step's deadline.</summary>
    public Definitions.Term? Due { get; init; }
}
