using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>Builds the card of a step, tall enough for its text.</summary>
internal static class StepCards
{
    private const int RightPadding = 3;
    private const int VerticalPadding = 6;

    /// <summary>How far a slanted side leans in.</summary>
    private const int Slant = 8;

    /// <param name="place">the position of the card, with its minimum height</param>
    public static DiagramCard Build(
        Definition definition,
        PathStep step,
        FlowchartNote note,
        Bounds place,
        ViewContext context
    )
    {
        var room = place.Width - (step.IsControl ? 2 * Slant : DiagramCard.Padding + RightPadding);
        var condition = step.Node.OnlyWhen is null ? "" : context.Say("chỉ khi cần", "conditional");
        var actor = step.IsControl ? null : ActorCategory.Classify(step.Node);
        var who = actor is null ? "" : context.Say(actor.Name);
        var details = note.Line.Length > 0 ? note.Line : TimeOrKind(step.Node, context);
        var card = new DiagramCard(step.Id, step.Number, note, place)
        {
            Actor = actor?.Id,
            IsEnd = step.IsEnd,
            Icon = StepKinds.Find(step.Node.TypeName)?.Icon ?? "circle",
            NameLines = TextMetrics.Name.Wrap(context.Say(step.Node.Label), room, firstIndent: DiagramCard.IconIndent),
            CaptionLines = TextMetrics.Small.Wrap(
                StepWords.JoinParts(who, details, condition, StraightOutcomeLabel(definition, step, context)),
                room
            ),
            NoteLines = TextMetrics.Name.Wrap(note.Note, room),
        };
        var height = Math.Max(place.Height, card.TextHeight + 2 * VerticalPadding);
        return card with { Box = place with { Height = height }, Outline = OutlineOf(step.Node, place.Width, height) };
    }

    /// <summary>A branch has two points, like a diamond. A fork widens to the right, and a join narrows.</summary>
    private static string? OutlineOf(Node node, int width, int height)
    {
        const int Anchor = ArrowRoutes.Anchor;
        var right = width - Slant;
        var low = height - Slant;
        return node switch
        {
            FlowDecision or FlowSwitch =>
                $"0,{Anchor} {Slant},0 {right},0 {width},{Anchor} {right},{height} {Slant},{height}",
            FlowFork => $"0,{Slant} {width},0 {width},{height} 0,{low}",
            FlowJoin => $"0,0 {width},{Slant} {width},{low} 0,{height}",
            _ => null,
        };
    }

    /// <summary>
    /// Names the outcome of the straight arrow if the step is a decision or a switch, or if it is not the step's first
    /// outcome.
    /// </summary>
    private static string StraightOutcomeLabel(Definition definition, PathStep step, ViewContext context)
    {
        if (step.Straight is not { } straight || step.Node is FlowFork)
            return "";
        var needsName = step.Node is FlowDecision or FlowSwitch || straight.Port != step.FirstPort;
        return needsName ? $"→ {StepWords.PortName(definition, step.Node, straight.Port, context)}" : "";
    }

    private static string TimeOrKind(Node node, ViewContext context) =>
        node switch
        {
            HumanStep step => StepWords.DescribeTimeLimit(step, context),
            { MailsTo.IsEmpty: false } => context.Say("thư", "email"),
            { Holds: true } => context.Say("chờ", "wait"),
            _ => "",
        };
}
