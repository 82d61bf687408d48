using System.Globalization;
using System.Text.Json;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Campaigns;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Campaigns;

/// <summary>What the register has changed since a launch: filled into the form of whoever adjusts the scope, never done by itself.</summary>
public sealed class ScopeProposals
{
    private const int Most = 20;

    // whose case has ended without being done is not meant any more either; why, somebody has to say
    private static readonly Statement ReadGone = new(
        $"""
        select s.organisation, o.dissolved, o.successor from sub_cases s join organisations o on o.id = s.organisation
        where s.parent = $1 and s.step = $2 and s.person is null and ((s.state in ('planned', 'open') and o.dissolved < $3) or s.state = 'ended') order by s."row" limit {Most}
        """, Case, Str, Day);
    private static readonly Statement ReadRows = new("select \"row\" from sub_cases where parent = $1 and step = $2", Case, Str);

    private readonly IStore store;
    private readonly CampaignStore campaigns;
    private readonly ScopeFinder scopes;
    private readonly ReferenceDataCache registers;
    private readonly CaseClock clock;

    internal ScopeProposals(IStore store, CampaignStore campaigns, ScopeFinder scopes, ReferenceDataCache registers, CaseClock clock) =>
        (this.store, this.campaigns, this.scopes, this.registers, this.clock) = (store, campaigns, scopes, registers, clock);

    /// <summary>Rows of the adjusting form; null when nothing has changed. Asked for who may adjust.</summary>
    public async Task<JsonElement?> OfAsync(CaseId @case, string step, CancellationToken cancel = default)
    {
        if ((await campaigns.OfAsync(@case, cancel)).FirstOrDefault(one => one.Step == step) is not { } campaign) return null;
        var (today, rows) = (clock.Today, new List<Dictionary<string, object>>());
        await store.ReadAsync(cancel, new Query(ReadGone.With(campaign.Id, campaign.Step, today), row =>
            rows.Add(Row(row.Organisation(0), "remove", row.IsNull(1) ? null : row.IsNull(2) ? "dissolved" : "merged", row.DayOrNull(1)?.AddDays(1) ?? today))));
        foreach (var founded in await FoundedAsync(campaign, today, cancel)) rows.Add(Row(founded, "add", "founded", registers.Current.Directory.Get(founded).Founded));
        return rows.Count == 0 ? null : JsonSerializer.SerializeToElement(rows.Take(Most));
    }

    /// <summary>Organisations that came about after the launch and would have been meant.</summary>
    private async Task<List<OrganisationId>> FoundedAsync(StoredCampaign campaign, DateOnly today, CancellationToken cancel)
    {
        var (register, founded) = (registers.Current, new List<OrganisationId>());
        if (register.Definitions.Find(campaign.Version)?.Nodes.GetValueOrDefault(campaign.Step)?.Campaign is not { } drawn || !drawn.Opens.Any(opens => opens.For is OrganisationsIn)
            || !register.Directory.All.Any(one => one.Founded > campaign.Launch.On && one.Founded <= today)) return founded;
        var known = new HashSet<long>();
        await store.ReadAsync(cancel, new Query(ReadRows.With(campaign.Id, campaign.Step), row => known.Add(row.Long(0))));
        await foreach (var one in scopes.FindAsync(drawn with { Opens = [.. drawn.Opens.Where(opens => opens.For is OrganisationsIn)] }, campaign.Launch with { On = today }, campaign.Organisation, register, cancel))
            if (one.Excluded is null && register.Directory.Get(one.Organisation).Founded > campaign.Launch.On && !known.Contains(one.Key.Row)) founded.Add(one.Organisation);
        return founded;
    }

    private static Dictionary<string, object> Row(OrganisationId organisation, string change, string? ground, DateOnly on)
    {
        var row = new Dictionary<string, object> { ["organisation"] = organisation.Value, ["change"] = change, ["on"] = on.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) };
        if (ground is not null) row["ground"] = ground;
        return row;
    }
}
