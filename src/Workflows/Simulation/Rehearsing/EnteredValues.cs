using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Simulation;

/// <summary>Finds out which fields a term or a condition depends on.</summary>
internal static class EnteredValues
{
    private const string TermsPrefix = "terms.";

    /// <summary>Replaces each named term by what it reads, and leaves out the rules.</summary>
    public static ImmutableArray<Reference> Expand(this Definition definition, IEnumerable<Reference> references)
    {
        var found = ImmutableArray.CreateBuilder<Reference>();
        var seen = new HashSet<string>();
        var open = new Queue<Reference>(references);
        while (open.TryDequeue(out var reference))
        {
            if (reference.IsRule || !seen.Add(reference.Name))
                continue;
            var isTerm = reference.Name.StartsWith(TermsPrefix, StringComparison.Ordinal);
            if (isTerm && definition.Terms.TryGetValue(reference.Name[TermsPrefix.Length..], out var term))
                term.References.ToList().ForEach(open.Enqueue);
            else
                found.Add(reference);
        }
        return found.ToImmutable();
    }

    /// <summary>The step and the field that a path names; null for any other value, such as one of the register.</summary>
    /// <param name="currentStep">the step whose fields may be named without it</param>
    public static (HumanStep Step, Field Field)? FieldAt(
        this Definition definition,
        Reference reference,
        HumanStep? currentStep = null
    )
    {
        var names = reference.Name.Split('.');
        var step = names.Length == 1 ? currentStep : definition.Nodes.GetValueOrDefault(names[0]) as HumanStep;
        var isPlain = names.Length <= 2 && reference.Rows.IsEmpty;
        return isPlain && step?.Field(names[^1]) is { } field ? (step, field) : null;
    }

    /// <summary>The paths that a node reads when a case arrives.</summary>
    public static ImmutableArray<Reference> ReadBy(this Definition definition, Node node) =>
        definition.Expand(node.AllUses.OfType<ReferenceUse>().SelectMany(use => use.References));
}
