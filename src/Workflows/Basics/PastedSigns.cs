using System.Collections.Frozen;
using System.Text;

namespace Procedures;

/// <summary>
/// Word keeps a sign of the fonts Symbol and Wingdings as a private code from U+F020 to U+F0FF, and pasted text loses the font. This class
/// puts the Unicode sign in its place. Where both fonts use a code, it takes the sign that office papers use. An unknown code stays.
/// </summary>
public static class PastedSigns
{
    private const char First = '\uF020';
    private const char Last = '\uF0FF';

    /// <summary>It is "≤" in Symbol, and a box to tick in Wingdings 2. Both are common.</summary>
    private const char AtMostOrBox = '\uF0A3';

    /// <summary>Each entry is the code's last byte and the sign.</summary>
    private const string Table =
        // bullets
        "B7• 9F• A7▪ 6C● 6E■ 75◆ 76❖ D8➢ 2D− 2B+ 2A* AB★ 46☞ "
        // ticks and boxes
        + "FC✓ FB✗ FE☑ FD☒ 78☒ 6F□ 71❑ 72❒ A8◻ 50✓ 52☑ "
        // arrows
        + "E0→ DF← E1↑ E2↓ E8➔ E7⬅ F0⇨ EF⇦ F3⇔ AE→ AC← AD↑ AF↓ DE⇒ DB⇔ "
        // arithmetic and units
        + "B3≥ B1± B4× B8÷ B9≠ BB≈ B0° A5∞ D6√ E5∑ 3D= 25% 61α 62β 67γ 6Dμ 44Δ 57Ω "
        // numbers in circles
        + "81① 82② 83③ 84④ 85⑤ 86⑥ 87⑦ 88⑧ 89⑨ 8A⑩ 8C❶ 8D❷ 8E❸ 8F❹ 90❺ 91❻ 92❼ 93❽ 94❾ 95❿ "
        // pictures
        + "28☎ 22✂ 3F✍ 4A☺ 4C☹";

    private static readonly FrozenDictionary<char, char> Signs = Table
        .Split(' ')
        .Append("20 ")
        .ToFrozenDictionary(entry => (char)(0xF000 + Convert.ToInt32(entry[..2], 16)), entry => entry[2]);

    /// <summary>Returns the text with a Unicode sign for each known code. Its length stays the same.</summary>
    public static string Replace(string text)
    {
        if (!text.AsSpan().ContainsAnyInRange(First, Last))
            return text;
        var replaced = new StringBuilder(text.Length);
        foreach (var (at, code) in text.Index())
        {
            if (code == AtMostOrBox)
                replaced.Append(BeginsWithNumber(text.AsSpan(at + 1)) ? '≤' : '☐');
            else
                replaced.Append(Signs.GetValueOrDefault(code, code));
        }
        return replaced.ToString();
    }

    /// <summary>"5%" is a number. "1. Đồng ý" is an item of a list.</summary>
    private static bool BeginsWithNumber(ReadOnlySpan<char> text)
    {
        var trimmed = text.TrimStart(" \u00A0");
        var afterDigits = trimmed.TrimStart("0123456789");
        return afterDigits.Length < trimmed.Length && afterDigits is not ['.' or ')', ' ', ..];
    }
}
