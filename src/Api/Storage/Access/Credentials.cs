using System.Security.Cryptography;

namespace Procedures.Api.Storage.Access;

public static class Credentials
{
    /// <summary>Returns a new stamp. Sessions with any other stamp are signed out.</summary>
    public static string NewStamp() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    /// <summary>Normalises Unicode text. One keyboard types ế as one character, another as a letter with one or two combining marks.</summary>
    public static string Normalized(string typed)
    {
        try
        {
            return typed.Normalize();
        }
        catch (ArgumentException)
        {
            return typed;
        } // the text has an unpaired surrogate
    }
}
