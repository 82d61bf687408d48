using Procedures.Api.OfficeFiles.Imports;
using Procedures.Running;
using Sylvan.Data.Csv;

namespace Procedures.Api.OfficeFiles.Csv;

/// <summary>Text with separators (RFC 4180), as Excel and web systems save it: with commas, semicolons, tabs or bars.</summary>
internal sealed class DelimitedFile(string path, string fileName, TextReading reading) : TableFile
{
    private const int MaxFieldLength = 32_767;
    private const int MaxRowLength = 1_000_000;

    public override IReadOnlyList<SheetName> Sheets { get; } = [new(fileName, false)];

    public override IEnumerable<TableFileRow> Rows(int sheet)
    {
        var start = reading.ReadStart(path);
        using var text = reading.Open(path);
        var hasSeparatorLine = start is ['s' or 'S', 'e' or 'E', 'p' or 'P', '=', _, '\r' or '\n', ..];
        if (hasSeparatorLine)
            text.ReadLine();
        var row = new TableFileRow();
        foreach (var fields in ReadRecords(text, hasSeparatorLine ? start[4] : MostFrequentSeparator(start)))
        {
            row.Begin(row.Number + 1, hidden: false);
            for (var column = 0; column < fields.Length; column++)
            {
                if (fields[column].Length > MaxFieldLength)
                    throw new UnreadableException(ReadRefusals.TextTooLong);
                row.Set(column, reading.CellOf(fields[column]));
            }
            if (row.Width > 0)
                yield return row;
        }
    }

    /// <summary>
    /// We detect the separator ourselves, because the CSV library looks only at the first line, which is often a title.
    /// </summary>
    private static char MostFrequentSeparator(string start)
    {
        var outsideQuotes = string.Concat(start.Split('"').Where((_, index) => index % 2 == 0));
        return "\t;,|".MaxBy(separator => outsideQuotes.AsSpan().Count(separator));
    }

    /// <summary>Returns the fields of each record. A quote inside an unquoted field is an ordinary character.</summary>
    internal static IEnumerable<string[]> ReadRecords(TextReader text, char separator)
    {
        var options = new CsvDataReaderOptions
        {
            HasHeaders = false,
            Delimiter = separator,
            MaxBufferSize = MaxRowLength,
            // by default the library drops a row that begins with "#"
            Comment = '\uFFFF',
        };
        using var csv = ReadOrRefuse(() => CsvDataReader.Create(text, options));
        while (ReadOrRefuse(csv.Read))
            yield return [.. Enumerable.Range(0, csv.RowFieldCount).Select(csv.GetString)];
    }

    private static T ReadOrRefuse<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (CsvFormatException malformed)
        {
            var row = Math.Max(malformed.RowNumber, 1);
            throw new UnreadableException(
                new Refusal(
                    "open-quote",
                    $"Dòng {row}: thiếu dấu ngoặc kép đóng, hoặc dấu ngoặc kép đặt sai chỗ.",
                    $"Row {row}: a closing quote is missing, or a quote is misplaced."
                )
            );
        }
        catch (CsvConfigurationException)
        {
            throw new UnreadableException(ReadRefusals.Damaged);
        }
    }
}

/// <summary>Reads the cells of file formats that store only text.</summary>
internal static class TextCell
{
    private static readonly HashSet<string> Errors =
    [
        "#N/A",
        "#REF!",
        "#VALUE!",
        "#NAME?",
        "#DIV/0!",
        "#NULL!",
        "#NUM!",
    ];

    public static Cell Create(string text)
    {
        if (string.IsNullOrWhiteSpace(text))
            return default;
        // ="0123" stops Excel from dropping the leading zero
        if (text.StartsWith("=\"", StringComparison.Ordinal) && text.EndsWith('"') && text.Length > 3)
            return new Cell(CellKind.Text, text[2..^1]);
        if (text[0] == '#' && Errors.Contains(text.Trim()))
            return new Cell(CellKind.Error, text);
        return
            text[0] is >= '1' and <= '9'
            && text.AsSpan().TrimEnd().IndexOfAnyExceptInRange('0', '9') < 0
            && text.Length <= 15
            ? new Cell(CellKind.Number, text.Trim(), double.Parse(text, CultureInfo.InvariantCulture))
            : new Cell(CellKind.Text, text);
    }
}
