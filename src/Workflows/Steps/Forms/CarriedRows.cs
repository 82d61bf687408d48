using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>
/// A prefilled repeat with a read-only unique column carries a list from step to step. The case says which rows it
/// has and what their read-only columns hold. The user fills in the other columns.
/// </summary>
internal static class CarriedRows
{
    /// <summary>Returns the column that identifies a row. Null if the field carries no list.</summary>
    public static Field? KeyOf(Field repeat) =>
        repeat is { Prefill: not null, ReadOnly: false }
            ? repeat.Fields.FirstOrDefault(column => column is { Unique: true, ReadOnly: true })
            : null;

    /// <summary>
    /// Rebuilds each carried list in the form from the case's rows, and keeps what was typed into them.
    /// </summary>
    /// <param name="errors">gets the typed rows that belong to no row of the case; null: they are dropped</param>
    public static JsonElement Restore(
        ImmutableArray<Field> fields,
        JsonElement data,
        IValues values,
        ImmutableArray<FieldError>.Builder? errors = null
    )
    {
        var lists = fields.Where(field => KeyOf(field) is not null).ToArray();
        if (lists.Length == 0)
            return data;
        var form = new Dictionary<string, JsonElement>();
        foreach (var property in data.ValueKind == JsonValueKind.Object ? data.EnumerateObject() : [])
            form[property.Name] = property.Value;
        foreach (var list in lists)
            form[list.Id] = MergeRows(list, Value.GetValue(data, list.Id), values, errors);
        return JsonSerializer.SerializeToElement(form);
    }

    private static JsonElement MergeRows(
        Field list,
        Value typed,
        IValues values,
        ImmutableArray<FieldError>.Builder? errors
    )
    {
        var key = KeyOf(list)!;
        var caseRows = list.Prefill!.Evaluate(values).Items.Select(Condition.AsRow).ToArray();
        var caseKeys = caseRows.Select(KeyIn).ToHashSet();
        var typedByKey = new Dictionary<string, ObjectValue>();
        foreach (var (index, row) in typed.Items.Select(Condition.AsRow).Index())
        {
            if (!caseKeys.Contains(KeyIn(row)) || !typedByKey.TryAdd(KeyIn(row), row))
                errors?.Add(
                    new(
                        list.Id,
                        new(
                            $"Dòng {index + 1}: “{key.Label.Vi}” bị trùng hoặc không có trong danh sách.",
                            $"Row {index + 1}: “{key.Label.En}” is a duplicate or is not on the list."
                        )
                    )
                );
        }
        return JsonSerializer.SerializeToElement(
            caseRows.Select(row => MergeRow(list, row, typedByKey.GetValueOrDefault(KeyIn(row), row)))
        );

        string KeyIn(ObjectValue row) => RowKeys.Create(Value.GetValue(row.Json, key.Id).ToJson()?.ToString());
    }

    private static Dictionary<string, JsonElement> MergeRow(Field list, ObjectValue given, ObjectValue typed)
    {
        var row = new Dictionary<string, JsonElement>();
        foreach (var column in list.Fields)
        {
            if ((column.ReadOnly ? given : typed).Json.TryGetProperty(column.Id, out var cell))
                row[column.Id] = cell;
        }
        return row;
    }
}
