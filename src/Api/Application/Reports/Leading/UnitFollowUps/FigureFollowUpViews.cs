using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.UnitFollowUps;

/// <summary>The unit that a leader follows up, and the figure from which they opened the form.</summary>
/// <param name="Figure">a figure of the unit's page, "board/proposals" or "records/regulation/0"; null: the unit's
/// current problems</param>
/// <param name="Period">as the figure's list names it: a month, a period of the board, or a lapsed duty</param>
public sealed record FigureFollowUpQuery(int Unit, string? Figure = null, string? Period = null)
{
    public const string BoardPrefix = "board";
    public const string RecordsPrefix = "records";

    public string Address => Addresses.WithQuery($"/units/{Unit}/urge", ("figure", Figure), ("period", Period));
}

/// <summary>A figure that can be followed up.</summary>
/// <param name="Words">the duty and the number</param>
/// <param name="Address">the page behind the number</param>
public sealed record FigureChoice(string Id, string Words, string Address)
{
    public Signal Signal { get; init; } = Signal.Unknown;
    public string Detail { get; init; } = "";

    /// <summary>
    /// The leader opened the form from this figure. If the query names no figure, every problem is suggested.
    /// </summary>
    public bool IsSuggested { get; init; }
}

public sealed record FigureReceiver(int Person, string Name, string Post, bool IsUrgedToday, DateOnly? AwayUntil);

/// <param name="Receivers">the unit's leaders, the most suitable first</param>
/// <param name="Below">in the viewer's own unit: the same follow-up for each unit directly below, the weakest first</param>
public sealed record FigureFollowUpPreview(
    OrganisationReference Unit,
    IReadOnlyList<FigureChoice> Figures,
    IReadOnlyList<FigureReceiver> Receivers,
    IReadOnlyList<CountLink> Below
);

/// <param name="Asks">"nothing", "reason" or "new-day"</param>
/// <param name="Figures">ids from the preview</param>
/// <param name="Person">one of the preview's recipients</param>
public sealed record FigureFollowUpRequest(
    [Required] IReadOnlyList<string>? Figures,
    int? Person,
    string? Message,
    string? Asks
);
