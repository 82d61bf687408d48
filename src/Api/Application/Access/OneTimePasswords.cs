using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Rules;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Passwords that are given out for one sign-in. They are made here, of 79 random bits: nobody finds them from a plain hash, and six thousand are written in
/// a moment. What people choose themselves keeps the slow one (<see cref="PasswordHashes.Hash"/>).
/// </summary>
public static class OneTimePasswords
{
    /// <summary>How many days one is good for: a rule value.</summary>
    public const string ValidFor = "account.one-time-valid";

    private const string Mark = "once:";
    private const int Groups = 4,
        SaltLength = 16;

    // without those that are mistaken for each other when they are read out or copied from paper
    private const string Letters = "abcdefghjkmnpqrstuvwxyz23456789";

    /// <summary>Until when one that is given out now is good: to the end of its last day, in real time.</summary>
    public static Instant EndOf(ReferenceDataCache referenceData, CaseClock clock) =>
        Instant.StartOf(
            clock.Real.Day.AddDays(
                1
                    + (
                        (DurationRule)
                            referenceData
                                .Current.Rules.At(ValidFor, clock.Today, referenceData.Current.Province)
                                .Content
                    )
                        .Duration
                        .Amount
            )
        );

    /// <summary>Sixteen letters and figures in groups of four.</summary>
    public static string New() =>
        string.Join(
            '-',
            RandomNumberGenerator.GetString(Letters, 4 * Groups).Chunk(4).Select(group => new string(group))
        );

    public static string Hash(string password)
    {
        var salt = RandomNumberGenerator.GetBytes(SaltLength);
        return $"{Mark}{Convert.ToBase64String(salt)}:{Convert.ToBase64String(Digest(salt, password))}";
    }

    /// <summary>Whether the hash is one of these.</summary>
    public static bool IsHash(string? hash) => hash?.StartsWith(Mark, StringComparison.Ordinal) == true;

    /// <summary>Copied from paper it comes with or without its hyphens, in capitals too.</summary>
    public static bool Matches(string hash, string typed)
    {
        var parts = hash[Mark.Length..].Split(':');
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
