using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Papers;

namespace Procedures.Api.Application.Designing.Bundles;

/// <summary>Collects what a workflow needs in another installation. Shipped content is there already.</summary>
[Singleton]
public sealed class BundleExport(ReferenceDataCache referenceData, ScenarioStore scenarios, CaseClock clock)
{
    public async Task<ProcedureBundle> BuildAsync(WorkflowDocument document, CancellationToken cancel)
    {
        var stored = await referenceData.RefreshAsync(cancel);
        var current = new PendingOverrides(document.ToDefinition(), stored, clock.Today).Applied;
        var workflow = new WorkflowGraph(document, ReferenceDataCache.CheckFacts(current, null));
        var entries = NeededBy(workflow, current.ContextOn(clock.Today)).SelectMany(item => item.Standing);
        var office = current.Directory.NameOf(current.Directory.Root);
        var saved = (await scenarios.ListAsync(workflow.Definition.Id, cancel)).Where(file => !file.IsShipped);
        return new(
            ProcedureBundle.Format,
            JsonElement.Parse(OverrideFile.Write(OverrideSet.Empty.With(entries), office, clock.Today)),
            saved.ToDictionary(file => file.Name, file => JsonElement.Parse(file.Json))
        );
    }

    private static List<OverridableItem> NeededBy(WorkflowGraph workflow, OverrideContext context)
    {
        var overridden = OverrideKinds
            .All.SelectMany(context.All)
            .Where(item => item.FindActiveOverride(context.Today) is not null)
            .ToArray();
        var templates = TemplateTexts.On(context.Shipped, context.Layer, context.Today);
        var needed = overridden.Where(IsUsed).ToList();
        for (var next = 0; next < needed.Count; next++)
            needed.AddRange([.. overridden.Except(needed).Where(other => RefersTo(needed[next], other))]);
        return needed;

        bool IsUsed(OverridableItem item) =>
            item.Kind is TemplateKind
                ? TemplateKind.UsesOf(item.Key, templates, [workflow.Definition]).Any()
                : item.Kind.FindUsages(workflow, item.Key).Any();
    }

    /// <summary>
    /// Whether one item refers to the other. A template refers to its shared parts. Other content refers to posts and bodies by id.
    /// </summary>
    private static bool RefersTo(OverridableItem item, OverridableItem other) =>
        item
            .Standing.Select(entry => entry.Content)
            .OfType<JsonElement>()
            .Any(content =>
                other.Kind switch
                {
                    TemplateKind => PaperTemplate
                        .Read(TemplateKind.TextOf(content))
                        .Parts.Any(part => part.Name == other.Key),
                    { Id: "post" or "body" } => content
                        .GetRawText()
                        .Contains($"\"{other.Key}\"", StringComparison.Ordinal),
                    _ => false,
                }
            );
}
