using System.Text.RegularExpressions;
using Procedures.Running;

namespace Procedures.Api.OfficeFiles.Secrecy;

/// <summary>Detects the marks of a State secret, MẬT, TỐI MẬT and TUYỆT MẬT, for every upload that is read.</summary>
public static partial class SecrecyMarks
{
    /// <summary>No mark is longer, even with the number of its copy.</summary>
    private const int MaxLength = 60;

    public static readonly Refusal Refusal = new(
        "secret",
        "Tệp có dấu chỉ mức độ mật; hệ thống này không nhận.",
        "The file is marked as classified. This system does not accept classified documents."
    );

    /// <summary>The refusal beside the field of a form.</summary>
    public static Refusal RefusalAt(string field) => Refusal.ForField(field, Refusal.Code, Refusal.Sentence);

    /// <summary>
    /// Checks whether a text on its own is a secrecy mark. The last line of a sentence does not match, because it has
    /// punctuation or begins in lower case.
    /// </summary>
    internal static bool IsMark(string text)
    {
        var letters = string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));
        return letters.Length <= MaxLength && Mark().IsMatch(Spelling.Normalize(letters));
    }

    /// <summary>
    /// Checks the titles of a table. They are not sentences, so a mark at the end of a title also counts. The "mật" in
    /// "bảo mật" does not count.
    /// </summary>
    internal static bool AreInTitles(IEnumerable<string> titles) =>
        titles.Any(title =>
        {
            var bare = title.Trim(' ', '(', ')', '[', ']', '.', '-', '*', ':').ToUpperInvariant();
            return IsMark(bare) || bare == "BÍ MẬT NHÀ NƯỚC" || MarkInTitle().IsMatch(title);
        });

    [GeneratedRegex(
        @"^[(\[*]*((?i:(mức)?độmật:?(tối|tuyệt)?mật)|-*(TÀILIỆU)?(TỐI|TUYỆT)?MẬT-*|(Tối|Tuyệt)[Mm]ật|Mật)[)\]*]*(\W*(?i:bảnsố).*)?$",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Mark();

    [GeneratedRegex(
        @"(?:(?:ĐỘ|MỨC|DẤU|TÀI LIỆU|TỐI|TUYỆT)\s*:?\s*|^\s*|\(\s*)MẬT(?:\s*\)|\s*$)|[Đđ]ộ mật\s*:\s*\p{L}*\s*mật",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex MarkInTitle();
}
