using System.Data.Common;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Publishing;

namespace Procedures.Api.Storage.Designing;

/// <summary>What the first start of this program will do in one office. All lists hold ids.</summary>
/// <param name="Waiting">the procedures that the office has changed, each with the number of choices that its merge needs</param>
/// <param name="Drafts">the procedures that come into force although the office has a draft of them</param>
/// <param name="Replaced">the procedures in which an earlier upgrade replaced the office's version</param>
/// <param name="Corrected">the procedures with a correction of the law, each with its number of unrestricted open cases</param>
/// <param name="Overrides">the office's overrides whose default changes</param>
public sealed record UpgradeForecast(
    string[] InForce,
    (string Procedure, int Conflicts)[] Waiting,
    string[] Drafts,
    string[] Replaced,
    (string Procedure, int Cases)[] Corrected,
    string[] Overrides
);

/// <summary>Reads an office's database as an earlier program left it. It neither migrates nor writes.</summary>
[Singleton]
public sealed class UpgradeForecasts(
    IDatabase database,
    ReleasePlanner planner,
    ShippedVersionStore shippedVersions,
    ShippedFiles files
)
{
    private static readonly Statement CountOpen = new(
        $"select count(*) from {CaseRows.ForAnybody} c where procedure = $1:text and status in ('running', 'suspended')"
    );

    public async Task<UpgradeForecast> MakeAsync(DateOnly today, CancellationToken cancel = default)
    {
        var plans = await planner.PlanAsync(await IsMigratedAsync(cancel), cancel);
        var inForce = plans.Where(plan => plan.ComesIntoForce).Select(plan => plan.Lineage).ToArray();
        var waiting = new List<(string, int)>();
        var replaced = new List<string>();
        var corrected = new List<(string, int)>();
        foreach (var (lineage, file, comesIntoForce) in plans)
        {
            if (
                lineage.LastUsed is { IsShipped: true }
                && lineage.LastOwn is { } officeVersion
                && await planner.HasOwnChangesAsync(officeVersion, cancel)
            )
                replaced.Add(lineage.Procedure);
            if (file is null || lineage.LastUsed is not { } current)
                continue;
            if (!comesIntoForce && !current.IsShipped)
                waiting.Add(
                    (lineage.Procedure, await CountConflictsAsync(lineage.Draft ?? current, file, today, cancel))
                );
            var originVersion = lineage.OriginOf(current)?.Version ?? 0;
            if (files.Notes[lineage.Procedure].Any(note => note.Clause is not null && note.Version > originVersion))
                corrected.Add(
                    (
                        lineage.Procedure,
                        (int)await database.SingleAsync(CountOpen.With(lineage.Procedure), row => row.Long(0), cancel)
                    )
                );
        }
        return new(
            [.. inForce.Select(lineage => lineage.Procedure)],
            [.. waiting],
            [.. inForce.Where(lineage => lineage.Draft is not null).Select(lineage => lineage.Procedure)],
            [.. replaced],
            [.. corrected],
            await FindAffectedOverridesAsync(today, cancel)
        );
    }

    private async Task<bool> IsMigratedAsync(CancellationToken cancel)
    {
        try
        {
            await shippedVersions.AllAsync(cancel);
            return true;
        }
        catch (DbException)
        {
            return false;
        }
    }

    private async Task<int> CountConflictsAsync(
        DefinitionVersion officeVersion,
        ShippedWorkflow file,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var origin = officeVersion.Origin is null ? null : await planner.ReadAsync(officeVersion.Origin, cancel);
        var context = new ChangeContext(files.Shipped.Rules, today, files.Province, Roles.Shipped);
        return new WorkflowMerge(origin, await planner.ReadAsync(officeVersion.Id, cancel), file.Document, context)
            .Conflicts
            .Length;
    }

    private async Task<string[]> FindAffectedOverridesAsync(DateOnly today, CancellationToken cancel)
    {
        var entries = new List<OverrideEntry>();
        await database.ReadAsync(cancel, OverrideStore.BuildEntriesAfterQuery(0, entries.Add));
        var overrides = OverrideSet.Empty.With(entries);
        var items = OverrideKinds.All.SelectMany(kind => OverridableItem.All(kind, files.Shipped, overrides));
        return
        [
            .. items
                .Where(item => item.HasShippedChangedSinceOverride(today))
                .Select(item => $"{item.Kind.Id}/{item.Key}"),
        ];
    }
}
