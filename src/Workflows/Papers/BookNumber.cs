using System.Text.RegularExpressions;

namespace Procedures.Papers;

/// <summary>A number in a book: 29, or 28a, which an office inserts between two existing numbers.</summary>
public readonly partial record struct BookNumber(int Serial, string Letter = "")
{
    /// <summary>The limit on numbers typed at once. No office needs more.</summary>
    public const int MaxTypedAtOnce = 500;

    /// <summary>As it is printed: "05-QĐ/ĐU".</summary>
    public string Format(string series) =>
        PaperNumbers.Format(Serial, series) is var written && Letter.Length == 0
            ? written
            : written.Insert(written.TakeWhile(char.IsAsciiDigit).Count(), Letter);

    /// <summary>Parses numbers as a clerk types them: "29", "28a", "29-QĐ/ĐU", "14, 19–21". Empty if they are unreadable or too many.</summary>
    public static ImmutableArray<BookNumber> Read(string typed, string series)
    {
        var numbers = ImmutableArray.CreateBuilder<BookNumber>();
        foreach (
            var part in typed.Split(
                [',', ';', '\n'],
                StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
            )
        )
        {
            if (Range().Match(part) is { Success: true } range)
            {
                var first = PaperNumbers.SerialOf(range.Groups["first"].Value);
                var last = PaperNumbers.SerialOf(range.Groups["last"].Value);
                if (first < 1 || last < first || last - first >= MaxTypedAtOnce)
                    return [];
                for (var serial = first; serial <= last; serial++)
                    numbers.Add(new(serial));
            }
            else if (
                SingleNumber().Match(PaperNumbers.Normalize(part, series)) is { Success: true } match
                && PaperNumbers.SerialOf(match.Value) is > 0 and var serial
            )
                numbers.Add(new(serial, match.Groups["letter"].Value.ToLowerInvariant()));
            else
                return [];
            if (numbers.Count > MaxTypedAtOnce)
                return [];
        }
        return [.. numbers.Distinct()];
    }

    [GeneratedRegex(
        """^(?<first>\d{1,5})\s*(-|–|—|đến)\s*(?<last>\d{1,5})$""",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Range();

    [GeneratedRegex("""^\d{1,5}(?<letter>\p{L}?)$""", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex SingleNumber();
}

/// <summary>A range of consecutive numbers.</summary>
public readonly record struct NumberRange(int First, int Last)
{
    public int Count => Last - First + 1;

    /// <summary>Formats the range: "14" or "19–21".</summary>
    public override string ToString() => First == Last ? $"{First:00}" : $"{First:00}–{Last:00}";

    /// <summary>Formats a list of ranges: "14, 19–21".</summary>
    public static string Written(IEnumerable<NumberRange> ranges) => string.Join(", ", ranges);

    public static ImmutableArray<NumberRange> FromSerials(IEnumerable<int> serials)
    {
        var ranges = ImmutableArray.CreateBuilder<NumberRange>();
        foreach (var serial in serials.Distinct().Order())
            if (ranges.Count > 0 && ranges[^1].Last == serial - 1)
                ranges[^1] = ranges[^1] with { Last = serial };
            else
                ranges.Add(new(serial, serial));
        return ranges.ToImmutable();
    }
}
