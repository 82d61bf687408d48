using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Runtime.CompilerServices;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>
/// Decides whether something is restricted ("need to know") to the people with access. For everybody else
/// it does not exist. Other code must not compare classes itself, so that a stricter class can be added later.
/// </summary>
public static class NeedToKnow
{
    /// <summary>The lowest restricted class. Tables store classes as numbers, and queries compare them with this value.</summary>
    public const Confidentiality LowestRestrictedClass = Confidentiality.C;

    private static readonly ConditionalWeakTable<Definition, Definition> OutsiderCache = [];
    private static readonly ConditionalWeakTable<Definition, ImmutableHashSet<string>> SecretStepsCache = [];
    private static readonly ConditionalWeakTable<Definition, ConcurrentDictionary<string, Definition>> DisclosingCache =
        [],
        ShowingCache = [];

    public static bool IsNeedToKnow(this Confidentiality @class) => @class >= LowestRestrictedClass;

    /// <summary>Null means no class of its own: the thing is as secret as whatever contains it.</summary>
    public static bool IsNeedToKnow(this Confidentiality? @class) => @class >= LowestRestrictedClass;

    /// <summary>Returns the restricted steps of a procedure that is not restricted itself.</summary>
    public static ImmutableHashSet<string> SecretSteps(this Definition definition) =>
        definition.Class.IsNeedToKnow()
            ? []
            : SecretStepsCache.GetValue(definition, key =>
                [.. key.HumanSteps.Where(step => step.Class.IsNeedToKnow()).Select(step => step.Id)]
            );

    /// <summary>Returns the steps that are still secret in a case. No refusal or count for an outsider may depend on them.</summary>
    public static ImmutableHashSet<string> SecretStepsIn(this Definition definition, CaseState @case) =>
        definition.WithDisclosedSteps(@case.Disclosed).SecretSteps();

    /// <summary>Returns the workflow for a case in which these steps are no longer secret.</summary>
    public static Definition WithDisclosedSteps(this Definition definition, IReadOnlyCollection<string>? steps)
    {
        if (steps is not { Count: > 0 })
            return definition;
        return DisclosingCache
            .GetOrCreateValue(definition)
            .GetOrAdd(string.Join(',', steps.Order(StringComparer.Ordinal)), _ =>
                definition with
                {
                    Nodes = definition.Nodes.ToFrozenDictionary(
                        node => node.Key,
                        node =>
                            node.Value is HumanStep step && steps.Contains(step.Id)
                                ? step with
                                {
                                    Class = null,
                                    Neutral = null,
                                }
                                : node.Value
                    ),
                }
            );
    }

    /// <summary>
    /// Returns the workflow for somebody who may know only these steps of a case. The case becomes internal, and all other steps become
    /// secret.
    /// </summary>
    public static Definition WithOnlyVisibleSteps(this Definition definition, IReadOnlyCollection<string> steps) =>
        ShowingCache
            .GetOrCreateValue(definition)
            .GetOrAdd(string.Join(',', steps.Order(StringComparer.Ordinal)), _ =>
                definition with
                {
                    Class = Confidentiality.B,
                    Passing = null,
                    Circle = null,
                    Nodes = definition.Nodes.ToFrozenDictionary(
                        node => node.Key,
                        node =>
                            node.Value is HumanStep step
                                ? step with
                                {
                                    Class = steps.Contains(step.Id) ? null : LowestRestrictedClass,
                                }
                                : node.Value
                    ),
                    Dossier = [.. definition.Dossier.Select(line => RestrictUnlessUsed(line, definition, steps))],
                }
            );

    /// <summary>
    /// Returns the workflow as people without access see it: without restricted steps, outcomes and papers, and without the paths
    /// that lead only to them. It is only for reading. Cases run on the whole workflow.
    /// </summary>
    public static Definition ForOutsiders(this Definition definition) =>
        OutsiderCache.GetValue(definition, WithoutSecrets);

    private static Definition WithoutSecrets(Definition whole)
    {
        var secretSteps = whole.SecretSteps();
        var secretPaperCodes = whole
            .Dossier.Where(line => line.Class.IsNeedToKnow())
            .Select(line => line.Code)
            .ToHashSet();
        var outcomes = whole.HumanSteps.SelectMany(step => step.Outcomes);
        var hasSecrets =
            !secretSteps.IsEmpty || secretPaperCodes.Count > 0 || outcomes.Any(outcome => outcome.Class.IsNeedToKnow());
        if (whole.Class.IsNeedToKnow() || !hasSecrets)
            return whole;
        return WithoutSecretNodes(whole, secretSteps, secretPaperCodes) with
        {
            Dossier = [.. whole.Dossier.Where(line => !secretPaperCodes.Contains(line.Code))],
            Spans =
            [
                .. whole
                    .Spans.Where(span => !secretSteps.Contains(span.StartsAt ?? ""))
                    .Select(span =>
                        span with
                        {
                            Until = [.. span.Until.Where(IsVisible)],
                            Without = [.. span.Without.Where(IsVisible)],
                        }
                    ),
            ],
            Interrupts =
            [
                .. whole
                    .Interrupts.Where(interrupt =>
                        IsVisible(interrupt.GoTo ?? "") && (interrupt.At.IsEmpty || interrupt.At.Any(IsVisible))
                    )
                    .Select(interrupt => interrupt with { At = [.. interrupt.At.Where(IsVisible)] }),
            ],
            Papers =
            [
                .. whole
                    .Papers.Where(paper => paper.Of.IsEmpty || paper.Of.Any(IsVisible))
                    .Where(paper => !secretPaperCodes.Contains(paper.Code))
                    .Select(paper => paper with { Of = [.. paper.Of.Where(IsVisible)] }),
            ],
        };

        bool IsVisible(string step) => !secretSteps.Contains(step);
    }

