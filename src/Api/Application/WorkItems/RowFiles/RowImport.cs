using Procedures.Api.OfficeFiles.Imports;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.WorkItems.RowFiles;

/// <summary>The rows of a repeat after a file was read into them.</summary>
/// <param name="Read">how many rows the file had</param>
/// <param name="Missing">the ids of the columns that it did not have</param>
public sealed record ImportedRows(JsonArray Rows, int Read, IReadOnlyList<string> Missing);

/// <summary>Fills a repeat from a file. The form validates the values afterwards, as if they had been typed.</summary>
public static class RowImport
{
    /// <summary>An extra key in a draft's row. It holds the row's number in the file, for messages.</summary>
    public const string FileRow = "_fileRow";

    private const int MostRowsNamed = 20;

    /// <param name="present">the rows of the form; they are left as they are</param>
    public static async Task<(ImportedRows? Rows, Text? Refusal)> ReadAsync(
        FieldView repeat,
        JsonArray present,
        Stream file,
        DateOnly today
    )
    {
        FieldView[] columns = [.. repeat.Fields!.Where(column => !column.ReadOnly || column == repeat.KeyColumn)];
        var (table, refusal) = await OpenAsync(file, columns);
        if (table is null)
            return (null, refusal!.Sentence);

        JsonObject[] read = [.. table.RowNumbers.Select(number => new JsonObject { [FileRow] = number })];
        var missing = new List<string>();
        foreach (var (index, column) in columns.Index())
        {
            if (table.Column(index) is not { } cells)
                missing.Add(column.Id);
            else if (ReadColumn(column, cells, read, today) is { } unclear)
                return (null, unclear);
        }

        var rows = present.DeepClone().AsArray();
        var wrong = repeat.KeyColumn is { } key ? FillIn(rows, read, key) : Append(rows, read);
        return wrong is null ? (new(rows, read.Length, missing), null) : (null, wrong);
    }

    private static async Task<(LabelledTable?, Refusal?)> OpenAsync(Stream file, FieldView[] columns)
    {
        var path = Path.GetTempFileName();
        try
        {
            await using (var copy = File.OpenWrite(path))
                await file.CopyToAsync(copy);
            return LabelledTable.Read(path, [.. columns.Select(column => column.Label)], FormReader.MostRows);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static Text? ReadColumn(FieldView column, Cell[] cells, JsonObject[] rows, DateOnly today)
    {
        var monthFirst = column.Type == "date" ? DayCells.FindMonthFirst(cells, today) : -1;
        if (monthFirst >= 0)
            return new(
                $"Dòng {rows[monthFirst][FileRow]} của tệp ghi tháng trước ngày: {cells[monthFirst].Text}. Đề nghị ghi cả cột “{column.Label}” theo ngày/tháng/năm.",
                $"Row {rows[monthFirst][FileRow]} of the file has the month first: {cells[monthFirst].Text}. Write all of “{column.Label}” as day/month/year."
            );
        var reader = new ColumnReader(column, today);
        foreach (var (row, cell) in rows.Zip(cells))
        {
            // as a text, the error of a formula would pass every check
            if (cell.Kind == CellKind.Error)
                return new(
                    $"Dòng {row[FileRow]} của tệp, cột “{column.Label}”: công thức báo lỗi.",
                    $"Row {row[FileRow]} of the file, column “{column.Label}”: the formula has an error."
                );
            if (reader.Read(cell) is { } value)
                row[column.Id] = value;
        }
        return null;
    }

    private static Text? Append(JsonArray rows, JsonObject[] read)
    {
        rows.RemoveAll(row => row is not JsonObject { Count: > 0 });
        foreach (var row in read)
            rows.Add(row);
        return rows.Count > FormReader.MostRows
            ? new(
                $"Danh sách sẽ có hơn {FormReader.MostRows} dòng.",
                $"The list would have more than {FormReader.MostRows} rows."
            )
            : null;
    }

    /// <summary>Copies each row of the file into the form's row with the same key. An empty cell keeps the typed value.</summary>
    private static Text? FillIn(JsonArray rows, JsonObject[] read, FieldView key)
    {
        var byKey = rows.OfType<JsonObject>().ToLookup(KeyIn);
        var inFile = read.ToLookup(KeyIn);
        if (NumbersOf(read.Where(row => byKey[KeyIn(row)].Count() != 1)) is { Length: > 0 } unknown)
            return new(
                $"Dòng {unknown} của tệp: “{key.Label}” để trống hoặc không có trong danh sách.",
                $"Row {unknown} of the file: “{key.Label}” is empty, or is not on the list."
            );
        if (NumbersOf(inFile.Where(same => same.Count() > 1).SelectMany(same => same)) is { Length: > 0 } repeated)
            return new(
                $"Dòng {repeated} của tệp: trùng “{key.Label}”.",
                $"Rows {repeated} of the file: “{key.Label}” is repeated."
            );
        foreach (var row in read)
        {
            var filled = byKey[KeyIn(row)].Single();
            foreach (var (column, value) in row.Where(cell => cell.Key != key.Id))
                filled[column] = value!.DeepClone();
        }
        return null;

        string KeyIn(JsonObject row) => RowKeys.Of(row[key.Id]?.ToString());
    }

    private static string NumbersOf(IEnumerable<JsonObject> rows) =>
        string.Join(
            ", ",
            rows.Take(MostRowsNamed + 1).Select((row, index) => index < MostRowsNamed ? $"{row[FileRow]}" : "…")
        );
}
