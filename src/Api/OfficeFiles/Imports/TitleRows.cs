using System.Text.RegularExpressions;
using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Reads the rows above the header: the list's organisation and its date.</summary>
internal static partial class TitleRows
{
    private static readonly string[] NamePrefixes = ["chi bo", "dang bo", "dang uy", "chi uy"];

    /// <summary>
    /// Returns the organisation that the title names within the importer's own. If the title names a cell, also returns all matching cells.
    /// If it names an organisation outside, returns that one, so that none of the list's rows will be matched.
    /// </summary>
    public static (OrganisationId Scope, ImmutableArray<OrganisationId> Cells, string? Words) FindScope(
        IEnumerable<string> texts,
        OrganisationNames names,
        OrganisationId importerScope
    )
    {
        var scope = importerScope;
        var cells = ImmutableArray<OrganisationId>.Empty;
        var words = (string?)null;
        foreach (var text in texts)
        foreach (var name in NamesIn(text))
        {
            var found = names.FindAnywhere(name);
            var within = found.Where(organisation => names.IsWithin(organisation, scope)).ToImmutableArray();
            if (within.Length == 1)
                scope = within[0];
            else if (
                within.Length == 0
                && found.Count > 0
                && !found.Any(organisation => names.IsWithin(scope, organisation))
            )
                scope = found[0];
            if (within.Length > 0 && within.All(names.IsCell))
                (cells, words) = (within, text);
        }
        return (scope, cells, words);
    }

    /// <summary>Finds the date of the data in a title such as "Số liệu tính đến ngày 17 tháng 12 năm 2026".</summary>
    public static DateOnly? FindAsOfDate(IEnumerable<string> texts, DateOnly today)
    {
        foreach (var text in texts)
            if (
                Until().Match(text) is { Success: true } found
                && DateParser.Parse(found.Groups[1].Value.Trim(' ', '.', ',', ';', '-', '/'), today)
                    is [{ Part: KnownPart.Day } day]
                && day.First <= today
            )
                return day.First;
        return null;
    }

    private static IEnumerable<string> NamesIn(string text)
    {
        var key = CellText.Key(text);
        var starts = NamePrefixes.SelectMany(prefix => Positions(key, prefix)).Order().ToArray();
        for (var i = 0; i < starts.Length; i++)
            yield return key[starts[i]..(i + 1 < starts.Length ? starts[i + 1] : key.Length)].Trim();
    }

    private static IEnumerable<int> Positions(string key, string prefix)
    {
        for (
            var at = key.IndexOf(prefix, StringComparison.Ordinal);
            at >= 0;
            at = key.IndexOf(prefix, at + 1, StringComparison.Ordinal)
        )
            if ((at == 0 || key[at - 1] == ' ') && at + prefix.Length < key.Length && key[at + prefix.Length] == ' ')
                yield return at;
    }

    [GeneratedRegex(
        @"(?:tính|có mặt|thời điểm|số liệu)?\s*đến\s*(?:hết\s*)?((?:ngày)?\s*\d[^)\p{L}]*(?:tháng\s*\d+\s*năm\s*\d+)?)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Until();
}
