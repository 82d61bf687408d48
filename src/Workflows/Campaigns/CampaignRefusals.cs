using Procedures.Running;

namespace Procedures.Campaigns;

/// <summary>Why a campaign does not open a case, or is not launched.</summary>
public static class CampaignRefusals
{
    public static Refusal OpenAlready(string name, string number) =>
        new(
            "already-open",
            $"{name} đang có hồ sơ {number}; đồng chí dùng hồ sơ đó.",
            $"{name} already has the open case {number}; use that one."
        );

    public static Refusal LaunchedTwice(string campaign, DateOnly on) =>
        new(
            "launched-twice",
            $"{campaign} đã mở ngày {on.Print()}; đồng chí bổ sung đơn vị trong đợt đó.",
            $"{campaign} was opened on {on.Print()}; add units there."
        );

    public static Refusal Order(Text lower, Text higher) =>
        new(
            "milestones-order",
            $"Hạn của {lower.Vi.LowerFirst()} phải trước hạn của {higher.Vi.LowerFirst()}.",
            $"The limit of {lower.En} must be before that of {higher.En}."
        );

    public static Refusal SummedUp(DateOnly on) =>
        new(
            "summed-up",
            $"Đợt lấy ý kiến đã tổng hợp ngày {on.Print()}.",
            $"The answers were summed up on {on.Print()}."
        );

    public static Text Done(string name, DateOnly on) =>
        new(
            $"{name} đã hoàn thành ngày {on.Print()}, không đưa ra khỏi phạm vi được.",
            $"{name} was done on {on.Print()} and stays in."
        );

    public static Text InScope(string name) =>
        new($"{name} đã có trong phạm vi của đợt.", $"{name} is in the scope of the campaign already.");

    public static Text NotInScope(string name) =>
        new($"{name} không có trong phạm vi của đợt.", $"{name} is not in the scope of the campaign.");
}
