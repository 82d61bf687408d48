using Procedures.Api.Application.Auditing;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Users;
using Procedures.Running;

namespace Procedures.Api.Application.Closings;

/// <summary>What pages and the audit log say about closings.</summary>
public static class ClosingWords
{
    internal static readonly AuditAct Closed = new(ClosingStore.Closed, (row, words) =>
    {
        var count = CountOf(row);
        var reasonName = ClosingReasons.NameOf(ClosedCases.Read(row.Detail!).Reason)!;
        var reason = words.Context.Say(reasonName).ToLowerInvariant();
        return new($"Đóng {count} hồ sơ tồn: {reason}.", $"Closed {count} stale cases: {reason}.");
    });

    internal static readonly AuditAct Undone = new("closing-undone", (row, _) =>
        new($"Hoàn tác việc đóng {CountOf(row)} hồ sơ tồn.", $"Undid the closing of {CountOf(row)} stale cases.")
    );

    /// <summary>What a reason does to the figures.</summary>
    public static Text ConsequenceOf(string reason) =>
        reason switch
        {
            ClosingReasons.DoneOnPaper => new(
                "Số liệu đếm riêng, không tính là hoàn thành hay quá hạn.",
                "Figures count it apart, neither as done nor as late."
            ),
            ClosingReasons.Lapsed => new(
                "Số liệu vẫn tính là việc chưa làm.",
                "Figures go on counting it as not done."
            ),
            _ => new("Không tính vào số liệu nào.", "It counts in no figure."),
        };

    /// <summary>Describes the filter for inactive cases.</summary>
    public static Text Idle(int days) =>
        days == 0
            ? new("Mọi hồ sơ đang mở", "Every open case")
            : new($"Không ai xử lý từ {days} ngày trở lên", $"Untouched for {days} days or more");

    /// <summary>"Đóng 264 hồ sơ: không thực hiện".</summary>
    public static Text Summary(ClosingView closing)
    {
        var count = DisplayFormat.Number(closing.Count);
        var reason = closing.ReasonWords.ToLowerInvariant();
        return new($"Đóng {count} hồ sơ: {reason}", $"Closed as {reason}: {count}");
    }

    private static string CountOf(AuditLogRow row) =>
        DisplayFormat.Number(ClosedCases.Read(row.Detail!).Numbers.Length);
}
