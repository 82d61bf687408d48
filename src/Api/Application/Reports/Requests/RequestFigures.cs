using Procedures.Api.Application.Reports.Figures.Known;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Figures;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>An answer that the system computes from a known figure, so no unit is asked for it.</summary>
/// <param name="Source">"theo hệ thống, ngày 05/01/2026"</param>
internal sealed record CountedAnswer(
    AnswerSumView Total,
    string Source,
    IReadOnlyDictionary<OrganisationId, AnswerSumView> ByUnit
);

/// <summary>Answers the questions of a request that name a known figure.</summary>
[Singleton]
public sealed class RequestFigures(KnownFigureQueries knownFigures)
{
    /// <summary>Lists the known figures that a request sent on this day can include without asking the units.</summary>
    public OfferedFigure[] ChoicesOn(DateOnly day) =>
        [.. knownFigures.Catalogue(FigurePeriod.Year(day.Year)).SelectMany(OfferedFigure.List)];

    /// <summary>Returns what a request that is sent today would show, for the units directly below a committee.</summary>
    public Task<KnownFiguresView?> PreviewAsync(
        Viewer viewer,
        OrganisationId committee,
        OfferedFigure choice,
        Language language
    )
    {
        var period = AskedFigure.Parse(choice.Key).PeriodFor(viewer.Today, viewer.Today, viewer.Today);
        return knownFigures.FindAsync(viewer, committee, period, [choice.Figure.Id], language);
    }

    /// <summary>Returns the answers by the ids of their questions.</summary>
    /// <param name="shown">the units whose own values are needed</param>
    internal async Task<Dictionary<string, CountedAnswer>> CountAsync(
        ReadRequest request,
        IEnumerable<UnitAnswer> shown,
        ViewContext context,
        CancellationToken cancel
    )
    {
        var answers = new Dictionary<string, CountedAnswer>();
        var unitsToSum = request.IsOfSomeUnits ? request.Units.Select(answer => answer.Row.Unit).ToHashSet() : [];
        OrganisationId[] units = [.. unitsToSum.Union(shown.Select(answer => answer.Row.Unit))];
        foreach (var question in request.Questions)
        {
            if (question.Figure is not { } key)
                continue;
            var asked = AskedFigure.Parse(key);
            var period = asked.PeriodFor(request.SentOn, request.Due, context.Today);
            var found = await knownFigures.ReadUncheckedAsync(
                request.Asker,
                period,
                [asked.Id],
                units,
                context,
                cancel
            );
            answers[question.Id] = found.Figures is [var figure]
                ? AnswerOf(figure, found.Units)
                : new(
                    SumOf([], context),
                    context.Say("hệ thống không có số liệu này", "the system has no such figure"),
                    ImmutableDictionary<OrganisationId, AnswerSumView>.Empty
                );
        }
        return answers;

        CountedAnswer AnswerOf(KnownFigureView figure, IReadOnlyList<KnownUnitView> values) =>
            new(
                request.IsOfSomeUnits
                    ? SumOf(
                        [.. values.Where(row => unitsToSum.Contains(new(row.Unit.Id))).Select(row => row.Values[0])],
                        context
                    )
                    : ViewOf(figure.Total, context),
                context.Say($"theo hệ thống, {figure.When}", $"from the records, {figure.When}"),
                values.ToDictionary(row => new OrganisationId(row.Unit.Id), row => ViewOf(row.Values[0], context))
            );
    }

    private static AnswerSumView SumOf(KnownValue[] values, ViewContext context)
    {
        var counted = Array.FindAll(values, value => value.N is not null);
        if (counted.Length == 0)
            return new(null, values.FirstOrDefault()?.Words ?? context.Say(FigureNumber.Unknown.Words), []);
        var sum = FigureNumber.Sum(counted.Select(value => value.ToNumber()));
        var total = new KnownValue(sum.N, sum.Of, context.Say(sum.Words))
        {
            IsPartial = counted.Length < values.Length || counted.Any(value => value.IsPartial),
        };
        return ViewOf(total, context);
    }

    /// <summary>For a share such as 38/40, the denominator is returned as the view's only part.</summary>
    private static AnswerSumView ViewOf(KnownValue value, ViewContext context) =>
        new(
            value.N,
            value.IsPartial ? $"{value.Words} ({context.Say(FigureNumber.Partial)})" : value.Words,
            value.Of is { } whole ? [new("of", context.Say("trên tổng số", "out of"), whole)] : []
        );
}
