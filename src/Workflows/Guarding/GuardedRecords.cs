using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Records;
using Procedures.Rules;

namespace Procedures.Guarding;

/// <summary>
/// Finds workflows and rules that could show records of a restricted kind to people who are not its readers.
/// </summary>
public static class GuardedRecords
{
    /// <summary>Whether the workflow reads or writes such records.</summary>
    public static bool AreUsedBy(WorkflowDocument document, RuleBook rules)
    {
        var mentions = new WorkflowGraph(document, new CheckFacts(rules)).Mentions;
        // the text search also covers properties that no check inspects
        var json = document.Json.ToJsonString();
        return AreReferencedBy(mentions.SelectMany(mention => mention.References), rules)
            || rules
                .RestrictedKinds()
                .Any(kind =>
                    json.Contains($"records.{kind}", StringComparison.Ordinal)
                    || json.Contains($"\"records\":\"{kind}\"", StringComparison.Ordinal)
                );
    }

    internal static bool AreReferencedBy(IEnumerable<Reference> references, RuleBook rules)
    {
        var restricted = rules.RestrictedKinds().ToHashSet();
        return references.Any(reference =>
            reference.Name.Split('.') is [var head, var kind, ..]
            && head == (reference.IsRule ? "record" : "records")
            && restricted.Contains(kind)
        );
    }
}
