using Procedures.Definitions;

namespace Procedures.Steps;

internal sealed class RepeatFieldKind : FieldKind
{
    public override Text Name => new("Bảng (nhiều dòng)", "Table");

    public override string Print(Field field, JsonElement value, IFieldNames names)
    {
        if (value.ValueKind != JsonValueKind.Array)
            return "";
        string[] rows = [.. value.EnumerateArray().Select(names.Row).Where(row => row.Length > 0)];
        string[] totals =
        [
            .. field
                .Fields.Where(column => column is { HasTotal: true, Private: false })
                .Select(column => Get(column.Type).Print(column, ColumnTotals.Sum(column, value), names)),
        ];
        if (rows.Length > 0 && totals.Length > 0)
            rows = [.. rows, $"{(names.English ? "total" : "tổng cộng")} {string.Join(", ", totals)}"];
        return string.Join("; ", rows);
    }

    internal override JsonNode? Convert(SentValue sent)
    {
        var list = sent.Json;
        if (list.ValueKind != JsonValueKind.Array || !list.EnumerateArray().All(IsRow))
            return sent.Refuse("cần một danh sách các dòng.", "must be a list of rows.");
        if (list.GetArrayLength() > FormReader.MaxRows)
            return sent.Refuse(
                $"nhiều quá {FormReader.MaxRows} dòng.",
                $"the maximum is {Numbers.Format(FormReader.MaxRows).En} rows."
            );
        var rows = list.EnumerateArray()
            .Select((row, i) => FieldConversion.ConvertGroup(sent.Field.Fields, row, $"{sent.Path}[{i}].", sent.Errors))
            .ToList();
        // Only the empty rows at the end are dropped, so that errors appear where the values were typed.
        while (rows.Count > 0 && rows[^1].Count == 0)
            rows.RemoveAt(rows.Count - 1);
        return rows.Count == 0 ? null : new JsonArray([.. rows]);
    }

    internal override void Check(JsonNode value, CheckedField input)
    {
        var rows = value.AsArray();
        foreach (var (index, row) in rows.Index())
            input.Form.CheckRow(input.Field.Fields, row!.AsObject(), input.Values, $"{input.Path}[{index}].");
        foreach (var column in input.Field.Fields.Where(column => column.Unique))
            CheckUnique(column, rows, input);
        foreach (var column in input.Field.Fields.Where(column => column.TotalEquals is not null))
            CheckTotal(column, rows, input);
        input.CheckCount(rows.Count, new("dòng", "row"));
    }

    internal override Text MissingValueError(Text label) =>
        new($"Đề nghị thêm ít nhất một dòng: {label.Vi}.", $"Add at least one row to “{label.En}”.");

    internal override JsonNode CreateExample(Field field, ExampleSources sources) => FormExamples.Rows(field, sources);

    internal override JsonNode? ToStoredValue(Value value, IFormDirectory directory) => Value.Of(value.Items).ToJson();

    private static bool IsRow(JsonElement row) => row.ValueKind is JsonValueKind.Object or JsonValueKind.Null;

    private static void CheckTotal(Field column, JsonArray rows, CheckedField input)
    {
        var total = ColumnTotals.Sum(column, JsonSerializer.SerializeToElement(rows)).GetDecimal();
        if (column.TotalEquals!.Evaluate(input.Values).Number is not { } expected || expected == total)
            return;
        var other = input.NameOf(column.TotalEquals);
        input.Refuse(
            $"tổng cộng ({Numbers.Format(total).Vi}) phải bằng {other.Vi} ({Numbers.Format(expected).Vi}).",
            $"the total ({Numbers.Format(total).En}) must equal {other.En} ({Numbers.Format(expected).En})."
        );
    }

    private static void CheckUnique(Field column, JsonArray rows, CheckedField input)
    {
        var firstRows = new Dictionary<string, int>();
        foreach (var (index, row) in rows.Index())
        {
            var key = RowKeys.Create(row![column.Id]?.ToString());
            if (key.Length == 0 || firstRows.TryAdd(key, index + 1))
                continue;
            var cell = input with { Field = column, Path = $"{input.Path}[{index}].{column.Id}" };
            cell.Refuse($"trùng với dòng {firstRows[key]}.", $"duplicates row {firstRows[key]}.");
        }
    }
}
