using System.Security.Cryptography;
using Microsoft.AspNetCore.DataProtection;

namespace Procedures.Api.Portal.Shared.Http;

internal static class ProtectedText
{
    /// <summary>Decrypts a text. Returns null if it is damaged, or this protector did not encrypt it.</summary>
    public static string? UnprotectOrNull(this IDataProtector protector, string text)
    {
        try
        {
            return protector.Unprotect(text);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
