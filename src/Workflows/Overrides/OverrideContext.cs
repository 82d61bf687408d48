using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Overrides;

/// <summary>The data that a kind needs to show or read one of its items.</summary>
/// <param name="Shipped">what comes with the program</param>
/// <param name="Layer">the office's overrides</param>
/// <param name="Rules">the shipped rules with the overrides</param>
/// <param name="Competence">the shipped table with the overrides</param>
public sealed record OverrideContext(
    Shipped Shipped,
    OverrideSet Layer,
    RuleBook Rules,
    CompetenceTable Competence,
    DateOnly Today
)
{
    /// <summary>The organisations with their people; null if they are not needed.</summary>
    public OrganisationDirectory? Directory { get; init; }

    /// <summary>The posts and bodies, with the overrides.</summary>
    public PostBook Known => Directory?.Known ?? PostBook.Shipped;

    /// <summary>The current definitions of all procedures.</summary>
    public IEnumerable<Definition> Drawn { get; init; } = [];

    /// <summary>Compiles the named template as the host does for printing, and says why that fails. This library has no compiler of its own.</summary>
    public Func<Papers.TemplateTexts, string, Papers.TemplateFault?> CompileTemplate { get; init; } = (_, _) => null;

    public IEnumerable<OverridableItem> All(OverrideKind kind) => OverridableItem.All(kind, Shipped, Layer);

    public OverridableItem? Find(OverrideKind kind, string key) => OverridableItem.Find(kind, key, Shipped, Layer);
}
