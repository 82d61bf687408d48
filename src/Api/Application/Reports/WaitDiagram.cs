using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Steps;

namespace Procedures.Api.Application.Reports;

/// <summary>Colours the diagram of a procedure by how long its open tasks have waited.</summary>
public static class WaitDiagram
{
    public static Flowchart Build(ReportSelection selection, StepStatisticsView statistics)
    {
        var context = selection.Context;
        var steps = statistics.Steps.ToDictionary(step => step.Step);
        var longest = statistics.Steps.Select(step => step.TotalOpenDays).DefaultIfEmpty().Max();
        return new(selection.Shown, context, node =>
            steps.TryGetValue(node.Id, out var step) ? NoteOf(step) : Unreached(node)
        );

        FlowchartNote Unreached(Node node)
        {
            var line = node is HumanStep ? context.Say("chưa hồ sơ nào qua", "no cases yet") : "";
            return new(State: "ahead", Note: "", line, context.Say(node.Label));
        }

        FlowchartNote NoteOf(StepTimeView step)
        {
            var share = longest == 0 ? 0 : (double)step.TotalOpenDays / longest;
            var state = share switch
            {
                >= 0.5 => "often",
                > 0 => "sometimes",
                _ => "seldom",
            };
            var open = context.Number(step.Open);
            var note = step.Open == 0 ? "" : context.Say($"{open} đang chờ", $"{open} waiting");
            var line = LineOf(step, context);
            return new(state, note, line, $"{step.Name}: {$"{note} {line}".Trim()}")
            {
                Times = step.Done,
                Address = selection.Query.AddressOfTasks(StepStatistics.ByStep, step.Step),
                Bar = share,
            };
        }
    }

    private static string LineOf(StepTimeView step, ViewContext context)
    {
        if (step.OldestOpenDays is { } oldest)
            return context.Say($"lâu nhất {oldest} ngày làm việc", $"oldest: {Plural.Format(oldest, "working day")}");
        var done = context.Number(step.Done);
        return context.Say($"{done} lần đã xong", $"{done} done");
    }
}
