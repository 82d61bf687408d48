using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Meetings;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Reports.Search;

/// <param name="Prefix">in capitals; empty where none was typed</param>
/// <param name="Rest">as it is stored: "2025/0007"</param>
public sealed record TypedCaseNumber(string Prefix, string Rest);

/// <param name="Series">as typed: "QĐ/ĐU"; empty where none was</param>
public sealed record TypedPaperNumber(int Serial, string Series);

/// <summary>The parsed search text: the number of a case or a paper, a time, and the other words.</summary>
public sealed partial record SearchText(string Words)
{
    public const int MaxLength = 200;

    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const string WordStart = "(?<![^ ])";
    private const string WordEnd = "(?![^ ])";
    private const string Year = "(?<year>20[0-9]{2})";
    private const string OptionalYear = $"(( ?/ ?|-| n[ăa]m | ){Year})?";
    private const string Month = "0?(?<month>1[0-2]|[1-9])";

    private static readonly string[] RomanQuarters = ["I", "II", "III", "IV"];

    public TypedCaseNumber? Case { get; private init; }

    public TypedPaperNumber? Paper { get; private init; }

    /// <summary>A day, month, quarter or year. Without a year it is the latest one that has begun.</summary>
    public Period? When { get; private init; }

    public static SearchText Parse(string? typed, DateOnly today)
    {
        var plain = Dash().Replace(Spelling.NormalizeDigits(string.Concat((typed ?? "").Take(MaxLength))), "-");
        var rest = NonWordCharacters().Replace(FullStop().Replace(plain, " "), " ");
        var @case = Extract(CaseNumber(), CaseOf);
        var when = Extract(DayPattern(), DayOf)
            ?? Extract(DayInWordsPattern(), DayInWordsOf)
            ?? Extract(Months(), match => PeriodOf(match, today));
        var paper = Extract(PaperNumber(), match => new TypedPaperNumber(
            ReadNumber(match, "serial"),
            match.Groups["series"].Value
        ));
        var words = Salutation
            .Strip(rest)
            .Split(' ')
            .Where(word => SearchWords.Split(word).Length > 0)
            .Take(SearchWords.MaxWords);
        return new(string.Join(' ', words))
        {
            Case = @case,
            Paper = paper,
            When = when,
        };

        T? Extract<T>(Regex pattern, Func<Match, T?> read)
            where T : class
        {
            if (pattern.Match(rest) is not { Success: true } match || read(match) is not { } part)
                return null;
            rest = rest.Remove(match.Index, match.Length);
            return part;
        }
    }

    private static TypedCaseNumber CaseOf(Match match) =>
        new(
            match.Groups["prefix"].Value.ToUpperInvariant(),
            $"{match.Groups["year"]}/{ReadNumber(match, "serial"):0000}{match.Groups["part"]}"
        );

    private static Period? DayOf(Match match) => PeriodOfDay(match.Groups["day"].Value);

    private static Period? DayInWordsOf(Match match) => PeriodOfDay(match.Result("${day}/${month}/${year}"));

    private static Period? PeriodOfDay(string typed) =>
        TypedDay.Read(typed) is { } day ? new(day.ToIso(), day, day) : null;

    private static Period PeriodOf(Match match, DateOnly today)
    {
        var hasYear = match.Groups["year"].Success;
        var year = hasYear ? ReadNumber(match, "year") : today.Year;
        var isMonth = match.Groups["month"].Success;
        if (!isMonth && !match.Groups["quarter"].Success)
            return new($"{year}", new(year, 1, 1), new(year, 12, 31));
        var start = new DateOnly(year, isMonth ? ReadNumber(match, "month") : 3 * QuarterOf(match) - 2, 1);
        if (!hasYear && start > today)
            start = start.AddYears(-1);
        return MeetingPeriods.GetPeriod(start, months: isMonth ? 1 : 3);
    }

    private static int QuarterOf(Match match)
    {
        var roman = Array.IndexOf(RomanQuarters, match.Groups["quarter"].Value.ToUpperInvariant());
        return roman >= 0 ? roman + 1 : ReadNumber(match, "quarter");
    }

    private static int ReadNumber(Match match, string group) =>
        int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"[^\p{L}\p{M}0-9/.'’-]+")]
    private static partial Regex NonWordCharacters();

    /// <summary>Matches any dash. Microsoft Word often replaces a typed hyphen with one.</summary>
    [GeneratedRegex(@"\p{Pd}")]
    private static partial Regex Dash();

    [GeneratedRegex(@"\.+(?![\p{L}0-9])")]
    private static partial Regex FullStop();

    [GeneratedRegex(WordStart + "ng[àa]y (?<day>[0-9]{1,2}) th[áa]ng " + Month + " n[ăa]m " + Year + WordEnd, Options)]
    private static partial Regex DayInWordsPattern();

    [GeneratedRegex(
        WordStart
            + @"(s[ốơo] )?((?<prefix>\p{L}{1,6})[ -]?)?"
            + Year
            + " ?/ ?(?<serial>[0-9]{1,7})(?<part>(-[0-9]+)*)"
            + WordEnd,
        Options
    )]
    private static partial Regex CaseNumber();

    [GeneratedRegex(WordStart + "(ng[àa]y )?(?<day>[0-9]{1,2}[/.-][0-9]{1,2}[/.-]20[0-9]{2})" + WordEnd, Options)]
    private static partial Regex DayPattern();

    [GeneratedRegex(
        $"{WordStart}((th[áa]ng|month) {Month}{OptionalYear}|{Month}/{Year}|(qu[ýy]|quarter) (?<quarter>[1-4]|iv|iii|ii|i){OptionalYear}|(n[ăa]m|year) {Year}){WordEnd}",
        Options
    )]
    private static partial Regex Months();

    // a bare "số 27" is a paper only at the beginning: "tổ dân phố số 3" is a place
    [GeneratedRegex(
        WordStart
            + @"((s[ốo] )?(?<serial>[0-9]{1,7}) ?[-/] ?(?<series>\p{L}[\p{L}/-]*)|^ *s[ốo] (?<serial>[0-9]{1,7}))"
            + WordEnd,
        Options
    )]
    private static partial Regex PaperNumber();
}
