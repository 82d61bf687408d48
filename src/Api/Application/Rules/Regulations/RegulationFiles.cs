using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.Application.Shared;
using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Api.OfficeFiles.Texts;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>Reads the file of a regulation into its clauses.</summary>
[Singleton]
public sealed class RegulationFiles(UploadParser parser)
{
    private const string Pdf = "application/pdf";

    /// <summary>A Vietnamese line of this length has a letter that no other language has.</summary>
    private const int MinLettersOfLongLine = 60;
    private const double MaxShareOfForeignLines = 0.2;

    internal static readonly Refusal Secret = SecrecyMarks.RefusalAt("file");

    private static readonly Refusal WrongType = InvalidFile(
        "Chỉ nhận tệp PDF hoặc Word (.docx) không có mật khẩu. Với tệp .doc, đề nghị mở bằng Word và lưu thành .docx.",
        "Only PDF and Word (.docx) files without a password are accepted. Save a .doc file as .docx in Word."
    );
    private static readonly Refusal NoText = InvalidFile(
        "Tệp này hầu như không có chữ để đọc, có thể là bản quét. Đề nghị gửi bản Word hoặc PDF chọn được chữ.",
        "This file has almost no text, and may be a scan. Upload a Word or PDF file in which text can be selected."
    );
    private static readonly Refusal Damaged = InvalidFile(
        "Không đọc được tệp này: có thể tệp bị hỏng. Đề nghị tải lên bản khác.",
        "This file cannot be read. It may be damaged. Upload another copy."
    );
    private static readonly Refusal TooLong = InvalidFile(
        $"Chỉ nhận văn bản đến {TextPage.MaxPages} trang.",
        $"A text cannot have more than {TextPage.MaxPages} pages."
    );

    private static readonly Refusal OverLimit = InvalidFile(
        "Không đọc hết được tệp này vì tệp quá lớn hoặc quá phức tạp. Đề nghị bỏ phụ lục, hình ảnh rồi tải lên lại.",
        "This file is too large or too complex to read. Remove its annexes and pictures, and upload it again."
    );
    private static readonly Refusal HasPassword = InvalidFile(
        "Tệp này có mật khẩu. Đề nghị tải lên bản không có mật khẩu.",
        "This file is protected by a password. Upload a copy without one."
    );
    private static readonly Refusal HoldsOtherFile = InvalidFile(
        "Một phần nội dung nằm trong tệp khác được chèn vào. Đề nghị mở bằng Word, lưu lại rồi tải lên.",
        "Part of this text is in an inserted file. Open it in Word, save it, and upload it again."
    );
    private static readonly Refusal NotVietnamese = InvalidFile(
        "Chữ trong tệp không đọc ra tiếng Việt có dấu, có thể do phông chữ cũ. Đề nghị gửi bản Word hoặc bản Unicode.",
        "This text does not read as Vietnamese, perhaps because of an old font. Upload a Word or Unicode copy."
    );

    internal async Task<Result<RegulationContent>> ReadAsync(byte[] file, CancellationToken cancel)
    {
        var type = FileTypes.Detect(file);
        if (type is not (Pdf or FileTypes.Docx))
            return WrongType;
        var (text, failure) = await parser.RunAsync(new TextJob(file, IsPdf: type == Pdf), cancel);
        if (text is null)
            return failure is { IsOverLimit: true } ? OverLimit : Damaged;
        if (text.Fault is { } fault)
            return RefusalOf(fault);
        if (!IsVietnamese(text.Pages))
            return NotVietnamese;

        // only a PDF's pages are exact
        var blankPages = text.Pages.Count(page => page is { Total: not null, Lines.Count: <= 1 });
        var clauses = JsonSerializer.Serialize(ClauseSplitter.Split(text.Pages));
        return new RegulationContent(clauses, text.Pages.Count, blankPages);
    }

    /// <summary>
    /// Detects garbled text, in which the check would find no quantities and so report no differences.
    /// </summary>
    internal static bool IsVietnamese(IEnumerable<TextPage> pages)
    {
        string[] lines = [.. pages.SelectMany(page => page.Lines).Select(line => Spelling.Normalize(line.Text))];
        var longLines = Array.FindAll(lines, line => line.Count(char.IsLetter) >= MinLettersOfLongLine);
        var foreign = longLines.Count(line => !HasVietnameseLetter(line));
        return lines.Any(HasVietnameseLetter) && foreign <= MaxShareOfForeignLines * longLines.Length;

        static bool HasVietnameseLetter(string line) => line.AsSpan().ContainsAnyInRange('Ạ', 'ỹ');
    }

    private static Refusal RefusalOf(TextFault fault) =>
        fault switch
        {
            TextFault.MarkedSecret => Secret,
            TextFault.TooLong => TooLong,
            TextFault.NoText => NoText,
            TextFault.HasPassword => HasPassword,
            TextFault.HoldsOtherFile => HoldsOtherFile,
        };

    private static Refusal InvalidFile(string vi, string en) => Refusal.Invalid("file", vi, en);
}
