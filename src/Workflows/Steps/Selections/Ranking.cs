using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Orders the rows of a list by their points within each position, and gives the places to the best.</summary>
/// <param name="Points">a column; a row without points is not ranked</param>
internal sealed record Ranking(string Id, Text Label, ContenderList Candidates, string Points) : HumanStep(Id, Label)
{
    /// <summary>A column with priority points. If a cell has several, only the highest counts.</summary>
    public string? Bonus { get; init; }

    /// <summary>A column that decides between equal totals and equal points.</summary>
    public string? TieBreak { get; init; }

    /// <summary>A rule: the fewest points, without the bonus.</summary>
    public string? Minimum { get; init; }

    /// <summary>A column that tells people with the same name apart. Default: the number of the row.</summary>
    public string? Codes { get; init; }

    /// <summary>The codes of those who have dropped out since the step was last done.</summary>
    public Term? Without { get; init; }

    public override string Kind => "ranking";
    public override bool StandsAlone => true;
    public override bool HasPrivateRecord => true;
    public override Text? Act => new("Xác nhận bảng xếp hạng", "Confirm the ranking");
    public override ImmutableArray<RecordPath> Paths => RankingKind.ResultPaths;
    internal override ImmutableArray<Field> KindFields =>
        [.. TieChoice.Fields.Select(tieField => tieField with { Private = true })];

    public override IEnumerable<Use> Uses =>
        [
            .. Use.Value("names", Candidates.Names),
            .. Candidates.Uses,
            .. Use.Value("points", Points),
            .. Use.Value("bonus", Bonus),
            .. Use.Value("codes", Codes),
            .. Use.Term("without", Without),
            .. Use.Value("tieBreak", TieBreak),
            .. Use.Rule<CountRule>("minimum", Minimum),
        ];

    internal override ImmutableArray<Field> CurrentFields(StepContext context) =>
        TieChoice.AdaptFields(Fields, StepContext.Try(() => Shortlists(context, Qualified(context)), out _) ?? []);

    internal override JsonObject Example(StepContext context) =>
        TieChoice.Example(StepContext.Try(() => Shortlists(context, Qualified(context)), out _) ?? []);

    internal override OfferedSheet Offer(StepContext context) =>
        StepContext.Try(() => BuildOffer(context), out var error) ?? new() { Trouble = error };

    private OfferedSheet BuildOffer(StepContext context)
    {
        var qualified = Qualified(context);
        var lists = Shortlists(context, qualified);
        var certain = lists.SelectMany(list => list.Certain).ToArray();
        var tied = lists.SelectMany(list => list.Tied).ToArray();
        return new()
        {
            Result = Settle(context, context.Typed, new Errors([]))?.Words,
            Rows =
            [
                new("passed", RankingKind.Passed.Label, RowsOf(certain)),
                new("tied", new("Ngang điểm ở chỉ tiêu cuối", "Tied for the last place"), RowsOf(tied)),
                new("reserve", RankingKind.Reserve.Label, RowsOf(qualified.Except(certain).Except(tied))),
                new(
                    "failed",
                    new("Không đủ điểm, vắng hoặc đã thôi", "Below the minimum, absent or dropped out"),
                    [
                        .. Contenders(context)
                            .ExceptBy(qualified.Select(contender => contender.Row), contender => contender.Row)
                            .Select(contender => new OfferedRow(contender.Label)),
                    ]
                ),
            ],
        };

        static ImmutableArray<OfferedRow> RowsOf(IEnumerable<Contender> ranked) =>
            [.. ranked.Select(contender => new OfferedRow(contender.Label, new(SumOf(contender))))];
    }

