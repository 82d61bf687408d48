using System.Collections.Immutable;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Issuing;

/// <summary>Collects why single papers hold up an act on many.</summary>
internal sealed class PaperObstacles
{
    private readonly List<Text> sentences = [];

    /// <summary>Null: nothing is in the way.</summary>
    public Refusal? Refusal =>
        sentences.Count == 0
            ? null
            : new(
                "papers-not-ready",
                new("Chưa ghi gì: có văn bản chưa làm được.", "Nothing was written: some papers are not ready."),
                ImmutableSortedDictionary<string, ImmutableArray<Text>>.Empty.Add("items", [.. sentences])
            );

    /// <summary>The first error at a field says more than "something is not right".</summary>
    public static Text ReasonOf(Refusal refusal) =>
        refusal.Errors.Values.SelectMany(errors => errors).FirstOrDefault(refusal.Sentence);

    public void Add(WaitingDocument document, Refusal refusal)
    {
        var reason = ReasonOf(refusal);
        sentences.Add(new($"{document.Subject}: {reason.Vi}", $"{document.Subject}: {reason.En}"));
    }
}
