using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The result of the first pass over a sheet: its header, its organisation, its last data row and the formats of its columns.</summary>
public sealed record SheetPlan(
    int Sheet,
    string Name,
    Header Header,
    FontEncoding Encoding,
    OrganisationId Scope,
    ImmutableArray<OrganisationId> TitleCells,
    string? TitleWords
)
{
    /// <summary>The last row of the list. The rows below it are the signature block.</summary>
    public int LastRow { get; set; }

    /// <summary>Columns where Excel may have swapped the day and the month.</summary>
    public HashSet<int> SwappedColumns { get; } = [];

    /// <summary>Columns of texts that have the month before the day.</summary>
    public HashSet<int> MonthFirst { get; } = [];

    /// <summary>Columns of two-digit numbers: years of birth, or ages.</summary>
    public HashSet<int> TwoDigitColumns { get; } = [];

    /// <summary>A column has a tick for each woman, so the other people are men.</summary>
    public bool MarksWomen { get; set; }
    public ILookup<int, MergedRange> Merges { get; set; } = Array.Empty<MergedRange>().ToLookup(merge => merge.Row);

    /// <summary>The columns that are stored as details of a member, each with the id of its detail.</summary>
    public ImmutableArray<(int Column, string Id)> Details { get; set; } = [];

    /// <summary>The name in a row, in the characters of its font.</summary>
    public string TypedName(TableFileRow row)
    {
        return Raw(ImportField.Name) ?? $"{Raw(ImportField.FamilyName)} {Raw(ImportField.GivenName)}";

        string? Raw(ImportField field) => Header[field] is >= 0 and var column ? row[column].Raw : null;
    }

    /// <param name="font">null uses the sheet's font encoding</param>
    public string Text(in Cell cell, FontEncoding? font = null) =>
        cell.Raw is null ? "" : CellText.Clean(OldFonts.Decode(cell.Raw, font ?? Encoding));

    /// <summary>As <see cref="Text"/>, but a date is written out.</summary>
    public string DisplayText(in Cell cell, FontEncoding? font = null) =>
        cell.Kind == CellKind.Day && DateParser.ParseNumber(cell.Number, cell.Shown) is { } day
            ? day.ToString()
            : Text(cell, font);
}

/// <summary>The first pass over the rows below a header. It collects the facts that only a whole column reveals.</summary>
public sealed class ColumnSurvey(SheetPlan plan, DateOnly today)
{
    private sealed class DateColumn
    {
        public int Swappable,
            Differing,
            DatesAfterTwelfth,
            TextsAfterTwelfth,
            OtherTexts,
            AmbiguousTexts,
            DayFirst,
            MonthFirst,
            TwoDigits,
            Filled;
        public (string Name, KnownDay Day, ImportField Field)? Example,
            TextExample;
    }

    private readonly Dictionary<int, DateColumn> columns = [];

    public int ExchangedCells { get; private set; }
    public (string Name, KnownDay Day, ImportField Field)? Example { get; private set; }
    public bool MarksFullMembers { get; private set; }
    public int Rows { get; private set; }

    private static readonly ImportField[] DateFields =
    [
        ImportField.BirthDate,
        ImportField.Male,
        ImportField.Female,
        ImportField.JoinDate,
        ImportField.OfficialDate,
        ImportField.DecisionDate,
    ];

    public void Inspect(TableFileRow row)
    {
        Rows++;
        var header = plan.Header;
        var filled = 0;
        var hasDateInDigits = false;
        var hasDateInWords = false;
        for (var column = 0; column < row.Width; column++)
            filled += row[column].IsEmpty ? 0 : 1;
        var name = plan.Text(
            row[header[ImportField.Name] >= 0 ? header[ImportField.Name] : Math.Max(0, header[ImportField.GivenName])]
        );
        foreach (var field in DateFields)
        {
            var column = header[field];
            if (column < 0 || row[column] is not { IsEmpty: false, Kind: not CellKind.Error } cell)
                continue;
            var text = cell.Kind == CellKind.Day ? "" : plan.Text(cell);
            if (field == ImportField.Female && cell.Kind != CellKind.Day && MemberWords.IsMark(text))
            {
                plan.MarksWomen = true;
                continue;
            }
            var isDate = TryCountDate(column, cell, text, field, name);
            hasDateInWords |= isDate && text.Any(char.IsLetter);
            hasDateInDigits |=
                (isDate && !text.Any(char.IsLetter))
                || (text.Count(char.IsAsciiDigit) >= 4 && !text.Any(char.IsLetter));
            MarksFullMembers |= isDate && field == ImportField.OfficialDate;
        }
        if (header[ImportField.State] is >= 0 and var state && !row[state].IsEmpty)
            MarksFullMembers |= MemberWords.ParseStatus(plan.Text(row[state])) is { State: not null };
        // the last person in a list may have no dates, but still has a row number
        var continuesList =
            plan.LastRow == row.Number - 1
            && plan.LastRow > header.LastRow
            && name.Length > 0
            && header[ImportField.Order] is >= 0 and var order
            && int.TryParse(row[order].Text, out _)
            && !OrganisationNames.IsName(name)
            && !RowWords.IsSum(name);
        if ((hasDateInDigits && (name.Length > 0 || filled > 2)) || (hasDateInWords && filled > 2) || continuesList)
            plan.LastRow = row.Number;
    }

