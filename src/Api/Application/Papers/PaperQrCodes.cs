using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Reminders.Mail;
using QRCoder;

namespace Procedures.Api.Application.Papers;

/// <summary>
/// Makes the QR code in the upper corner of a paper. Scanning it leads, after sign-in, to the paper's step. There the user can send it,
/// attach the signed sheet or continue. The code holds only a URL and none of the paper's content.
/// </summary>
[Singleton]
public sealed class PaperQrCodes(MailLinks links)
{
    private const int DotsPerSquare = 8;
    private static readonly byte[] Black = [0, 0, 0];
    private static readonly byte[] White = [255, 255, 255];

    /// <summary>
    /// Returns null for a paper that nobody signs, such as a ballot. Such a paper must not lead back to the case or
    /// reveal whose it is.
    /// </summary>
    public byte[]? Render(CaseId @case, string paper, string html) =>
        PaperContent.HasSignature(html) ? Draw(links.ToPaper(@case, paper)) : null;

    /// <summary>Returns the code for a form that is filled in by hand and typed into its step later.</summary>
    public byte[]? RenderForTask(string workItem) => Draw(links.GetUrl($"/work-items/{workItem}"));

    private byte[]? Draw(string address)
    {
        if (!links.HasAddress)
            return null;
        using var squares = QRCodeGenerator.GenerateQrCode(address, QRCodeGenerator.ECCLevel.L);
        using var picture = new PngByteQRCode(squares);
        // with named colours the picture has a palette; PDFsharp cannot read the plain black and white one
        return picture.GetGraphic(DotsPerSquare, Black, White, drawQuietZones: false);
    }
}