    /// <summary>"72,5 + 5 = 77,5"</summary>
    private static string SumOf(Contender contender)
    {
        var (total, points, _) = contender.Merit;
        return total == points ? Print(total) : $"{Print(points)} + {Print(total - points)} = {Print(total)}";

        static string Print(decimal number) => Value.Of(number).Print();
    }

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        var qualified = Qualified(context);
        var winners = TieChoice.Winners(Shortlists(context, qualified), data, errors);
        if (!errors.IsEmpty)
            return null;
        var candidates = Candidates.List(context).Length;
        // the sentence goes into lists and emails, so it names nobody
        var words = new Text(
            $"Xét {candidates} người: {qualified.Length} đủ điểm, {winners.Count} được chọn",
            $"{Plural.Format(candidates, "candidate")}: {qualified.Length} qualified, {winners.Count} selected"
        );
        return new(winners.Count > 0 ? Poll.Passed : Poll.Nobody, words)
        {
            Record = Settled.SerializeRecord(
                new
                {
                    candidates,
                    passed = winners.Select(ToRecordRow),
                    reserve = qualified.Except(winners).Select(ToRecordRow),
                    droppedOut = DroppedOut(context),
                }
            ),
        };

        static object ToRecordRow(Contender contender) =>
            new
            {
                number = contender.Row + 1,
                code = contender.Code,
                name = contender.Name,
                groupName = contender.Group.Label.Vi,
                points = contender.Merit.Second,
                total = contender.Merit.First,
            };
    }

    /// <summary>Returns the contenders who have the minimum points, group by group, the best first.</summary>
    private Contender[] Qualified(StepContext context)
    {
        var minimum = Minimum is null ? 0 : context.Rule(Minimum).Count;
        var droppedOut = DroppedOut(context).ToHashSet();
        var points = Numbers(Points);
        var bonus = Numbers(Bonus);
        var tieBreak = Numbers(TieBreak);
        var scored =
            from contender in Contenders(context)
            where !droppedOut.Contains(contender.Code)
            let ownPoints = points.ElementAtOrDefault(contender.Row)
            where ownPoints >= minimum
            let total = ownPoints.Value + (bonus.ElementAtOrDefault(contender.Row) ?? 0)
            select contender with
            {
                Merit = (total, ownPoints.Value, tieBreak.ElementAtOrDefault(contender.Row) ?? 0),
            };
        return
        [
            .. scored
                .GroupBy(contender => contender.Group.Id)
                .SelectMany(group => group.OrderByDescending(contender => contender.Merit)),
        ];

        decimal?[] Numbers(string? column) =>
            column is null
                ? []
                : [.. ContenderList.Cells(context, column).Select(cell => cell.Items.Max(item => item.Number))];
    }

    private IEnumerable<Contender> Contenders(StepContext context)
    {
        var codes = Codes is null ? [] : ContenderList.Cells(context, Codes);
        return Candidates
            .List(context)
            .Select(contender =>
                codes.ElementAtOrDefault(contender.Row) is { IsEmpty: false } code
                    ? contender with
                    {
                        Code = code.Print(),
                    }
                    : contender
            );
    }

    private string[] DroppedOut(StepContext context) =>
        Without is null
            ? []
            :
            [
                .. FromLastVisit(context, "droppedOut")
                    .Union(Without.Evaluate(context.StoredValues).Items.Select(code => code.Print())),
            ];

    private IEnumerable<string> FromLastVisit(StepContext context, string path) =>
        context.Visit(Id) is { Lapsed: false, Record: { } record }
            ? Value.GetValue(record, path).Items.Select(code => code.Print())
            : [];

    /// <summary>When somebody has dropped out, the others keep their places: a settled tie is not opened again.</summary>
    private Shortlist[] Shortlists(StepContext context, Contender[] qualified)
    {
        var placed = DroppedOut(context).Length > 0 ? FromLastVisit(context, "passed.code").ToHashSet() : [];
        return [.. qualified.GroupBy(contender => contender.Group.Id).Select(ShortlistOf)];

        Shortlist ShortlistOf(IGrouping<string, Contender> group)
        {
            var places = Candidates.PlacesOf(context, group.Key);
            var keeping = group.Where(contender => placed.Contains(contender.Code)).Take(places).ToArray();
            var others = Shortlist.Compute(group.Except(keeping), places - keeping.Length);
            return others with { Certain = [.. keeping, .. others.Certain] };
        }
    }
}