    private bool TryCountDate(int number, in Cell cell, string text, ImportField field, string name)
    {
        if (!columns.TryGetValue(number, out var column))
            columns[number] = column = new DateColumn();
        column.Filled++;
        if (text.Length == 2 && text.All(char.IsAsciiDigit))
            column.TwoDigits++;
        ImmutableArray<KnownDay>? days =
            cell.Kind == CellKind.Day
                ? DateParser.ParseNumber(cell.Number, cell.Shown) is { } known
                    ? [known]
                    : null
                : DateParser.Parse(text, today);
        if (days is not [var day, ..])
        {
            if (cell.Kind == CellKind.Day || DateParser.ParseIfOnlyMonthFirst(text, today) is null)
                return false;
            column.MonthFirst++;
            return true;
        }
        MarksFullMembers |= field == ImportField.JoinDate && days.Value.Length > 1;
        if (day.Part != KnownPart.Day)
            return true;
        if (cell.Kind != CellKind.Day)
        {
            if (day.First.Day > 12 && DateParser.IsNumeric(text))
                column.DayFirst++;
            // a date whose first number could not be a month stayed text in Excel
            if (day.First.Day > 12)
                column.TextsAfterTwelfth++;
            else if (text.Any(letter => !char.IsAsciiDigit(letter)))
            {
                column.OtherTexts++;
                if (day.First.Day != day.First.Month && DateParser.IsNumeric(text))
                {
                    column.AmbiguousTexts++;
                    column.TextExample ??= (name, day, field);
                }
            }
        }
        else if (day.First.Day > 12)
            column.DatesAfterTwelfth++;
        else
        {
            column.Swappable++;
            if (day.First.Day == day.First.Month)
                return true;
            column.Differing++;
            column.Example ??= (name, day, field);
        }
        return true;
    }

    /// <summary>
    /// One program wrote all dates of a file. If some can only have the month first and none can only have the day first,
    /// every column is read with the month first, and the office is asked once.
    /// </summary>
    public static void DecideDateOrder(IReadOnlyCollection<ColumnSurvey> sheets)
    {
        var all = sheets.SelectMany(sheet => sheet.columns.Values).ToArray();
        var hasMonthFirst = all.Any(column => column.MonthFirst > 0);
        var hasDayFirst = all.Any(column => column.DayFirst > 0);
        // without an ambiguous date there is nothing to ask, and a single month-first date stays an error
        var canAsk = all.Any(column => column.TextExample is not null);
        if (!hasMonthFirst || hasDayFirst || !canAsk)
            return;
        foreach (var sheet in sheets)
            sheet.ReadMonthFirst();
    }

    private void ReadMonthFirst()
    {
        foreach (var (number, column) in columns)
        {
            if (!plan.MonthFirst.Add(number))
                continue;
            ExchangedCells += column.MonthFirst + column.AmbiguousTexts;
            Example ??= column.TextExample;
        }
    }

    public void End(IReadOnlyList<MergedRange> merges)
    {
        plan.Merges = merges
            .Where(merge => merge.LastRow > merge.Row && merge.Row > plan.Header.LastRow)
            .ToLookup(merge => merge.Row);
        foreach (var (number, column) in columns)
        {
            if (
                column is
                { DatesAfterTwelfth: 0, OtherTexts: 0, Swappable: >= 3, TextsAfterTwelfth: >= 3, Differing: > 0 }
            )
            {
                plan.SwappedColumns.Add(number);
                ExchangedCells += column.Differing;
                // prefer a birth date as the example, because it helps the user most to answer
                if (
                    Example is null
                    || (column.Example!.Value.Field <= ImportField.Female && Example.Value.Field > ImportField.Female)
                )
                    Example = column.Example;
            }
            // Excel converted the values that it could read with day and month swapped, and left the others as text
            if (column is { TextsAfterTwelfth: 0, DatesAfterTwelfth: 0, MonthFirst: >= 3 })
            {
                plan.MonthFirst.Add(number);
                plan.SwappedColumns.Add(number);
                ExchangedCells += column.MonthFirst + column.AmbiguousTexts + column.Differing;
                Example ??= column.TextExample ?? column.Example;
            }
            if (
                column.TwoDigits == column.Filled
                && (
                    number == plan.Header[ImportField.BirthDate]
                    || number == plan.Header[ImportField.Male]
                    || number == plan.Header[ImportField.Female]
                )
            )
                plan.TwoDigitColumns.Add(number);
        }
    }
}
