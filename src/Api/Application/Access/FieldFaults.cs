using Procedures.Running;

namespace Procedures.Api.Application.Access;

internal static class FieldFaults
{
    /// <summary>One refusal that names every wrong field. Null if there is none.</summary>
    public static Refusal? ToRefusal(this IEnumerable<(string Path, Text Sentence)> faults)
    {
        var byPath = faults
            .GroupBy(fault => fault.Path, fault => fault.Sentence)
            .ToImmutableSortedDictionary(sentences => sentences.Key, sentences => sentences.ToImmutableArray());
        return byPath.IsEmpty ? null : Refusal.Invalid(byPath);
    }
}
