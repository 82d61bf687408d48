using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Flowcharts;

/// <summary>
/// Draws a procedure as its administrator drew it, with the same positions, cards and lines. Each page supplies the text on the cards.
/// </summary>
internal static class Flowchart
{
    private const double Margin = 32;

    /// <summary>The smallest gap between two cards. It leaves room for a line with its arrow.</summary>
    private const double LeastGap = 28;

    /// <summary>Draws the procedure without a case.</summary>
    public static FlowchartView Of(Definition definition, ViewContext context) =>
        Draw(definition, context, node => new("ahead", "", StepWords.Caption(node, context), context.Say(node.Label)));

    /// <summary>Draws the procedure with the path that a case took, where it waits and for whom, and the working days used.</summary>
    public static FlowchartView Of(
        CaseState @case,
        IReadOnlyList<CaseEntry> entries,
        Definition definition,
        ViewContext context
    )
    {
        var way = Way(entries, definition);
        var progress = ProgressViews
            .Of(@case, entries, definition, context)
            .GroupBy(row => row.Step)
            .ToDictionary(rows => rows.Key, rows => rows.Last());
        return Draw(
            definition,
            context,
            node =>
            {
                var times = @case.Visits.GetValueOrDefault(node.Id)?.Count ?? 0;
                var row = progress.GetValueOrDefault(node.Id);
                var tokens = @case.Tokens.Values.Where(token => token.Node == node.Id).ToArray();
                var state =
                    tokens.Any(token => token.Fault is not null) ? "faulted"
                    : tokens.Length > 0 ? "waiting"
                    : node is FinishNode finish && @case.Outcome == finish.Result
                    || way.Reached.Contains(node.Id)
                    || times > 0
                        ? "done"
                    : "ahead";
                var note = state switch
                {
                    "faulted" => context.Say("gặp trục trặc", "in trouble"),
                    "waiting" => context.Say("đang ở đây", "the case is here"),
                    "done" when times > 1 => context.Say($"đã qua {times} lần", $"passed {times} times"),
                    "done" => context.Say("đã qua", "passed"),
                    _ => "",
                };
                var line =
                    state == "ahead" || row is null
                        ? StepWords.Caption(node, context)
                        : string.Join(
                            " · ",
                            new[] { row.On is { } on ? context.Day(on) : row.By, Days(row, context) }.Where(part =>
                                !string.IsNullOrEmpty(part)
                            )
                        );
                return new(
                    state,
                    note,
                    line,
                    $"{context.Say(node.Label)}: {(note.Length > 0 ? note : context.Say("chưa đến", "not reached"))}{(line.Length > 0 ? $". {line}" : "")}"
                )
                {
                    Times = times,
                };
            },
            way.Taken,
            way.Returned
        );
    }

    /// <summary>
    /// Draws the flowchart with the note from <paramref name="noteOf"/> on each node, and marks the lines that were taken. Returns that
    /// were taken are added as lines, because the drawing has none for them.
    /// </summary>
    public static FlowchartView Draw(
        Definition definition,
        ViewContext context,
        Func<Node, FlowchartNote> noteOf,
        Func<Line, bool>? taken = null,
        params IReadOnlyList<Line> returned
    )
    {
        var notes = definition.Nodes.Values.ToDictionary(node => node.Id, noteOf);
        var cards = definition.Nodes.Values.ToDictionary(
            node => node.Id,
            node => Placed(node, notes[node.Id].Line, definition, context)
        );
        FlowchartLine[] lines =
        [
            .. Lines(definition.Layout, cards, definition.Lines.Concat(returned))
                .Select(way => new FlowchartLine(
                    way.Line.From,
                    way.Line.To,
                    way.Line.Port,
                    returned.Contains(way.Line) || taken?.Invoke(way.Line) == true,
                    returned.Contains(way.Line),
                    way.Points
                )),
        ];
        var left = lines.Where(line => line.Taken).Select(line => (line.From, line.Port)).ToHashSet();
        FlowchartNode[] nodes =
        [
            .. definition
                .Nodes.Values.OrderBy(node => cards[node.Id].At.Y)
                .ThenBy(node => cards[node.Id].At.X)
                .ThenBy(node => node.Id, StringComparer.Ordinal)
                .Select(node =>
                {
                    var (card, at) = cards[node.Id];
                    var kind = node.Kind;
                    var known = StepWords.KindOf(node);
                    return new FlowchartNode(
                        node.Id,
                        kind,
                        known?.Icon ?? "circle",
                        known is null ? kind : context.Say(known.Name),
                        context.Say(node.Label),
                        at.X,
                        at.Y,
                        card.Width,
                        card.Height,
                        card.Face,
                        card.IsPlain
                            ? []
                            :
                            [
                                .. card.Ports.Select(port => new FlowchartPort(
                                    port,
                                    StepWords.PortName(definition, node, port, context),
                                    left.Contains((node.Id, port))
                                )),
                            ],
                        notes[node.Id]
                    );
                }),
        ];
        Spot[] corners =
        [
            default,
            .. nodes.SelectMany(node =>
                new Spot[] { new(node.X, node.Y), new(node.X + node.Width, node.Y + node.Height) }
            ),
            .. lines.SelectMany(line => line.Points),
        ];
        var (x, y) = (corners.Min(spot => spot.X) - Margin, corners.Min(spot => spot.Y) - Margin);
        return new FlowchartView(
            x,
            y,
            corners.Max(spot => spot.X) + Margin - x,
            corners.Max(spot => spot.Y) + Margin - y,
            nodes,
            lines
        );
    }

