using System.Text.RegularExpressions;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Recognises rows that are not data lines of the list.</summary>
internal static partial class RowWords
{
    /// <summary>Matches a sum: "Cộng: 8 đồng chí", "Tổng cộng", "Danh sách này có 27 đồng chí." It does not match the names Công or Tống.</summary>
    public static bool IsSum(string text) => Sum().IsMatch(text);

    /// <summary>Matches column numbers below a header, "(1) (2) (3)" or "1 2 3", even if columns were moved or inserted later.</summary>
    public static bool IsNumbering(TableFileRow row)
    {
        var filled = 0;
        var numbers = 0;
        for (var column = 0; column < row.Width; column++)
        {
            if (row[column].Kind == CellKind.Day)
                return false;
            filled += row[column].IsEmpty ? 0 : 1;
            numbers +=
                row[column].Text.Length <= 6
                && int.TryParse(row[column].Text.Trim(' ', '(', ')', '[', ']'), out var number)
                && number < 100
                    ? 1
                    : 0;
        }
        return numbers > 1 && numbers * 4 >= filled * 3;
    }

    /// <summary>
    /// Matches column numbers in a list whose rows may be small numbers too, such as marks. They must count up from 1 without a gap.
    /// </summary>
    public static bool IsStrictNumbering(TableFileRow row)
    {
        if (!IsNumbering(row))
            return false;
        Cell[] cells = [.. CellsOf(row).Where(cell => cell.Text.Any(char.IsAsciiDigit))];
        // Excel stores a typed (1) as -1
        var numbers = cells.Select(cell => cell.Text.Trim(' ', '(', ')', '[', ']', '-'));
        var counted = Enumerable.Range(1, cells.Length).Select(number => $"{number}");
        var isBracketed = !char.IsAsciiDigit(cells[0].Text[0]);
        return (cells.Length > 2 || isBracketed) && numbers.ToHashSet().SetEquals(counted);
    }

    /// <summary>Matches a row whose only words are those of a sum.</summary>
    public static bool IsSum(TableFileRow row, Func<Cell, string> textOf)
    {
        var words = CellsOf(row).Where(cell => cell.Kind != CellKind.Number).Select(textOf);
        return words.Where(text => !IsNumberOrCount(text)).ToArray() is [var only] && IsSum(only);
    }

    private static IEnumerable<Cell> CellsOf(TableFileRow row) =>
        Enumerable.Range(0, row.Width).Select(column => row[column]).Where(cell => !cell.IsEmpty);

    /// <summary>The heading of a group without its number and without the count beside it: "Chi bộ thôn 3 (05 đồng chí)" → "Chi bộ thôn 3".</summary>
    public static string Heading(string text) =>
        Count().Replace(Number().Replace(text, ""), "").Trim(' ', ':', '-', '–', '.', ',', ';');

    /// <summary>1, 1.1, I, IV, A, a): how rows are numbered; or "8", "05 đồng chí" beside a heading.</summary>
    public static bool IsNumberOrCount(string text) => NumberOrCount().IsMatch(text);

    [GeneratedRegex(
        @"^\W*(?:cộng|tổng\s+(?:cộng|số|hợp)|tổng|danh\s+sách\s+(?:này\s+)?(?:có|gồm)|(?:tong\s+)?cong)(?=\s*[:.\d(]|\s*$|\s+(?:số|là|có|chi bộ|toàn|đảng|danh|đồng chí|đ/c)\b)|^\W*danh\s+sách\s+này",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Sum();

    [GeneratedRegex(
        @"^(?:(?:[IVXLC]+|[A-Za-zĐđ]|\d+(?:\.\d+)*)\s*[.)\-–:/]\s*)(?=\p{L})",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Number();

    [GeneratedRegex(
        @"\s*[(:\-–,]?\s*(?:có\s*)?\d+\s*(?:đồng chí|đ/c|đc|đảng viên|đv|người)\s*\.?\)?\s*$|\s*\(\s*\d+\s*\)\s*$|\s*:\s*\d+\s*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Count();

    [GeneratedRegex(
        @"^\(?\s*(?:[IVXLC]+|[A-Za-zĐđ]|\d+(?:\.\d+)*)\s*[.):]?\s*(?:đồng chí|đ/c|đc|đảng viên|đv|người)?\s*\.?\s*\)?$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex NumberOrCount();
}
