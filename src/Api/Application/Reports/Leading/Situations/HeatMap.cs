using System.Text.RegularExpressions;
using Procedures.Api.Application.Reports.Leading.UnitFollowUps;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Application.Reports.Leading.Situations;

/// <summary>The units directly below a unit, each judged in every indicator. The table and the tiles are made from it.</summary>
internal sealed partial class HeatMap
{
    private const int MaxRows = 7;
    private const int MaxUnitsInNews = 3;

    private readonly Overview top;
    private readonly IReadOnlyList<Indicator> indicators;
    private readonly FollowUpResults followUps;

    /// <summary>In the order of the tree.</summary>
    private readonly JudgedUnit[] units;

    public HeatMap(Overview top, IReadOnlyList<Indicator> indicators, FollowUpResults followUps)
    {
        this.top = top;
        this.indicators = indicators;
        this.followUps = followUps;
        units = [.. top.Below.Where(child => child.Exists).Select(child => Judge(child.Unit))];
    }

    private ViewContext Context => top.Context;

    private OrganisationId[] UnitsInNews =>
        field ??= [
            .. WeakestFirst(units.Where(unit => unit.Signal >= Signal.Watch))
                .Take(MaxUnitsInNews)
                .Select(unit => unit.Id),
        ];

    public TileView[] Tiles() =>
        [
            .. from unit in units
            let name = Context.OrganisationName(unit.Id)
            let label = UnitKindPattern().Replace(name, "")
            select new TileView(unit.Id.Value, name, label, unit.Signal),
        ];

    public IEnumerable<OrganisationId> UnitsByWeakness() => WeakestFirst(units).Select(unit => unit.Id);

    /// <summary>The weakest units, or all of them if they are few.</summary>
    public HeatTableView Weakest() => TableOf(WeakestFirst(units).Take(MaxRows));

    public HeatTableView Table(HeatFilter filter)
    {
        var shown = WeakestFirst(units.Where(unit => unit.Signal == (filter.Only ?? unit.Signal)));
        var column = indicators.Select(indicator => indicator.Column.Id).ToList().IndexOf(filter.By ?? "");
        return TableOf(
            column < 0 ? shown : shown.OrderByDescending(unit => (unit.Cells[column].Signal, unit.Cells[column].Gap))
        );
    }

    /// <summary>A headline for each of the weakest units, with its worst duty.</summary>
    public IEnumerable<NewsLine> News() => UnitsInNews.Select(HeadlineOf);

    /// <summary>Whether the <see cref="News"/> already reports a unit's problem with this figure.</summary>
    public bool IsInNews(OrganisationId unit, string figure) =>
        UnitsInNews.Contains(unit) && ProblemsOf(unit).Any(problem => problem.Figure == figure);

    /// <summary>Counts the units that are behind, by duty, if the headlines do not name them all.</summary>
    public NewsLine? NewsOfAllPoor()
    {
        var poor = units.Count(unit => unit.Signal == Signal.Poor);
        if (poor <= MaxUnitsInNews)
            return null;
        var byDuty =
            from indicator in indicators.Index()
            let count = units.Count(unit => unit.Cells[indicator.Index].Signal == Signal.Poor)
            where count > 0
            let duty = indicator.Item.NameInSentence
            select Context.Say($"{count} về {duty.Vi}", $"{count} on {duty.En}");
        var name = Context.Organisation(top.Unit).Name;
        var duties = string.Join(", ", byDuty);
        return new(
            Signal.Poor,
            Context.Say(
                $"{name}: {poor} đơn vị kém ({duties})",
                $"{name}: {Plural.Format(poor, "unit is", "units are")} behind ({duties})"
            ),
            Context.Say("một đơn vị có thể kém nhiều mặt", "a unit can be behind in more than one area"),
            Context.Say($"Xem {poor} đơn vị", "View units"),
            $"/?unit={top.Unit}&only={Signal.Poor.Id()}#units"
        );
    }

    /// <summary>The worst first. Overdue tasks come last among equals, because they often follow from other problems.</summary>
    public UnitProblem[] ProblemsOf(OrganisationId unit) =>
        [
            .. indicators
                .Select(indicator => indicator.ProblemOf(unit))
                .OfType<UnitProblem>()
                .OrderByDescending(problem => (problem.Signal, problem.Figure != UnitFigure.Late)),
        ];

    private NewsLine HeadlineOf(OrganisationId unit)
    {
        var problems = ProblemsOf(unit);
        var worst = problems[0];
        return worst.AsNewsOf(unit, Context) with
        {
            Detail = SituationWords.JoinNonEmpty(
                problems.Skip(1).Select(other => other.Words).Prepend(worst.Detail).Append(followUps.NoteOn(unit))
            ),
            Button = Context.Say("Xem và đôn đốc", "Follow up"),
            Address = worst.Figure == UnitFigure.Late ? worst.Address : new FigureFollowUpQuery(unit.Value).Address,
        };
    }

    private static IEnumerable<JudgedUnit> WeakestFirst(IEnumerable<JudgedUnit> judged) =>
        judged.OrderByDescending(unit => unit.Weakness);

    private JudgedUnit Judge(OrganisationId unit) =>
        new(unit, [.. indicators.Select(indicator => indicator.Judge(unit))]);

    private HeatTableView TableOf(IEnumerable<JudgedUnit> rows) =>
        new(
            [.. indicators.Select(indicator => indicator.Column)],
            RowOf(Judge(top.Unit), followUp: null),
            [.. rows.Select(unit => RowOf(unit, followUps.FollowUpOf(unit.Id) ?? OfferFollowUp(unit)))]
        );

    private HeatRowView RowOf(JudgedUnit unit, FollowUpView? followUp)
    {
        return new(Context.Organisation(unit.Id), [.. indicators.Zip(unit.Cells, CellOf)], followUp);

        HeatCellView CellOf(Indicator indicator, Judgement judgement) =>
            judgement.Signal != Signal.NotInUse && indicator.FigureOf(unit.Id) is { } figure
                ? new(judgement.Signal, top.ToView(figure), [.. indicator.MonthlyValuesOf(unit.Id)])
                : new(judgement.Signal, Figure: null, Months: []);
    }

    private FollowUpView? OfferFollowUp(JudgedUnit unit)
    {
        var hasWeakFigure = indicators
            .Where((indicator, index) => indicator is not OverdueIndicator && unit.Cells[index].IsProblem)
            .Any();
        if (hasWeakFigure && Context.Leads(unit.Id))
            return Offer(new FigureFollowUpQuery(unit.Id.Value).Address);
        var filter = new OverdueFilter(unit.Id) { WhereHeld = true };
        return Context.FilterActionable(top.Late.List(filter), filter).Any() ? Offer(filter.FollowUpAddress) : null;

        FollowUpView Offer(string address) => new(Context.Say("Đôn đốc", "Follow up"), address) { IsOffer = true };
    }

    [GeneratedRegex(
        "^(Đảng bộ|Chi bộ)( bộ phận| xã| phường| đặc khu)? |^Party Organisation of (the )?| (Party Organisation|Commune|Ward)\\b"
    )]
    private static partial Regex UnitKindPattern();

    /// <param name="Cells">one for each indicator</param>
    private sealed record JudgedUnit(OrganisationId Id, Judgement[] Cells)
    {
        public Signal Signal { get; } = Cells.Max(cell => cell.Signal);

        public (int Poor, int Watched, long Gap) Weakness { get; } =
            (
                Cells.Count(cell => cell.Signal == Signal.Poor),
                Cells.Count(cell => cell.Signal == Signal.Watch),
                Cells.Sum(cell => cell.Gap)
            );
    }
}
