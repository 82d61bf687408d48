using Procedures.Api.Application.Cases.Forms;
using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// Converts a posted form into the JSON that the API takes, field by field as the view describes them. It validates nothing. The engine's
/// form reader accepts text for every type, and a refused value is shown again as it was typed.
/// </summary>
public static class PostedForm
{
    public static JsonElement Read(IEnumerable<FieldView> fields, IFormCollection form) =>
        JsonSerializer.SerializeToElement(ReadRow(fields, form, null));

    /// <summary>Reads the fields whose names begin with a path, such as a row of a table.</summary>
    public static JsonElement ReadAt(IEnumerable<FieldView> fields, IFormCollection form, string path) =>
        JsonSerializer.SerializeToElement(ReadRow(fields, form, path));

    private static JsonObject ReadRow(IEnumerable<FieldView> fields, IFormCollection form, string? prefix)
    {
        var row = new JsonObject();
        foreach (var field in fields.Where(field => !field.ReadOnly))
            if (ReadField(field, form, FieldPath.Under(prefix, field.Id)) is { } value)
                row[field.Id] = value;
        return row;
    }

    private static JsonNode? ReadField(FieldView field, IFormCollection form, string path)
    {
        var name = FieldPath.Name(path);
        if (field.Ballot is { } ballot)
            return ReadParts(field with { Whole = true }, ballot.Grades.Select(grade => grade.Id), form, path);
        if (field.Type == FieldType.Repeat)
            return ReadRows(field, form, path);
        if (field.Scores is { By: not "total" } scores)
            return ReadParts(field, scores.Lines.Select(line => line.Id), form, path);
        var typed = form[name];
        if (field.Type is FieldType.MultiChoice or FieldType.File)
        {
            var chosen = typed
                .Where(item => !string.IsNullOrWhiteSpace(item))
                .Select(item => (JsonNode?)JsonValue.Create(item))
                .ToArray();
            return chosen.Length > 0 ? new JsonArray(chosen) : null;
        }
        // a checkbox is preceded by a hidden input with "no", so the last value counts
        var text = (field.Type == FieldType.YesNo ? typed.LastOrDefault() ?? "" : typed.ToString()).Trim();
        if (text.Length == 0)
            return null;
        return field.Type switch
        {
            FieldType.YesNo when text is "true" or "false" => JsonValue.Create(text == "true"),
            FieldType.Date when ParseDate(text) is { } day => JsonValue.Create(day.ToIso()),
            FieldType.Member
            or FieldType.Organisation when int.TryParse(text, CultureInfo.InvariantCulture, out var id) =>
                JsonValue.Create(id),
            { Kind.IsNumeric: true } or FieldType.Scores => FormNumbers.ToSend(text, field.Language, field.Whole),
            _ => JsonValue.Create(text.ReplaceLineEndings("\n")),
        };
    }

    /// <summary>Reads one value for each part of a field: votes by grade, points by criterion.</summary>
    private static JsonObject? ReadParts(FieldView field, IEnumerable<string> parts, IFormCollection form, string path)
    {
        var values = new JsonObject();
        foreach (var part in parts)
            // a checkbox is preceded by a hidden input with "no", so the last value counts
            if (
                (form[FieldPath.Name(FieldPath.Under(path, part))].LastOrDefault() ?? "").Trim() is
                { Length: > 0 } typed
            )
                values[part] = typed switch
                {
                    "true" => true,
                    "false" => false,
                    _ => FormNumbers.ToSend(typed, field.Language, field.Whole),
                };
        return values.Count > 0 ? values : null;
    }

    private static JsonArray? ReadRows(FieldView field, IFormCollection form, string path)
    {
        if (!int.TryParse(form[RowCountName(path)], CultureInfo.InvariantCulture, out var count))
            return null;
        var rows = new JsonArray();
        // A row carries its read-only columns through the form: nothing else says whom it is about.
        FieldView[] columns = [.. (field.Fields ?? []).Select(column => column with { ReadOnly = false })];
        if (form[PackedRows.Name(path)] is [{ } packed])
        {
            rows = PackedRows.Unpack(packed);
            foreach (
                var shown in RowWindow
                    .ParseRowNumbers(form[PackedRows.ShownRowsName(path)].ToString())
                    .Where(row => row < rows.Count)
            )
                rows[shown] = ReadRow(columns, form, FieldPath.Row(path, shown));
            return rows;
        }
        // read one row more than the limit, so that the form is refused with a message
        for (var i = 0; i < Math.Min(count, FormReader.MaxRows + 1); i++)
            rows.Add(ReadRow(columns, form, FieldPath.Row(path, i)));
        return rows;
    }

    /// <summary>The hidden input that says how many rows of a repeat the page showed.</summary>
    public static string RowCountName(string path) => "rows." + path;

    public static DateOnly? ParseDate(string? text) => TypedDay.Read(text);
}
