using System.Text.RegularExpressions;

namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>The kinds of numbering, from the top down.</summary>
internal enum MarkerKind
{
    Chapter,
    Section,
    Article,
    Number,
    Letter,

    /// <summary>"(2)", which may be above or below a letter.</summary>
    Bracketed,
}

/// <summary>The number or letter with which a clause begins.</summary>
/// <param name="Name">"II", "5", "4.3.1" or "b"</param>
/// <param name="Written">as it is written in the line: "Điều 5.", "b)"</param>
internal sealed partial record ClauseMarker(MarkerKind Kind, string Name, string Written)
{
    private const string Capital = """(?=[\p{Lu}("“])""";

    public int Depth => Name.Count('.') + 1;

    public bool IsItem => Kind >= MarkerKind.Letter;

    /// <summary>Its part of a citation, such as "điểm 2.2(2)c".</summary>
    public string Cited => Kind == MarkerKind.Bracketed ? $"({Name})" : Name;

    public static ClauseMarker? Parse(string line)
    {
        var match = Pattern().Match(line);
        if (!match.Success)
            return null;
        var kind = Enum.GetValues<MarkerKind>().First(kind => match.Groups[$"{kind}"].Success);
        return new(kind, match.Groups[$"{kind}"].Value, match.Value.TrimEnd());
    }

    /// <summary>Whether a clause with this marker can contain the other one. Items are nested by their order.</summary>
    public bool CanContain(ClauseMarker other) =>
        Kind == MarkerKind.Number && other.Kind == MarkerKind.Number
            ? other.Name.StartsWith($"{Name}.", StringComparison.Ordinal)
            : !IsItem && Kind < other.Kind;

    [GeneratedRegex(
        $$"""
            ^(?: (?<Chapter>(?:Chương|CHƯƠNG|Phần|PHẦN|Phụ\ lục|PHỤ\ LỤC)\ (?:[IVX]{1,6}|[0-9]{1,2})) (?:$|\ ?[.:–-]\ ?|\ (?=\p{Lu}{2}))
               | (?:Mục|MỤC)\ (?<Section>[IVX]{1,6}|[0-9]{1,2}) (?:$|\ ?[.:–-]\ ?)
               | (?<Section>[IVX]{1,6}|[A-E]) \ ?[.–-]\ ? {{Capital}}
               | (?:Điều|ĐIỀU)\ (?<Article>[0-9]{1,4}[a-z]?) (?:$|\ ?[.:–-]\ ?(?![0-9]))
               | (?<Number>[0-9]{1,4}(?:\.[0-9]{1,2}){1,5}) (?:\ ?[.–-]\ ?|\ ) {{Capital}}
               | (?<Number>[0-9]{1,4}) \ ?[.–-]\ ? {{Capital}}
               | (?<Letter>[a-zđ]) (?:\)\ ?|[./]\ {{Capital}})
               | \(? (?<Bracketed>[0-9]{1,2}) \)\ ? {{Capital}}
            )
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Pattern();
}
