using Procedures.Api.Application.Designing.Flowcharts.Diagrams;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts;

/// <summary>A procedure with a note at each step, ready to be drawn. It shows only the steps that the given definition has.</summary>
public sealed class Flowchart
{
    /// <summary>Two columns, for a phone.</summary>
    public const int NarrowWidth = 328;

    /// <summary>Four columns, for a desktop screen and for A4.</summary>
    public const int WideWidth = 660;

    /// <summary>The steps whose side paths a case has taken. They are always unfolded.</summary>
    private readonly HashSet<string> stepsWithUsedSidePaths;

    private readonly Dictionary<int, Diagram> foldedByWidth = [];

    /// <param name="noteOf">returns a step's note; if the note has no line, the step keeps its usual caption</param>
    /// <param name="taken">the lines and returns that a case has taken</param>
    internal Flowchart(
        Definition definition,
        ViewContext context,
        Func<Node, FlowchartNote> noteOf,
        params IEnumerable<Line> taken
    )
    {
        Definition = definition;
        Context = context;
        Tree = new(definition);
        Notes = definition.Nodes.Values.ToDictionary(node => node.Id, noteOf);
        Taken = taken.ToHashSet();
        var reached = Tree.Steps.Values.Where(step => Notes[step.Id].State != "ahead");
        var leftByJump = Tree.Steps.Values.Where(step => step.Jumps.Any(exit => TakenTarget(step, exit) is not null));
        stepsWithUsedSidePaths =
        [
            .. reached.Select(step => step.Owner).OfType<string>(),
            .. leftByJump.Select(step => step.Id),
        ];
    }

    internal Definition Definition { get; }
    internal ViewContext Context { get; }
    internal PathTree Tree { get; }
    internal IReadOnlyDictionary<string, FlowchartNote> Notes { get; }
    internal IReadOnlySet<Line> Taken { get; }

    /// <summary>The procedure without a case.</summary>
    internal static Flowchart Build(Definition definition, ViewContext context) =>
        new(definition, context, node => new("ahead", "", "", context.Say(node.Label)));

    /// <summary>
    /// Lays the diagram out. The folded diagram is cached, because several requests may share a large report's chart.
    /// </summary>
    public Diagram Draw(int width, Unfolding unfolding)
    {
        lock (foldedByWidth)
        {
            if (unfolding != Unfolding.None)
                return LayOut();
            return foldedByWidth.TryGetValue(width, out var cached) ? cached : foldedByWidth[width] = LayOut();
        }

        Diagram LayOut() => new DiagramLayout(this, width, unfolding.Within(Tree)).Diagram;
    }

    public FlowchartView ToView() => FlowchartViews.Build(this);

    internal bool IsUnfolded(string step, Unfolding unfolding) =>
        unfolding == Unfolding.All || unfolding.Includes(Tree.Steps[step]) || stepsWithUsedSidePaths.Contains(step);

    internal string? TakenTarget(PathStep step, StepExit exit) =>
        exit.Targets.FirstOrDefault(target => Taken.Contains(new(step.Id, exit.Port, target)));
}
