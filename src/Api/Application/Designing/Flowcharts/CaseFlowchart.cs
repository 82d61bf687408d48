using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts;

/// <summary>Marks on a flowchart the path that a case took, where it waits and for whom, and the working days used.</summary>
internal static class CaseFlowchart
{
    public static Flowchart Build(
        CaseState @case,
        IReadOnlyList<CaseEntry> entries,
        Definition definition,
        ViewContext context
    )
    {
        var events = entries.SelectMany(entry => entry.Events).ToArray();
        var tokens = events.OfType<TokenPlaced>().Select(placed => placed.Token).ToArray();
        var reached = tokens.SelectMany(token => new[] { token.Via, token.Node }).ToHashSet();
        var skipped = SkippedSteps(events);
        var progress = ProgressViews.Build(@case, entries, definition, context).ToLookup(row => row.Step);
        return new(definition, context, NoteOf, TakenLines(tokens, events, definition));

        FlowchartNote NoteOf(Node node)
        {
            if (skipped.Contains(node.Id))
            {
                var words = context.Say("không phải làm", "skipped");
                return new("skipped", words, "", $"{context.Say(node.Label)}: {words}");
            }
            var times = @case.Visits.GetValueOrDefault(node.Id)?.Count ?? 0;
            var state = StateOf(node, @case, wasReached: times > 0 || reached.Contains(node.Id));
            var isAhead = state == "ahead";
            var stateWords = DescribeState(state, times, context);
            var line = isAhead ? "" : DescribeProgress(progress[node.Id].LastOrDefault(), context);
            var details = line.Length > 0 ? line : StepWords.Caption(node, context);
            var spoken = $"{context.Say(node.Label)}: {stateWords}" + (details.Length > 0 ? $". {details}" : "");
            return new(state, isAhead ? "" : stateWords, line, spoken) { Times = times };
        }
    }

    /// <summary>The steps that the case skipped when it last came to them.</summary>
    private static HashSet<string> SkippedSteps(CaseEvent[] events)
    {
        var skipped = new HashSet<string>();
        foreach (var @event in events)
            if (@event is RouteTaken { Port: Node.Skipped } route)
                skipped.Add(route.Node);
            else if (@event is TokenPlaced placed)
                skipped.Remove(placed.Token.Node);
        return skipped;
    }

    private static string StateOf(Node node, CaseState @case, bool wasReached)
    {
        var tokens = @case.Tokens.Values.Where(token => token.Node == node.Id).ToArray();
        if (tokens.Length > 0)
            return tokens.Any(token => token.Fault is not null) ? "faulted" : "waiting";
        var isResult = node is FinishNode finish && @case.Outcome == finish.Result;
        return isResult || wasReached ? "done" : "ahead";
    }

    private static string DescribeState(string state, int times, ViewContext context) =>
        state switch
        {
            "faulted" => context.Say("gặp trục trặc", "error"),
            "waiting" => context.Say("đang ở đây", "current step"),
            "done" when times > 1 => context.Say($"đã qua {times} lần", $"completed {Plural.Format(times, "time")}"),
            "done" => context.Say("đã qua", "completed"),
            _ => context.Say("chưa đến", "not reached"),
        };

    private static string DescribeProgress(ProgressView? row, ViewContext context)
    {
        var days = row is { Used: { } used, Allowed: { } allowed }
            ? context.Say($"{used}/{allowed} ngày làm việc", $"{used}/{allowed} working days")
            : "";
        return StepWords.JoinParts(row?.On is { } day ? day.Print() : row?.By, days);
    }

    /// <summary>Reconstructs the path from the node that each token came from, and the outcome of each completed step.</summary>
    private static IEnumerable<Line> TakenLines(Token[] tokens, CaseEvent[] events, Definition definition)
    {
        var moves = tokens.Select(token => (token.Via, token.Node)).ToHashSet();
        var outcomes = events.OfType<WorkItemCompleted>().Select(done => (done.Step, done.Outcome)).ToHashSet();
        var routes = events.OfType<RouteTaken>().ToHashSet();
        var returns =
            from step in definition.HumanSteps
            from outcome in step.Outcomes
            from target in outcome.ReturnsTo
            where definition.Nodes.ContainsKey(target)
            orderby step.Id
            select new Line(step.Id, outcome.Id, target);
        return definition.Lines.Concat(returns).Where(line => moves.Contains((line.From, line.To)) && WasChosen(line));

        bool WasChosen(Line line) =>
            line.Port == HumanStep.Overdue
            || definition[line.From] is not HumanStep
            || outcomes.Contains((line.From, line.Port))
            || (
                routes.Contains(new(line.From, Node.Skipped))
                && line.Port == definition.PortWhenSkipped(definition[line.From])
            );
    }
}
