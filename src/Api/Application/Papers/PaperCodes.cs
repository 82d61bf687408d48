using Procedures.Api.Application.Mail;
using QRCoder;

namespace Procedures.Api.Application.Papers;

/// <summary>
/// The code in the upper corner of a paper. Whoever points a telephone at it comes, after the sign-in, to the step to which the paper belongs: to send it, to put the
/// signed sheet on its line, or to go on. It holds an address and nothing of what the paper says.
/// </summary>
public sealed class PaperCodes(MailAddresses addresses)
{
    private const int DotsPerSquare = 8;
    private static readonly byte[] Black = [0, 0, 0];
    private static readonly byte[] White = [255, 255, 255];

    /// <summary>Null for a ballot: what nobody signs has no way back, and tells nobody whose it is.</summary>
    public byte[]? Of(CaseId @case, string paper, string html)
    {
        if (!html.Contains("class=\"sign\"", StringComparison.Ordinal))
            return null;
        using var squares = QRCodeGenerator.GenerateQrCode(addresses.OfPaper(@case, paper), QRCodeGenerator.ECCLevel.L);
        using var picture = new PngByteQRCode(squares);
        // with named colours the picture has a palette; PDFsharp cannot read the plain black and white one
        return picture.GetGraphic(DotsPerSquare, Black, White, drawQuietZones: false);
    }
}