    private static Definition WithoutSecretNodes(
        Definition whole,
        ImmutableHashSet<string> secretSteps,
        HashSet<string> secretPaperCodes
    )
    {
        // drop the lines of a secret outcome that is shown as an open outcome: outsiders see the lines of the open one
        var lines = whole
            .Lines.Where(line => !secretSteps.Contains(line.From) && !secretSteps.Contains(line.To))
            .Select(line =>
                (
                    Original: line,
                    Visible: whole.Nodes[line.From] is HumanStep step
                        ? line with
                        {
                            Port = step.RedactOutcome(line.Port),
                        }
                        : line
                )
            )
            .Where(line => line.Original == line.Visible || line.Visible.Port == Outcome.RedactedId)
            .ToList();
        var nodes = whole.Nodes.Where(node => !secretSteps.Contains(node.Key)).ToDictionary();
        // remove the routing nodes to which no line leads any more
        while (
            nodes.Values.FirstOrDefault(node =>
                IsRoutingNode(node)
                && node.Id != whole.First
                && whole.Map.CountIncoming(node.Id) > 0
                && lines.All(line => line.Visible.To != node.Id)
            )
                is { } orphan
        )
        {
            nodes.Remove(orphan.Id);
            lines.RemoveAll(line => line.Visible.From == orphan.Id);
        }
        foreach (var (id, node) in nodes.ToArray())
            nodes[id] = node switch
            {
                HumanStep step => WithoutSecrets(step, secretSteps, secretPaperCodes),
                FlowFork fork => fork with
                {
                    Branches =
                    [
                        .. fork.Branches.Where(branch =>
                            whole.Map.From(id, branch).IsEmpty
                            || lines.Any(line => line.Visible.From == id && line.Visible.Port == branch)
                        ),
                    ],
                },
                _ => node,
            };
        ImmutableArray<Line> visibleLines = [.. lines.Select(line => line.Visible)];
        var frozenNodes = nodes.ToFrozenDictionary();
        var map = LineMap.Create(nodes, visibleLines);
        return whole with
        {
            Nodes = frozenNodes,
            Lines = visibleLines,
            Map = map,
            Forks = new Forks(frozenNodes, map),

            Layout = whole.Layout with
            {
                Bends = lines
                    .Where(line => whole.Layout.Bends.ContainsKey(line.Original))
                    .ToFrozenDictionary(line => line.Visible, line => whole.Layout.Bends[line.Original]),
            },
        };
    }

    private static HumanStep WithoutSecrets(
        HumanStep step,
        ImmutableHashSet<string> secretSteps,
        HashSet<string> secretPaperCodes
    ) =>
        step with
        {
            Outcomes =
            [
                .. step
                    .Outcomes.Select(outcome => outcome.Class.IsNeedToKnow() ? step.PublicOutcomeFor(outcome) : outcome)
                    .DistinctBy(outcome => outcome.Id)
                    .Select(outcome =>
                        outcome with
                        {
                            ReturnsTo = [.. outcome.ReturnsTo.Where(to => !secretSteps.Contains(to))],
                            Lapse = [.. outcome.Lapse.Where(code => !secretPaperCodes.Contains(code))],
                        }
                    ),
            ],
            Dossier = [.. step.Dossier.Where(line => !secretPaperCodes.Contains(line.Code))],
        };

    private static DossierLine RestrictUnlessUsed(DossierLine line, Definition definition, IEnumerable<string> steps)
    {
        var shown = steps.Select(id => definition.Nodes.GetValueOrDefault(id)).OfType<HumanStep>();
        var codes = shown.SelectMany(step => step.Dossier.Select(used => used.Code).Append(step.Issues?.Code));
        return codes.Contains(line.Code) ? line : line with { Class = LowestRestrictedClass };
    }

    private static bool IsRoutingNode(Node node) =>
        node is EndNode or FlowDecision or FlowSwitch or FlowFork or FlowJoin;
}
