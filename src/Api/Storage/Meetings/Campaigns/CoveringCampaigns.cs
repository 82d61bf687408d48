using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>A campaign that already covers a unit, so the unit does not need to launch another.</summary>
/// <param name="Refusal">the refusal that explains this to the unit</param>
public sealed record CoveringCampaign(CaseId Id, Refusal Refusal);

/// <summary>
/// Finds the campaign of the same procedure, launched at or above a unit, that counts somebody in it. A campaign with a
/// period covers the unit for that period. A campaign without one covers it until the campaign ends.
/// </summary>
[Singleton]
public sealed class CoveringCampaigns(IDatabase database)
{
    // a campaign that still stores its scope may not have reached the unit yet
    private static readonly Statement Read = new(
        $"""
        select p.case_id, p.name, p.organisation, p.launched_at from {CaseRows.ForAnybody} c join campaigns p on p.case_id = c.id
        where c.procedure = $1:text and $2:text like c.unit_path || '%' and p.{ByClass.Unrestricted} and p.state <> 'withdrawn'
        and (c.period = $4:text or (c.period is null and p.state <> 'ended'))
        and (p.state = 'preparing' or exists (select 1 from sub_cases s where s.parent = p.case_id and s.unit_path >= $2 and s.unit_path < $3:text and s.state <> 'removed'))
        order by c.unit_path, p.launched_at limit 1
        """
    );

    public Task<CoveringCampaign?> FindAsync(
        Definition definition,
        OrganisationId unit,
        Period? period,
        OrganisationDirectory directory,
        DateOnly today
    ) => FindAsync(database.Reader(default), definition, unit, period, directory, today);

    /// <param name="definition">the launching procedure. Nothing is read unless its campaign adopts cases</param>
    internal static async Task<CoveringCampaign?> FindAsync(
        Func<Query[], Task> read,
        Definition definition,
        OrganisationId unit,
        Period? period,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        if (!definition.AdoptsCases)
            return null;
        var path = directory.PathAt(unit, today);
        return await read.OneAsync<CoveringCampaign?>(
            Read.With(definition.Id, path, UnitPaths.EndOf(path), period?.Id),
            row =>
                new(
                    row.Case(0),
                    CampaignRefusals.Covered(row.Text(1), directory.NameOf(row.Organisation(2)), row.Instant(3).Day)
                )
        );
    }
}
