using Procedures.Api.Storage.Database;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>Register data about the organisations below a unit, read once: their last congress, their profile and their members.</summary>
public sealed class OrganisationSnapshot
{
    private static readonly Statement ReadRecords = new(
        """
        select organisation, data from records where organisation is not null and kind in ('congress', 'profile') and valid_from <= $1:day and (valid_to is null or valid_to >= $1) and state is null
        and unit_path >= $2:text and unit_path < $3:text and id not in (select replaces from records where replaces is not null and organisation is not null) order by id
        """
    );
    private static readonly UnitStatement ReadMembers = new("unit_path", isWithin =>
        $"select cell, state, count(*) from persons where (state || '') in ('official', 'probationary') and {isWithin} group by cell, state"
    );

    private readonly Dictionary<(OrganisationId, string), Value> recordValues = [];
    private readonly Dictionary<OrganisationId, (int Officials, int Members)> counts = [];

    /// <param name="path">the unit's path, such as "/1/12/"</param>
    public static async Task<OrganisationSnapshot> ReadAsync(
        IDatabase database,
        DateOnly on,
        CancellationToken cancel,
        string path = OrganisationDirectory.Everywhere
    )
    {
        var snapshot = await FromRecordsAsync(database, on, cancel, path);
        await database.ReadAsync(cancel, new Query(ReadMembers.With(path), snapshot.AddCount));
        return snapshot;
    }

    /// <summary>As <see cref="ReadAsync"/>, but no member is counted.</summary>
    internal static async Task<OrganisationSnapshot> FromRecordsAsync(
        IDatabase database,
        DateOnly on,
        CancellationToken cancel,
        string path = OrganisationDirectory.Everywhere
    )
    {
        var snapshot = new OrganisationSnapshot();
        await database.ReadAsync(
            cancel,
            new Query(ReadRecords.With(on, path, UnitPaths.EndOf(path)), snapshot.AddRecord)
        );
        return snapshot;
    }

    /// <summary>A later record overwrites the values of an earlier one.</summary>
    private void AddRecord(Row row)
    {
        foreach (var property in JsonElement.Parse(row.Text(1)).EnumerateObject())
            recordValues[(row.Organisation(0), property.Name)] = Value.From(property.Value);
    }

    private void AddCount(Row row)
    {
        var (officials, members) = counts.GetValueOrDefault(row.Organisation(0));
        var count = (int)row.Long(2);
        counts[row.Organisation(0)] = (officials + (row.Text(1) == MemberStates.Official ? count : 0), members + count);
    }

    public Value RecordedValue(OrganisationId organisation, string name) =>
        recordValues.GetValueOrDefault((organisation, name), Value.Empty);

    public int CountOf(OrganisationId organisation, bool fullMembersOnly) =>
        fullMembersOnly
            ? counts.GetValueOrDefault(organisation).Officials
            : counts.GetValueOrDefault(organisation).Members;
}
