using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Reminders.Timers;

/// <summary>Reads the data of the whole province at once, for the job that opens due cases in the morning.</summary>
[Singleton]
public sealed class OpeningStore(IDatabase database)
{
    private static readonly Statement ReadPeriod = new(
        $"select unit_path, subject_person from {CaseRows.ForSystem} where procedure = $1:text and period = $2:text and {CaseRows.NotDiscarded}"
    );

    private static readonly Statement ReadRecords = new(
        """
        select r.id, r.valid_from, r.valid_to, r.data, r.state, r.organisation, r.kind from records r where r.organisation is not null and (r.state is null or r.state = 'under-review')
        and not exists (select 1 from records n where n.organisation = r.organisation and n.kind = r.kind and n.replaces = r.id) order by r.valid_from, r.id
        """
    );

    private static readonly ManyStatement ReadRecordsOfKind = new(
        """
        select r.id, r.valid_from, r.valid_to, r.data, r.state, r.organisation, r.kind from records r where r.organisation in ($keys:int) and r.kind = $1:text and (r.state is null or r.state = 'under-review')
        and not exists (select 1 from records n where n.organisation = r.organisation and n.kind = r.kind and n.replaces = r.id) order by r.valid_from, r.id
        """
    );

    /// <summary>Returns the ids of the organisations or people that already have a case of the period, open or closed.</summary>
    public async Task<HashSet<int>> OpenedAsync(
        string procedure,
        string period,
        bool subjectsAreOrganisations,
        CancellationToken cancel
    )
    {
        var subjects = new HashSet<int>();
        await database.ReadAsync(cancel, new Query(ReadPeriod.With(procedure, period), row =>
            {
                var person = row.RevealedPersonOrNull(1)?.Value;
                if (!subjectsAreOrganisations && person is not null)
                    subjects.Add(person.Value);
                else if (
                    subjectsAreOrganisations
                    && person is null
                    && UnitPaths.LastOrNull(row.Text(0)) is { } organisation
                )
                    subjects.Add(organisation.Value);
            }));
        return subjects;
    }

    /// <summary>Reads the records of every organisation. Congresses, profiles, ratings and awards decide when something is due.</summary>
    public async Task<Dictionary<FactKey, object?>> RecordsAsync(
        OrganisationDirectory directory,
        CancellationToken cancel
    )
    {
        var records = new Dictionary<(string Kind, OrganisationId Organisation), List<RegisterRecord>>();
        await database.ReadAsync(cancel, new Query(ReadRecords.With(), row =>
            {
                var key = (row.Text(6), row.Organisation(5));
                if (!records.TryGetValue(key, out var rows))
                    records.Add(key, rows = []);
                rows.Add(RecordOf(row));
            }));
        return directory
            .All.SelectMany(organisation =>
                RecordKinds
                    .All.Where(kind => kind.OfOrganisations || kind.Id is RecordKinds.Rating or RecordKinds.Award)
                    .Select(kind => (kind.Id, organisation.Id))
            )
            .ToDictionary(
                key => (FactKey)new RecordsFact(key.Item1, null, key.Item2),
                key =>
                    (object?)(records.TryGetValue(key, out var rows) ? [.. rows] : ImmutableArray<RegisterRecord>.Empty)
            );
    }

    /// <summary>Reads these organisations' records of one kind, the oldest first.</summary>
    public async Task<ILookup<OrganisationId, RegisterRecord>> RecordsAsync(
        string kind,
        IEnumerable<OrganisationId> organisations,
        CancellationToken cancel
    )
    {
        var records = new List<(OrganisationId Of, RegisterRecord Record)>();
        var queries = ReadRecordsOfKind.BuildQueries(
            organisations,
            row => records.Add((row.Organisation(5), RecordOf(row))),
            kind
        );
        await database.ReadAllAsync(queries, cancel);
        return records.ToLookup(found => found.Of, found => found.Record);
    }

    private static RegisterRecord RecordOf(Row row) =>
        new(row.Long(0), row.Text(6), row.Day(1), row.DayOrNull(2), row.DecryptedJson(3), row.TextOrNull(4));
}
