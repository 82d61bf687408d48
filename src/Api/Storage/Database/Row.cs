using System.Data.Common;
using Microsoft.Data.Sqlite;
using Procedures.Api.Storage.Database.Cryptography;

namespace Procedures.Api.Storage.Database;

/// <summary>A row that is being read; the same on both databases.</summary>
/// <param name="cipher">null where values are only copied</param>
internal readonly struct Row(DbDataReader reader, DataCipher? cipher = null)
{
    public int LastColumn => reader.FieldCount - 1;

    public CaseId Case(int column) =>
        reader.GetValue(column) switch
        {
            Guid id => new(id),
            var bytes => new(new Guid((byte[])bytes, bigEndian: true)),
        };

    public CaseId? CaseOrNull(int column) => reader.IsDBNull(column) ? null : Case(column);

    public bool IsNull(int column) => reader.IsDBNull(column);

    public int Int(int column) => reader.GetInt32(column);

    public int? IntOrNull(int column) => reader.IsDBNull(column) ? null : reader.GetInt32(column);

    public long Long(int column) => reader.GetInt64(column);

    public long? LongOrNull(int column) => reader.IsDBNull(column) ? null : Long(column);

    public string Text(int column) => reader.GetString(column);

    public string? TextOrNull(int column) => reader.IsDBNull(column) ? null : reader.GetString(column);

    public T Enum<T>(int column)
        where T : struct, Enum => EnumIds.Parse<T>(Text(column));

    public T? EnumOrNull<T>(int column)
        where T : struct, Enum => reader.IsDBNull(column) ? null : Enum<T>(column);

    public byte[]? BytesOrNull(int column) => reader.IsDBNull(column) ? null : Bytes(column);

    public byte[] Bytes(int column) => reader.GetFieldValue<byte[]>(column);

    /// <summary>The plain value of an <c>EncryptedColumn</c>.</summary>
    public byte[] DecryptedBytes(int column) => Cipher.Decrypt(Bytes(column));

    public byte[]? DecryptedBytesOrNull(int column) => reader.IsDBNull(column) ? null : DecryptedBytes(column);

    public string DecryptedText(int column) => Cipher.Decrypt(Text(column));

    public string? DecryptedTextOrNull(int column) => Cipher.Decrypt(TextOrNull(column));

    /// <summary>The data of a record.</summary>
    public JsonElement DecryptedJson(int column) => JsonElement.Parse(Cipher.DecryptJson(Text(column)));

    /// <summary>The person in a column that may hold an alias.</summary>
    public PersonId RevealedPerson(int column) => Cipher.PersonBehind(Person(column));

    public PersonId? RevealedPersonOrNull(int column) => Cipher.PersonBehind(PersonOrNull(column));

    public bool Flag(int column) => reader.GetBoolean(column);

    public DateOnly Day(int column) =>
        reader is SqliteDataReader ? DayOf(reader.GetString(column)) : reader.GetFieldValue<DateOnly>(column);

    public DateOnly? DayOrNull(int column) => reader.IsDBNull(column) ? null : Day(column);

    public Instant Instant(int column) => new(reader.GetInt64(column));

    public Instant? InstantOrNull(int column) => reader.IsDBNull(column) ? null : Instant(column);

    public PersonId Person(int column) => new(reader.GetInt32(column));

    public PersonId? PersonOrNull(int column) => reader.IsDBNull(column) ? null : Person(column);

    public OrganisationId Organisation(int column) => new(reader.GetInt32(column));

    public OrganisationId? OrganisationOrNull(int column) => reader.IsDBNull(column) ? null : Organisation(column);

    /// <summary>Reads a value in the form that a statement accepts as a parameter.</summary>
    public object Value(int column, Column type) =>
        type switch
        {
            Column.Case => Case(column),
            Column.Int => Int(column),
            Column.Long => Long(column),
            Column.Str => Text(column),
            Column.Day => Day(column),
            Column.Bytes => Bytes(column),
            Column.Flag => Flag(column),
        };

    /// <summary>Each database has its own cipher.</summary>
    public DataCipher Cipher => cipher ?? throw new InvalidOperationException("This row is read without a cipher.");

    /// <summary>
    /// Parses a day, which SQLite stores as text in one fixed format. A morning run reads thousands, and the provider would look up the
    /// culture for each.
    /// </summary>
    private static DateOnly DayOf(ReadOnlySpan<char> text) =>
        new(Number(text[..4]), Number(text[5..7]), Number(text[8..10]));

    private static int Number(ReadOnlySpan<char> text) =>
        int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);
}
