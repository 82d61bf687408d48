using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Database;

/// <summary>
/// A parameter whose stored form depends on Database:Key. The store computes it with its <see cref="DataCipher"/> when it binds the statement.
/// A statement that <see cref="Statement.PutsRow"/> is not merged with others if it has such a parameter.
/// </summary>
internal sealed class Concealed(Func<DataCipher, object?> store)
{
    /// <summary>Set for a <see cref="Text"/>, so that two calls with the same texts can be compared.</summary>
    private string? Plain { get; init; }

    public static Concealed Text(string? plain) => new(cipher => cipher.Encrypt(plain)) { Plain = plain };

    public static Concealed Alias(PersonId? person) =>
        new(cipher => person is { } known ? cipher.AliasOf(known) : null);

    public static Concealed State(string? state) => new(cipher => StateFor(cipher, state));

    /// <summary>A key in open_subjects. It differs between procedures, or an ordinary case would lead to a restricted one.</summary>
    public static Concealed SubjectKey(string procedure, byte[] key) =>
        new(cipher => cipher.EncryptRepeatably(key, procedure));

    /// <summary>A text that SQL must compare, so equal texts get equal stored values.</summary>
    public static Concealed Repeatable(string plain) => new(cipher => cipher.EncryptRepeatably(plain));

    /// <summary>The cause of a row of a member's history. "case/entry" would tell whom that case is about.</summary>
    public static object Cause(string cause) =>
        cause.Contains('/', StringComparison.Ordinal) ? Repeatable(cause) : cause;

    /// <summary>The person of a record. A sanction names only an alias.</summary>
    public static object? PersonOf(string kind, PersonId? person) =>
        kind == RecordKinds.Sanction ? Alias(person) : person;

    public static object DataOf(string kind, string json) =>
        kind == RecordKinds.Sanction ? new Concealed(cipher => cipher.EncryptJson(json)) : json;

    /// <summary>An expelled member is stored as "out", as outsiders see them. Only the encrypted record has the real state.</summary>
    public static string? StateFor(DataCipher cipher, string? state) =>
        cipher.IsOn && state == MemberStates.Expelled ? MemberStates.Out : state;

    /// <summary>Returns the stored form of a concealed value. Any other value stays as it is.</summary>
    public static object? ToStoredValue(object? value, DataCipher cipher) =>
        value is Concealed concealed ? concealed.For(cipher) : value;

    public object? For(DataCipher cipher) => store(cipher);

    public override bool Equals(object? obj) =>
        ReferenceEquals(this, obj) || (Plain is not null && obj is Concealed other && other.Plain == Plain);

    public override int GetHashCode() => Plain?.GetHashCode(StringComparison.Ordinal) ?? 0;
}
