using Procedures.Api.Application.Viewing;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Flowcharts.Diagrams;

/// <summary>Builds the card of a step, tall enough for its text.</summary>
internal static class StepCards
{
    private const int RightPadding = 3;
    private const int VerticalPadding = 6;

    /// <param name="place">where the card stands, with its least height</param>
    public static DiagramCard Of(
        Definition definition,
        PathStep step,
        FlowchartNote note,
        Bounds place,
        ViewContext context
    )
    {
        var room = place.Width - DiagramCard.Padding - RightPadding;
        var sign = step.Node is FlowDecision or FlowSwitch ? "◇ " : "";
        var actor = step.IsControl ? null : ActorCategory.Of(step.Node);
        var who = actor is null ? "" : context.Say(actor.Name);
        var details = note.Line.Length > 0 ? note.Line : TimeOrKind(step.Node, context);
        var card = new DiagramCard(step.Id, step.Number, note, place)
        {
            Actor = actor?.Id,
            IsEnd = step.IsEnd,
            NameLines = TextMetrics.Name.Wrap(sign + context.Say(step.Node.Label), room),
            CaptionLines = TextMetrics.Small.Wrap(
                StepWords.Joined(who, details, Answer(definition, step, context)),
                room
            ),
            NoteLines = TextMetrics.Name.Wrap(note.Note, room),
        };
        var height = Math.Max(place.Height, card.TextHeight + 2 * VerticalPadding);
        return card with { Box = place with { Height = height } };
    }

    /// <summary>Names the outcome of the straight arrow after a question, or if it is not the step's first.</summary>
    private static string Answer(Definition definition, PathStep step, ViewContext context)
    {
        if (step.Straight is not { } straight || step.Node is FlowFork)
            return "";
        var needsName = step.Node is FlowDecision or FlowSwitch || straight.Port != step.FirstPort;
        return needsName ? $"→ {StepWords.PortName(definition, step.Node, straight.Port, context)}" : "";
    }

    private static string TimeOrKind(Node node, ViewContext context) =>
        node switch
        {
            HumanStep step => StepWords.Time(step, context),
            FlowFork => context.Say("làm cùng lúc", "in parallel"),
            { MailsTo.IsEmpty: false } => context.Say("thư", "email"),
            { Holds: true } => context.Say("chờ", "wait"),
            _ => "",
        };
}
