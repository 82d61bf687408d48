using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems.RowFiles;
using Procedures.Steps;
using QueryHelpers = Microsoft.AspNetCore.WebUtilities.QueryHelpers;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>The rows of a long list that have inputs. Rows count from 0.</summary>
/// <param name="List">the id of the repeat; other lists show their first rows</param>
public sealed record RowWindow(string? List, IReadOnlyList<int> Rows)
{
    public const int Size = 20;
    private const int MaxCells = 400;

    public static readonly RowWindow First = new(null, []);

    public static bool IsLong(FieldView repeat) =>
        repeat is { Fields: { } columns, Value: { ValueKind: JsonValueKind.Array } rows }
        && rows.GetArrayLength() > Math.Max(Size, MaxCells / Math.Max(1, columns.Count));

    public static string SearchBoxName(string path) => "find." + path;

    public static RowWindow Read(IQueryCollection query) =>
        new(query["list"], ParseRowNumbers(query["rows"].ToString()));

    /// <summary>Returns the page that contains a row.</summary>
    public static RowWindow Around(string list, int row) =>
        new(list, [.. Enumerable.Range(Math.Clamp(row, 0, FormReader.MaxRows) / Size * Size, Size)]);

    /// <summary>
    /// Returns the rows to show after a button was clicked. Pressing Enter in the search box triggers the form's first
    /// button.
    /// </summary>
    public static RowWindow AfterButton(IFormCollection form, IEnumerable<FieldView> fields, JsonElement data)
    {
        var lists = fields
            .Where(field => field.Fields is not null)
            .Select(field => field with { Value = data.Property(field.Id) })
            .Where(IsLong)
            .ToArray();
        var act = form["act"].ToString().Split(':');
        var list = lists.FirstOrDefault(field => field.Id == act.ElementAtOrDefault(1));
        if (list is not null && act is ["add-row", _])
            return Around(list.Id, list.Value!.Value.GetArrayLength() - 1);
        if (list is not null && act is ["show-rows" or "leave-out", _, var number] && int.TryParse(number, out var row))
            return Around(list.Id, Math.Min(row, list.Value!.Value.GetArrayLength() - 1));
        var searched = lists.FirstOrDefault(field => !string.IsNullOrWhiteSpace(form[SearchBoxName(field.Id)]));
        return searched is null ? First : Search(searched, form[SearchBoxName(searched.Id)].ToString());
    }

    private static RowWindow Search(FieldView list, string words)
    {
        var wanted = TextFolding.Fold(words.Trim());
        var found =
            from row in list.Value!.Value.EnumerateArray().Index()
            let cells = list.Fields!.Select(column =>
                    TextFolding.Fold(CellWords.Describe(column, row.Item.Property(column.Id), Language.Vietnamese))
                )
                .ToArray()
            let isExact = cells.Contains(wanted) || $"{row.Index + 1}" == wanted
            where isExact || cells.Any(cell => cell.Contains(wanted, StringComparison.Ordinal))
            orderby isExact descending, cells[0] == wanted descending
            select row.Index;
        return new(list.Id, [.. found.Take(Size)]);
    }

    /// <summary>The address holds numbers of rows, never the name that was searched for.</summary>
    public string AddToAddress(string address) =>
        List is null
            ? address
            : QueryHelpers.AddQueryString(
                address,
                new Dictionary<string, string?> { ["list"] = List, ["rows"] = string.Join(',', Rows) }
            );

    internal static int[] ParseRowNumbers(string text) =>
        [
            .. text.Split(',')
                .Select(part => int.TryParse(part, out var row) ? row : -1)
                .Where(row => row >= 0)
                .Distinct()
                .Take(Size),
        ];
}
