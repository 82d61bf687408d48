using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>Example values of fields, for demos and automated tests.</summary>
internal static class FormExamples
{
    public static JsonNode? CreateExample(Field field, ExampleSources sources)
    {
        var kind = field.Type.Kind;
        if (field is { Type: FieldType.Repeat, Example: LiteralTerm { Value.Number: { } rows } })
            return Rows(field, sources, (int)rows);
        if (field.Example?.Evaluate(sources.Values) is { IsEmpty: false } given)
            return kind.ToStoredValue(given, sources.Directory);
        if (field.Prefill?.Evaluate(sources.Values) is not { IsEmpty: false } prefill)
            return kind.CreateExample(field, sources);
        return field.Type == FieldType.Repeat
            ? CompleteRows(field, prefill, sources)
            : kind.ToStoredValue(prefill, sources.Directory);
    }

    /// <summary>Returns example rows with their required fields: as many as asked, or else the fewest allowed, but at least one.</summary>
    public static JsonArray Rows(Field field, ExampleSources sources, int? count = null) =>
        new([
            .. Enumerable
                .Range(0, count ?? Math.Max(1, field.MinItems ?? 1))
                .Select(index => Row(field, index, sources, []))
                .Where(row => count is not null || !LacksMember(field, row)),
        ]);

    /// <summary>Changes example rows so that each column's total equals the required amount.</summary>
    public static void MatchTotals(ImmutableArray<Field> fields, FormValues form)
    {
        foreach (var table in fields)
        foreach (var column in table.Fields)
            if (form.Data[table.Id] is JsonArray rows && column.TotalEquals?.Evaluate(form).Number is { } total)
                SetTotal(rows, column, total);
    }

    /// <summary>The first row takes the whole amount.</summary>
    public static void SetTotal(JsonArray rows, Field column, decimal total)
    {
        foreach (var (index, row) in rows.OfType<JsonObject>().Index())
            row[column.Id] = index == 0 ? total : 0;
    }

    /// <summary>Completes existing rows with examples for the fields that they still lack.</summary>
    private static JsonArray CompleteRows(Field group, Value rows, ExampleSources sources) =>
        new([
            .. rows.Items.Select(
                (row, index) =>
                    row is ObjectValue given ? Row(group, index, sources, JsonObject.Create(given.Json)!) : row.ToJson()
            ),
        ]);

    /// <summary>Checks whether a row lacks a required member, because there is nobody to name.</summary>
    private static bool LacksMember(Field group, JsonObject row) =>
        group.Fields.Any(field =>
            field is { Type: FieldType.Member, Required: true, ShownWhen: null } && !row.ContainsKey(field.Id)
        );

    private static JsonObject Row(Field group, int index, ExampleSources sources, JsonObject row)
    {
        foreach (var field in group.Fields.Where(field => !row.ContainsKey(field.Id)))
        {
            var inRow = sources.Values.InRow(new ObjectValue(JsonSerializer.SerializeToElement(row)));
            if (field.ShownWhen?.Holds(inRow) == false)
                continue;
            if (!field.Required && field.RequiredWhen?.Holds(inRow) != true && field.Example is null)
                continue;
            if (
                (
                    NthExample(field, index, inRow, sources.Directory)
                    ?? CreateExample(field, sources with { Values = inRow })
                ) is
                { } example
            )
                row[field.Id] = example;
        }
        return row;
    }

    private static bool BelongsToCell(Value member, FieldOption cell, IValues values) =>
        values.MembersOf(Value.Of(cell.Id)).Any(other => other.GetValue("subject.person").IsSameAs(member));

    /// <summary>Returns the n-th member, cell or list item for the n-th row, so that two sponsors are two different people.</summary>
    private static JsonValue? NthExample(Field field, int index, IValues values, IFormDirectory directory)
    {
        if (index > 0 && field is { Type: FieldType.Text, Example: null, Prefill: null })
            return JsonValue.Create($"Mẫu {index + 1}");
        if (
            field.Example is not null
            || field.Type is not (FieldType.Member or FieldType.Choice) && field.OptionsFrom != FormReader.CellsSource
        )
            return null;
        if (field.Type == FieldType.Choice && field.OptionsFrom is null)
            return null;
        var options = field.OptionsFrom is null
            ? directory.Options("members")
            : FormReader.Options(field, values, directory);
        // a row that sends a member to a cell must not name the member's own cell
        if (
            field.OptionsFrom == FormReader.CellsSource
            && values.GetValue(MembersTerm.MemberColumn) is { IsEmpty: false } member
        )
            options = [.. options.Where(cell => !BelongsToCell(member, cell, values)).Take(index + 1)];
        if (index >= options.Length)
            return null;
        return field.Type == FieldType.Choice
            ? JsonValue.Create(options[index].Id)
            : IdFieldKind.FirstId([options[index]]);
    }
}

internal readonly record struct ExampleSources(IValues Values, DateOnly Today, IFormDirectory Directory)
{
    public ImmutableArray<FieldOption> OptionsOf(Field field) => FormReader.Options(field, Values, Directory);
}
