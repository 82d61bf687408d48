using Procedures.Api.Application.Designing.Flowcharts.Diagrams;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts;

/// <summary>Converts a flowchart for the API: all side paths are unfolded, and a chip becomes a line.</summary>
internal static class FlowchartViews
{
    public static FlowchartView Build(Flowchart chart)
    {
        var layout = new DiagramLayout(chart, Flowchart.WideWidth, Unfolding.All);
        var definedLines = chart.Definition.Lines;
        var lines = definedLines
            .Concat(chart.Taken.Except(definedLines))
            .Select(line => new FlowchartLine(
                line.From,
                line.To,
                line.Port,
                Taken: chart.Taken.Contains(line),
                Back: !definedLines.Contains(line),
                layout.Routes.Route(line)
            ));
        var nodes = layout.Diagram.Cards.Select(card => NodeOf(card, chart));
        return new(Left: 0, Top: 0, layout.Diagram.Width, layout.Diagram.Height, [.. nodes], [.. lines]);
    }

    private static FlowchartNode NodeOf(DiagramCard card, Flowchart chart)
    {
        var context = chart.Context;
        var node = chart.Definition[card.Id];
        var kind = StepWords.KindOf(node);
        var ports = NamedPorts(node)
            .Select(port => new FlowchartPort(
                port,
                StepWords.PortName(chart.Definition, node, port, context),
                Taken: chart.Taken.Any(line => line.From == node.Id && line.Port == port)
            ));
        var caption = card.Note.Line.Length > 0 ? card.Note.Line : StepWords.Caption(node, context);
        return new(
            node.Id,
            node.Kind,
            Icon: kind?.Icon ?? "circle",
            KindWords: kind is null ? node.Kind : context.Say(kind.Name),
            Label: context.Say(node.Label),
            card.Box.X,
            card.Box.Y,
            card.Box.Width,
            card.Box.Height,
            Ports: [.. ports],
            Told: card.Note with
            {
                Line = caption,
            }
        );
    }

    /// <summary>The only port of an automatic step needs no name.</summary>
    private static IEnumerable<string> NamedPorts(Node node)
    {
        if (node is not HumanStep)
            return node.Ports.Where(_ => node.Ports.Length > 1 || node is FlowFork or FlowSwitch);
        var ports = node.Ports.Where(port => port != HumanStep.Overdue);
        // a parsed step has dropped the optional outcomes that have no line
        var outcomes = StepWords.KindOf(node)?.Outcomes ?? [];
        return outcomes.Any(outcome => outcome.Optional) ? outcomes.Select(outcome => outcome.Id).Union(ports) : ports;
    }
}
