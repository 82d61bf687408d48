using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>What the checks may look at beside the drawing. What is missing is not asked about: checks that need it find nothing.</summary>
/// <param name="Today">the day on which rule values, competence and posts are looked up</param>
public sealed record CheckFacts(
    RuleBook? Rules = null,
    CompetenceTable? Competence = null,
    OrganisationDirectory? Organisations = null,
    DateOnly? Today = null
)
{
    /// <summary>The posts and bodies that there are, also where nobody asks who holds them.</summary>
    public PostBook Known { get; init; } = PostBook.Shipped;

    /// <summary>The texts of printed papers by name.</summary>
    public IReadOnlyDictionary<string, PaperTemplate>? Templates { get; init; }

    /// <summary>What a template is called; null: it has no name.</summary>
    public Func<string, Text?> TemplateName { get; init; } = _ => null;

    /// <summary>Steps of the published procedures that are done on shared sheets, by procedure.</summary>
    public IReadOnlyCollection<(string Procedure, SharedSheet Sheet)> Sheets { get; init; } = [];

    /// <summary>The version of a procedure with which new cases begin.</summary>
    public Func<string, Definitions.Definition?>? Procedures { get; init; }

    /// <summary>The ids of the connections to other systems.</summary>
    public IReadOnlyCollection<string>? Connections { get; init; }

    public static readonly CheckFacts None = new();

    /// <summary>The rule's value of today; the latest known when no day was given.</summary>
    internal RuleValue? Rule(string? id) =>
        id is null || Rules is null ? null
        : Today is { } day && Rules.TryAt(id, day, out var value) ? value
        : Rules.All.LastOrDefault(rule => rule.Id == id);
}
