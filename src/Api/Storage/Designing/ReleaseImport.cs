using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Papers;

namespace Procedures.Api.Storage.Designing;

/// <summary>Stores the workflows that come with the program: all new ones in one commit, or none.</summary>
[Singleton]
internal sealed class ReleaseImport(
    IDatabase database,
    ReleasePlanner planner,
    DefinitionVersionStore versions,
    ReferenceDataCache referenceData
)
{
    private const string NextRevision = "(select coalesce(max(revision), 0) + 1 from definitions where procedure = $2)";

    private static readonly Statement Insert = new(
        $"""
        insert into definitions (version_id, procedure, version, published, name, json, created_at, revision, saved_at, author_name, published_at, origin)
        select $1:text, $2:text, $3:int, $4:flag, $5:text, $6:text, $7:long, {NextRevision}, $7, '', $7, $1
        """
    );

    // the revision skips the one that the shipped version takes next
    private static readonly Statement Renumber = new(
        $"update definitions set version = $3:int, json = $4:text, revision = {NextRevision} + 1 where version_id = $1:text and procedure = $2:text"
    );
    private static readonly Statement SetOrigin = new(
        "update definitions set origin = $2:text where version_id = $1:text"
    );

    /// <summary>Hosts that start together take turns, and the second finds nothing left to do.</summary>
    public Task RunAsync(CancellationToken cancel) =>
        database.WithLockAsync("shipped workflows", () => ImportAsync(cancel));

    private async Task<bool> ImportAsync(CancellationToken cancel)
    {
        var plans = await planner.PlanAsync(isMigrated: true, cancel);
        await referenceData.RefreshAsync(cancel);
        if (plans.Count == 0)
            return false;
        ThrowIfInvalid([.. plans.Select(plan => plan.File).OfType<ShippedWorkflow>()]);
        var calls = new List<Call>();
        foreach (var plan in plans)
            calls.AddRange(await BuildCallsAsync(plan, cancel));
        await database.WriteAsync([.. calls, ReferenceDataCache.BuildInvalidateCall()], cancel);

        // these need not be parsed again
        var asShipped = plans.Where(plan => plan.ComesIntoForce && NumberOf(plan) == plan.File!.Definition.Version);
        await referenceData.ReloadAsync(
            referenceData.Current.Definitions.With(asShipped.Select(plan => plan.File!.Definition)),
            cancel
        );
        return true;
    }

    private void ThrowIfInvalid(ShippedWorkflow[] files)
    {
        if (files.Length == 0)
            return;
        var current = referenceData.Current;
        // one workflow may open cases of another, so each is checked as if all were in force
        var definitions = current.Definitions.With(files.Select(file => file.Definition));
        var facts = ReferenceDataCache.CheckFacts(current with { Definitions = definitions }, today: null);
        // An office's rewording must not stop the start, so the shipped text of each template is checked in its place.
        var templates = facts.Templates!.ToDictionary();
        foreach (var reworded in current.Overrides.Keys(TemplateKind.Kind))
            if (current.Shipped.Templates.TryGetValue(reworded, out var shipped))
                templates[reworded] = PaperTemplate.Read(shipped);
        facts = facts with { Templates = templates };
        foreach (var file in files)
        {
            if (DefinitionChecks.Errors(file.Document, facts) is { IsEmpty: false } errors)
                throw new ConfigurationFaultException($"{file.Path}: {new DefinitionRefusedException(errors).Message}");
        }
    }

    private async Task<List<Call>> BuildCallsAsync(ProcedurePlan plan, CancellationToken cancel)
    {
        var (lineage, file, comesIntoForce) = plan;
        var now = versions.Now;
        List<Call> calls = [.. plan.Traced.Select(version => SetOrigin.With(version.Id, version.Origin))];
        foreach (var earlier in plan.Unlisted)
            calls.Add(ShippedVersionStore.BuildInsertCall(earlier, (await versions.JsonAsync(earlier.Id, cancel))!));

        // renumber the draft, because editors treat the version with the highest number as the draft
        var highest = comesIntoForce ? NumberOf(plan) : HighestPublished(lineage);
        if (lineage.Draft is { } draft && draft.Version <= highest)
        {
            var number = Math.Max(highest, lineage.Versions[0].Version) + 1;
            var json = WithNumber((await versions.JsonAsync(draft.Id, cancel))!, number);
            calls.Add(Renumber.With(draft.Id, draft.Procedure, number, json));
        }
        if (file is null)
            return calls;

        var arrived = file.Definition;
        calls.Add(
            ShippedVersionStore.BuildInsertCall(new(arrived.VersionId, arrived.Id, arrived.Version, now), file.Json)
        );
        if (!comesIntoForce)
            return calls;
        var isRetired = lineage is { InForce: null, LastUsed: not null };
        var stored = highest == arrived.Version ? file.Json : WithNumber(file.Json, highest);
        return
        [
            .. calls,
            Insert.With(arrived.VersionId, arrived.Id, highest, !isRetired, arrived.Name.Vi, stored, now),
            DefinitionStore.Supersede.With(arrived.VersionId, arrived.Id, false),
            .. SwitchStore.BuildFirstPublicationCalls(arrived),
        ];
    }

    /// <summary>A shipped version keeps its own number, unless the office has used it.</summary>
    private static int NumberOf(ProcedurePlan plan) =>
        Math.Max(plan.File!.Definition.Version, HighestPublished(plan.Lineage) + 1);

    private static int HighestPublished(Lineage lineage) =>
        lineage.Versions.FirstOrDefault(version => version != lineage.Draft)?.Version ?? 0;

    private static string WithNumber(string json, int number)
    {
        var document = WorkflowDocument.Parse(json);
        document.Json["version"] = number;
        return document.Write();
    }
}
