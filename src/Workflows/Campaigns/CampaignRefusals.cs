using Procedures.Running;

namespace Procedures.Campaigns;

/// <summary>Why a campaign does not open a case, or is not launched.</summary>
public static class CampaignRefusals
{
    private const string UseThatCase = "; đồng chí dùng hồ sơ đó.";

    /// <summary>Whether the stored reason of an exclusion is that of <see cref="OpenAlready"/>.</summary>
    public static bool IsOpenAlready(string? reason) => reason?.EndsWith(UseThatCase, StringComparison.Ordinal) == true;

    public static Refusal OpenAlready(string name, string number) =>
        new(
            "already-open",
            $"{name} đang có hồ sơ {number}{UseThatCase}",
            $"{name} already has an open case, {number}. Use that case."
        );

    public static Refusal LaunchedTwice(string campaign, DateOnly on) =>
        new(
            "launched-twice",
            $"{campaign} đã mở ngày {on.Print()}; đồng chí bổ sung đơn vị trong đợt đó.",
            $"{campaign} was launched on {on.Print()}. Add units to that campaign."
        );

    /// <summary>The code of <see cref="Covered"/>.</summary>
    public const string CoveredCode = "covered-by-campaign";

    public static Refusal Covered(string campaign, string launcher, DateOnly on) =>
        new(
            CoveredCode,
            $"{launcher} đã phát động “{campaign}” ngày {on.Print()}. Đơn vị làm theo đợt đó, không phải mở thêm.",
            $"{launcher} launched “{campaign}” on {on.Print()}. It covers this unit, so no other campaign is needed."
        );

    public static Refusal MilestonesOutOfOrder(Text earlier, Text later) =>
        new(
            "milestones-order",
            $"Hạn của {earlier.Vi.LowerFirst()} phải trước hạn của {later.Vi.LowerFirst()}.",
            $"The deadline for {earlier.En} must be before the deadline for {later.En}."
        );

    public static Refusal ConsultationClosed(DateOnly on) =>
        new("summed-up", $"Đợt lấy ý kiến đã tổng hợp ngày {on.Print()}.", $"The consultation closed on {on.Print()}.");

    public static Refusal RequestClosed(DateOnly on) =>
        new("summed-up", $"Yêu cầu này đã đóng ngày {on.Print()}.", $"This request was closed on {on.Print()}.");

    public static Text AlreadyFinished(string name, DateOnly on) =>
        new(
            $"{name} đã hoàn thành ngày {on.Print()}, không đưa ra khỏi phạm vi được.",
            $"{name} finished on {on.Print()} and cannot be removed from the campaign."
        );

    public static Text AlreadyInScope(string name) =>
        new($"{name} đã có trong phạm vi của đợt.", $"{name} is already included in the campaign.");

    public static readonly Text OutsideUnit = new(
        "Chỉ thêm được đảng viên, tổ chức thuộc đơn vị phát động đợt này.",
        "You can add only members and organisations of the unit that launched this campaign."
    );

    public static Text NotInScope(string name) =>
        new($"{name} không có trong phạm vi của đợt.", $"{name} is not included in the campaign.");
}
