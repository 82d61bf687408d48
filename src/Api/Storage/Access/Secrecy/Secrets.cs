using System.Runtime.CompilerServices;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>The restricted parts of a case. A part stays secret if any version on which the case has run made it secret.</summary>
internal sealed record Secrets
{
    /// <summary>The message for a token that is stuck at a secret step. An administrator must restart it without knowing where it is.</summary>
    public const string FaultMessage = "Một bước nội bộ của hồ sơ gặp trục trặc.";

    private readonly ImmutableDictionary<string, Text> steps;
    private readonly ImmutableDictionary<(string Step, string Outcome), (string Visible, Text Words)> outcomes;
    private readonly ImmutableHashSet<string> spans,
        papers,
        rules,
        flowNodes;
    private readonly ImmutableHashSet<string> labels;

    private Secrets(IReadOnlyList<Definition> versions)
    {
        Start = versions is [.., var latest] ? latest.First : "";
        HumanStep[] all = [.. versions.SelectMany(version => version.Nodes.Values).OfType<HumanStep>()];
        var secret = all.Where(step => step.Class.IsNeedToKnow()).ToArray();
        steps = secret
            .GroupBy(step => step.Id)
            .ToImmutableDictionary(same => same.Key, same => same.Last().NeutralName);
        outcomes = all.SelectMany(step =>
                step.Outcomes.Where(outcome => outcome.Class.IsNeedToKnow())
                    .Select(outcome => (Key: (step.Id, outcome.Id), Visible: step.PublicOutcomeFor(outcome)))
            )
            .GroupBy(entry => entry.Key)
            .ToImmutableDictionary(same => same.Key, same => (same.Last().Visible.Id, same.Last().Visible.Label));
        spans =
        [
            .. versions
                .SelectMany(version => version.Spans)
                .Where(span => steps.ContainsKey(span.StartsAt ?? ""))
                .Select(span => span.Id),
        ];
        papers =
        [
            .. versions
                .SelectMany(version => version.Dossier)
                .Where(line => line.Class.IsNeedToKnow())
                .Select(line => line.Code),
        ];
        rules =
        [
            .. secret
                .SelectMany(RulesOf)
                .Except(all.Except(secret).SelectMany(RulesOf))
                .Except(
                    versions
                        .SelectMany(version => version.Spans)
                        .SelectMany(span => new[] { span.Rule, span.Ladder, span.Extension }.OfType<string>())
                ),
        ];
        flowNodes =
        [
            .. versions
                .SelectMany(version => version.Nodes.Values)
                .Where(node => node is StartNode or EndNode or FlowDecision or FlowSwitch or FlowFork or FlowJoin)
                .Select(node => node.Id),
        ];
        labels =
        [
            .. secret
                .SelectMany(step => step.Outcomes)
                .Concat(all.SelectMany(step => step.Outcomes).Where(outcome => outcome.Class.IsNeedToKnow()))
                .Select(outcome => outcome.Label.Vi),
        ];
    }

    private static readonly ConditionalWeakTable<Definition, Secrets> ByDefinition = [];

    /// <summary>
    /// Returns null if there is nothing to hide: the workflows have no secrets, or the whole case is secret and so only people with access see it.
    /// </summary>
    public static Secrets? Find(CaseState @case, IReadOnlyList<Definition> versions)
    {
        if (@case.Class.IsNeedToKnow())
            return null;
        var secrets = versions is [var only]
            ? ByDefinition.GetValue(only, definition => new Secrets([definition]))
            : new Secrets(versions);
        return secrets.IsEmpty ? null : secrets;
    }

    private bool IsEmpty => steps.IsEmpty && outcomes.IsEmpty && papers.IsEmpty;

    /// <summary>The first node of the current workflow. Everybody may know that node.</summary>
    public string Start { get; }

    public IEnumerable<string> Papers => papers;
    public IEnumerable<string> Steps => steps.Keys;

    public bool HasStep(string? step) => step is not null && steps.ContainsKey(step);

    public bool HasPaper(string code) => papers.Contains(code);

    /// <summary>Checks whether a deadline belongs to a secret step, or to a span that a secret step began.</summary>
    public bool HasDeadline(string stepOrSpan) => steps.ContainsKey(stepOrSpan) || spans.Contains(stepOrSpan);

    /// <summary>Checks whether only secret steps use a rule value, given as "id@version".</summary>
    public bool HasRule(string ruleVersion) => rules.Contains(ruleVersion.Split('@')[0]);

    /// <summary>Checks whether a node only directs the flow. Nobody sees a case at such a node.</summary>
    public bool IsFlowNode(string node) => flowNodes.Contains(node);

    /// <summary>Returns the outcome that outsiders see in place of this one, or null if it is not secret.</summary>
    public string? VisibleOutcome(string step, string outcome) =>
        outcomes.TryGetValue((step, outcome), out var substitute) ? substitute.Visible : null;

    /// <summary>Returns the text that is shown in place of the reasons given with a secret step or outcome.</summary>
    public Text NeutralTextOf(string step, string outcome) =>
        steps.TryGetValue(step, out var neutral) ? neutral : outcomes[(step, outcome)].Words;

    public Text NameOf(string step) => steps[step];

    /// <summary>Checks whether the text is the name of an outcome. The engine uses that name as the reason when nobody wrote one.</summary>
    public bool IsSecretOutcomeLabel(string words) => labels.Contains(words);

    private static IEnumerable<string> RulesOf(HumanStep step) =>
        new[] { step.Deadline?.Rule, step.Deadline?.Ladder }
            .OfType<string>()
            .Concat(step.Reminders.Select(reminder => reminder.Rule));
}
