using System.Text.RegularExpressions;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Collects the first values of each column of a sheet, and settles what becomes of the columns that have no meaning yet.</summary>
internal sealed partial class ColumnExamples(SheetPlan plan, ListKind kind)
{
    private const int MaxExamples = 3,
        MaxLength = 40;

    private readonly List<string>?[] values = new List<string>?[TableFileRow.MaxColumns];

    public void Add(TableFileRow row)
    {
        for (var column = 0; column < row.Width; column++)
            if (values[column] is not { Count: MaxExamples } && !row[column].IsEmpty && IsData(row))
                (values[column] ??= []).Add(plan.Printed(row[column]));
    }

    /// <summary>The columns that have values, each with its meaning.</summary>
    public IEnumerable<ListColumn> Columns =>
        from column in ColumnMeanings.Name(
            plan.Header.Titles,
            Array.FindLastIndex(values, list => list is not null) + 1
        )
        where values[column.Position] is not null
        select column with
        {
            Meaning = plan.Header.Meanings.GetValueOrDefault(column.Position) ?? MeaningOfRest(column),
        };

    public ReadColumn Describe(ListColumn column) =>
        new(column.Id, column.Title, [.. values[column.Position]!.Select(Shorten).Distinct()], column.Meaning!);

    /// <summary>Cuts a value for the preview, and the long numbers in it: an identity number is never stored.</summary>
    public static string Shorten(string value)
    {
        var text = LongNumber().Replace(value, "$1…");
        return text.Length > MaxLength ? $"{text[..MaxLength]}…" : text;
    }

    /// <summary>The office keeps its other columns, except those with numbers that the register stores only as hashes.</summary>
    private string MeaningOfRest(ListColumn column)
    {
        var isSecretNumber =
            ColumnTitles.Match(column.Title, kind).Field is ImportField.PersonalId or ImportField.CardNumber
            || values[column.Position]!.All(IdentityNumber().IsMatch);
        return kind == ListKind.Members && !isSecretNumber ? ColumnMeanings.Own : ColumnMeanings.Ignore;
    }

    /// <summary>Headings and signatures fill few cells.</summary>
    private bool IsData(TableFileRow row) =>
        Enumerable.Range(0, row.Width).Count(column => !row[column].IsEmpty) >= Math.Min(3, plan.Header.Titles.Length)
        && !RowWords.IsNumbering(row);

    [GeneratedRegex(@"(\d{3})(?: ?\d){5,}")]
    private static partial Regex LongNumber();

    [GeneratedRegex(@"^\d{11,12}$")]
    private static partial Regex IdentityNumber();
}
