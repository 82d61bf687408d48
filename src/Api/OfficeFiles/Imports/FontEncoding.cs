using System.Buffers;
using System.Collections.Frozen;
using System.Text;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>How the letters of a file were typed.</summary>
public enum FontEncoding
{
    Unicode,
    Tcvn3,
    Vni,
}

/// <summary>
/// Decodes text typed in pre-Unicode fonts (".VnTime", "VNI-Times"), which draw Vietnamese letters in place of other characters.
/// Such text arrives as characters of code page 1252. Decode it before removing any character: in TCVN3 the soft hyphen is ư.
/// </summary>
internal static class OldFonts
{
    private const string Tcvn3Typed = "¨¡©¢ª£«¤¬¥\u00AD¦®§¸µ¶·¹ÊÇÈÉË¾»¼½ÆÐÌÎÏÑÕÒÓÔÖÝ×ØÜÞãßáâäèåæçéíêëìîóïñòôøõö÷ùýúûüþ";
    private const string Tcvn3Decoded = "ăĂâÂêÊôÔơƠưƯđĐáàảãạấầẩẫậắằẳẵặéèẻẽẹếềểễệíìỉĩịóòỏõọốồổỗộớờởỡợúùủũụứừửữựýỳỷỹỵ";
    private const string VniSingles = "ôơ öư ñđ íí ìì æỉ óĩ òị îỵ";
    private const string VniPairs =
        "aêă aââ eâê oâô aùá aøà aûả aõã aïạ aáấ aàầ aåẩ aãẫ aäậ aéắ aèằ aúẳ aüẵ aëặ eùé eøè eûẻ eõẽ eïẹ eáế eàề eåể eãễ eäệ oùó oøò oûỏ oõõ oïọ oáố oàồ oåổ oãỗ "
        + "oäộ ôùớ ôøờ ôûở ôõỡ ôïợ uùú uøù uûủ uõũ uïụ öùứ öøừ öûử öõữ öïự yùý yøỳ yûỷ yõỹ";

    private static readonly SearchValues<char> OnlyTcvn3 = SearchValues.Create("¨©ª«¬®¦§¸µ¶·¹¾»¼½\u00AD");
    private static readonly FrozenDictionary<char, char> Tcvn3 = Tcvn3Typed
        .Zip(Tcvn3Decoded)
        .ToFrozenDictionary(pair => pair.First, pair => pair.Second);
    private static readonly FrozenDictionary<char, char> VniSingleLetters = VniSingles
        .Split(' ')
        .ToFrozenDictionary(pair => pair[0], pair => pair[1]);
    private static readonly FrozenDictionary<(char, char), char> VniPairLetters = VniPairs
        .Split(' ')
        .ToFrozenDictionary(pair => (pair[0], pair[1]), pair => pair[2]);

    public static string Decode(string text, FontEncoding font) =>
        font == FontEncoding.Unicode || !MayBeOld(text) ? text
        : font == FontEncoding.Tcvn3 ? DecodeTcvn3(text)
        : DecodeVni(text);

    /// <summary>
    /// Detects the font encoding of names when the title does not reveal it. It looks for characters that no Vietnamese name has.
    /// </summary>
    public static FontEncoding Detect(IReadOnlyCollection<string> names)
    {
        var tcvn3 = names.Count(name => name.AsSpan().ContainsAny(OnlyTcvn3));
        var vni = names.Count(name =>
            name.Index()
                .Skip(1)
                .Any(at =>
                    VniPairLetters.ContainsKey(
                        (char.ToLowerInvariant(name[at.Index - 1]), char.ToLowerInvariant(at.Item))
                    ) && !(name[at.Index - 1] is 'o' or 'O' && "áàãÁÀÃ".Contains(at.Item, StringComparison.Ordinal))
                )
        );
        return Math.Max(tcvn3, vni) * 5 <= names.Count || names.Count == 0 ? FontEncoding.Unicode
            : tcvn3 >= vni ? FontEncoding.Tcvn3
            : FontEncoding.Vni;
    }

    /// <summary>
    /// Checks whether a text may be in an old font. A text with letters that no old font has is Unicode, whatever the other cells use.
    /// </summary>
    public static bool MayBeOld(string text) =>
        text.AsSpan().ContainsAnyInRange('\u00A0', 'ÿ') && !HasUnicodeLetter(text);

    public static bool HasUnicodeLetter(string text)
    {
        foreach (var letter in text)
            if (
                letter is >= 'Ā' and < '\u2000'
                && letter is not ('Œ' or 'œ' or 'Š' or 'š' or 'Ž' or 'ž' or 'Ÿ' or 'ƒ' or 'ˆ' or '˜')
            )
                return true;
        return false;
    }

    private static string DecodeTcvn3(string text) => string.Create(text.Length, text, static (decoded, typed) =>
        {
            for (var i = 0; i < typed.Length; i++)
                decoded[i] = Tcvn3.GetValueOrDefault(typed[i], typed[i]);
        });

    // Capitals use the same tables. In a pair, the first character decides whether the letter is a capital.
    private static string DecodeVni(string text)
    {
        var decoded = new StringBuilder(text.Length);
        for (var i = 0; i < text.Length; i++)
        {
            var typed = char.ToLowerInvariant(text[i]);
            var isCapital = typed != text[i];
            if (
                i + 1 < text.Length
                && VniPairLetters.TryGetValue((typed, char.ToLowerInvariant(text[i + 1])), out var letter)
            )
                i++;
            else
                letter = VniSingleLetters.GetValueOrDefault(typed, typed);
            decoded.Append(isCapital ? char.ToUpperInvariant(letter) : letter);
        }
        return decoded.ToString();
    }
}
