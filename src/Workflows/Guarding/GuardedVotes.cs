using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Guarding;

/// <summary>Finds the changes of rules and workflows that alter who votes, how many votes are needed, or who is competent.</summary>
public static class GuardedVotes
{
    private const string BaseRulePrefix = "vote.base.";

    /// <summary>The properties of a step that decide how its votes are counted.</summary>
    private static readonly string[] CountingProperties = ["body", "threshold", "quorum", "minimum", "base"];

    /// <summary>Whether the members of a cell vote or elect at a step.</summary>
    public static bool IsVoteOfCell(Node? step) => step is Election or HumanStep { Voters.IsCell: true };

    /// <summary>Whether an override changes a threshold, a base or a competence. A new source or wording does not.</summary>
    /// <param name="before">the office's rules as they are</param>
    /// <param name="after">the same with the entry</param>
    public static bool AreChangedBy(OverrideEntry entry, OverrideContext before, OverrideContext after)
    {
        if (entry.Kind == CompetenceOverride.Kind)
            return CompetenceOf(entry, before) != CompetenceOf(entry, after);
        if (entry.Kind != RuleOverride.Kind)
            return false;

        var values = before.Rules.All.Concat(after.Rules.All).Where(value => value.Id == entry.Key);
        return values.Any(value =>
            before.Rules.TryAt(value.Id, value.From, out var old, value.Scope)
            && after.Rules.TryAt(value.Id, value.From, out var changed, value.Scope)
            && CountsDifferently(old, changed)
        );
    }

    /// <summary>Whether a vote of the earlier workflow is gone, or is counted in another way.</summary>
    public static bool Differ(WorkflowDocument before, WorkflowDocument after)
    {
        var votes = before
            .ToDefinition()
            .Nodes.Values.Where(step => step is Election or HumanStep { Voters: not null });
        return votes.Any(vote =>
            CountingProperties.Any(name =>
                !JsonNode.DeepEquals(StepOf(before, vote.Id)?[name], StepOf(after, vote.Id)?[name])
            )
        );
    }

    private static JsonNode? StepOf(WorkflowDocument document, string id) =>
        (document.Json["root"]?["activities"] as JsonArray)?.FirstOrDefault(step => step?["id"]?.ToString() == id);

    private static string? CompetenceOf(OverrideEntry entry, OverrideContext rules) =>
        rules.Find(OverrideKinds.Find(entry.Kind)!, entry.Key)?.PeriodToShow(entry.From).Content.GetRawText();

    private static bool CountsDifferently(RuleValue old, RuleValue changed) =>
        old.Content switch
        {
            ThresholdRule threshold => threshold != changed.Content,
            ListRule list when old.Id.StartsWith(BaseRulePrefix, StringComparison.Ordinal) => !list.Items.SequenceEqual(
                changed.Items
            ),
            _ => false,
        };
}
