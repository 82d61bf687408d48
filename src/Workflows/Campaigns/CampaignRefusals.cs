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
            $"{campaign} đã mở ngày {on:dd/MM/yyyy}; đồng chí bổ sung đơn vị trong đợt đó.",
            $"{campaign} was opened on {on:dd/MM/yyyy}; add units there."
        );

    public static Refusal Order(Text lower, Text higher) =>
        new(
            "milestones-order",
            $"Hạn của {Within(lower.Vi)} phải trước hạn của {Within(higher.Vi)}.",
            $"The limit of {lower.En} must be before that of {higher.En}."
        );

    public static Refusal SummedUp(DateOnly on) =>
        new(
            "summed-up",
            $"Đợt lấy ý kiến đã tổng hợp ngày {on:dd/MM/yyyy}.",
            $"The answers were summed up on {on:dd/MM/yyyy}."
        );

    public static Text Done(string name, DateOnly on) =>
        new(
            $"{name} đã hoàn thành ngày {on:dd/MM/yyyy}, không đưa ra khỏi phạm vi được.",
            $"{name} was done on {on:dd/MM/yyyy} and stays in."
        );

    public static Text InScope(string name) =>
        new($"{name} đã có trong phạm vi của đợt.", $"{name} is in the scope of the campaign already.");

    public static Text NotInScope(string name) =>
        new($"{name} không có trong phạm vi của đợt.", $"{name} is not in the scope of the campaign.");

    private static string Within(string label) =>
        label.Length == 0 ? label : char.ToLowerInvariant(label[0]) + label[1..];
}
