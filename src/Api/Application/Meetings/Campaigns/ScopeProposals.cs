using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Proposes changes of the scope from what has changed in the register since the launch. They prefill the form that adjusts the scope, and
/// are never applied automatically.
/// </summary>
[Singleton]
public sealed class ScopeProposals(
    SubCaseStore subCases,
    CampaignStore campaigns,
    ScopeFinder scopes,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private const int MaxRows = SubCaseStore.MaxDissolvedOrEnded;

    /// <summary>Returns the rows for the adjusting form; null if nothing has changed. Call it only for a user who may adjust the scope.</summary>
    public async Task<JsonElement?> ProposeAsync(CaseId @case, string step, CancellationToken cancel = default)
    {
        if (
            (await campaigns.ListForCaseAsync(@case, cancel)).FirstOrDefault(stored => stored.Step == step)
            is not { } campaign
        )
            return null;
        var today = clock.Today;
        var rows = new List<Dictionary<string, object>>();
        foreach (var gone in await subCases.DissolvedOrEndedAsync(campaign, today, cancel))
        {
            var ground = gone.HasSuccessor ? "merged" : "dissolved";
            rows.Add(
                Row(
                    gone.Organisation,
                    "remove",
                    gone.Dissolved is null ? null : ground,
                    gone.Dissolved?.AddDays(1) ?? today
                )
            );
        }
        foreach (var founded in await FoundedAsync(campaign, today, cancel))
            rows.Add(Row(founded, "add", "founded", referenceData.Current.Directory.Get(founded).Founded));
        return rows.Count == 0 ? null : JsonSerializer.SerializeToElement(rows.Take(MaxRows));
    }

    /// <summary>Returns the organisations that were founded after the launch and match the scope.</summary>
    private async Task<List<OrganisationId>> FoundedAsync(
        StoredCampaign campaign,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var current = referenceData.Current;
        var founded = new List<OrganisationId>();
        if (
            campaign.DefinitionIn(current) is not { } definition
            || !definition.Opens.Any(opens => opens.For is OrganisationsIn)
            || !current.Directory.All.Any(organisation =>
                organisation.Founded > campaign.Launch.On && organisation.Founded <= today
            )
        )
            return founded;
        // a subject's key holds the index of its entry in Opens, which the search below counts anew
        var organisationEntries = definition.Opens.Index().Where(entry => entry.Item.For is OrganisationsIn).ToArray();
        var scopeRows = await subCases.RowsAsync(campaign, cancel);
        await foreach (
            var subject in scopes.FindAsync(
                definition with
                {
                    Opens = [.. organisationEntries.Select(entry => entry.Item)],
                },
                campaign.Launch with
                {
                    On = today,
                },
                campaign.Organisation,
                current,
                cancel
            )
        )
            if (
                subject.Excluded is null
                && current.Directory.Get(subject.Organisation).Founded > campaign.Launch.On
                && !scopeRows.Contains(new ScopeKey(organisationEntries[subject.Key.Opens].Index, subject.Key.Id).Row)
            )
                founded.Add(subject.Organisation);
        return founded;
    }

    private static Dictionary<string, object> Row(
        OrganisationId organisation,
        string change,
        string? ground,
        DateOnly on
    )
    {
        var row = new Dictionary<string, object>
        {
            ["organisation"] = organisation.Value,
            ["change"] = change,
            ["on"] = on.ToIso(),
        };
        if (ground is not null)
            row["ground"] = ground;
        return row;
    }
}
