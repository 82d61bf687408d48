using Procedures.Api.Storage.Reports;
using Procedures.Running;

namespace Procedures.Api.Application.Reports;

/// <summary>
/// The refusals for a report that would be incomplete, because some cases are not counted yet or cannot be read.
/// </summary>
public static class ReportRefusals
{
    private const string UnreadableCode = "case-unreadable";
    private const int MaxNamed = 5;

    public static readonly Refusal StillCounting = new(
        "still-counting",
        "Hệ thống còn đang đếm hồ sơ nên chưa có số liệu. Đề nghị xem lại sau ít phút.",
        "Cases are still being counted, so there are no figures yet. Try again in a few minutes."
    );

    /// <summary>Whether the same request can succeed later.</summary>
    public static bool IsTemporary(Refusal refusal) => refusal == StillCounting || refusal.Code == UnreadableCode;

    internal static Refusal Unreadable(IReadOnlyList<UnreadableCase> cases)
    {
        var numbers = NumbersOf(cases);
        return new(
            UnreadableCode,
            $"Chưa có số liệu, vì không đọc được hồ sơ {numbers.Vi}. Đề nghị báo quản trị viên. "
                + "Báo cáo của đơn vị khác, kỳ khác vẫn xem được.",
            $"There are no figures, because these cases cannot be read: {numbers.En}. Tell your administrator. "
                + "Reports on other units and periods still work."
        );
    }

    internal static Text NumbersOf(IReadOnlyList<UnreadableCase> cases)
    {
        var first = string.Join(", ", cases.Take(MaxNamed).Select(@case => @case.Number));
        var more = cases.Count - MaxNamed;
        return more > 0 ? new($"{first} và {more} hồ sơ nữa", $"{first} and {more} more") : new(first, first);
    }
}
