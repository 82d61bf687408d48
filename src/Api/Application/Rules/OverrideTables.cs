using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Steps;

namespace Procedures.Api.Application.Rules;

/// <summary>The rows that an item has in addition to its sentence: grades, criteria, reminders.</summary>
public sealed record OverrideTableView(
    string Label,
    IReadOnlyList<string> Columns,
    IReadOnlyList<IReadOnlyList<string>> Rows
);

/// <summary>Shows the rows of an item as text, with the columns of its form.</summary>
internal static class OverrideTables
{
    public static IReadOnlyList<OverrideTableView> Build(
        OverrideKind kind,
        string key,
        JsonElement content,
        OverrideContext context,
        Language language
    )
    {
        if (!kind.TellsRows)
            return [];
        var filled = kind.BuildInitialValues(key, content, context);
        return
        [
            .. kind.BuildForm(key, content, context)
                .Where(field => field.Type == FieldType.Repeat && filled[field.Id] is JsonArray { Count: > 0 })
                .Select(field => Table(field, (JsonArray)filled[field.Id]!, language)),
        ];
    }

    private static OverrideTableView Table(Field field, JsonArray rows, Language language)
    {
        var cells = rows.Select(row =>
                field.Fields.Select(column => CellText(column, row?[column.Id], language)).ToArray()
            )
            .ToArray();
        // Leave out columns that are empty or only repeat the first column.
        int[] shownColumns =
        [
            .. Enumerable
                .Range(0, field.Fields.Length)
                .Where(column => cells.Any(row => row[column].Length > 0 && (column == 0 || row[column] != row[0]))),
        ];
        return new(
            field.Label.In(language),
            [.. shownColumns.Select(column => field.Fields[column].Label.In(language))],
            [.. cells.Select(row => (IReadOnlyList<string>)[.. shownColumns.Select(column => row[column])])]
        );
    }

    private static string CellText(Field field, JsonNode? value, Language language) =>
        value switch
        {
            null => "",
            JsonArray items => string.Join(", ", items.Select(node => CellText(field, node, language))),
            _ when value.GetValueKind() is JsonValueKind.True or JsonValueKind.False => value.GetValue<bool>()
                ? new Text("có", "yes").In(language)
                : new Text("không", "no").In(language),
            _ when value.GetValueKind() == JsonValueKind.Number => Value
                .From(JsonSerializer.SerializeToElement(value))
                .Print(),
            _ => value.ToString() is var word && field.Options.FirstOrDefault(option => option.Id == word) is { } chosen
                ? (chosen.Short ?? chosen.Label).In(language)
                : value.ToString(),
        };
}
