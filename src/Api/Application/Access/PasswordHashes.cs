using Microsoft.AspNetCore.Identity;
using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>Hashes the passwords that people choose, and checks any password against its hash.</summary>
public static class PasswordHashes
{
    private static readonly PasswordHasher<string> Hasher = new();
    private static readonly string DummyHash = Hasher.HashPassword("", Guid.NewGuid().ToString());

    public static string Hash(string password) => Hasher.HashPassword("", Credentials.Normalized(password));

    public static bool Matches(Account account, string password) =>
        MatchingForm(account.PasswordHash!, password) is not null;

    /// <summary>
    /// Returns the form of the password that matches the hash: normalised, or exactly as typed (for hashes from an earlier release).
    /// Returns null if the password is wrong.
    /// </summary>
    public static string? MatchingForm(string hash, string password)
    {
        if (OneTimePasswords.IsHash(hash))
            return OneTimePasswords.Matches(hash, password) ? password : null;
        return new[] { Credentials.Normalized(password), password }
            .Distinct(StringComparer.Ordinal)
            .FirstOrDefault(form => Hasher.VerifyHashedPassword("", hash, form) != PasswordVerificationResult.Failed);
    }

    /// <summary>Checks the password against a dummy hash, so that the response time does not reveal whether an account exists.</summary>
    public static void CheckAgainstDummy(string password) => MatchingForm(DummyHash, password);
}
