using System.Text.RegularExpressions;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Guarding;

/// <summary>
/// The names by which a workflow, a template or a rule can read a secret: sanctions, restricted steps, and the terms
/// that depend on them. The search is by words, so it also covers kinds of steps that are added later.
/// </summary>
internal sealed partial class SecretNames
{
    private readonly HashSet<string> names = [RecordKinds.Sanction, SanctionWords.DisciplinedPath.Split('.')[^1]];

    public SecretNames(IReadOnlyCollection<Definition> versions)
    {
        var steps = versions.SelectMany(version => version.Nodes.Values).OfType<HumanStep>();
        names.UnionWith(steps.Where(HoldsSecret).Select(step => step.Id));

        // one term may read another
        var terms = versions.SelectMany(version => version.Terms).ToArray();
        int known;
        do
        {
            known = names.Count;
            foreach (var (name, term) in terms)
                if (AppearIn(term.References))
                    names.Add(name);
        } while (names.Count > known);
    }

    public static bool HoldsSecret(HumanStep step) =>
        step.Class.IsNeedToKnow() || step.Outcomes.Any(outcome => outcome.Class.IsNeedToKnow());

    public bool AppearIn(string text) =>
        text.Contains(MemberPaths.Barred, StringComparison.Ordinal)
        || WordPattern().Matches(text).Any(word => names.Contains(word.Value));

    public bool AppearIn(IEnumerable<Reference> references) =>
        references.Any(reference => !reference.IsRule && AppearIn(reference.Name));

    [GeneratedRegex(@"[\w-]+")]
    private static partial Regex WordPattern();
}
