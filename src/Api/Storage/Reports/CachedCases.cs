using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reports;

/// <summary>The reported cases of one procedure that a host holds in memory, for the organisations asked for so far.</summary>
internal sealed class CachedCases(string procedure, IDatabase database) : IDisposable
{
    private const string Select = "select case_id, organisation, content from report_cases where procedure = $1:text";

    private static readonly Statement ReadChanged = new($"{Select} and serial > $2:long") { IsLong = true };
    private static readonly ManyStatement ReadOfOrganisations = new($"{Select} and organisation in ($keys:int)");

    private readonly SemaphoreSlim cacheLock = new(1);

    /// <summary>An array is replaced and never changed, because reports may be reading it.</summary>
    private readonly Dictionary<OrganisationId, ReportedCase[]> byOrganisation = [];
    private readonly Dictionary<CaseId, OrganisationId> organisationByCase = [];
    private long knownSerial;

    /// <param name="Case">null if it no longer counts</param>
    private sealed record StoredCase(CaseId Id, OrganisationId Organisation, ReportedCase? Case);

    /// <param name="serial">the result holds all rows up to this one</param>
    public async Task<List<ReportedCase[]>> ReadAsync(
        IReadOnlyCollection<OrganisationId> organisations,
        long serial,
        CancellationToken cancel
    )
    {
        await cacheLock.WaitAsync(cancel);
        try
        {
            if (serial > knownSerial && byOrganisation.Count > 0)
                Apply(await database.ListAsync(ReadChanged.With(procedure, knownSerial), Read, cancel));
            knownSerial = Math.Max(knownSerial, serial);
            await LoadAsync([.. organisations.Where(id => !byOrganisation.ContainsKey(id))], cancel);
            return [.. organisations.Select(id => byOrganisation[id]).Where(cases => cases.Length > 0)];
        }
        finally
        {
            cacheLock.Release();
        }
    }

    public void Dispose() => cacheLock.Dispose();

    private async Task LoadAsync(OrganisationId[] organisations, CancellationToken cancel)
    {
        foreach (var block in organisations.Chunk(ManyStatement.MaxKeys))
        {
            var stored = new List<StoredCase>();
            await database.ReadAllAsync(
                ReadOfOrganisations.BuildQueries(block, row => stored.Add(Read(row)), procedure),
                cancel
            );
            foreach (var id in block)
                byOrganisation[id] = [];
            Apply(stored);
        }
    }

    private void Apply(List<StoredCase> changes)
    {
        // a case may have moved to another organisation, so it leaves its former place first
        var known = changes.Select(change => change.Id).Where(organisationByCase.ContainsKey).ToHashSet();
        foreach (var place in known.Select(id => organisationByCase[id]).Distinct())
            byOrganisation[place] = [.. byOrganisation[place].Where(@case => !known.Contains(@case.Id))];
        foreach (var id in known)
            organisationByCase.Remove(id);

        var arriving = changes.Where(change =>
            change.Case is not null && byOrganisation.ContainsKey(change.Organisation)
        );
        foreach (var group in arriving.GroupBy(change => change.Organisation, change => change.Case!))
        {
            byOrganisation[group.Key] = [.. byOrganisation[group.Key], .. group];
            foreach (var @case in group)
                organisationByCase[@case.Id] = group.Key;
        }
    }

    private static StoredCase Read(Row row)
    {
        var id = row.Case(0);
        var organisation = row.Organisation(1);
        var content = row.DecryptedBytesOrNull(2);
        return new(id, organisation, content is null ? null : ReportedCaseFormat.Read(id, organisation, content));
    }
}
