using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>
/// Decides whether something is known only to a circle. For everybody else such a thing does not exist. Other code must not compare classes
/// itself, so that a stricter class that is added later also stays secret.
/// </summary>
public static class NeedToKnow
{
    /// <summary>The lowest need-to-know class. Tables store classes as numbers, and queries compare them with this value.</summary>
    public const Confidentiality From = Confidentiality.C;

    private static readonly ConditionalWeakTable<Definition, Definition> ForOutsidersByDrawing = [];
    private static readonly ConditionalWeakTable<Definition, ImmutableHashSet<string>> Secret = [];
    private static readonly ConditionalWeakTable<Definition, ConcurrentDictionary<string, Definition>> Opened = [],
        Shown = [];

    public static bool IsNeedToKnow(this Confidentiality @class) => @class >= From;

    /// <summary>Null means no class of its own: the thing is as secret as whatever contains it.</summary>
    public static bool IsNeedToKnow(this Confidentiality? @class) => @class >= From;

    /// <summary>Returns the need-to-know steps of a procedure that is not need-to-know itself.</summary>
    public static ImmutableHashSet<string> SecretSteps(this Definition definition) =>
        definition.Class.IsNeedToKnow()
            ? []
            : Secret.GetValue(definition, otherDefinition =>
                [
                    .. otherDefinition
                        .Nodes.Values.OfType<HumanStep>()
                        .Where(step => step.Class.IsNeedToKnow())
                        .Select(step => step.Id),
                ]
            );

    /// <summary>Returns the steps that are still secret in a case. No refusal or count for an outsider may depend on them.</summary>
    public static ImmutableHashSet<string> SecretStepsIn(this Definition definition, CaseState @case) =>
        definition.Disclosing(@case.Disclosed).SecretSteps();

    /// <summary>Returns the drawing for a case in which these steps are no longer secret.</summary>
    public static Definition Disclosing(this Definition definition, IReadOnlyCollection<string>? steps)
    {
        if (steps is not { Count: > 0 })
            return definition;
        return Opened
            .GetOrCreateValue(definition)
            .GetOrAdd(string.Join(',', steps.Order(StringComparer.Ordinal)), _ =>
                definition with
                {
                    Nodes = System.Collections.Frozen.FrozenDictionary.ToFrozenDictionary(
                        definition.Nodes.ToDictionary(
                            node => node.Key,
                            node =>
                                node.Value is HumanStep step && steps.Contains(step.Id)
                                    ? step with
                                    {
                                        Class = null,
                                        Neutral = null,
                                    }
                                    : node.Value
                        )
                    ),
                }
            );
    }

    /// <summary>
    /// Returns the drawing for somebody who may know only these steps of a case. The case becomes internal, and all other steps become
    /// secret.
    /// </summary>
    public static Definition Showing(this Definition definition, IReadOnlyCollection<string> steps) =>
        Shown
            .GetOrCreateValue(definition)
            .GetOrAdd(string.Join(',', steps.Order(StringComparer.Ordinal)), _ =>
                definition with
                {
                    Class = Confidentiality.B,
                    Passing = null,
                    Circle = null,
                    Nodes = System.Collections.Frozen.FrozenDictionary.ToFrozenDictionary(
                        definition.Nodes.ToDictionary(
                            node => node.Key,
                            node =>
                                node.Value is HumanStep step
                                    ? step with
                                    {
                                        Class = steps.Contains(step.Id) ? null : From,
                                    }
                                    : node.Value
                        )
                    ),
                    Dossier =
                    [
                        .. definition.Dossier.Select(line =>
                            steps.Any(id =>
                                definition.Nodes.GetValueOrDefault(id) is HumanStep step
                                && (
                                    step.Issues?.Code == line.Code
                                    || step.Dossier.Any(otherLine => otherLine.Code == line.Code)
                                )
                            )
                                ? line
                                : line with
                                {
                                    Class = From,
                                }
                        ),
                    ],
                }
            );

    /// <summary>
    /// Returns the drawing as people outside every circle see it: without need-to-know steps, outcomes and papers, and without the paths
    /// that lead only to them. It is only for reading. Cases run on the whole drawing.
    /// </summary>
    public static Definition ForOutsiders(this Definition definition) =>
        ForOutsidersByDrawing.GetValue(definition, Without);

