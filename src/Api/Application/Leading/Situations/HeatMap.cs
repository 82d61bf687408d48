using System.Text.RegularExpressions;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Leading;

namespace Procedures.Api.Application.Leading.Situations;

/// <summary>The units directly below a unit, each judged in every aspect. The table and the tiles are made from it.</summary>
internal sealed partial class HeatMap
{
    private const int MostRows = 7;
    private const int MostNamed = 3;

    private readonly Overview top;
    private readonly IReadOnlyList<Aspect> aspects;
    private readonly UrgingResults urgings;

    /// <summary>In the order of the tree.</summary>
    private readonly JudgedUnit[] units;

    /// <param name="sources">what the aspects read beside the overview</param>
    public HeatMap(Overview top, IReadOnlyList<Aspect> aspects, object sources, UrgingResults urgings)
    {
        this.top = top;
        this.aspects = aspects;
        this.urgings = urgings;
        units = top.Book.Derived<JudgedUnit[]>((top.Unit, top.Late, sources), () =>
            [.. top.Below.Where(child => child.Exists).Select(child => Judge(child.Unit))]
        );
    }

    private ViewContext Context => top.Context;

    public TileView[] Tiles() => top.Book.Derived((units, Context.English), NewTiles);

    private TileView[] NewTiles() =>
        [
            .. from unit in units
            let name = Context.Organisations.NameOf(unit.Id, Context.English)
            let label = KindOfUnit().Replace(Context.Organisations.NameOf(unit.Id), "")
            select new TileView(unit.Id.Value, name, label, unit.Signal),
        ];

    /// <summary>The few units that are in most trouble.</summary>
    public HeatTableView Weakest() =>
        TableOf(WeakestFirst(units.Where(unit => unit.Signal >= Signal.Watch)).Take(MostRows));

    public HeatTableView Table(HeatFilter filter)
    {
        var ofRow = filter.TileRow is { } row
            ? units.Where((_, at) => at / SituationView.TilesInRow + 1 == row)
            : units;
        var shown = WeakestFirst(ofRow.Where(unit => unit.Signal == (filter.Only ?? unit.Signal)));
        var column = aspects.Select(aspect => aspect.Column.Id).ToList().IndexOf(filter.By ?? "");
        return TableOf(
            column < 0 ? shown : shown.OrderByDescending(unit => (unit.Cells[column].Signal, unit.Cells[column].Gap))
        );
    }

    /// <summary>Names the weakest of the poor units.</summary>
    public NewsLine? News()
    {
        JudgedUnit[] poor = [.. WeakestFirst(units.Where(unit => unit.Signal == Signal.Poor))];
        if (poor.Length == 0)
            return null;
        var names = poor.Take(MostNamed).Select(unit => Context.Organisation(unit.Id).Name);
        var named = string.Join(", ", names);
        var count = Written.Number(poor.Length);
        var lead =
            poor.Length == 1
                ? Context.Say($"{named} đang ở mức kém", $"{named} is poor")
                : Context.Say($"{count} đơn vị đang ở mức kém", $"{count} units are poor");
        string?[] details =
        [
            poor.Length == 1 ? null : Context.Say($"yếu nhất là {named}", $"the weakest are {named}"),
            LongestTrouble(poor.Take(MostNamed)),
        ];
        return new(
            Signal.Poor,
            lead,
            string.Join("; ", details.OfType<string>()),
            Context.Say($"Xem {count} đơn vị", "See the table"),
            $"/units/{top.Unit}/below?only={Signal.Poor.Id()}"
        );
    }

    private string? LongestTrouble(IEnumerable<JudgedUnit> named)
    {
        var days =
            from unit in named
            from column in aspects.Index()
            where unit.Cells[column.Index].Signal == Signal.Poor
            select column.Item.TroubleSince(unit.Id);
        if (days.Min() is not { } since)
            return null;
        var lasted = SituationWords.Lasted(since, Context.Today);
        return Context.Say($"có việc yếu kém kéo dài {lasted.Vi}", $"the trouble has lasted up to {lasted.En}");
    }

    private static IEnumerable<JudgedUnit> WeakestFirst(IEnumerable<JudgedUnit> some) =>
        some.OrderByDescending(unit => unit.Weakness);

    private JudgedUnit Judge(OrganisationId unit) => new(unit, [.. aspects.Select(aspect => aspect.Judge(unit))]);

    private HeatTableView TableOf(IEnumerable<JudgedUnit> rows) =>
        new(
            [.. aspects.Select(aspect => aspect.Column)],
            RowOf(Judge(top.Unit), followUp: null),
            [.. rows.Select(unit => RowOf(unit, urgings.FollowUpOf(unit.Id) ?? OfferToUrge(unit.Id)))]
        );

    private HeatRowView RowOf(JudgedUnit unit, FollowUpView? followUp)
    {
        return new(Context.Organisation(unit.Id), [.. aspects.Zip(unit.Cells, CellOf)], followUp);

        HeatCellView CellOf(Aspect aspect, Judgement judgement) =>
            judgement.Signal != Signal.NotInUse && aspect.FigureOf(unit.Id) is { } figure
                ? new(judgement.Signal, top.View(figure), [.. aspect.MonthsOf(unit.Id)])
                : new(judgement.Signal, Figure: null, Months: []);
    }

    private FollowUpView? OfferToUrge(OrganisationId unit)
    {
        var filter = new LateFilter(unit);
        return Context.ToActOn(top.Late.List(filter), filter).Any()
            ? new(Context.Say("Đôn đốc", "Urge"), filter.UrgeAddress) { IsOffer = true }
            : null;
    }

    [GeneratedRegex("^(Đảng bộ|Chi bộ)( bộ phận| xã| phường| đặc khu)? ")]
    private static partial Regex KindOfUnit();

    /// <param name="Cells">one for each aspect</param>
    private sealed record JudgedUnit(OrganisationId Id, Judgement[] Cells)
    {
        public Signal Signal { get; } = Cells.Max(cell => cell.Signal);

        public (int Poor, int Watched, double Gap) Weakness { get; } =
            (
                Cells.Count(cell => cell.Signal == Signal.Poor),
                Cells.Count(cell => cell.Signal == Signal.Watch),
                Cells.Sum(cell => cell.Gap)
            );
    }
}
