using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>Builds the chips for those exits of a step that have no arrow.</summary>
internal sealed class StepChips(Flowchart chart, StepGrid grid, Unfolding unfolding)
{
    private readonly ViewContext context = chart.Context;
    private readonly HashSet<Line> arrows = [.. grid.Links.Select(link => link.Line)];

    public DiagramChip[] ChipsUnder(GridCell cell)
    {
        var step = cell.Step;
        var exits = step.Jumps.Where(exit => exit.Line is null || !arrows.Contains(exit.Line)).ToArray();
        var jumps = exits.Select(exit => JumpChip(step, exit)).ToArray();
        // the last step of a parallel branch always shows where the case goes on
        var goesOnByChip = step.Straight is null && exits.Any(exit => exit.Port == step.FirstPort);
        var onward = goesOnByChip ? jumps[..1] : [];
        return [.. onward, .. WithFoldChip(cell, jumps[onward.Length..])];
    }

    private DiagramChip[] WithFoldChip(GridCell cell, DiagramChip[] jumps)
    {
        var step = cell.Step;
        if (!step.CanFold || (step.Branches.Count == 0 && jumps.Length <= 1))
            return jumps;
        if (!cell.IsUnfolded)
            return [new(Summary(step, jumps.Length), step.Id) { Unfolding = unfolding.With(step) }];
        if (!unfolding.Includes(step))
            return jumps;
        var fold = context.Say("− Thu gọn", "− Collapse");
        return [new(fold, step.Id) { Unfolding = unfolding.Without(step) }, .. jumps];
    }

    public DiagramChip ChipOn(GridLink link) =>
        new(BranchName(link.From.Step, link.Line.Port), link.Line.To)
        {
            Arrow = link.Line,
            IsTaken = chart.Taken.Contains(link.Line),
        };

    private string Summary(PathStep step, int jumps)
    {
        var paths = step.Branches.Count + jumps;
        if (paths > 1)
            return context.Say($"↳ {paths} lối khác", $"↳ {Plural.Format(paths, "other path")}");
        var (exit, steps) = step.Branches[0];
        var length = PathStep.AllOn(steps).Count(side => !side.IsEnd) switch
        {
            0 => context.Say("kết thúc", "ends"),
            var count => context.Say($"{count} bước", Plural.Format(count, "step")),
        };
        return $"↳ {OutcomeName(step, exit.Port)}: {length}";
    }

    private DiagramChip JumpChip(PathStep step, StepExit exit)
    {
        var taken = chart.TakenTarget(step, exit);
        var target = chart.Tree.Steps[taken ?? exit.Targets[0]];
        var isShown = grid.Cells.ContainsKey(target.Id);
        return new(JumpText(step, exit, target) + (taken is null ? "" : " ✓"), target.Id)
        {
            Unfolding = isShown ? null : unfolding.With(chart.Tree.Steps[target.Owner!]),
            IsTaken = taken is not null,
        };
    }

    private string JumpText(PathStep step, StepExit exit, PathStep target)
    {
        var outcome = exit.Port == "Done" ? "" : $"{OutcomeName(step, exit.Port)}: ";
        if (exit.Targets.Count > 1)
        {
            var numbers = exit.Targets.Select(id => chart.Tree.Steps[id].Number);
            return $"↩ {outcome}{context.Say("về bước", "back to step")} {string.Join(", ", numbers)}";
        }
        if (target == step)
            return $"↻ {OutcomeName(step, exit.Port)}";
        var isEarlier = target.Owner is null && MainNumberOf(target) <= MainNumberOf(step);
        var arrow = exit.Line is null || isEarlier ? "↩" : "↳";
        return $"{arrow} {outcome}{context.Say(target.Node.Label)} ({target.Number})";
    }

    /// <summary>Returns 8 for the step "8a".</summary>
    private static int MainNumberOf(PathStep step) =>
        int.TryParse(string.Concat(step.Number.TakeWhile(char.IsDigit)), out var number) ? number : 0;

    /// <summary>The branch of a fork needs no name of its own.</summary>
    private string BranchName(PathStep step, string port)
    {
        var name = OutcomeName(step, port);
        return step.Node is FlowFork && name == port ? context.Say("cùng lúc", "in parallel") : name;
    }

    private string OutcomeName(PathStep step, string port) =>
        StepWords.PortName(chart.Definition, step.Node, port, context);
}
