using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Orders the rows of a list by their points within each position, and gives the places to the best.</summary>
/// <param name="Points">a column; a row without points is not ranked</param>
internal sealed record Ranking(string Id, Text Label, ContenderList Candidates, string Points) : HumanStep(Id, Label)
{
    /// <summary>A column with points of priority. Of several in one cell only the highest counts.</summary>
    public string? Bonus { get; init; }

    /// <summary>A column that decides between equal totals and equal points.</summary>
    public string? TieBreak { get; init; }

    /// <summary>A rule: the fewest points, without the bonus.</summary>
    public string? Minimum { get; init; }

    public override string Kind => "ranking";
    public override bool StandsAlone => true;
    public override bool HasPrivateRecord => true;
    public override Text? Act => new("Xác nhận bảng xếp hạng", "Confirm the ranking");
    public override ImmutableArray<RecordPath> Paths => RankingKind.Found;
    internal override ImmutableArray<Field> OwnFields =>
        [.. TieChoice.Fields.Select(one => one with { Private = true })];

    public override IEnumerable<Use> Uses =>
        [
            .. Use.Value("names", Candidates.Names),
            .. Candidates.Uses,
            .. Use.Value("points", Points),
            .. Use.Value("bonus", Bonus),
            .. Use.Value("tieBreak", TieBreak),
            .. Use.Rule<CountRule>("minimum", Minimum),
        ];

    internal override ImmutableArray<Field> Sheet(Look look) =>
        TieChoice.Ask(Fields, Look.Try(() => Shortlists(look, Qualified(look)), out _) ?? []);

    internal override JsonObject Example(Look look) =>
        TieChoice.Example(Look.Try(() => Shortlists(look, Qualified(look)), out _) ?? []);

    internal override OfferedSheet Offer(Look look) =>
        Look.Try(() => Offered(look), out var trouble) ?? new() { Trouble = trouble };

    private OfferedSheet Offered(Look look)
    {
        var qualified = Qualified(look);
        var lists = Shortlists(look, qualified);
        var certain = lists.SelectMany(list => list.Certain).ToArray();
        var tied = lists.SelectMany(list => list.Tied).ToArray();
        return new()
        {
            Result = Settle(look, look.Typed, new Errors([]))?.Words,
            Rows =
            [
                new("passed", RankingKind.Passed.Label, Shown(certain)),
                new("tied", new("Ngang điểm ở chỉ tiêu cuối", "Equal at the last place"), Shown(tied)),
                new("reserve", RankingKind.Reserve.Label, Shown(qualified.Except(certain).Except(tied))),
                new(
                    "failed",
                    new("Không đủ điểm hoặc không có điểm", "Below the minimum, or without points"),
                    [
                        .. Candidates
                            .In(look)
                            .ExceptBy(qualified.Select(one => one.Row), one => one.Row)
                            .Select(one => new OfferedRow(one.Label)),
                    ]
                ),
            ],
        };

        static ImmutableArray<OfferedRow> Shown(IEnumerable<Contender> ranked) =>
            [.. ranked.Select(one => new OfferedRow(one.Label, new(SumOf(one))))];
    }

    /// <summary>"72,5 + 5 = 77,5"</summary>
    private static string SumOf(Contender one)
    {
        var (total, points, _) = one.Merit;
        return total == points ? Print(total) : $"{Print(points)} + {Print(total - points)} = {Print(total)}";

        static string Print(decimal number) => Value.Of(number).Print();
    }

    internal override Settled? Settle(Look look, JsonElement data, Errors errors)
    {
        var qualified = Qualified(look);
        var winners = TieChoice.Winners(Shortlists(look, qualified), data, errors);
        if (!errors.IsEmpty)
            return null;
        var candidates = Candidates.In(look).Length;
        // the sentence goes into lists and mails, so it names nobody
        var words = new Text(
            $"Xét {candidates} người: {qualified.Length} đủ điểm, {winners.Count} được chọn",
            $"Of {candidates}, {qualified.Length} have enough points and {winners.Count} get a place"
        );
        return new(winners.Count > 0 ? Poll.Passed : Poll.Nobody, words)
        {
            Record = Settled.Recorded(
                new
                {
                    candidates,
                    passed = winners.Select(Recorded),
                    reserve = qualified.Except(winners).Select(Recorded),
                }
            ),
        };

        static object Recorded(Contender one) =>
            new
            {
                number = one.Row + 1,
                name = one.Name,
                groupName = one.Group.Label.Vi,
                points = one.Merit.Second,
                total = one.Merit.First,
            };
    }

    /// <summary>Who has the minimum: group by group, the best first.</summary>
    private Contender[] Qualified(Look look)
    {
        var minimum = Minimum is null ? 0 : look.Rule(Minimum).Count;
        var points = Numbers(Points);
        var bonus = Numbers(Bonus);
        var tieBreak = Numbers(TieBreak);
        var scored =
            from one in Candidates.In(look)
            let own = points.ElementAtOrDefault(one.Row)
            where own >= minimum
            let total = own.Value + (bonus.ElementAtOrDefault(one.Row) ?? 0)
            select one with
            {
                Merit = (total, own.Value, tieBreak.ElementAtOrDefault(one.Row) ?? 0),
            };
        return [.. scored.GroupBy(one => one.Group.Id).SelectMany(group => group.OrderByDescending(one => one.Merit))];

        decimal?[] Numbers(string? column) =>
            column is null
                ? []
                :
                [
                    .. ContenderList
                        .Cells(look, column)
                        .Select(cell =>
                            cell.Items.Max(item =>
                                FieldConversion.NumberOf(JsonSerializer.SerializeToElement(item.ToJson()))
                            )
                        ),
                ];
    }

    private Shortlist[] Shortlists(Look look, Contender[] qualified) =>
        [
            .. qualified
                .GroupBy(one => one.Group.Id)
                .Select(group => Shortlist.Of(group, Candidates.PlacesOf(look, group.Key))),
        ];
}
