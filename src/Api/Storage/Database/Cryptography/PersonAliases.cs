using System.Collections.Concurrent;
using Org.BouncyCastle.Crypto.Fpe;
using Org.BouncyCastle.Crypto.Parameters;

namespace Procedures.Api.Storage.Database.Cryptography;

/// <summary>
/// Gives each person a second, negative number that can be reversed only with the key (FF1, NIST SP 800-38G).
/// An alias fits the column and the index of the real number, so a query finds it just as fast.
/// </summary>
internal sealed class PersonAliases(byte[] key)
{
    // 215 to the power of 4 is the most that fits into an int
    private const int Radix = 215;
    private const int Digits = 4;
    private const int AliasCount = Radix * Radix * Radix * Radix;

    private readonly ConcurrentDictionary<int, int> aliases = [];
    private readonly ConcurrentDictionary<int, int> people = [];

    /// <summary>A number that no person can have stays as it is.</summary>
    public PersonId Get(PersonId person) =>
        person.Value is >= 0 and < AliasCount
            ? new(~aliases.GetOrAdd(person.Value, number => Permute(number, forwards: true)))
            : person;

    /// <summary>A number that is no alias stays as it is.</summary>
    public PersonId PersonBehind(PersonId stored) =>
        ~stored.Value is >= 0 and < AliasCount
            ? new(people.GetOrAdd(~stored.Value, number => Permute(number, forwards: false)))
            : stored;

    private int Permute(int number, bool forwards)
    {
        var digits = new byte[Digits];
        for (var place = Digits - 1; place >= 0; place--, number /= Radix)
            digits[place] = (byte)(number % Radix);
        var engine = new FpeFf1Engine();
        engine.Init(forwards, new FpeParameters(new KeyParameter(key), Radix, tweak: []));
        var permuted = new byte[Digits];
        engine.ProcessBlock(digits, 0, Digits, permuted, 0);
        return permuted.Aggregate(0, (sum, digit) => sum * Radix + digit);
    }
}
