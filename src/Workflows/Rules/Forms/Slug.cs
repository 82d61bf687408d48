using System.Text;

namespace Procedures.Rules.Forms;

/// <summary>Makes an id from a typed name: "Khá, tốt" becomes "kha-tot".</summary>
internal static class Slug
{
    private const int MaxLength = 40;

    /// <param name="taken">ids that it must not be</param>
    public static string Create(string name, IEnumerable<string> taken)
    {
        var id = new StringBuilder();
        foreach (
            var letter in name.Normalize(NormalizationForm.FormD)
                .Where(letter => CharUnicodeInfo.GetUnicodeCategory(letter) != UnicodeCategory.NonSpacingMark)
                .Select(char.ToLowerInvariant)
        )
            if (letter == 'đ')
                id.Append('d');
            else if (char.IsAsciiLetterOrDigit(letter))
                id.Append(letter);
            else if (id.Length > 0 && id[^1] != '-')
                id.Append('-');
        var slug = id.ToString(0, Math.Min(id.Length, MaxLength)).Trim('-');
        if (slug.Length == 0)
            slug = "new";
        var others = taken.ToHashSet();
        return others.Contains(slug)
            ? Enumerable
                .Range(2, others.Count + 1)
                .Select(number => $"{slug}-{number.ToString(CultureInfo.InvariantCulture)}")
                .First(candidate => !others.Contains(candidate))
            : slug;
    }
}
