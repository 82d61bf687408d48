using Procedures.Api.Storage.Reports;
using Procedures.Steps;

namespace Procedures.Api.Application.Reports;

/// <summary>A condition on one column, written "age:lt:30".</summary>
/// <param name="Operand">a number with a decimal point, an ISO date, or the id of an option</param>
public sealed record ReportFilter(string Column, string Test, string Operand = "")
{
    public const string Is = "is";
    public const string IsNot = "not";
    public const string LessThan = "lt";
    public const string AtMost = "le";
    public const string AtLeast = "ge";
    public const string MoreThan = "gt";
    public const string Contains = "contains";
    public const string Filled = "filled";
    public const string Empty = "empty";

    public static ReportFilter Read(string text)
    {
        var parts = text.Split(':', 3).Select(Uri.UnescapeDataString).ToArray();
        return new(parts[0], parts.ElementAtOrDefault(1) ?? "", parts.ElementAtOrDefault(2) ?? "");
    }

    public override string ToString()
    {
        string[] parts = Operand.Length == 0 ? [Column, Test] : [Column, Test, Operand];
        return string.Join(':', parts.Select(Uri.EscapeDataString));
    }

    /// <summary>The tests that a column of this type allows. The most likely one comes first.</summary>
    public static string[] TestsOf(ReportType type) =>
        type switch
        {
            ReportType.Number => [LessThan, AtMost, Is, AtLeast, MoreThan, Filled, Empty],
            ReportType.Date => [AtLeast, AtMost, Is, MoreThan, LessThan, Filled, Empty],
            ReportType.Choice or ReportType.Choices => [Is, IsNot, Filled, Empty],
            ReportType.Text => [Contains, Filled, Empty],
            ReportType.Member => [Filled, Empty],
        };

    public static Text NameOf(string test, ReportType type) =>
        (test, type) switch
        {
            (LessThan, ReportType.Date) => new("trước ngày", "before"),
            (AtMost, ReportType.Date) => new("đến hết ngày", "on or before"),
            (AtLeast, ReportType.Date) => new("từ ngày", "on or after"),
            (MoreThan, ReportType.Date) => new("sau ngày", "after"),
            (LessThan, _) => new("dưới", "under"),
            (AtMost, _) => new("không quá", "at most"),
            (AtLeast, _) => new("ít nhất", "at least"),
            (MoreThan, _) => new("trên", "over"),
            (IsNot, _) => new("không phải", "is not"),
            (Contains, _) => new("có chữ", "contains"),
            (Filled, _) => new("đã ghi", "is recorded"),
            (Empty, _) => new("chưa ghi", "is not recorded"),
            _ => new("là", "is"),
        };

    /// <summary>Reads a number or a date as a person typed it. Returns null if it is none.</summary>
    public static string? OperandOf(string typed, ReportColumn column, Language language) =>
        column.Type switch
        {
            ReportType.Number => TypedNumber
                .Read(typed, language, isWhole: column.IsMoney)
                ?.ToString(CultureInfo.InvariantCulture),
            ReportType.Date => TypedDay.Read(typed)?.ToIso(),
            _ => typed,
        };

    /// <summary>Returns null if the column does not allow the test, or the operand does not fit it.</summary>
    internal Func<ReportedCase, bool>? Compile(ReportColumn column, string? searchText)
    {
        if (!TestsOf(column.Type).Contains(Test))
            return null;
        var read = column.Read;
        if (Test is Filled or Empty)
            return @case => read(@case).IsEmpty == (Test == Empty);
        if (Test == Contains)
            return searchText is null ? null : ContainsTest(column, TextFolding.Fold(searchText));
        if (column.Type is ReportType.Choice or ReportType.Choices)
            return @case => column.Has(@case, Operand) == (Test == Is);
        if (NumberOf(column) is not { } limit)
            return null;
        return Test switch
        {
            LessThan => @case => read(@case).Number < limit,
            AtMost => @case => read(@case).Number <= limit,
            AtLeast => @case => read(@case).Number >= limit,
            MoreThan => @case => read(@case).Number > limit,
            _ => @case => read(@case).Number == limit,
        };
    }

    /// <summary>"Tuổi dưới 30", "Kết quả: Đã chi".</summary>
    internal string Describe(ReportColumn column, string? searchText, Language language)
    {
        var test = NameOf(Test, column.Type).In(language);
        var operand = column.Print(new ReportCell(NumberOf(column), Operand), language);
        return Test switch
        {
            Empty => $"{column.Label}: {column.EmptyName.In(language).LowerFirst()}",
            Filled => $"{column.Label} {test}",
            Contains => $"{column.Label} {test} “{searchText}”",
            Is => $"{column.Label}: {operand}",
            _ => $"{column.Label} {test} {operand}",
        };
    }

    private static Func<ReportedCase, bool> ContainsTest(ReportColumn column, string folded) =>
        @case => TextFolding.Fold(column.Read(@case).Text).Contains(folded, StringComparison.Ordinal);

    private decimal? NumberOf(ReportColumn column)
    {
        if (column.Type == ReportType.Date)
            return Dates.ParseIsoOrNull(Operand)?.DayNumber;
        // a number in a URL always uses a decimal point, whatever the language
        return column.Type == ReportType.Number ? TypedNumber.Read(Operand, Language.English, column.IsMoney) : null;
    }
}
