using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.History;

/// <summary>Reads entries of a case from their rows.</summary>
internal static class Entries
{
    public const string Columns = "number, at, person, person_name, role, organisation, event_date, payload";

    private static readonly RecentlyParsed<ImmutableArray<CaseEvent>> RecentEvents = new(capacity: 1_024, packed =>
        CaseJson.ReadEvents(Packed.Open(packed))
    );

    /// <summary>Reads a row that begins with <see cref="Columns"/>.</summary>
    public static CaseEntry Read(Row row) =>
        WithEvents(row, row.DecryptedBytesOrNull(7) is { } payload ? EventsOf(payload) : []);

    public static ImmutableArray<CaseEvent> EventsOf(byte[] payload) => RecentEvents.Get(payload);

    public static CaseEntry WithEvents(Row row, ImmutableArray<CaseEvent> events) =>
        new(
            row.Int(0),
            row.Instant(1),
            row.PersonOrNull(2),
            row.Text(3),
            row.TextOrNull(4),
            row.OrganisationOrNull(5),
            row.Day(6),
            events
        );
}

/// <summary>A member's record as JSON text.</summary>
internal static class MemberJson
{
    private static string Write(MemberRecord record) => JsonSerializer.Serialize(record, CaseJson.Options);

    /// <summary>
    /// The record is stored encrypted, because it can hold the ethnic origin, a suspension and an expulsion.
    /// </summary>
    public static Concealed ToConcealed(MemberRecord record) => Concealed.Text(Write(record));

    /// <summary>Columns: record, valid_from, valid_to, recorded_at, cause.</summary>
    public static MemberRow Read(Row row) =>
        new(Read(row.DecryptedText(0)), row.Day(1), row.DayOrNull(2), row.Instant(3), row.DecryptedText(4));

    public static MemberRecord Read(string json) => JsonSerializer.Deserialize<MemberRecord>(json, CaseJson.Options)!;
}
