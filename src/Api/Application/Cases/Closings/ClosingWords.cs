using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Closings;

/// <summary>The texts about closing stale cases in bulk. The English screens call such cases "inactive".</summary>
public static class ClosingWords
{
    internal static readonly AuditAct Closed = new(ClosingStore.ClosedActCode, (row, words) =>
    {
        var count = CountOf(row);
        var reasonName = ClosingReasons.NameOf(ClosedCases.Read(row.Detail!).Reason)!;
        var reason = words.Context.Say(reasonName).ToLowerInvariant();
        return new(
            $"Đóng {Numbers.Format(count).Vi} hồ sơ tồn: {reason}.",
            $"Closed {Plural.Format(count, "inactive case")}: {reason}."
        );
    });

    internal static readonly AuditAct Undone = new("closing-undone", (row, _) =>
        new(
            $"Hoàn tác việc đóng {Numbers.Format(CountOf(row)).Vi} hồ sơ tồn.",
            $"Undid the closure of {Plural.Format(CountOf(row), "inactive case")}."
        )
    );

    /// <summary>What a reason does to the figures.</summary>
    public static Text ConsequenceOf(string reason) =>
        reason switch
        {
            ClosingReasons.DoneOnPaper => new(
                "Số liệu đếm riêng, không tính là hoàn thành hay quá hạn.",
                "Counted separately in the figures, as neither done nor overdue."
            ),
            ClosingReasons.Lapsed => new(
                "Số liệu vẫn tính là việc chưa làm.",
                "Still counted as not done in the figures."
            ),
            _ => new("Không tính vào số liệu nào.", "Excluded from all figures."),
        };

    /// <summary>Describes the filter for inactive cases.</summary>
    public static Text StaleFilterLabel(int days) =>
        days == 0
            ? new("Mọi hồ sơ đang mở", "All open cases")
            : new($"Không ai xử lý từ {days} ngày trở lên", $"Inactive for {Plural.Format(days, "day")} or more");

    /// <summary>The title of a closing: how many cases were closed, and why.</summary>
    public static Text Summary(ClosingView closing)
    {
        var count = Numbers.Format(closing.Count).Vi;
        var reason = closing.ReasonWords.ToLowerInvariant();
        return new($"Đóng {count} hồ sơ: {reason}", $"Closed {Plural.Format(closing.Count, "case")}: {reason}");
    }

    private static int CountOf(AuditLogRow row) => ClosedCases.Read(row.Detail!).Numbers.Length;
}
