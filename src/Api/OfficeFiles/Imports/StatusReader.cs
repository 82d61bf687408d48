using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Reads what a row says about membership, and asks about the words that are not certain.</summary>
internal sealed class StatusReader(IReadOnlyDictionary<string, string> answers, FrequentQuestions questions)
{
    /// <summary>A longer text is a free remark, not a status.</summary>
    private const int MaxStatusLength = 80;

    /// <summary>Returns the status, and the words that are still unclear.</summary>
    /// <param name="typed">the text in the column of statuses</param>
    /// <param name="details">The row's other values. A custom column among them may say that somebody has died, or is
    /// exempt.</param>
    public (ListedStatus Status, string? Unclear) Read(string? typed, IReadOnlyDictionary<string, string> details)
    {
        string? unclear = null;
        var status = new ListedStatus(null, [], false);
        if (typed is not null)
            Add(MemberWords.ParseStatus(typed) ?? Ask(RowQuestions.WhichStatus(typed), typed));
        foreach (var (id, text) in details)
            if (id.StartsWith(MemberDetails.CustomPrefix, StringComparison.Ordinal) && AddsToStatus(text))
                Add(Ask(RowQuestions.WhetherStatus(text, id[MemberDetails.CustomPrefix.Length..]), text));
        return (status, unclear);

        bool AddsToStatus(string text) =>
            !status.Gone
            && text.Length <= MaxStatusLength
            && text.Any(char.IsLetter)
            && MemberWords.ParseStatus(text) is { } said
            && (said.Gone || said.Marks.Except(status.Marks).Any());

        ListedStatus? Ask(ReadQuestion question, string words)
        {
            questions.Add(question);
            var answered = RowQuestions.FindAnsweredStatus(words, answers);
            unclear ??= answered is null ? words : null;
            return answered;
        }

        void Add(ListedStatus? more)
        {
            if (more is not null)
                status = new(more.State ?? status.State, [.. status.Marks.Union(more.Marks)], status.Gone || more.Gone);
        }
    }
}
