using System.Text.Json.Serialization;
using Procedures.Rules;

namespace Procedures.Deadlines;

/// <summary>What sets a limit on a work item.</summary>
[JsonConverter(typeof(EnumNameConverter<LimitKind>))]
public enum LimitKind
{
    /// <summary>The step's own deadline.</summary>
    [JsonStringEnumMemberName("step")]
    Step,

    /// <summary>A deadline over several steps.</summary>
    [JsonStringEnumMemberName("span")]
    Span,

    /// <summary>The last day for the answers of a written vote.</summary>
    [JsonStringEnumMemberName("written-vote")]
    WrittenVote,
}

/// <summary>A day by which work must be done.</summary>
/// <param name="Of">the id of the step or span</param>
public sealed record TimeLimit(LimitKind Kind, string Of, DateOnly Due, bool Statutory)
{
    /// <summary>
    /// Returns the working days left, negative when overdue. The day after the due date is overdue even if it is a day off.
    /// </summary>
    public int DaysLeft(DateOnly today, WorkingCalendar calendar)
    {
        var left = calendar.WorkingDaysBetween(today, Due);
        return today > Due ? Math.Min(left, -1) : left;
    }
}
