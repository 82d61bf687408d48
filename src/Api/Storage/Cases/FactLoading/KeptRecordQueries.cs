using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.FactLoading;

/// <summary>Reads the records of the kinds that an office defines, with their members, in a step or outside one.</summary>
internal static class KeptRecordQueries
{
    private const string OfKind = $"""
        select r.id, r.kind, r.valid_from, r.valid_to, r.data, r.state, r.person, r.organisation from records r
        where r.kind = $1:text and (r.state is null or r.state = '{RegisterRecord.UnderReview}')
        and not exists (select 1 from records n where n.replaces = r.id)
        """;

    // The databases have no JSON operator in common. The pattern narrows the rows, and the code compares the number.
    private static readonly Statement ReadKept = new(
        $"{OfKind} and r.{RecordRow.DayIndexFilter} and r.data like $2:text"
    );
    public static readonly UnitStatement ReadWithin = new(
        "r.unit_path",
        isWithin => $"{OfKind} and r.{RecordRow.DayIndexFilter} and r.valid_from >= $2:day and {isWithin}",
        otherParameters: 2
    );
    private static readonly ManyStatement ReadOfPeople = new($"{OfKind} and r.person in ($keys:int)");
    private static readonly ManyStatement ReadOfPlaces = new($"{OfKind} and r.organisation in ($keys:int)");

    private sealed record SubjectRecord(RegisterRecord Record, PersonId? Person, OrganisationId? Organisation);

    public static async Task<ImmutableArray<KeptRecord>> ReadKeptByAsync(
        Func<Query[], Task> read,
        KeptRecordsFact fact,
        DateOnly on,
        Instant now
    )
    {
        var call = ReadKept.With(fact.Kind, $"%\"{KeptRecord.KeeperField}\":{fact.Keeper}%");
        var similar = await ReadAsync(read, call, fact.EndedBy, on, now);
        return [.. similar.Where(kept => kept.KeptBy == fact.Keeper)];
    }

    public static async Task<ImmutableArray<KeptRecord>> ReadAsync(
        Func<Query[], Task> read,
        Call call,
        string? endedBy,
        DateOnly on,
        Instant now
    )
    {
        var records = await read.ListAsync(call, ReadSubjectRecord);

        var people = records.Select(stored => stored.Person).OfType<PersonId>().Distinct().ToArray();
        var places = records.Select(stored => stored.Organisation).OfType<OrganisationId>();
        var members = await FactQueries.ReadAsync(read, [.. people.Select(person => new MemberFact(person, on))], now);
        var endingRecords = new List<SubjectRecord>();
        if (endedBy is not null && records.Count > 0)
            await read([
                .. ReadOfPeople.BuildQueries(
                    people.Select(person => Concealed.PersonOf(endedBy, person)),
                    row => endingRecords.Add(ReadSubjectRecord(row)),
                    endedBy
                ),
                .. ReadOfPlaces.BuildQueries(places, row => endingRecords.Add(ReadSubjectRecord(row)), endedBy),
            ]);

        var endingRecordsBySubject = endingRecords.ToLookup(
            stored => (stored.Person, stored.Organisation),
            stored => stored.Record
        );
        return
        [
            .. from stored in records
            let member = MemberOf(stored)
            where member is not null || stored.Organisation is not null
            let record = KeptRecord.EndedBy(stored.Record, endingRecordsBySubject[(stored.Person, stored.Organisation)])
            orderby record.From, record.Id
            select new KeptRecord(record, member, stored.Organisation),
        ];

        MemberRecord? MemberOf(SubjectRecord stored) =>
            stored.Person is { } person ? (MemberRecord?)members[new MemberFact(person, on)] : null;
    }

    private static SubjectRecord ReadSubjectRecord(Row row) =>
        new(
            new(row.Long(0), row.Text(1), row.Day(2), row.DayOrNull(3), row.DecryptedJson(4), row.TextOrNull(5)),
            row.RevealedPersonOrNull(6),
            row.OrganisationOrNull(7)
        );
}
