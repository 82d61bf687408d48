using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Collects questions of one kind that rows raise. An answer applies to all rows that raise the same question.</summary>
public sealed class FrequentQuestions
{
    /// <summary>
    /// The limit of unanswered questions, because a column can have thousands of different texts. When these are
    /// answered, the next ones are asked.
    /// </summary>
    private const int MaxOpen = 20;

    private readonly Dictionary<string, (ReadQuestion Question, int Rows)> found = [];

    internal void Add(ReadQuestion question) =>
        found[question.Id] = (question, found.GetValueOrDefault(question.Id).Rows + 1);

    /// <summary>The most frequent first.</summary>
    internal IEnumerable<ReadQuestion> ToAsk(IReadOnlyDictionary<string, string> answers)
    {
        var open = 0;
        return found
            .Values.OrderByDescending(entry => entry.Rows)
            .Select(entry => entry.Question)
            .Where(question => answers.ContainsKey(question.Id) || ++open <= MaxOpen)
            .ToArray();
    }
}