    private static Definition Without(Definition whole)
    {
        var secret = whole.SecretSteps();
        var papers = whole.Dossier.Where(line => line.Class.IsNeedToKnow()).Select(line => line.Code).ToHashSet();
        if (
            whole.Class.IsNeedToKnow()
            || (
                secret.IsEmpty
                && papers.Count == 0
                && !whole
                    .Nodes.Values.OfType<HumanStep>()
                    .Any(step => step.Outcomes.Any(outcome => outcome.Class.IsNeedToKnow()))
            )
        )
            return whole;

        // drop the lines of a secret outcome that is shown as an open outcome: outsiders see the lines of the open one
        var lines = whole
            .Lines.Where(line => !secret.Contains(line.From) && !secret.Contains(line.To))
            .Select(line =>
                (
                    Drawn: line,
                    Visible: whole.Nodes[line.From] is HumanStep step ? line with { Port = step.Told(line.Port) } : line
                )
            )
            .Where(line => line.Drawn == line.Visible || line.Visible.Port == Outcome.Veiled)
            .ToList();
        var nodes = whole.Nodes.Where(node => !secret.Contains(node.Key)).ToDictionary();
        // remove the routing nodes to which no line leads any more
        while (
            nodes.Values.FirstOrDefault(node =>
                Steers(node)
                && node.Id != whole.First
                && whole.Map.Incoming(node.Id) > 0
                && lines.All(line => line.Visible.To != node.Id)
            )
                is { } dead
        )
        {
            nodes.Remove(dead.Id);
            lines.RemoveAll(line => line.Visible.From == dead.Id);
        }
        foreach (var (id, node) in nodes.ToArray())
            nodes[id] = node switch
            {
                HumanStep step => Without(step, secret, papers),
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
        var all = System.Collections.Frozen.FrozenDictionary.ToFrozenDictionary(nodes);
        var map = new LineMap(
            nodes.Keys,
            visibleLines,
            nodes
                .Values.OfType<HumanStep>()
                .SelectMany(step => step.Outcomes.SelectMany(outcome => outcome.ReturnsTo.Select(to => (step.Id, to))))
        );
        return whole with
        {
            Nodes = all,
            Lines = visibleLines,
            Map = map,
            Forks = new Forks(all, map),
            Dossier = [.. whole.Dossier.Where(line => !papers.Contains(line.Code))],
            Spans =
            [
                .. whole
                    .Spans.Where(span => !secret.Contains(span.StartsAt ?? ""))
                    .Select(span =>
                        span with
                        {
                            Until = [.. span.Until.Where(Open)],
                            Without = [.. span.Without.Where(Open)],
                        }
                    ),
            ],
            Interrupts =
            [
                .. whole
                    .Interrupts.Where(interrupt =>
                        Open(interrupt.GoTo ?? "") && (interrupt.At.IsEmpty || interrupt.At.Any(Open))
                    )
                    .Select(interrupt => interrupt with { At = [.. interrupt.At.Where(Open)] }),
            ],
            Papers =
            [
                .. whole
                    .Papers.Where(paper => paper.Of.IsEmpty || paper.Of.Any(Open))
                    .Where(paper => !papers.Contains(paper.Code))
                    .Select(paper => paper with { Of = [.. paper.Of.Where(Open)] }),
            ],
            Layout = whole.Layout with
            {
                Bends = System.Collections.Frozen.FrozenDictionary.ToFrozenDictionary(
                    lines
                        .Where(line => whole.Layout.Bends.ContainsKey(line.Drawn))
                        .ToDictionary(line => line.Visible, line => whole.Layout.Bends[line.Drawn])
                ),
            },
        };

        bool Open(string step) => !secret.Contains(step);
    }

    private static HumanStep Without(HumanStep step, ImmutableHashSet<string> secret, HashSet<string> papers) =>
        step with
        {
            Outcomes =
            [
                .. step
                    .Outcomes.Select(outcome => outcome.Class.IsNeedToKnow() ? step.InPlaceOf(outcome) : outcome)
                    .DistinctBy(outcome => outcome.Id)
                    .Select(outcome =>
                        outcome with
                        {
                            ReturnsTo = [.. outcome.ReturnsTo.Where(to => !secret.Contains(to))],
                            Lapse = [.. outcome.Lapse.Where(code => !papers.Contains(code))],
                        }
                    ),
            ],
            Dossier = [.. step.Dossier.Where(line => !papers.Contains(line.Code))],
        };

    private static bool Steers(Node node) => node is EndNode or FlowDecision or FlowSwitch or FlowFork or FlowJoin;
}
