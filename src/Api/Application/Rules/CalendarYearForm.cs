using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Rules;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Rules;

/// <summary>The days of one holiday, or the weekend days that are worked.</summary>
/// <param name="Days">as typed: "25/01 - 31/01, 02/05"</param>
public sealed record HolidayLine(Text Name, DayKind Kind, string? Days);

/// <summary>What an administrator types from the official notice of a year.</summary>
public sealed record CalendarYearForm(
    int Year,
    IReadOnlyList<HolidayLine> Lines,
    string? Issuer,
    string? Number,
    string? Date
)
{
    private const int MaxTextLength = 300;
    private const string DocumentType = "Thông báo";
    private const string Reason = "Xác nhận lịch nghỉ của năm";

    private static readonly HolidayLine[] SpareLines =
    [
        new(new("Nghỉ hoán đổi, ngày nghỉ khác", "Swapped and other days off"), DayKind.Off, null),
        new(new("Làm bù vào thứ Bảy, Chủ nhật", "Working Saturdays and Sundays"), DayKind.Working, null),
    ];

    public static string PathOf(int line) => $"days{line}";

    /// <summary>Fills the form with the calendar as it is.</summary>
    internal static CalendarYearForm Create(int year, WorkingCalendar calendar, CalendarNotice? notice)
    {
        var lines = calendar
            .RowsBetween(new(year, 1, 1), new(year, 12, 31))
            .Where(row => DiffersFromNormalWeek(row.Day, row.Kind))
            .GroupBy(row => (row.Vi, row.En, row.Kind), row => row.Day)
            .Select(days => new HolidayLine(
                new(days.Key.Vi, days.Key.En),
                days.Key.Kind,
                FormatRanges(days, days.Key.Kind)
            ))
            .UnionBy(SpareLines, line => (line.Name, line.Kind));
        return new(year, [.. lines], notice?.Issuer, notice?.Number, $"{notice?.Date.Print()}");
    }

    internal Refusal? Check(DateOnly today)
    {
        var errors = ImmutableSortedDictionary.CreateBuilder<string, ImmutableArray<Text>>();
        foreach (var (index, line) in Lines.Index())
            Add(PathOf(index), ErrorOf(line));
        Add("issuer", ErrorOf(Issuer, new("Đề nghị ghi cơ quan ban hành.", "Enter the issuer.")));
        Add("number", ErrorOf(Number, new("Đề nghị ghi số thông báo.", "Enter the notice number.")));
        if (TypedDay.Read(Date) is not { } issued || issued > today)
            Add(
                "date",
                new(
                    "Đề nghị ghi ngày của thông báo (ngày/tháng/năm), không sau hôm nay.",
                    "Enter the date of the notice (day/month/year), today or earlier."
                )
            );
        if (errors.Count == 0 && Entries().All(entry => entry.Kind != DayKind.Off))
            Add(PathOf(0), new("Đề nghị ghi các ngày nghỉ của năm.", "Enter the days off for the year."));
        return errors.Count == 0 ? null : Refusal.Invalid(errors.ToImmutable());

        void Add(string path, Text? error)
        {
            if (error is { } sentence)
                errors[path] = [sentence];
        }
    }

    /// <summary>The notice of a form that has passed the check.</summary>
    internal CalendarNotice Notice() => new(Year, Issuer!.Trim(), Number!.Trim(), TypedDay.Read(Date)!.Value);

    /// <summary>The days of a form that has passed the check. A weekend inside a holiday needs no entry.</summary>
    internal IEnumerable<CalendarEntry> Entries()
    {
        var notice = Notice();
        var entries =
            from line in Lines
            from day in TypedDays.Read(line.Days, Year)!
            where DiffersFromNormalWeek(day, line.Kind)
            select new CalendarEntry(
                Organisation: null,
                day,
                line.Kind,
                line.Name.Vi,
                line.Name.En,
                DocumentType,
                notice.Issuer,
                notice.Number,
                notice.Date,
                Confidence.Confirmed,
                Reason
            );
        return entries.DistinctBy(entry => entry.Day);
    }

    /// <summary>Whether this form wrote the entry, and not the page for a single day.</summary>
    internal static bool HasWritten(CalendarEntry entry) => entry.Reason == Reason;

    private Text? ErrorOf(HolidayLine line)
    {
        if (
            line.Days?.Length > MaxTextLength
            || line.Name.Vi.Length > MaxTextLength
            || line.Name.En.Length > MaxTextLength
        )
            return TooLong;
        if (TypedDays.Read(line.Days, Year) is not { } days)
            return new(
                $"Không đọc được “{line.Days}”. Đề nghị ghi ngày/tháng dương lịch, ví dụ 30/04 hoặc 25/01 - 31/01.",
                $"“{line.Days}” is not a valid date. Enter day/month, such as 30/04 or 25/01 - 31/01."
            );
        foreach (var day in days)
        {
            if (day.Year != Year && DiffersFromNormalWeek(day, line.Kind))
                return new(
                    $"Ngày {day.Print()} không thuộc năm {Year}. Đề nghị nhập vào lịch năm {day.Year}.",
                    $"{day.Print()} is not in {Year}. Enter it in the calendar for {day.Year}."
                );
            if (line.Kind == DayKind.Working && WorkingCalendar.IsWeekday(day))
                return new(
                    $"Ngày làm bù {day.Print()} không phải thứ Bảy hay Chủ nhật.",
                    $"{day.Print()} is not a Saturday or Sunday."
                );
        }
        return null;
    }

    private static Text TooLong =>
        new($"Tối đa {MaxTextLength} ký tự.", $"Use {Plural.Format(MaxTextLength, "character")} or fewer.");

    private static Text? ErrorOf(string? text, Text missing)
    {
        if (string.IsNullOrWhiteSpace(text))
            return missing;
        return text.Length > MaxTextLength ? TooLong : null;
    }

    private static bool DiffersFromNormalWeek(DateOnly day, DayKind kind) =>
        WorkingCalendar.IsWeekday(day) == (kind == DayKind.Off);

    /// <summary>Writes days that follow each other as one range, also across a weekend.</summary>
    private static string FormatRanges(IEnumerable<DateOnly> days, DayKind kind)
    {
        var ranges = new List<(DateOnly First, DateOnly Last)>();
        foreach (var day in days)
        {
            var isAfterWeekend = kind == DayKind.Off && day.DayOfWeek == DayOfWeek.Monday;
            if (ranges.Count > 0 && ranges[^1].Last == day.AddDays(isAfterWeekend ? -3 : -1))
                ranges[^1] = (ranges[^1].First, day);
            else
                ranges.Add((day, day));
        }
        return string.Join(
            ", ",
            ranges.Select(range =>
                range.First == range.Last ? $"{range.First:dd/MM}" : $"{range.First:dd/MM} - {range.Last:dd/MM}"
            )
        );
    }
}
