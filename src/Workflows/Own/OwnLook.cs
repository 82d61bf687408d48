using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Own;

/// <summary>What a kind looks at to show or to read one of its things.</summary>
/// <param name="Shipped">what comes with the program</param>
/// <param name="Layer">what the office entered over it</param>
/// <param name="Rules">both together</param>
/// <param name="Competence">both together</param>
public sealed record OwnLook(
    Shipped Shipped,
    OwnLayer Layer,
    RuleBook Rules,
    CompetenceTable Competence,
    DateOnly Today
)
{
    /// <summary>The organisations with their people; null: nobody asks about them.</summary>
    public OrganisationDirectory? Directory { get; init; }

    /// <summary>Posts and bodies, both together.</summary>
    public PostBook Known => Directory?.Known ?? PostBook.Shipped;

    /// <summary>The procedures as they are drawn now.</summary>
    public IEnumerable<Definition> Drawn { get; init; } = [];

    /// <summary>Compiles the named template as the host does for printing, and says why that fails. This library has no compiler of its own.</summary>
    public Func<Papers.TemplateTexts, string, Papers.TemplateFault?> CompileTemplate { get; init; } = (_, _) => null;

    public IEnumerable<OwnThing> All(OwnKind kind) => OwnThing.All(kind, Shipped, Layer);

    public OwnThing? Find(OwnKind kind, string key) => OwnThing.Find(kind, key, Shipped, Layer);
}
