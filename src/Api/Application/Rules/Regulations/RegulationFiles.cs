using Procedures.Api.Application.Rules.Regulations.Texts;
using Procedures.Api.OfficeFiles.Isolation;
using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Api.OfficeFiles.Texts;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>Reads the file of a regulation into its clauses.</summary>
internal static class RegulationFiles
{
    private const string Pdf = "application/pdf";

    public static readonly Refusal Secret = SecrecyMarks.RefusalAt("file");

    private static readonly Refusal WrongType = Refused(
        "Chỉ nhận tệp PDF hoặc Word (.docx). Với tệp .doc, đề nghị mở bằng Word và lưu lại thành .docx.",
        "Only PDF and Word (.docx) files are accepted. Open a .doc file in Word and save it as .docx."
    );
    private static readonly Refusal NoText = Refused(
        "Tệp này là bản chụp hoặc bản quét, không có chữ để đọc. Đề nghị gửi bản Word, hoặc bản PDF chọn được chữ.",
        "This file is a scan and has no text to read. Upload the Word file, or a PDF in which text can be selected."
    );
    private static readonly Refusal Damaged = Refused(
        "Không đọc được tệp này: có thể tệp bị hỏng hoặc có mật khẩu. Đề nghị tải lên bản khác.",
        "This file cannot be read. It may be damaged or protected by a password. Upload another copy."
    );
    private static readonly Refusal TooLong = Refused(
        $"Chỉ nhận văn bản đến {TextPage.MaxPages} trang.",
        $"A text cannot have more than {TextPage.MaxPages} pages."
    );

    public static async Task<Result<RegulationContent>> ReadAsync(byte[] file, CancellationToken cancel)
    {
        var type = FileTypes.Of(file);
        if (type is not (Pdf or FileTypes.Docx))
            return WrongType;
        if (await ParserProcess.RunAsync(new TextJob(file, IsPdf: type == Pdf), cancel) is not { } text)
            return Damaged;
        if (text.Fault is { } fault)
            return RefusalOf(fault);

        // only a PDF's pages are exact
        var blankPages = text.Pages.Count(page => page is { Total: not null, Lines.Count: <= 1 });
        var clauses = JsonSerializer.Serialize(ClauseSplitter.Split(text.Pages));
        return new RegulationContent(clauses, text.Pages.Count, blankPages);
    }

    private static Refusal RefusalOf(TextFault fault) =>
        fault switch
        {
            TextFault.MarkedSecret => Secret,
            TextFault.TooLong => TooLong,
            TextFault.NoText => NoText,
        };

    private static Refusal Refused(string vi, string en) => Refusal.Invalid("file", vi, en);
}
