using System.Data.Common;
using System.Globalization;
using Microsoft.Data.Sqlite;

namespace Procedures.Api.Storage.Database;

/// <summary>A row that is being read; the same on both databases.</summary>
internal readonly struct Row(DbDataReader reader)
{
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

    public string Text(int column) => reader.GetString(column);

    public string? TextOrNull(int column) => reader.IsDBNull(column) ? null : reader.GetString(column);

    public byte[]? BytesOrNull(int column) => reader.IsDBNull(column) ? null : Bytes(column);

    public byte[] Bytes(int column) => reader.GetFieldValue<byte[]>(column);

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

    /// <summary>SQLite keeps a day as text, always in one form: a morning reads thousands, and the provider would look for the culture of each.</summary>
    private static DateOnly DayOf(ReadOnlySpan<char> text) =>
        new(Number(text[..4]), Number(text[5..7]), Number(text[8..10]));

    private static int Number(ReadOnlySpan<char> text) =>
        int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);
}
