using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Requests;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>The status of a unit's answer. Those that need attention most come first.</summary>
public enum AnswerStatus
{
    Overdue,
    Returned,
    Awaited,
    Answered,
}

/// <summary>How many units chose an option, or the sum of a table's column.</summary>
public sealed record AnswerPartView(string Id, string Name, decimal Number);

/// <summary>The answer of one unit or of many to one question.</summary>
/// <param name="Number">the sum of numbers, or the count of rows, texts, files or choices; null: nobody has answered</param>
/// <param name="Words">the whole answer: "1.250,5", "Có: 2; Không: 1", "chưa có"</param>
/// <param name="Parts">the options of a choice, or the number columns of a table</param>
public sealed record AnswerSumView(decimal? Number, string Words, IReadOnlyList<AnswerPartView> Parts);

/// <param name="Id">"q1", "q2" …</param>
public sealed record QuestionTotalView(string Id, string Text, QuestionKind Kind, AnswerSumView Total)
{
    /// <summary>For a figure that nobody was asked: "theo hệ thống, ngày 05/01/2026". Null for any other question.</summary>
    public string? Source { get; init; }
}

/// <summary>Who is in the totals, and who is missing from them.</summary>
/// <param name="Asked">the units that were asked directly</param>
/// <param name="Answered">those of them that have answered, or have sent the totals of their own units</param>
/// <param name="Missing">the units whose answers the totals lack, also those below a committee that has sent its totals</param>
/// <param name="Words">"2/3 đơn vị đã trả lời; còn thiếu: Chi bộ thôn 3"</param>
public sealed record AnswerCoverageView(int Asked, int Answered, int Missing, string Words);

/// <summary>A request with its totals, limited to the viewer's units and those below them.</summary>
/// <param name="Id">the case that asks: a request, or an answer that was passed on</param>
/// <param name="Coverage">null: the system knows all the figures, so nobody was asked</param>
public sealed record RequestTotalsView(
    string Id,
    string Name,
    OrganisationReference Asker,
    DateOnly SentOn,
    DateOnly Due,
    AnswerCoverageView? Coverage,
    IReadOnlyList<QuestionTotalView> Questions
);

/// <param name="Case">the unit's answer; null: it has no case</param>
/// <param name="Status">null: nobody was asked</param>
/// <param name="Answers">in the order of the questions; null where the unit has not answered</param>
public sealed record UnitAnswerView(
    OrganisationReference Unit,
    string? Case,
    AnswerStatus? Status,
    IReadOnlyList<AnswerSumView?> Answers
)
{
    /// <summary>If the unit passed the request on: how many of its units have answered. Its case then has totals of its own.</summary>
    public AnswerCoverageView? PassedOn { get; init; }

    /// <summary>The unit's remark.</summary>
    public string? Note { get; init; }

    public bool MayReturn { get; init; }
}

/// <param name="Cells">in the order of the list's columns</param>
public sealed record ListedAnswerView(OrganisationReference Unit, string? Case, IReadOnlyList<string> Cells);

/// <summary>The rows of all units' tables, or their texts or files, as one list.</summary>
/// <param name="Count">all rows, also those on other pages</param>
/// <param name="Next">the cursor of the next page, which needs the parameter <c>question</c></param>
public sealed record AnswerListView(
    string Question,
    IReadOnlyList<QuestionColumn> Columns,
    int Count,
    IReadOnlyList<ListedAnswerView> Rows,
    string? Next
);

/// <summary>The board of a request.</summary>
/// <param name="Units">a page of the units that were asked directly; those that have not answered come first</param>
/// <param name="Next">the cursor of the next page of units</param>
public sealed record RequestBoardView(
    RequestTotalsView Totals,
    IReadOnlyList<UnitAnswerView> Units,
    string? Next,
    IReadOnlyList<AnswerListView> Lists
)
{
    /// <summary>Units can still answer.</summary>
    public bool IsOpen { get; init; }

    /// <summary>The units' cases are still being opened.</summary>
    public bool IsBeingSent { get; init; }

    /// <summary>The viewer may open the case that asks.</summary>
    public bool SeesCase { get; init; }

    /// <summary>The units that the viewer can remind now.</summary>
    [JsonIgnore]
    public IReadOnlyList<int> ToRemind { get; init; } = [];

    /// <summary>The first units that have not answered, for a chat. Empty for a restricted request.</summary>
    [JsonIgnore]
    public IReadOnlyList<OrganisationReference> Awaited { get; init; } = [];
}