    private static IEnumerable<(Line Line, ImmutableArray<Spot> Points)> Lines(
        Layout layout,
        Dictionary<string, (Card Card, Spot At)> cards,
        IEnumerable<Line> lines
    )
    {
        var lanes = new Dictionary<string, int>();
        foreach (var line in lines)
        {
            var lane = lanes[line.To] = lanes.GetValueOrDefault(line.To, -1) + 1;
            var ((from, start), (to, end)) = (cards[line.From], cards[line.To]);
            var port = from.Port(line.Port);
            yield return (
                line,
                LineRoute.Of(
                    new(start.X + port.X, start.Y + port.Y),
                    new(end.X + to.Width / 2, end.Y),
                    layout.Bends.GetValueOrDefault(line),
                    line.Port == HumanStep.Overdue,
                    lane
                )
            );
        }
    }

    private static (Card Card, Spot At) Placed(Node node, string caption, Definition definition, ViewContext context)
    {
        var spot = definition.Layout.Spots.GetValueOrDefault(node.Id);
        var below = definition.Layout.Spots.Values.Where(other =>
            other.Y > spot.Y && Math.Abs(other.X - spot.X) < Card.Usual
        );
        var room = below.Select(other => other.Y - spot.Y - LeastGap).DefaultIfEmpty(double.MaxValue).Min();
        var card = Card.Of(
            node,
            context.Say(node.Label),
            caption,
            port => StepWords.PortName(definition, node, port, context),
            room
        );
        return (card, card.At(spot));
    }

    /// <summary>Reconstructs the path of a case from the node that each token came from and the outcome of each completed step.</summary>
    private static (HashSet<string> Reached, Func<Line, bool> Taken, Line[] Returned) Way(
        IReadOnlyList<CaseEntry> entries,
        Definition definition
    )
    {
        Token[] tokens =
        [
            .. entries.SelectMany(entry => entry.Events).OfType<TokenPlaced>().Select(placed => placed.Token),
        ];
        var moves = tokens
            .Where(token => token.Via is not null)
            .Select(token => (From: token.Via!, To: token.Node))
            .ToHashSet();
        var ended = entries
            .SelectMany(entry => entry.Events)
            .OfType<WorkItemCompleted>()
            .Select(done => (done.Step, done.Outcome))
            .ToHashSet();
        var returns = moves
            .Where(move => !definition.Lines.Any(line => line.From == move.From && line.To == move.To))
            .Order()
            .SelectMany(move =>
                definition.Nodes.GetValueOrDefault(move.From) is HumanStep step
                    ? step
                        .Outcomes.Where(outcome =>
                            outcome.ReturnsTo.Contains(move.To) && ended.Contains((step.Id, outcome.Id))
                        )
                        .Select(outcome => new Line(move.From, outcome.Id, move.To))
                    : []
            );
        return (
            [.. tokens.SelectMany(token => new[] { token.Via, token.Node }).OfType<string>()],
            line =>
                moves.Contains((line.From, line.To))
                && (
                    line.Port == HumanStep.Overdue
                    || definition[line.From] is not HumanStep
                    || ended.Contains((line.From, line.Port))
                ),
            [.. returns]
        );
    }

    private static string Days(ProgressView row, ViewContext context) =>
        row is { Used: { } used, Allowed: { } allowed }
            ? context.Say($"{used}/{allowed} ngày làm việc", $"{used}/{allowed} working days")
            : "";
}
