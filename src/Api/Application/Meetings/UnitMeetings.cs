using Procedures.Api.Application.Shared.Viewing;
using Procedures.Meetings;

namespace Procedures.Api.Application.Meetings;

/// <summary>The meetings of all cells of a unit.</summary>
/// <param name="Keeping">the share of its cells that missed no meeting</param>
/// <param name="Held">by period: the cells that met, out of those that had to meet</param>
public sealed record UnitMeetings(OrganisationReference Unit, ShareView Keeping, IReadOnlyList<ShareView> Held)
{
    /// <summary>Up to this many cells are listed one by one.</summary>
    private const int MaxCells = 100;

    /// <summary>
    /// Sums by the units directly below the top, the weakest first. Empty if the page lists the cells one by one.
    /// </summary>
    internal static UnitMeetings[] SumByUnit(OrganisationId top, MeetingFiguresView figures, ViewContext context)
    {
        if (figures.Cells.Count <= MaxCells)
            return [];
        var units = figures.Cells.ToLookup(cell => UnitOf(new(cell.Cell.Id)));
        if (units.Count == figures.Cells.Count)
            return [];
        return
        [
            .. units
                .Select(cells => Sum(context.Organisation(cells.Key), [.. cells], figures.Periods, context.Language))
                .OrderByDescending(unit => unit.Keeping.Whole - unit.Keeping.Part)
                .ThenBy(unit => unit.Unit.Id),
        ];

        OrganisationId UnitOf(OrganisationId cell) =>
            context.Organisations.AncestorsAt(cell, context.Today).TakeWhile(above => above != top).LastOrDefault(cell);
    }

    private static UnitMeetings Sum(
        OrganisationReference unit,
        CellMeetingsView[] cells,
        IReadOnlyList<PeriodFigureView> periods,
        Language language
    )
    {
        string[] endedPeriods = [.. periods.Where(period => period.IsOver).Select(period => period.Period)];
        var cellsDueInEveryPeriod =
            endedPeriods.Length == 0 ? 0 : cells.Count(cell => endedPeriods.All(cell.Results.ContainsKey));
        var held = periods.Select(period =>
            ShareView.From(
                cells.Count(cell => cell.Results.GetValueOrDefault(period.Period) == PeriodMeeting.Held),
                cells.Count(cell => cell.Results.ContainsKey(period.Period)),
                language
            )
        );
        return new(unit, ShareView.From(cells.Count(cell => cell.Keeps), cellsDueInEveryPeriod, language), [.. held]);
    }
}

/// <summary>What the page of meetings shows.</summary>
/// <param name="Top">the organisation whose cells are counted</param>
public sealed record MeetingBoard(
    OrganisationReference Top,
    MeetingFiguresView Figures,
    IReadOnlyList<UnitMeetings> Units
)
{
    /// <summary>No meeting was held in the year, and the procedure is not in use here.</summary>
    public bool NotInUse { get; init; }
}
