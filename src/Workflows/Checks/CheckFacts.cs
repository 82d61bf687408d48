using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>The data that checks may read besides the workflow. A check finds nothing when the data that it needs is missing.</summary>
/// <param name="Today">the day on which rule values, competence and posts are looked up</param>
public sealed record CheckFacts(
    RuleBook? Rules = null,
    CompetenceTable? Competence = null,
    OrganisationDirectory? Organisations = null,
    DateOnly? Today = null
)
{
    /// <summary>The known posts and bodies. They are available even when their holders are not loaded.</summary>
    public PostBook Known { get; init; } = PostBook.Shipped;

    /// <summary>The texts of printed papers by name.</summary>
    public IReadOnlyDictionary<string, PaperTemplate>? Templates { get; init; }

    /// <summary>
    /// The same templates as text. The checks use them to test the limits of a paper whose text the workflow has
    /// changed.
    /// </summary>
    public TemplateTexts? TemplateTexts { get; init; }

    /// <summary>Returns the display name of a template, or null if it has none.</summary>
    public Func<string, Text?> TemplateName { get; init; } = _ => null;

    /// <summary>Steps of the published procedures that are done on shared sheets, by procedure.</summary>
    public IReadOnlyCollection<(string Procedure, SharedSheet Sheet)> Sheets { get; init; } = [];

    /// <summary>The version of a procedure with which new cases begin.</summary>
    public Func<string, Definitions.Definition?>? Procedures { get; init; }

    /// <summary>The ids of the connections to other systems.</summary>
    public IReadOnlyCollection<string>? Connections { get; init; }

    public static readonly CheckFacts None = new();

    /// <summary>Returns today's value of the rule, or its latest value when no day was given.</summary>
    internal RuleValue? Rule(string? id) =>
        id is null || Rules is null ? null
        : Today is { } day && Rules.TryAt(id, day, out var value) ? value
        : Rules.All.LastOrDefault(rule => rule.Id == id);
}
