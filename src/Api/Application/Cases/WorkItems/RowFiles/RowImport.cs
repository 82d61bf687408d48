using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems.RowFiles;

/// <summary>The rows of a repeat field after a file was read into them.</summary>
/// <param name="Read">how many rows the file had</param>
/// <param name="Missing">the ids of the columns that it did not have</param>
public sealed record ImportedRows(JsonArray Rows, int Read, IReadOnlyList<string> Missing)
{
    /// <inheritdoc cref="LabelledTable.Hidden"/>
    public IReadOnlyList<int> Hidden { get; init; } = [];

    /// <inheritdoc cref="LabelledTable.Skipped"/>
    public IReadOnlyList<int> Skipped { get; init; } = [];

    /// <inheritdoc cref="LabelledTable.Unused"/>
    public IReadOnlyList<string> Unused { get; init; } = [];
}

/// <summary>Fills a repeat from a file. The form validates the values afterwards, as if they had been typed.</summary>
public static class RowImport
{
    /// <summary>An extra key in a draft's row. It holds the row's number in the file, for messages.</summary>
    public const string FileRow = "_fileRow";

    private const int MaxRowsNamed = 20;

    /// <param name="formRows">the rows of the form; they are left as they are</param>
    public static async Task<Result<ImportedRows>> ReadAsync(
        FieldView repeat,
        JsonArray formRows,
        Stream file,
        DateOnly today
    )
    {
        FieldView[] columns = [.. repeat.Fields!.Where(column => !column.ReadOnly || column == repeat.KeyColumn)];
        FieldView[] nameColumns = [.. NameColumns(repeat)];
        string[] labels = [.. columns.Concat(nameColumns).Select(column => column.Label)];
        var (table, refusal) = await LabelledTable.ReadAsync(file, labels, FormReader.MaxRows, Draft.MaxBytes);
        if (table is null)
            return refusal!;

        JsonObject[] fileRows = [.. table.RowNumbers.Select(number => new JsonObject { [FileRow] = number })];
        var missing = new List<string>();
        foreach (var (index, column) in columns.Index())
        {
            if (table.Column(index) is not { } cells)
                missing.Add(column.Id);
            else if (ReadColumn(column, cells, fileRows, today) is { } columnError)
                return Unusable(columnError);
        }

        var rows = formRows.DeepClone().AsArray();
        foreach (var (index, column) in nameColumns.Index())
        {
            if (table.Column(columns.Length + index) is not { } cells)
                continue;
            if (FindNameMismatch(column, cells, fileRows, rows, repeat.KeyColumn!) is { } nameMismatch)
                return Unusable(nameMismatch);
        }

        // skip rows without values, such as a signature below the list, which has only a name
        fileRows = [.. fileRows.Where(row => row.Any(cell => cell.Key != FileRow))];
        var error = repeat.KeyColumn is { } key ? FillIn(rows, fileRows, key) : Append(rows, fileRows);
        if (error is not null)
            return Unusable(error);
        if (!Draft.Fits(rows.ToJsonString()))
            return LabelledTable.TooMuchText;
        return new ImportedRows(rows, fileRows.Length, missing)
        {
            Hidden = table.Hidden,
            Skipped = table.Skipped,
            Unused = [.. table.Unused],
        };
    }

    private static Refusal Unusable(Text reason) => new("unusable-table", reason.Vi, reason.En);

    /// <summary>The columns that name the subject of a prefilled row. A file cannot change them.</summary>
    private static IEnumerable<FieldView> NameColumns(FieldView repeat) =>
        repeat.KeyColumn is { } key
            ? repeat.Fields!.Where(column =>
                column is { ReadOnly: true, IsComputed: false, Type: FieldType.Text } && column != key
            )
            : [];

