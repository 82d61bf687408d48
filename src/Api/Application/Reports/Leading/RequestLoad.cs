using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Organisations;

namespace Procedures.Api.Application.Reports.Leading;

/// <summary>
/// Counts the report requests that cells received from any committee, so that a leader sees which cells get too many.
/// </summary>
[Singleton]
public sealed class RequestLoad(AnswerStore answers, ViewContexts views)
{
    public const string MonthFigureId = "requests-month",
        YearFigureId = "requests-year";

    /// <summary>
    /// Returns a function that gives the figures of a unit within <paramref name="top"/>. For a committee, they are the
    /// highest counts among its cells. There are no figures until a cell has received a request this year.
    /// </summary>
    internal async Task<Func<OrganisationId, UnitFigure[]>> ReadAsync(OrganisationId top, ViewContext context)
    {
        var tree = context.Organisations;
        var today = context.Today;
        var received = await answers.ReceivedAsync(tree.PathPrefixAt(top, today), today);
        var cells =
            from count in received
            where IsRequest(count) && OrganisationTypes.IsCell(tree.TypeAt(count.Unit, today))
            group count by count.Unit into cell
            select (Cell: cell.Key, Month: cell.Sum(count => count.InMonth), Year: cell.Sum(count => count.InYear));
        var byPath = new ByUnit<(OrganisationId Cell, int Month, int Year)>(cells, cell =>
            tree.PathAt(cell.Cell, today)
        );
        return unit =>
        {
            if (byPath[OrganisationDirectory.Everywhere].Count == 0)
                return [];
            var within = byPath[tree.PathAt(unit, today)].DefaultIfEmpty().ToArray();
            var note = OrganisationTypes.IsCell(tree.TypeAt(unit, today))
                ? null
                : new Text("chi bộ nhận nhiều nhất", "the most asked cell");
            return
            [
                new(
                    MonthFigureId,
                    new("Yêu cầu báo cáo tháng này", "Requests this month"),
                    new(within.Max(cell => cell.Month)),
                    null
                )
                {
                    Note = note,
                },
                new(
                    YearFigureId,
                    new("Yêu cầu báo cáo năm nay", "Requests this year"),
                    new(within.Max(cell => cell.Year)),
                    null
                )
                {
                    Note = note,
                },
            ];
        };
    }

    private bool IsRequest(ReceivedCount count) =>
        views.Definitions.Find(count.Version)?.Nodes.GetValueOrDefault(count.Step)?.Campaign?.CollectsAnswers == true;
}
