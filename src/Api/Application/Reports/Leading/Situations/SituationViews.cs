using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>What a leader sees first: the problems, and the status of each unit directly below.</summary>
/// <param name="News">everything that is wrong, the worst first</param>
/// <param name="Urged">null if nobody was followed up lately</param>
/// <param name="Heat">with the weakest units only</param>
/// <param name="Tiles">all units, in the order of the tree</param>
public sealed record SituationView(
    IReadOnlyList<NewsLine> News,
    FollowUpTally? Urged,
    HeatTableView Heat,
    IReadOnlyList<TileView> Tiles
)
{
    /// <summary>The number of news lines shown at the top.</summary>
    public const int MaxNews = 3;

    public const int TilesInRow = 15;
}

/// <param name="Whole">the unit itself</param>
/// <param name="Rows">units directly below it, the weakest first</param>
public sealed record HeatTableView(
    IReadOnlyList<HeatColumnView> Columns,
    HeatRowView Whole,
    IReadOnlyList<HeatRowView> Rows
)
{
    /// <summary>No month of meetings can be counted yet, and nothing is behind. So the table has nothing to compare.</summary>
    [JsonIgnore]
    public bool IsOfNewOffice =>
        Columns.Zip(Whole.Cells).Any(duty => duty is { First.Id: UnitFigure.Met, Second.Figure.N: null })
        && Rows.Append(Whole).SelectMany(row => row.Cells).All(cell => cell.Signal < Signal.Watch);
}

/// <param name="ShortName">for a phone</param>
/// <param name="Note">"tháng 8/2027", "so với kế hoạch đến nay"</param>
/// <param name="Method">explains the thresholds of the column</param>
public sealed record HeatColumnView(string Id, string Name, string ShortName, string Note, string Method);

/// <param name="Cells">one for each column</param>
/// <param name="FollowUp">null if there was no follow-up and the viewer cannot send one</param>
public sealed record HeatRowView(OrganisationReference Unit, IReadOnlyList<HeatCellView> Cells, FollowUpView? FollowUp);

/// <param name="Figure">null: the duty is not in use, or does not concern the unit</param>
/// <param name="Months">the values of up to twelve months, the earliest first; null where a month is not known</param>
public sealed record HeatCellView(Signal Signal, UnitFigureView? Figure, IReadOnlyList<double?> Months);

/// <summary>The status of a unit's follow-up, or a link to send one.</summary>
/// <param name="Words">"Lỡ hẹn 10/09", "Chờ trả lời", "Đôn đốc"</param>
public sealed record FollowUpView(string Words, string Address)
{
    /// <summary>Nobody was followed up yet. The address leads to the form.</summary>
    public bool IsOffer { get; init; }

    public bool IsMissed { get; init; }
}

/// <param name="Label">the name without the words that all units share: "An Lạc"</param>
/// <param name="Signal">the worst of its cells</param>
public sealed record TileView(int Unit, string Name, string Label, Signal Signal);

/// <summary>Narrows and orders the table of all units.</summary>
/// <param name="By">a column whose weakest units come first</param>
/// <param name="Only">the units with this signal</param>
public sealed record HeatFilter(string? By = null, Signal? Only = null);

/// <summary>The recipient of a follow-up about a unit.</summary>
/// <param name="Day">the date of the latest follow-up</param>
/// <param name="Answer">shown only while the work is late, as in the list of overdue tasks</param>
public sealed record FollowUpPersonView(
    string Name,
    OrganisationReference Place,
    DateOnly Day,
    FollowUpView State,
    string? Answer
)
{
    public IReadOnlyList<FollowedUpFigure> Figures { get; init; } = [];

    /// <summary>Set if the answer belongs to an earlier follow-up: the day of that one.</summary>
    public DateOnly? EarlierDay { get; init; }

    /// <summary>
    /// What the leader wrote about the figures. A message about overdue tasks is shown in their cases instead.
    /// </summary>
    public string? Message { get; init; }
}

/// <param name="Tally">null if nobody was followed up lately</param>
/// <param name="People">missed promises first</param>
public sealed record FollowUpListView(
    OrganisationReference Unit,
    FollowUpTally? Tally,
    IReadOnlyList<FollowUpPersonView> People
);
