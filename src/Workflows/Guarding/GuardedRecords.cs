using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Records;
using Procedures.Rules;

namespace Procedures.Guarding;

/// <summary>Finds what can show the records of a restricted kind to others than its readers.</summary>
public static class GuardedRecords
{
    /// <summary>Whether the workflow reads or writes such records.</summary>
    public static bool AreUsedBy(WorkflowDocument document, RuleBook rules)
    {
        var mentions = new WorkflowGraph(document, new CheckFacts(rules)).Mentions;
        // the search by words also covers properties that no check looks into
        var json = document.Json.ToJsonString();
        return AreIn(mentions.SelectMany(mention => mention.References), rules)
            || rules
                .RestrictedKinds()
                .Any(kind =>
                    json.Contains($"records.{kind}", StringComparison.Ordinal)
                    || json.Contains($"\"records\":\"{kind}\"", StringComparison.Ordinal)
                );
    }

    internal static bool AreIn(IEnumerable<Reference> references, RuleBook rules)
    {
        var restricted = rules.RestrictedKinds().ToHashSet();
        return references.Any(reference =>
            reference.Name.Split('.') is [var head, var kind, ..]
            && head == (reference.IsRule ? "record" : "records")
            && restricted.Contains(kind)
        );
    }
}
