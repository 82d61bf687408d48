using Procedures.Steps;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>Edits a form's JSON for its buttons: adds or removes a row, or sets a value.</summary>
public static class FormEdits
{
    /// <summary>The most values that one button may fill. No committee has this many members.</summary>
    private const int MaxFilled = 300;

    /// <summary>
    /// Applies a button that enters a date or the usual answers, or that adds, removes or fills rows. Any other button
    /// changes nothing.
    /// </summary>
    public static JsonElement ApplyButton(JsonElement data, string? act) =>
        act?.Split(':') switch
        {
            ["add-row", var path] => AddRow(data, path),
            ["leave-out", var path, var row] when int.TryParse(row, out var index) && index >= 0 => RemoveRow(
                data,
                path,
                index
            ),
            ["day", var path, var typed] when TypedDay.Read(typed) is { } day => Put(data, path, day.ToIso()),
            ["fill", var values] => Fill(data, values),
            ["fill-down", var path, var column] => FillDown(data, path, column),
            _ => data,
        };

    /// <summary>The value of a button that enters these values. The page's script reads it too.</summary>
    public static string FillButtonValue(IEnumerable<(string Path, string Value)> values) =>
        "fill:" + string.Join(',', values.Select(input => $"{input.Path}={input.Value}"));

    private static JsonElement Fill(JsonElement data, string values)
    {
        foreach (var input in values.Split(',').Take(MaxFilled))
            if (input.Split('=') is [var path, var value])
                data = Put(data, path, value);
        return data;
    }

    public static JsonElement AddRow(JsonElement data, string path) => Change(data, path, node =>
        {
            var rows = node as JsonArray ?? [new JsonObject()];
            rows = (JsonArray)rows.DeepClone();
            rows.Add(new JsonObject());
            return rows;
        });

    public static JsonElement RemoveRow(JsonElement data, string path, int row) => Change(data, path, node =>
        {
            if (node is not JsonArray rows || row >= rows.Count)
                return node?.DeepClone();
            rows = (JsonArray)rows.DeepClone();
            rows.RemoveAt(row);
            return rows;
        });

    /// <summary>Copies a column of the first row into the rows where it is empty.</summary>
    private static JsonElement FillDown(JsonElement data, string path, string column) => Change(data, path, node =>
        {
            var copy = node?.DeepClone();
            JsonObject[] rows = [.. (copy as JsonArray ?? []).OfType<JsonObject>()];
            foreach (var row in rows.Skip(1))
                row[column] ??= rows[0][column]?.DeepClone();
            return copy;
        });

    public static JsonElement Put(JsonElement data, string path, JsonNode? value) => Change(data, path, _ => value);

    public static JsonElement Append(JsonElement data, string path, JsonNode value) => Change(data, path, node =>
        {
            var list = node is JsonArray existing ? (JsonArray)existing.DeepClone() : [];
            list.Add(value);
            return list;
        });

    private static JsonElement Change(JsonElement data, string path, Func<JsonNode?, JsonNode?> change)
    {
        var root = data.ValueKind == JsonValueKind.Object ? (JsonObject)JsonNode.Parse(data.GetRawText())! : [];
        var parts = FieldPath.Parts(path).ToArray();
        JsonNode parent = root;
        for (var i = 0; i < parts.Length - 1; i++)
            parent = GetOrAddChild(parent, parts[i], parts[i + 1] is int);
        if (parts.Length > 0)
            Set(parent, parts[^1], change);
        return JsonSerializer.SerializeToElement(root);
    }

    private static JsonNode GetOrAddChild(JsonNode parent, object part, bool isArray)
    {
        switch (parent, part)
        {
            case (JsonObject row, string name):
                if (row[name] is not { } existing)
                    row[name] = existing = isArray ? new JsonArray() : new JsonObject();
                return existing;
            case (JsonArray list, int index):
                while (list.Count <= Math.Min(index, FormReader.MaxRows))
                    list.Add(new JsonObject());
                return list[Math.Min(index, FormReader.MaxRows)]!;
            default:
                return new JsonObject();
        }
    }

    private static void Set(JsonNode parent, object part, Func<JsonNode?, JsonNode?> change)
    {
        if (parent is JsonObject row && part is string name)
            row[name] = change(row[name]);
    }
}
