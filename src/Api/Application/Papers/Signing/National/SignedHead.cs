using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing.National;

/// <summary>
/// Reads the number and the day in the letterhead of a signed PDF. Either may be a picture, and is then unknown.
/// </summary>
internal sealed partial class SignedHead
{
    /// <summary>The national system may add words to the letterhead, and a letter has its subject there.</summary>
    private const int MaxAddedWords = 40;

    /// <summary>Stands for a word under a picture, which may show something else.</summary>
    private const string Covered = "…";

    private readonly string draft;
    private readonly string signed;

    public SignedHead(string draftHtml, IEnumerable<PdfWord> file)
    {
        var head = new TokenisedDraft(draftHtml).Words.TakeWhile(word => word.Part == PaperPart.Frame).ToArray();
        var firstWords = file.Take(head.Length + MaxAddedWords);
        draft = Joined(head.Select(word => word.Text));
        signed = Joined(firstWords.Select(word => word.IsCovered ? Covered : word.Text));
    }

    /// <summary>
    /// The number without its series: "12" or "12a". A number of another series belongs to a cited paper, and is
    /// ignored.
    /// </summary>
    public string? Number
    {
        get
        {
            var ours = NumberLine().Match(draft);
            var theirs = NumberLine().Match(signed);
            var isOurSeries = ours.Success && ours.Groups["kind"].Value == theirs.Groups["kind"].Value;
            return isOurSeries && theirs.Groups["number"] is { Success: true } number ? number.Value : null;
        }
    }

    /// <summary>The date in the heading. A date that does not follow our place name is ignored.</summary>
    public DateOnly? Date
    {
        get
        {
            var ours = DateLine().Match(draft);
            var theirs = DateLine().Match(signed);
            var isOurPlace = ours.Success && ours.Groups["place"].Value == theirs.Groups["place"].Value;
            var written = $"{theirs.Groups["day"]}/{theirs.Groups["month"]}/{theirs.Groups["year"]}";
            var isDate = DateOnly.TryParseExact(
                written,
                "d/M/yyyy",
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var date
            );
            return isOurPlace && isDate ? date : null;
        }
    }

    /// <summary>Returns null unless the file contradicts the typed number or date.</summary>
    public Refusal? RefusalOf(string typedNumber, DateOnly typedDate)
    {
        var errors = ImmutableSortedDictionary.CreateBuilder<string, ImmutableArray<Text>>();
        if (Number is { } number && PaperNumbers.SerialOf(number) != PaperNumbers.SerialOf(typedNumber))
            errors["number"] =
            [
                new(
                    $"Bản đã ký ghi số {number}. Đề nghị sửa số và chọn lại tệp.",
                    $"The signed file has number {number}. Correct the number and choose the file again."
                ),
            ];
        if (Date is { } date && date != typedDate)
            errors["date"] =
            [
                new(
                    $"Bản đã ký ghi ngày {date.Print()}. Đề nghị sửa ngày và chọn lại tệp.",
                    $"The signed file is dated {date.Print()}. Correct the date and choose the file again."
                ),
            ];
        if (errors.Count == 0)
            return null;
        var (field, sentences) = errors.First();
        return Refusal.ForField(field, "invalid", sentences[0]) with { Errors = errors.ToImmutable() };
    }

    /// <summary>Joins words without spaces, because a PDF may split a word anywhere.</summary>
    private static string Joined(IEnumerable<string> words) => Spelling.Normalize(string.Concat(words));

    [GeneratedRegex(@"Số:?(?<number>[0-9]{1,9}[a-z]?)?[.…]*[-–](?<kind>\p{L}+)/")]
    private static partial Regex NumberLine();

    [GeneratedRegex("(?<place>.{3}),ngày(?<day>[0-9.…]*)tháng(?<month>[0-9.…]*)năm(?<year>[0-9]{4})?")]
    private static partial Regex DateLine();
}
