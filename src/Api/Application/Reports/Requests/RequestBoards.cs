using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Requests;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>Shows who has answered a request, and adds up the answers. Nothing is cached, so a correction counts at once.</summary>
[Singleton]
public sealed class RequestBoards(RequestReader reader, RequestFigures figures, ViewContexts views)
{
    private const int PageSize = 50;

    /// <summary>The board shows this many rows of each list.</summary>
    private const int PreviewRowCount = 20;

    /// <summary>Returns null if there is no such request for this viewer.</summary>
    /// <param name="question">null: the board. Otherwise only the list of that question is returned, and the cursor pages it</param>
    public async Task<RequestBoardView?> BoardAsync(
        Viewer viewer,
        CaseId id,
        string? question,
        string? cursor,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        if (await reader.ReadAsync(id, context, cancel) is not { } request)
            return null;
        Question[] listed = [.. request.Questions.Where(AnswerLists.IsListed)];
        var selectedQuestion = QueryValues.OneOf("question", question, listed.Select(candidate => candidate.Id));
        var skipped = Cursor.ReadNumber(cursor) ?? 0;
        UnitAnswer[] page = selectedQuestion is null
            ? [.. request.Units.OrderBy(unit => unit.StatusOn(context.Today)).Skip(skipped).Take(PageSize)]
            : [];
        var lists = selectedQuestion is null
            ? listed.Select(asked => AnswerLists.PageOf(asked, request.Parts, 0, PreviewRowCount, context))
            : listed
                .Where(asked => asked.Id == selectedQuestion)
                .Select(asked => AnswerLists.PageOf(asked, request.Parts, skipped, PageSize, context));
        var counted = await figures.CountAsync(request, page, context, cancel);
        var state = request.Campaign?.Stored.State;
        var isBeingSent = state is CampaignStates.Preparing or CampaignStates.Opening;
        var isOpen = isBeingSent || state is CampaignStates.Running or CampaignStates.Stopped;
        return new(
            TotalsOf(request, counted, context),
            [.. page.Select(unit => RowOf(unit, request, counted, context) with { MayReturn = MayReturn(unit) })],
            selectedQuestion is null && request.Units.Count - skipped > PageSize ? $"{skipped + PageSize}" : null,
            [.. lists]
        )
        {
            IsOpen = isOpen,
            IsBeingSent = isBeingSent,
            SeesCase = request.Campaign?.SeesCase ?? true,
            ToRemind = isOpen ? UnitsToRemind(request, context) : [],
            Awaited = isOpen ? AwaitedUnits(request, context) : [],
        };

        bool MayReturn(UnitAnswer unit) =>
            isOpen
            && unit.IsSent
            && RequestRights.MayReturn(
                viewer.Person,
                unit.Row.Unit,
                request.FirstAsker,
                context.Organisations,
                context.Today
            );
    }

    /// <summary>Returns the totals of the ordinary requests that a committee sent or passed on in a period, the earliest first.</summary>
    public async Task<IReadOnlyList<RequestTotalsView>> TotalsAsync(
        Viewer viewer,
        OrganisationId asker,
        FigurePeriod period,
        Language language,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, language);
        var totals = new List<RequestTotalsView>();
        foreach (var id in await reader.SentAsync(asker, period.First, period.Last, cancel))
            if (await reader.ReadAsync(id, context, cancel) is { } request)
                totals.Add(TotalsOf(request, await figures.CountAsync(request, [], context, cancel), context));
        return totals;
    }

    internal static RequestTotalsView TotalsOf(
        ReadRequest request,
        Dictionary<string, CountedAnswer> counted,
        ViewContext context
    ) =>
        new(
            request.Id.ToString(),
            request.Name,
            context.Organisation(request.Asker),
            request.SentOn,
            request.Due,
            request.Campaign is null ? null : AnswerSums.CoverageOf(request.Units, context),
            [
                .. request.Questions.Select(question => new QuestionTotalView(
                    question.Id,
                    question.Text,
                    question.Kind,
                    counted.GetValueOrDefault(question.Id)?.Total ?? AnswerSums.Sum(question, request.Parts, context)
                )
                {
                    Source = counted.GetValueOrDefault(question.Id)?.Source,
                }),
            ]
        );

    internal static UnitAnswerView RowOf(
        UnitAnswer unit,
        ReadRequest request,
        Dictionary<string, CountedAnswer> counted,
        ViewContext context
    )
    {
        var parts = UnitAnswer.PartsOf([unit]);
        return new(
            context.Organisation(unit.Row.Unit),
            unit.Row.Case?.ToString(),
            request.Campaign is null ? null : unit.StatusOn(context.Today),
            [.. request.Questions.Select(AnswerTo)]
        )
        {
            PassedOn = unit.Row.Answer.IsPassedOn ? AnswerSums.CoverageOf(unit.Below, context) : null,
            Note = unit.Row.Answer.Note,
        };

        AnswerSumView? AnswerTo(Question question)
        {
            if (!question.IsAsked)
                return counted[question.Id].ByUnit.GetValueOrDefault(unit.Row.Unit);
            return unit.IsSent ? AnswerSums.Sum(question, parts, context) : null;
        }
    }

    private static int[] UnitsToRemind(ReadRequest request, ViewContext context) =>
        request.Campaign is { } campaign && CampaignReminders.MayRemindBelow(campaign, request.Asker, context)
            ?
            [
                .. request
                    .Units.Where(unit => !unit.IsSent && unit.Row.Due < context.Today)
                    .Select(unit => unit.Row.Unit.Value),
            ]
            : [];

    private static OrganisationReference[] AwaitedUnits(ReadRequest request, ViewContext context) =>
        request.Campaign?.Stored.Class.IsNeedToKnow() == false
        && context.Viewer.Sees(context.Organisations.PathPrefixAt(request.Asker, context.Today))
            ?
            [
                .. request
                    .Units.Where(unit => !unit.IsSent)
                    .Take(PageSize)
                    .Select(unit => context.Organisation(unit.Row.Unit)),
            ]
            : [];
}
