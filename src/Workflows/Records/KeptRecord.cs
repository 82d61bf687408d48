using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Records;

/// <summary>
/// A record of a kind that the office has defined, with the member or the organisation that it is about.
/// </summary>
public sealed record KeptRecord(RegisterRecord Record, MemberRecord? Member, OrganisationId? Organisation)
{
    /// <summary>The value that names the keeping organisation.</summary>
    public const string KeeperField = "keptBy";

    /// <summary>What a row has beside the fields of its kind.</summary>
    internal static readonly ImmutableArray<string> Columns =
    [
        "id",
        "from",
        "to",
        KeeperField,
        "member",
        "name",
        "sex",
        "birthDate",
    ];

    public Value this[string field] => Value.GetValue(Record.Data, field);

    public OrganisationId? KeptBy => this[KeeperField].Whole is { } id ? new(id) : null;

    /// <summary>Equal for all records about one member or one organisation.</summary>
    public (PersonId? Person, OrganisationId? Organisation) Subject => (Member?.Id, Organisation);

    /// <summary>The member has died, left the Party or left the province.</summary>
    public bool IsOfFormerMember => Member is { IsMember: false };

    public bool HasEnded(DateOnly on) => Record.To < on || IsOfFormerMember;

    public bool IsInForce(DateOnly on) => Record.From <= on && !HasEnded(on);

    /// <summary>
    /// Ends the record on the day before the first ending record that follows it. The end is not stored, so annulling a sanction restores
    /// the record, and no row reveals the reason.
    /// </summary>
    public static RegisterRecord EndedBy(RegisterRecord record, IEnumerable<RegisterRecord> ending)
    {
        var lastDay = ending
            .Where(other => (other.From, other.Id).CompareTo((record.From, record.Id)) > 0)
            .Min(other => (DateOnly?)other.From.AddDays(-1));
        return lastDay is null || record.To <= lastDay ? record : record with { To = lastDay };
    }

    /// <summary>Returns the latest record for each combination of subject, keeping organisation and keys.</summary>
    internal static IEnumerable<KeptRecord> LatestOfEachSeries(IEnumerable<KeptRecord> records, RecordRule kind) =>
        records
            .GroupBy(record => (record.Subject, record.KeptBy, record.Key(kind)))
            .Select(series => series.MaxBy(record => (record.Record.From, record.Record.Id))!);

    internal string Key(RecordRule kind) =>
        string.Join('|', kind.Fields.Where(field => field.Key).Select(field => this[field.Id].Print()));

    internal JsonElement ToRow()
    {
        var row = JsonObject.Create(Record.Data)!;
        row["id"] = Record.Id;
        row["from"] = Value.Of(Record.From).ToJson();
        row["to"] = Value.Of(Record.To).ToJson();
        row["member"] = Member?.Id.Value;
        row["name"] = Member?.Name;
        row["sex"] = Member?.Sex;
        row["birthDate"] = Value.Of(Member?.BirthDate).ToJson();
        return JsonSerializer.SerializeToElement(row);
    }
}
