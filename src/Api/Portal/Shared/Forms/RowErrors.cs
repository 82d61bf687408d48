using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems.RowFiles;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>The errors in the rows of a list.</summary>
internal static class RowErrors
{
    /// <summary>The rows that have errors, from the top.</summary>
    public static int[] RowsOf(FormErrors errors, string list) =>
        [.. errors.ByPath.Keys.Select(path => RowAt(path, list)).OfType<int>().Distinct().Order()];

    /// <summary>Adds its row to each error, for the summary. For a long list, only the rows on the page are reported.</summary>
    public static FormErrors WithRowNumbers(FormErrors errors, IEnumerable<FieldView> fields, Language language) =>
        fields
            .Where(field => RowUploads.CanImport(field) || RowWindow.IsLong(field))
            .Aggregate(errors, (named, list) => WithRowNumbers(named, list, language));

    private static FormErrors WithRowNumbers(FormErrors errors, FieldView list, Language language)
    {
        if (list.Value is not { ValueKind: JsonValueKind.Array } rows || rows.GetArrayLength() < 2)
            return errors;
        var omitted = RowWindow.IsLong(list) ? RowsOf(errors, list.Id).Skip(RowWindow.Size).ToHashSet() : [];
        var byPath = new OrderedDictionary<string, IReadOnlyList<string>>();
        foreach (var (path, sentences) in errors.ByPath)
        {
            if (RowAt(path, list.Id) is not { } row)
                byPath[path] = sentences;
            else if (!omitted.Contains(row))
                byPath[path] = [.. sentences.Select(sentence => $"{RowLabel(rows, row).In(language)} – {sentence}")];
        }
        var named = errors with { ByPath = byPath };
        var more = new Text(
            $"Còn {omitted.Count} dòng khác cần sửa.",
            $"{Plural.Format(omitted.Count, "more row")} to correct."
        );
        return omitted.Count == 0 ? named : named.With(list.Id, more.In(language));
    }

    private static Text RowLabel(JsonElement rows, int row) =>
        rows.EnumerateArray().ElementAtOrDefault(row).Property(RowImport.FileRow) is { } inFile
            ? new($"Dòng {row + 1} (dòng {inFile} của tệp)", $"Row {row + 1} (row {inFile} of the file)")
            : new($"Dòng {row + 1}", $"Row {row + 1}");

    private static int? RowAt(string path, string list) =>
        FieldPath.Parts(path).ToArray() is [string field, int row, ..] && field == list ? row : null;
}
