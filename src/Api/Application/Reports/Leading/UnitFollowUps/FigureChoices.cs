using Procedures.Api.Application.Register.Records;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Leading.Situations;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Figures;
using Procedures.Records;

namespace Procedures.Api.Application.Reports.Leading.UnitFollowUps;

/// <summary>Lists the figures to follow up. Sanctions and restricted records never go into an email.</summary>
[Singleton]
public sealed class FigureChoices(FigureQueries board, RecordQueries records, ReferenceDataCache referenceData)
{
    /// <summary>The figure that was asked for, then the unit's problems, then its other figures.</summary>
    internal async Task<FigureChoice[]> ListAsync(CommitteeStatus situation, FigureFollowUpQuery query)
    {
        var top = situation.Top;
        var problems =
            from problem in situation.Heat.ProblemsOf(top.Unit)
            select new FigureChoice(problem.Figure, problem.Words, problem.Address)
            {
                Signal = problem.Signal,
                Detail = problem.Detail,
            };
        var others = top.Figures.Where(figure => figure.Number.IsKnown).Select(figure => ChoiceOf(figure, top));
        var requested = query.Figure?.Split('/') switch
        {
            null => problems,
            [FigureFollowUpQuery.BoardPrefix, ..] => await ListForBoardAsync(query, top.Context),
            [FigureFollowUpQuery.RecordsPrefix, var kind, ..] => await ListForRecordsAsync(kind, query, top.Context),
            _ => Find(situation, top.Unit, query) is { } found ? [ChoiceOf(found, top)] : [],
        };
        var first = requested.Select(choice => choice with { IsSuggested = (query.Figure ?? choice.Id) == choice.Id });
        return [.. first.Concat(problems).Concat(others).DistinctBy(choice => choice.Id)];
    }

    /// <summary>The units directly below, each with its own number, or else with its worst problem.</summary>
    internal static IEnumerable<CountLink> LinksToUnitsBelow(CommitteeStatus situation, FigureFollowUpQuery query)
    {
        var context = situation.Top.Context;
        return from unit in situation.Heat.UnitsByWeakness()
            let figure = Find(situation, unit, query)
            let name = context.Organisation(unit).Name
            let number = figure is null
                ? situation.Heat.ProblemsOf(unit).FirstOrDefault()?.Words
                : ChoiceOf(figure, situation.Top).Words
            let words = number is null ? name : $"{name} · {number}"
            orderby figure?.Score ?? decimal.MaxValue
            select new CountLink(words, (query with { Unit = unit.Value }).Address);
    }

    private static UnitFigure? Find(CommitteeStatus situation, OrganisationId unit, FigureFollowUpQuery query)
    {
        var meetings = situation.Top.Metrics.Meetings;
        var month = meetings.Months.FirstOrDefault(period => period.Id == query.Period);
        return query.Figure switch
        {
            UnitFigure.Met when month is not null => meetings.Met(unit, month),
            UnitFigure.NotMet when month is not null => meetings.NotMetFigure(unit, month),
            UnitFigure.Lapsed => situation.Duties.Lapses.Find(unit, query.Period)?.Figure,
            _ => (situation.Top with { Unit = unit }).Figures.FirstOrDefault(figure => figure.Id == query.Figure),
        };
    }

    private static FigureChoice ChoiceOf(UnitFigure figure, Overview top)
    {
        var view = top.ToView(figure);
        var note = view.Note is null ? "" : $" ({view.Note})";
        return new(view.Id, $"{view.Name}: {view.Number}{note}", view.Address ?? $"/?unit={top.Unit}");
    }

    private async Task<IEnumerable<FigureChoice>> ListForBoardAsync(FigureFollowUpQuery query, ViewContext context)
    {
        if (await board.BoardAsync(context.Viewer, new(query.Unit, query.Period), context.Language) is not { } view)
            return [];
        var page = Addresses.WithQuery("/figures", ("unit", $"{query.Unit}"), ("period", query.Period));
        return from line in view.Lines.Concat(view.Kinds)
            where line is { Id: not Figure.Disciplined, NotInUse: false }
            select new FigureChoice(
                $"{FigureFollowUpQuery.BoardPrefix}/{line.Id}",
                $"{line.Name}, {view.Period}: {line.Number}",
                line.List ?? page
            );
    }

    private async Task<IEnumerable<FigureChoice>> ListForRecordsAsync(
        string kind,
        FigureFollowUpQuery query,
        ViewContext context
    )
    {
        if (!IsUnrestrictedKind(kind, context.Today))
            return [];
        var books = await records.ReportsAsync(context.Viewer, query.Unit, query.Period, context.Language) ?? [];
        var period = context.Say(FigureQueries.PeriodOf(query.Period, context.Today).Name);
        return from book in books
            where book.Kind == kind
            from figure in book.Figures.Index()
            select new FigureChoice(
                $"{FigureFollowUpQuery.RecordsPrefix}/{kind}/{figure.Index}",
                $"{figure.Item.Name}, {period}: {figure.Item.Words}",
                figure.Item.Address ?? book.Address
            );
    }

    internal bool IsUnrestrictedKind(string kind, DateOnly today) =>
        referenceData.Current.Rules.FindOfficeKind(kind, today) is { IsRestricted: false };
}
