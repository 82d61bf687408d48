using System.Security.Cryptography;
using OtpNet;
using QRCoder;

namespace Procedures.Api.Application.Access;

/// <summary>The key that an account shares with an authenticator app: TOTP (RFC 6238) with SHA-1, six digits and 30 seconds, which every app knows.</summary>
public sealed class AuthenticatorKey(string base32)
{
    private const int KeyBytes = 20;
    private const int DotsPerSquare = 4;
    private const string NameInApp = "Quy trinh Dang";

    /// <summary>The phone's clock may be half a minute off.</summary>
    private static readonly VerificationWindow Tolerance = new(previous: 1, future: 1);

    public string Base32 => base32;

    /// <summary>In groups of four, for typing.</summary>
    public string Grouped => string.Join(' ', base32.Chunk(4).Select(group => new string(group)));

    public static AuthenticatorKey New() => new(Base32Encoding.ToString(RandomNumberGenerator.GetBytes(KeyBytes)));

    /// <summary>The address that adds the account to an app.</summary>
    /// <param name="host">the installation's name in the app. Without it, the key of a test copy would replace the real one</param>
    public string LinkFor(string userName, string host) =>
        // a colon separates the issuer from the user name
        new OtpUri(OtpType.Totp, base32, userName, $"{NameInApp} {host.Replace(':', '-')}").ToString();

    /// <summary>The same address as a QR code in a PNG file.</summary>
    public byte[] QrCodeFor(string userName, string host) =>
        PngByteQRCodeHelper.GetQRCode(LinkFor(userName, host), QRCodeGenerator.ECCLevel.M, DotsPerSquare);

    /// <summary>The 30-second time step to which a code belongs. Null for a wrong code.</summary>
    public long? TimeStepOf(string code, Instant now)
    {
        var digits = string.Concat(code.Where(letter => !char.IsWhiteSpace(letter)));
        var totp = new Totp(Base32Encoding.ToBytes(base32));
        return totp.VerifyTotp(now.InVietnam.UtcDateTime, digits, out var step, Tolerance) ? step : null;
    }
}
