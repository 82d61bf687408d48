using System.Text;
using ExcelDataReader;
using ExcelDataReader.Exceptions;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Excel;

/// <summary>A workbook of Excel 2003 or earlier, read by ExcelDataReader.</summary>
internal sealed class XlsFile : TableFile
{
    private readonly string path;
    private readonly List<SheetName> sheets = [];
    private readonly List<MergedRange[]> merges = [];
    private readonly List<string> headers = [];

    // the library asks for Windows' code pages by their numbers
    static XlsFile() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    public XlsFile(string path)
    {
        this.path = path;
        using var file = File.OpenRead(path);
        using var reader = ReadOrRefuse(() => ExcelReaderFactory.CreateBinaryReader(file));
        if (reader.ResultsCount == 0)
            throw new UnreadableException(ReadRefusals.OldExcel);
        do
        {
            sheets.Add(new(reader.Name ?? "", Hidden: reader.VisibleState is "hidden" or "veryhidden"));
            merges.Add([.. (reader.MergeCells ?? []).Select(MergeOf)]);
            headers.Add($"{reader.HeaderFooter?.OddHeader} {reader.HeaderFooter?.FirstHeader}");
        } while (ReadOrRefuse(reader.NextResult));
    }

    public override IReadOnlyList<SheetName> Sheets => sheets;

    public override IReadOnlyList<MergedRange> Merges(int sheet) => merges[sheet];

    public override string PageHeader(int sheet) => headers[sheet];

    public override IEnumerable<TableFileRow> Rows(int sheet)
    {
        using var file = File.OpenRead(path);
        using var reader = ReadOrRefuse(() => ExcelReaderFactory.CreateBinaryReader(file));
        for (var skipped = 0; skipped < sheet; skipped++)
            ReadOrRefuse(reader.NextResult);
        var row = new TableFileRow();
        while (ReadOrRefuse(() => ReadRow(reader, row)))
            if (row.Width > 0)
                yield return row;
    }

    /// <returns>false: the sheet has no more rows</returns>
    private static bool ReadRow(IExcelDataReader reader, TableFileRow row)
    {
        if (!reader.Read())
            return false;
        // the library gives empty rows too, so that they can be counted
        row.Begin(row.Number + 1, hidden: reader.RowHeight == 0);
        var width = Math.Min(reader.FieldCount, TableFileRow.MaxColumns);
        for (var column = 0; column < width; column++)
            row.Set(column, CellOf(reader, column));
        return true;
    }

    private static Cell CellOf(IExcelDataReader reader, int column)
    {
        if (reader.GetCellError(column) is { } error)
            return new(CellKind.Error, error.ToString());
        var value = reader.GetValue(column);
        if (value is DateTime day)
        {
            var serial = day.ToOADate();
            var format = reader.GetNumberFormatString(column, CultureInfo.InvariantCulture);
            var shown = XlsxStyles.DatePartOf(format ?? "") ?? KnownPart.Day;
            return new(CellKind.Day, serial.ToString(CultureInfo.InvariantCulture), serial, shown);
        }
        var text = Convert.ToString(value is bool yes ? Convert.ToInt32(yes) : value, CultureInfo.InvariantCulture);
        if (string.IsNullOrWhiteSpace(text))
            return default;
        var indent = (byte)reader.GetCellStyle(column).IndentLevel;
        return value is double or int
            ? new(CellKind.Number, text, Convert.ToDouble(value, CultureInfo.InvariantCulture), Indent: indent)
            {
                Format = reader.GetNumberFormatString(column, CultureInfo.InvariantCulture),
            }
            : new(CellKind.Text, text, Indent: indent);
    }

    /// <summary>The library counts rows from 0, and we count them from 1.</summary>
    private static MergedRange MergeOf(CellRange range) =>
        new(range.FromRow + 1, range.FromColumn, range.ToRow + 1, range.ToColumn);

    /// <summary>The library throws exceptions of many kinds for a damaged file. Each becomes a refusal.</summary>
    private static T ReadOrRefuse<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (InvalidPasswordException)
        {
            throw new UnreadableException(ReadRefusals.PasswordProtected);
        }
        catch (Exception damage) when (damage is not OutOfMemoryException)
        {
            throw new UnreadableException(ReadRefusals.OldExcel);
        }
    }
}