    /// <summary>Finds the rows whose key belongs to another name. This happens when only some columns of a sheet are sorted.</summary>
    private static Text? FindNameMismatch(
        FieldView column,
        Cell[] cells,
        JsonObject[] fileRows,
        JsonArray rows,
        FieldView key
    )
    {
        var byKey = rows.OfType<JsonObject>().ToLookup(row => KeyIn(row, key));
        var mismatches =
            from inFile in fileRows.Zip(cells, (row, cell) => (Row: row, Name: cell.Text))
            where inFile.Name.Length > 0
            from listed in byKey[KeyIn(inFile.Row, key)]
            let listedName = listed[column.Id]?.ToString()
            where listedName is not null && CellText.Key(listedName) != CellText.Key(inFile.Name)
            select (inFile.Row, inFile.Name, Key: listed[key.Id], Listed: listedName);
        if (mismatches.ToArray() is not [var first, ..] all)
            return null;
        var numbers = FormatRowNumbers(all.Select(mismatch => mismatch.Row));
        return new(
            $"Dòng {numbers} của tệp: “{column.Label}” không khớp với “{key.Label}”. "
                + $"Trong danh sách, {first.Key} là {first.Listed}; tệp ghi {first.Name}.",
            $"{Plural.Word(all.Length, "Row")} {numbers} of the file: “{column.Label}” does not match “{key.Label}”. "
                + $"On the list, {first.Key} is {first.Listed}; the file says {first.Name}."
        );
    }

    private static string KeyIn(JsonObject row, FieldView key) => RowKeys.Create(row[key.Id]?.ToString());

    private static Text? ReadColumn(FieldView column, Cell[] cells, JsonObject[] rows, DateOnly today)
    {
        var monthFirstIndex = column.Type == FieldType.Date ? DayCells.FindMonthFirst(cells, today) : -1;
        if (monthFirstIndex >= 0)
            return new(
                $"Dòng {rows[monthFirstIndex][FileRow]} của tệp ghi tháng trước ngày: {cells[monthFirstIndex].Text}. Đề nghị ghi cả cột “{column.Label}” theo ngày/tháng/năm.",
                $"Row {rows[monthFirstIndex][FileRow]} of the file has the month first: {cells[monthFirstIndex].Text}. Write all of “{column.Label}” as day/month/year."
            );
        var reader = new ColumnReader(column, today);
        var maxLength = column.Type == FieldType.Text ? FormReader.TextLength : FormReader.LongTextLength;
        foreach (var (row, cell) in rows.Zip(cells))
        {
            if (cell.Text.Length > maxLength)
                return new(
                    $"Dòng {row[FileRow]} của tệp, cột “{column.Label}”: dài quá {maxLength} ký tự.",
                    $"Row {row[FileRow]} of the file, column “{column.Label}”: longer than {maxLength} characters."
                );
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

    private static Text? Append(JsonArray rows, JsonObject[] fileRows)
    {
        rows.RemoveAll(row => row is not JsonObject { Count: > 0 });
        foreach (var row in fileRows)
            rows.Add(row);
        return rows.Count > FormReader.MaxRows
            ? new(
                $"Danh sách sẽ có hơn {FormReader.MaxRows} dòng.",
                $"The list would have more than {FormReader.MaxRows} rows."
            )
            : null;
    }

    /// <summary>Copies each row of the file into the form's row with the same key. An empty cell keeps the typed value.</summary>
    private static Text? FillIn(JsonArray rows, JsonObject[] fileRows, FieldView key)
    {
        var byKey = rows.OfType<JsonObject>().ToLookup(row => KeyIn(row, key));
        var inFile = fileRows.ToLookup(row => KeyIn(row, key));
        var unmatched = fileRows.Where(row => byKey[KeyIn(row, key)].Count() != 1).ToArray();
        if (FormatRowNumbers(unmatched) is { Length: > 0 } unknown)
            return new(
                $"Dòng {unknown} của tệp: “{key.Label}” để trống hoặc không có trong danh sách.",
                $"{Plural.Word(unmatched.Length, "Row")} {unknown} of the file: “{key.Label}” is empty, or is not on the list."
            );
        if (
            FormatRowNumbers(inFile.Where(same => same.Count() > 1).SelectMany(same => same)) is
            { Length: > 0 } repeated
        )
            return new(
                $"Dòng {repeated} của tệp: trùng “{key.Label}”.",
                $"Rows {repeated} of the file: “{key.Label}” is repeated."
            );
        foreach (var row in fileRows)
        {
            var filled = byKey[KeyIn(row, key)].Single();
            foreach (var (column, value) in row.Where(cell => cell.Key != key.Id))
                filled[column] = value!.DeepClone();
        }
        return null;
    }

    private static string FormatRowNumbers(IEnumerable<JsonObject> rows) =>
        string.Join(
            ", ",
            rows.Take(MaxRowsNamed + 1).Select((row, index) => index < MaxRowsNamed ? $"{row[FileRow]}" : "…")
        );
}
