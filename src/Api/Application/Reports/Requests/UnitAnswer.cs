using Procedures.Api.Storage.Meetings.Campaigns;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>A unit that was asked, with the units to which it passed the request on.</summary>
internal sealed record UnitAnswer(AnswerRow Row, IReadOnlyList<UnitAnswer> Below)
{
    public bool IsSent => Row is { IsDone: true, Answer.IsSent: true };

    /// <summary>A committee that has sent its totals is replaced by the units that it asked, so nothing counts twice.</summary>
    public bool IsSumOfOthers => IsSent && Row.Answer.IsPassedOn;

    public AnswerStatus StatusOn(DateOnly today) =>
        this switch
        {
            { IsSent: true } => AnswerStatus.Answered,
            { Row.Answer.IsReturned: true } => AnswerStatus.Returned,
            _ when Row.Due < today => AnswerStatus.Overdue,
            _ => AnswerStatus.Awaited,
        };

    /// <summary>Returns the units that a total is made of. Each either has its own answer in it, or is missing from it.</summary>
    public static List<UnitAnswer> PartsOf(IEnumerable<UnitAnswer> asked)
    {
        var parts = new List<UnitAnswer>();
        foreach (var answer in asked)
            if (answer.IsSumOfOthers)
                parts.AddRange(PartsOf(answer.Below));
            else
                parts.Add(answer);
        return parts;
    }

    /// <summary>Returns the unit's own answer to a question; null if it has sent none.</summary>
    public JsonElement? ValueOf(string question) =>
        IsSent && Row.Answer.Values is { } values && values.TryGetProperty(question, out var value) ? value : null;

    /// <summary>Returns the rows of a table, or the ids of files.</summary>
    public IEnumerable<JsonElement> ItemsOf(string question) =>
        ValueOf(question) switch
        {
            { ValueKind: JsonValueKind.Array } list => list.EnumerateArray(),
            { ValueKind: JsonValueKind.String } only => [only],
            _ => [],
        };
}
