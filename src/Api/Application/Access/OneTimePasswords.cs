using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Rules;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Passwords that are given out for one sign-in. They have 79 random bits, so a fast hash is safe, and 6,000 can be written in a moment.
/// Passwords that people choose use the slow hash (<see cref="PasswordHashes.Hash"/>).
/// </summary>
public static class OneTimePasswords
{
    /// <summary>The id of the rule value that says for how many days a one-time password is valid.</summary>
    public const string ValidFor = "account.one-time-valid";

    private const string HashPrefix = "once:";
    private const int Groups = 4,
        SaltLength = 16;

    // Leaves out characters that are easy to confuse when they are read aloud or copied from paper.
    private const string Alphabet = "abcdefghjkmnpqrstuvwxyz23456789";

    /// <summary>Returns when a password that is given out now expires: at the end of its last day, in real time.</summary>
    public static Instant ExpiresAt(ReferenceDataCache referenceData, CaseClock clock)
    {
        var current = referenceData.Current;
        var validity = (DurationRule)current.Rules.GetValue(ValidFor, clock.Today, current.Province).Content;
        return Instant.StartOf(clock.Real.Day.AddDays(1 + validity.Duration.Amount));
    }

    /// <summary>Creates a password of 16 letters and digits, in groups of four.</summary>
    public static string New() =>
        string.Join(
            '-',
            RandomNumberGenerator.GetString(Alphabet, 4 * Groups).Chunk(4).Select(group => new string(group))
        );

    public static string Hash(string password)
    {
        var salt = RandomNumberGenerator.GetBytes(SaltLength);
        return $"{HashPrefix}{Convert.ToBase64String(salt)}:{Convert.ToBase64String(Digest(salt, password))}";
    }

    /// <summary>Whether this is the hash of a one-time password.</summary>
    public static bool IsHash(string? hash) => hash?.StartsWith(HashPrefix, StringComparison.Ordinal) == true;

    /// <summary>Ignores hyphens and letter case, because people copy the password from paper.</summary>
    public static bool Matches(string hash, string typed)
    {
        var parts = hash[HashPrefix.Length..].Split(':');
        return CryptographicOperations.FixedTimeEquals(
            Digest(Convert.FromBase64String(parts[0]), typed),
            Convert.FromBase64String(parts[1])
        );
    }

    private static byte[] Digest(byte[] salt, string password) =>
        SHA256.HashData([
            .. salt,
            .. Encoding.UTF8.GetBytes(string.Concat(password.Where(char.IsLetterOrDigit)).ToLowerInvariant()),
        ]);
}
