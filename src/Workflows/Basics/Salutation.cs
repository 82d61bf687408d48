using System.Text.RegularExpressions;

namespace Procedures;

/// <summary>The word "comrade", which letters put before every name.</summary>
public static partial class Salutation
{
    /// <summary>Removes "đồng chí" or "đ/c" before the words of a search. Somebody who is called Đồng Chí Thanh is still found by "Thanh".</summary>
    public static string Strip(string query) => Comrade().Replace(query, "");

    [GeneratedRegex(
        @"^\s*([đd][ồôo]ng\s+ch[íi]|[đd]/c)[.:]?\s+(?=\p{L})",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Comrade();
}
