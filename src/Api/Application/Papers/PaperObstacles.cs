using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>Collects the reasons why single papers block a command on many papers.</summary>
internal sealed class PaperObstacles
{
    private readonly List<Text> sentences = [];

    /// <summary>Null if nothing blocks the command.</summary>
    public Refusal? Refusal =>
        sentences.Count == 0
            ? null
            : new(
                "papers-not-ready",
                new("Chưa ghi gì: có văn bản chưa làm được.", "Nothing was saved because some papers are not ready."),
                ImmutableSortedDictionary<string, ImmutableArray<Text>>.Empty.Add("items", [.. sentences])
            );

    /// <summary>Returns the first field error, which is more specific than the general sentence of the refusal.</summary>
    public static Text ReasonOf(Refusal refusal) =>
        refusal.Errors.Values.SelectMany(errors => errors).FirstOrDefault(refusal.Sentence);

    public void Add(WaitingDocument document, Refusal refusal)
    {
        var reason = ReasonOf(refusal);
        sentences.Add(new($"{document.Subject}: {reason.Vi}", $"{document.Subject}: {reason.En}"));
    }
}
