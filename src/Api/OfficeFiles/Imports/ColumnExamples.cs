using System.Text.RegularExpressions;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Collects the first values of each column of a sheet, and decides what happens to the columns that have no meaning
/// yet.
/// </summary>
internal sealed partial class ColumnExamples(SheetPlan plan, ListKind kind)
{
    private const int MaxExamples = 3,
        MaxLength = 40;

    private readonly List<string>?[] values = new List<string>?[TableFileRow.MaxColumns];

    public void Add(TableFileRow row)
    {
        for (var column = 0; column < row.Width; column++)
            if (values[column] is not { Count: MaxExamples } && !row[column].IsEmpty && IsData(row))
                (values[column] ??= []).Add(plan.DisplayText(row[column]));
    }

    /// <summary>The columns that have values, each with its meaning.</summary>
    public IEnumerable<ListColumn> Columns =>
        from column in ColumnMeanings.NameColumns(
            plan.Header.Titles,
            Array.FindLastIndex(values, list => list is not null) + 1
        )
        where values[column.Position] is not null
        select column with
        {
            Meaning = plan.Header.Meanings.GetValueOrDefault(column.Position) ?? DefaultMeaningOf(column),
        };

    public ReadColumn Describe(ListColumn column) =>
        new(column.Id, column.Title, [.. values[column.Position]!.Select(Shorten).Distinct()], column.Meaning!);

    /// <summary>
    /// Shortens a value for the preview. Long numbers keep only three digits, because an identity number must never be
    /// stored.
    /// </summary>
    public static string Shorten(string value)
    {
        var text = LongNumber().Replace(value, "$1…");
        return text.Length > MaxLength ? $"{text[..MaxLength]}…" : text;
    }

    /// <summary>
    /// In a list of members, a column without a meaning is kept as a custom detail. It is ignored if it has identity or
    /// card numbers, which the register stores only as hashes.
    /// </summary>
    private string DefaultMeaningOf(ListColumn column)
    {
        var isSecretNumber =
            ColumnTitles.Match(column.Title, kind).Field is ImportField.PersonalId or ImportField.CardNumber
            || values[column.Position]!.All(IdentityNumber().IsMatch);
        return kind == ListKind.Members && !isSecretNumber ? ColumnMeanings.Own : ColumnMeanings.Ignore;
    }

    /// <summary>Tells data rows from headings and signatures, which fill only a few cells.</summary>
    private bool IsData(TableFileRow row) =>
        Enumerable.Range(0, row.Width).Count(column => !row[column].IsEmpty) >= Math.Min(3, plan.Header.Titles.Length)
        && !RowWords.IsNumbering(row);

    [GeneratedRegex(@"(\d{3})(?: ?\d){5,}")]
    private static partial Regex LongNumber();

    [GeneratedRegex(@"^\d{11,12}$")]
    private static partial Regex IdentityNumber();
}
