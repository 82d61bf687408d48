using Procedures.Api.Application.Shared.Viewing;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Figures;

/// <summary>
/// If a unit does not use the procedure that feeds a figure, the figure shows "not in use". A zero would suggest that
/// nothing was done.
/// </summary>
public static class FiguresInUse
{
    public static readonly Text NotInUse = new("chưa áp dụng", "not in use");

    private static readonly Dictionary<string, string> FeedOfFigure = new()
    {
        [Figure.Admitted] = FigureFeed.Admissions,
        [Figure.AdmittedDecided] = FigureFeed.Admissions,
        [Figure.Rhythm] = FigureFeed.RegularMeetings,
        [Figure.Congresses] = FigureFeed.Congresses,
        [Figure.Informed] = FigureFeed.Informed,
        [Figure.Proposals] = FigureFeed.Proposals,
        [Figure.Tasks] = FigureFeed.Tasks,
        [Figure.TasksInTime] = FigureFeed.Tasks,
        [Figure.LateTransfers] = FigureFeed.Transfers,
    };

    /// <summary>A count above zero is always shown. It comes from an import, or from the time when the procedure was in use.</summary>
    internal static bool IsNotInUse(this ViewContext context, string figure, long? count, OrganisationId unit) =>
        count is null or 0
        && FeedOfFigure.TryGetValue(figure, out var feed)
        && !context.InUse.IsFeedInUseWithin(feed, unit, context.Today);
}
