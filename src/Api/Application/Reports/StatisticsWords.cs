using Procedures.Api.Storage.Reports;

namespace Procedures.Api.Application.Reports;

/// <summary>The words that a report's page, its workbook and the weekly brief share.</summary>
public static class StatisticsWords
{
    public static readonly Text MedianDays = new("Số ngày đến khi xong (trung vị)", "Days to finish (median)");

    public static string FormatNumber(decimal number, Language language) =>
        number.ToString("#,0.#", language.NumberFormat());

    /// <summary>Rounded down, so that 100 % means all. A part above zero shows as at least 1 %.</summary>
    public static string FormatShare(int part, int whole, Language language)
    {
        var percent = Math.Max(part * 100L / Math.Max(whole, 1), Math.Min(part, 1));
        return language.Say($"{percent} %", $"{percent}%");
    }

    public static string FormatCaseCount(int count, Language language) =>
        language.Say($"{language.Number(count)} hồ sơ", Plural.Format(count, "case"));

    public static string GroupName(ReportColumn column, Language language) =>
        column.Id == ReportColumns.Unit ? language.Say("Đơn vị", "Unit") : column.Label;

    public static string BottleneckHeadline(Bottleneck slowest, Language language) =>
        language.Say(
            $"Thời gian chờ dồn nhiều nhất ở “{slowest.StepName}”",
            $"Cases wait most at “{slowest.StepName}”"
        );

    public static string BottleneckDetail(Bottleneck slowest, Language language)
    {
        var open = language.Number(slowest.Open);
        var waiting = language.Say(
            $"{open} việc đang chờ, lâu nhất {slowest.OldestDays} ngày làm việc.",
            $"{Plural.Format(slowest.Open, "task")} open, the oldest for {Plural.Format(slowest.OldestDays, "working day")}."
        );
        var inUnit = language.Number(slowest.OpenInUnit);
        var place =
            slowest.OpenInUnit == slowest.Open
                ? language.Say($"Tất cả ở {slowest.Unit}.", $"All are in {slowest.Unit}.")
                : language.Say($"Trong đó {inUnit} việc ở {slowest.Unit}.", $"{slowest.Unit} has {inUnit} of them.");
        return $"{waiting} {place}";
    }

    /// <summary>What the person wrote, or else the name of the outcome.</summary>
    internal static string ReasonOf(string step, StepReturn sentBack, ReportSelection selection) =>
        sentBack.Reason.TrimOrNull() ?? selection.Names.OutcomeName(step, sentBack.Outcome);
}
