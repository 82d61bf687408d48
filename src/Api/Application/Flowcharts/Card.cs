using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Application.Flowcharts;

/// <summary>
/// The card of a node: its size, and where lines leave it. The designer draws the same card (<c>canvas/card.ts</c>). Both are tested
/// against <c>tests/Examples/drawings</c>.
/// </summary>
/// <param name="Face">The height above the ports.</param>
/// <param name="IsPlain">The card has at most one port, which needs no label.</param>
/// <param name="Ports">The ports under the card, the normal path first. The overdue port is at the side.</param>
internal sealed record Card(double Width, double Height, double Face, ImmutableArray<string> Ports, bool IsPlain)
{
    public const double Usual = 260;
    private const double PortWidth = 104;

    /// <summary>Builds a card that is as high as its text needs.</summary>
    /// <param name="room">the available height; the caption gets fewer lines if the card would be higher</param>
    public static Card Of(
        Node node,
        string name,
        string caption,
        Func<string, string> portName,
        double room = double.MaxValue
    )
    {
        ImmutableArray<string> ports = node is EndNode or FinishNode
            ? []
            : [.. DrawnPorts(node).Where(port => node is not HumanStep || port != HumanStep.Overdue)];
        var plain = ports.IsEmpty || (ports.Length == 1 && node is not (HumanStep or FlowFork or FlowSwitch));
        var width = plain ? Usual : Math.Max(Usual, ports.Length * PortWidth);
        var portRows = plain ? 0 : ports.Max(port => CardText.Port(portName(port), width / ports.Length).Count);
        var portsHeight = plain ? 0 : 8 + Math.Max(2, portRows) * CardText.PortLine;
        var head = CardText.Frame + CardText.Name(name, width).Count * CardText.NameLine;
        var fitting = Math.Max(1, Math.Floor((room - head - portsHeight) / CardText.CaptionLine));
        var captionRows = Math.Clamp(CardText.Caption(caption, width).Count, IsControl(node) ? 0 : 1, fitting);
        var face = head + captionRows * CardText.CaptionLine;
        return new(width, face + portsHeight, face, ports, plain);
    }

    /// <summary>
    /// A parsed step drops the optional outcomes that have no line. They are added back, because the designer shows them and the layout
    /// reserves room for them.
    /// </summary>
    private static IEnumerable<string> DrawnPorts(Node node) =>
        StepWords.KindOf(node) is { } kind && kind.Outcomes.Any(outcome => outcome.Optional)
            ? kind.Outcomes.Select(outcome => outcome.Id).Union(node.Ports)
            : node.Ports;

    /// <summary>Whether the node only controls the flow. Nobody works at such a node.</summary>
    public static bool IsControl(Node node) =>
        node is StartNode or EndNode or FinishNode or FlowDecision or FlowSwitch or FlowFork or FlowJoin;

    /// <summary>Returns the upper left corner. A card that is wider than usual grows equally to both sides.</summary>
    public Spot At(Spot drawn) => new(drawn.X + (Usual - Width) / 2, drawn.Y);

    /// <summary>Returns where a line leaves the card, relative to its upper left corner.</summary>
    public Spot Port(string port) =>
        port == HumanStep.Overdue ? new(Width, 30)
        : Ports.IndexOf(port) is >= 0 and var index ? new(Width / Ports.Length * (index + 0.5), Height)
        : new(Width / 2, Height);
}
