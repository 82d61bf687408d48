using System.Security.Cryptography;
using System.Security.Cryptography.Pkcs;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>An RFC 3161 token. It proves that some bytes existed at a time: a signature, or a whole revision of a PDF.</summary>
internal sealed class TimeStamp(Rfc3161TimestampToken token, byte[] stamped)
{
    /// <summary>Whether the token was made for other bytes. False also if its hash is of an unknown kind.</summary>
    public bool HasHashMismatch =>
        HashAlgorithmName.TryFromOid(token.TokenInfo.HashAlgorithmId.Value!, out var algorithm)
        && !token.TokenInfo.GetMessageHash().Span.SequenceEqual(CryptographicOperations.HashData(algorithm, stamped));

    /// <summary>Null if the bytes are not a time stamp token.</summary>
    public static TimeStamp? Read(byte[] encoded, byte[] stamped) =>
        Rfc3161TimestampToken.TryDecode(encoded, out var token, out _) ? new(token, stamped) : null;

    /// <summary>Null: the token is not intact, or does not come from a trusted service of time stamps.</summary>
    public DateTimeOffset? VerifiedTime(TrustedAuthorities authorities)
    {
        try
        {
            var time = token.TokenInfo.Timestamp;
            var isVerified =
                token.VerifySignatureForData(stamped, out var service, authorities.Certificates)
                && authorities.TrustsTimeStampService(service, token.AsSignedCms().Certificates, time);
            return isVerified ? time : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
