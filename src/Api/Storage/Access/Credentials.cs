using System.Security.Cryptography;

namespace Procedures.Api.Storage.Access;

public static class Credentials
{
    /// <summary>A new stamp: whoever carries another is signed out.</summary>
    public static string NewStamp() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    /// <summary>One form of its letters, whichever the keyboard gives: ế is one letter on one and a letter with one or two marks on another.</summary>
    public static string Normalized(string typed)
    {
        try
        {
            return typed.Normalize();
        }
        catch (ArgumentException)
        {
            return typed;
        } // half a letter
    }
}
