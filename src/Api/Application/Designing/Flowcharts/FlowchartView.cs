using Procedures.Definitions;

namespace Procedures.Api.Application.Designing.Flowcharts;

/// <summary>
/// The diagram of a procedure, with a note at each step. Coordinates are pixels; the picture begins at <c>Left</c>, <c>Top</c>.
/// </summary>
public sealed record FlowchartView(
    double Left,
    double Top,
    double Width,
    double Height,
    IReadOnlyList<FlowchartNode> Nodes,
    IReadOnlyList<FlowchartLine> Lines
);

/// <param name="Kind">start, end, finish, decision, switch, fork, join, intake, task, approval, vote, document, wait, notice, register-change</param>
/// <param name="Told">the state and the text shown at the step</param>
public sealed record FlowchartNode(
    string Id,
    string Kind,
    string Icon,
    string KindWords,
    string Label,
    double X,
    double Y,
    double Width,
    double Height,
    IReadOnlyList<FlowchartPort> Ports,
    FlowchartNote Told
);

/// <summary>An outcome of the step, its label, and whether a case took it.</summary>
public sealed record FlowchartPort(string Id, string Label, bool Taken);

/// <summary>What a page shows at a step.</summary>
/// <param name="State">done, waiting, ahead or faulted; in time statistics: none, seldom, sometimes or often</param>
/// <param name="Note">a few words about the state</param>
/// <param name="Line">the small print under the name</param>
/// <param name="Words">for a screen reader: "Biểu quyết chi bộ: đang chờ"</param>
public sealed record FlowchartNote(string State, string Note, string Line, string Words)
{
    public int Times { get; init; }

    /// <summary>The page that the card opens; null: none.</summary>
    public string? Address { get; init; }

    /// <summary>Part of the card's width that a bar takes, 0 to 1; null: no bar.</summary>
    public double? Bar { get; init; }
}

/// <param name="Points">corner points of the line, at least two</param>
/// <param name="Back">an outcome returned the case along this line, which is not in the workflow</param>
public sealed record FlowchartLine(
    string From,
    string To,
    string Port,
    bool Taken,
    bool Back,
    IReadOnlyList<Spot> Points
);
