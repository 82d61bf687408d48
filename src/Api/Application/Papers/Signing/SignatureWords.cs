using System.Text;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>Says in words what the check of a signed file has found.</summary>
internal static class SignatureWords
{
    public static Refusal RefusalOf(SignatureFault fault, CertificateHolder? holder = null) =>
        fault switch
        {
            SignatureFault.NotSigned => Refuse(
                "not-signed",
                "Tệp này không phải PDF có chữ ký số.",
                "This file is not a PDF with a digital signature."
            ),
            SignatureFault.Unsupported => Refuse(
                "signature-unsupported",
                "Hệ thống không kiểm tra được kiểu chữ ký số này. Đề nghị ký lại, chọn chuẩn PAdES và SHA-256.",
                "This kind of signature cannot be checked. Sign again, and choose PAdES and SHA-256."
            ),
            SignatureFault.Altered => Refuse(
                "signature-broken",
                "Tệp đã bị sửa sau khi ký: chữ ký số không còn nguyên vẹn.",
                "The file was changed after signing, so the signature is no longer valid."
            ),
            SignatureFault.OtherFile => Refuse(
                "not-this-paper",
                "Đây không phải tệp PDF của văn bản này. Đề nghị tải tệp ở trang này và ký đúng tệp ấy.",
                "This is not the PDF of this paper. Download the file from this page, and sign that file."
            ),
            SignatureFault.AddedAfterSigning => Refuse(
                "added-after-signing",
                "Tệp có phần được thêm vào sau chữ ký số cuối cùng.",
                "Something was added to the file after its last signature."
            ),
            SignatureFault.Expired => Refuse(
                "certificate-expired",
                $"Chứng thư số của “{holder?.Name}” hoặc của nơi cấp đã hết hạn, hay chưa có hiệu lực.",
                $"The certificate of “{holder?.Name}”, or of its issuer, has expired or is not valid yet."
            ),
            SignatureFault.UnknownIssuer => Refuse(
                "certificate-unknown",
                $"Chứng thư số của “{holder?.Name}” không do nơi mà hệ thống tin cậy cấp.",
                $"The certificate of “{holder?.Name}” does not come from a trusted authority."
            ),
            SignatureFault.NotForSigning => Refuse(
                "certificate-not-for-signing",
                $"Chứng thư số của “{holder?.Name}” không dùng để ký.",
                $"The certificate of “{holder?.Name}” cannot be used for signing."
            ),
            SignatureFault.ContentChanged => Refuse(
                "content-changed",
                "Ngoài chữ ký số, tệp còn bị thêm hoặc sửa nội dung.",
                "Content other than signatures has been added or changed in this file."
            ),
            SignatureFault.ContentCovered => Refuse(
                "content-covered",
                "Hình chữ ký che nội dung hoặc quá lớn. Đề nghị ký lại, đặt hình vào chỗ ký.",
                "The signature image covers text or is too large. Sign again within the signature area."
            ),
            SignatureFault.Revoked => Refuse(
                "certificate-revoked",
                $"Chứng thư số của “{holder?.Name}” hoặc của nơi cấp đã bị thu hồi ngày {DayOfRevocation(holder)}. Cần ký lại bằng chứng thư khác.",
                $"The certificate of “{holder?.Name}”, or of its issuer, was revoked on {DayOfRevocation(holder)}. Sign again with another one."
            ),
            SignatureFault.UnknownTimeStamp => Refuse(
                "time-stamp-unknown",
                "Hệ thống không xác minh được dấu thời gian của tệp. Đề nghị báo người vận hành khai báo nơi cấp dấu thời gian.",
                "The file's timestamp cannot be verified. Ask the server operator to add the timestamp authority."
            ),
            SignatureFault.Unreadable => Refuse(
                "file-unreadable",
                "Không đọc được tệp PDF này: có thể tệp bị hỏng hoặc có mật khẩu. Đề nghị ký lại và gửi bản mới.",
                "This PDF cannot be read. It may be damaged or protected by a password. Sign again and upload the new file."
            ),
        };

    public static SignedFileView ViewOf(SignedFileReport report, NumberedPaper paper, Language language)
    {
        var signatures = report.Holders.Select(holder => ViewOf(holder, paper, language));
        return new(report.Id, report.CheckedAt.InVietnam, report.UploadedBy, [.. signatures])
        {
            Comparison = report.Comparison,
        };
    }

    /// <summary>Compares only names. A certificate may leave out the accents, but must not have different ones.</summary>
    private static PaperSignatureView ViewOf(CertificateHolder holder, NumberedPaper paper, Language language)
    {
        var issuer = paper.Printed.Paper.Issuer;
        if (IsNamed(PaperSummary.From(paper.Printed.Html).Signer))
            return View("signer", new("Trùng tên người ký ghi trên văn bản.", "The name matches the paper's signer."));
        if (IsNamed(issuer) || IsNamed(CommitteeNames.GetName(issuer)))
            return View("issuer", new("Trùng tên cơ quan ban hành.", "The name matches the issuing body."));
        return View(
            PaperSignatureView.Other,
            new("Khác tên người ký và tên cơ quan ban hành.", "The name does not match the signer or the issuing body.")
        );

        bool IsNamed(string? name) =>
            name is not null
            && (
                SameWords.AreEqual(holder.Name, name)
                || Ascii.IsValid(holder.Name) && TextFolding.Fold(holder.Name) == TextFolding.Fold(name)
            );

        PaperSignatureView View(string whose, Text words) => new(holder, whose, words.In(language));
    }

    private static string? DayOfRevocation(CertificateHolder? holder) =>
        holder?.RevokedAt is { } time ? Instant.From(time).Day.Print() : null;

    private static Refusal Refuse(string code, string vi, string en) => Refusal.ForField("file", code, new(vi, en));
}
