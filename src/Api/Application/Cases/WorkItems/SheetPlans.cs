using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <summary>A sheet on which somebody will work in a campaign, with the names of its steps in their order.</summary>
public sealed record PlannedSheet(string Name, IReadOnlyList<string> Steps, bool IsCurrent);

/// <summary>Finds the order of the shared sheets in the workflows. Pure.</summary>
internal static class SheetPlans
{
    public static IEnumerable<HumanStep> StepsOnSheets(Definition definition) =>
        definition.HumanSteps.Where(step => step.Together is not null);

    /// <param name="procedures">procedures may name a sheet differently, and the first name counts</param>
    public static Text NameOf(string sheet, IEnumerable<Definition> procedures)
    {
        var steps = procedures.SelectMany(StepsOnSheets).Where(step => step.Together!.Sheet == sheet).ToArray();
        return steps.Select(step => step.Together!.Name).FirstOrDefault(name => name is not null) ?? steps[0].Label;
    }

    /// <summary>Returns the sheets that go to the same post of the viewer as this one. Empty if there is no other.</summary>
    public static PlannedSheet[] List(SheetKey sheet, Definition[] procedures, Viewer viewer, Language language)
    {
        var steps = procedures.SelectMany(SheetStepsInOrder).Where(step => !step.Class.IsNeedToKnow()).ToArray();
        var viewerPosts = steps
            .Where(step => step.Together!.Sheet == sheet.Sheet)
            .SelectMany(PostsOf)
            .Where(wanted =>
                viewer.Posts.Any(post => post.Role == wanted.Role && post.Organisation == sheet.Organisation)
            )
            .ToHashSet();
        PlannedSheet[] plan =
        [
            .. from step in steps
            where viewerPosts.Overlaps(PostsOf(step))
            group step.Label.In(language) by step.Together!.Sheet into labels
            select new PlannedSheet(
                NameOf(labels.Key, procedures).In(language),
                [.. labels.Distinct()],
                labels.Key == sheet.Sheet
            ),
        ];
        return plan.Length > 1 ? plan : [];
    }

    private static IEnumerable<HumanStep> SheetStepsInOrder(Definition definition)
    {
        var steps = StepsOnSheets(definition).ToArray();
        return steps
            .OrderBy(step => steps.Count(other => other.Id != step.Id && definition.Map.Leads(other.Id, step.Id)))
            .ThenBy(step => step.Id, StringComparer.Ordinal);
    }

    private static IEnumerable<(string? Role, string? Of)> PostsOf(HumanStep step) =>
        step.Who.Select(who => (who.Role, who.Of));
}
