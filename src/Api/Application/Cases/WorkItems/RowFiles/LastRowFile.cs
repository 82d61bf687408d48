using System.Text;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Application.Cases.WorkItems.RowFiles;

/// <summary>A value of a list that a file has replaced.</summary>
/// <param name="Row">its position in the list, from 1</param>
public sealed record ReplacedCell(int Row, FieldView Column, JsonNode Before, JsonNode? After);

/// <summary>What the last file did to a list. The draft keeps it in the list's first row, until the list is edited again.</summary>
/// <param name="Before">the rows before the file was read; null if the draft has no room for them</param>
/// <param name="Unused">the file's columns that were not read</param>
public sealed record LastRowFile(JsonArray? Before, IReadOnlyList<string> Unused)
{
    private const string Key = "_lastFile";
    private const int MaxUnused = 30;

    /// <summary>Null if the list's last change was not a file.</summary>
    public static LastRowFile? Find(FieldView list)
    {
        if (
            list.Value is not { ValueKind: JsonValueKind.Array } rows
            || rows.EnumerateArray().FirstOrDefault().Property(Key) is not { } stored
        )
            return null;
        var before = stored.Property("before") is { ValueKind: JsonValueKind.Array } former
            ? JsonArray.Create(former)
            : null;
        var unused = stored.Property("unused") is { ValueKind: JsonValueKind.Array } titles
            ? titles.EnumerateArray().ToArray()
            : [];
        return new(before, Array.ConvertAll(unused, title => title.ToString()));
    }

    /// <summary>Stores the previous rows and the unused columns inside the first imported row.</summary>
    public static void Remember(ImportedRows imported, JsonArray before)
    {
        var former = before.DeepClone().AsArray();
        foreach (var row in former.Concat(imported.Rows).OfType<JsonObject>())
            row.Remove(Key);
        if (imported.Rows.FirstOrDefault() is not JsonObject first)
            return;

        var stored = new JsonObject
        {
            ["before"] = former,
            ["unused"] = JsonSerializer.SerializeToNode(imported.Unused.Take(MaxUnused)),
        };
        first[Key] = stored;
        // the rest of the form needs room too
        if (Encoding.UTF8.GetByteCount(imported.Rows.ToJsonString()) > Draft.MaxBytes / 2)
            stored.Remove("before");
    }

    /// <summary>Only a list with a key is filled in place. Other lists get new rows.</summary>
    public IEnumerable<ReplacedCell> ReplacedIn(FieldView list) =>
        from pair in (Before ?? []).Zip(JsonArray.Create(list.Value!.Value)!).Index()
        where list.KeyColumn is not null
        from column in list.Fields!.Where(column => !column.ReadOnly)
        let before = (pair.Item.First as JsonObject)?[column.Id]
        let after = (pair.Item.Second as JsonObject)?[column.Id]
        where before is not null && before.ToString() != after?.ToString()
        select new ReplacedCell(pair.Index + 1, column, before, after);
}
