using System.Text.RegularExpressions;
using Procedures.Api.Storage.Database.Cryptography;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>What a row of the search index holds. The numbers are stored.</summary>
public enum TextKind
{
    /// <summary>The name of a member.</summary>
    Name = 1,

    /// <summary>The number, title and subject of a case that does not recur.</summary>
    Title = 2,

    /// <summary>What people have typed into the forms of a case.</summary>
    Typed = 3,

    /// <summary>The numbered papers of a case.</summary>
    Paper = 4,
}

/// <summary>
/// Turns words into the terms of the index. A term has only letters and digits, so both databases take it as it is.
/// Each kind has its own terms: with Database:Key, the readable names must not reveal the terms of a form.
/// </summary>
public sealed partial class SearchTerms(DataCipher cipher, TextKind kind)
{
    private const int MaxLetters = 24;

    /// <summary>Names and titles are also found by the beginnings of their words.</summary>
    internal bool UsesPrefixes => kind is TextKind.Name or TextKind.Title;

    /// <summary>Splits a text into words without accents, capitals and leading zeros.</summary>
    public static string[] WordsOf(string? text)
    {
        var folded = TextFolding.Fold(Spelling.Normalize(text ?? ""));
        var words = new List<string>();
        foreach (var match in Word().EnumerateMatches(folded))
        {
            var word = folded.AsSpan(match.Index, match.Length).TrimStart('0');
            words.Add(word.IsEmpty ? "0" : word.ToString());
        }
        return [.. words];
    }

    internal string WholeWordTerm(string word) => cipher.HashOfWord($"{(int)kind}w{Cleaned(word)}");

    internal string PrefixTerm(string letters) => cipher.HashOfWord($"{(int)kind}b{Cleaned(letters)}");

    internal string OrganisationTerm(OrganisationId organisation) => $"{(int)kind}o{organisation.Value}";

    internal IEnumerable<string> OfText(string text) => WordsOf(text).Distinct().Select(WholeWordTerm);

    /// <summary>Each beginning of a word is a term, because a hashed term cannot be searched by its beginning.</summary>
    internal IEnumerable<string> OfName(string folded)
    {
        foreach (var word in folded.Split(' ').Select(Cleaned))
        {
            yield return WholeWordTerm(word);
            for (var length = 1; length <= word.Length; length++)
                yield return PrefixTerm(word[..length]);
        }
    }

    private static string Cleaned(string word) =>
        word.Length <= MaxLetters && word.All(char.IsLetterOrDigit)
            ? word
            : string.Concat(word.Where(char.IsLetterOrDigit).Take(MaxLetters));

    [GeneratedRegex(@"\p{L}+|[0-9]+")]
    private static partial Regex Word();
}
