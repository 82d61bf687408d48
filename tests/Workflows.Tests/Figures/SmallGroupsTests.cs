using FsCheck;
using FsCheck.Fluent;
using Procedures.Figures;
using Check = FsCheck.Check;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Figures below five are not said, and no subtraction gives them.</summary>
public sealed class SmallGroupsTests
{
    private const int Least = 5;

    private static string[] Words(ToldFigures told, int column) =>
        [.. told.Rows.Select(row => row[column].Words(Least).Vi)];

    [Fact]
    public void A_small_figure_takes_a_second_one_with_it_and_the_total_stays()
    {
        // khai trừ, cách chức, cảnh cáo, khiển trách of a half-year
        Words(
                SmallGroups.Tell(
                    [
                        [3],
                        [7],
                        [48],
                        [71],
                    ],
                    Least
                ),
                0
            )
            .ShouldBe(["dưới 5", "không nêu", "48", "71", "129"]);
    }

    [Fact]
    public void Two_small_figures_keep_each_other_where_their_sum_leaves_more_than_one_way()
    {
        Words(
                SmallGroups.Tell(
                    [
                        [2],
                        [3],
                        [48],
                    ],
                    Least
                ),
                0
            )
            .ShouldBe(["dưới 5", "dưới 5", "48", "53"]);
        // eight can only be four and four: a third one goes with them
        Words(
                SmallGroups.Tell(
                    [
                        [4],
                        [4],
                        [48],
                    ],
                    Least
                ),
                0
            )
            .ShouldBe(["dưới 5", "dưới 5", "không nêu", "56"]);
    }

    [Fact]
    public void Where_nothing_can_keep_a_small_figure_the_total_alone_is_said()
    {
        var told = SmallGroups.Tell(
            [
                [4],
                [4],
            ],
            Least
        );
        told.Total.Number.ShouldBe(8);
        IsTotalAlone(told).ShouldBeTrue();
    }

    [Fact]
    public void A_table_without_small_figures_is_said_as_it_is_and_nothing_is_no_secret()
    {
        var told = SmallGroups.Tell(
            [
                [0, 12],
                [1465, 5],
            ],
            Least
        );
        told.Rows.Select(row => string.Join(' ', row.Select(figure => figure.Words(Least).Vi)))
            .ShouldBe(["0 12 12", "1.465 5 1.470", "1.465 17 1.482"]);
    }

    /// <summary>Every table that would be printed with the same words is tried: each figure that is not said has another value in one of them.</summary>
    [Fact]
    public void Whoever_knows_all_that_is_said_is_left_with_two_values_for_each_figure_that_is_not()
    {
        var tables = Gen.Choose(0, 8).ArrayOf(3).ArrayOf(2);
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(13, 7).WithMaxTest(100),
            Prop.ForAll(tables.ToArbitrary(), counted =>
            {
                var told = SmallGroups.Tell(counted, Least);
                if (IsTotalAlone(told))
                    return true;
                var found = told.Rows.Select(row => row.Select(_ => new HashSet<int>()).ToArray()).ToArray();
                Try(told, [.. counted.Select(row => new int[row.Length])], 0, found);
                return told
                    .Rows.Zip(found)
                    .All(row =>
                        row.First.Zip(row.Second).All(one => one.Second.Count >= (one.First.Number is null ? 2 : 1))
                    );
            })
        );
    }

    [Fact]
    public void What_is_said_is_true_and_of_no_row_or_column_one_figure_alone_is_missing()
    {
        var tables =
            from rows in Gen.Choose(1, 6)
            from columns in Gen.Choose(1, 8)
            from counted in Gen.OneOf(Gen.Choose(0, 6), Gen.Choose(0, 6), Gen.Choose(0, 400))
                .ArrayOf(columns)
                .ArrayOf(rows)
            select counted;
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(13, 9).WithMaxTest(1000),
            Prop.ForAll(tables.ToArbitrary(), counted =>
            {
                var table = SmallGroups.Tell(counted, Least);
                var told = table.Rows;
                var whole = WithSums(counted);
                var said = told.Zip(whole)
                    .All(row =>
                        row.First.Zip(row.Second)
                            .All(one =>
                                one.First.Number is { } number
                                    ? number == one.Second && number is 0 or >= Least
                                    : !one.First.IsSmall || one.Second is > 0 and < Least
                            )
                    );
                var lines = told.Select(row => row.ToArray())
                    .Concat(
                        Enumerable.Range(0, told[0].Length).Select(column => told.Select(row => row[column]).ToArray())
                    );
                return said
                    && (told[^1][^1].Number is not null || whole[^1][^1] < Least)
                    && (IsTotalAlone(table) || lines.All(line => line.Count(figure => figure.Number is null) != 1));
            })
        );
    }

    private static bool IsTotalAlone(ToldFigures told) =>
        told.Rows.SelectMany(row => row).Count(figure => figure.Number is not null || figure.IsSmall) == 1;

    private static int[][] WithSums(int[][] counted) =>
        [
            .. counted.Select(row => (int[])[.. row, row.Sum()]),
            [
                .. Enumerable.Range(0, counted[0].Length).Select(column => counted.Sum(row => row[column])),
                counted.Sum(row => row.Sum()),
            ],
        ];

    private static void Try(ToldFigures told, int[][] table, int at, HashSet<int>[][] found)
    {
        var columns = table[0].Length;
        if (at == table.Length * columns)
        {
            var whole = WithSums(table);
            if (!told.Rows.Zip(whole).All(row => row.First.Zip(row.Second).All(one => Fits(one.First, one.Second))))
                return;
            foreach (var (figures, values) in whole.Zip(found))
            foreach (var (figure, seen) in figures.Zip(values))
                seen.Add(figure);
            return;
        }
        var row = at / columns;
        var column = at % columns;
        foreach (
            var value in told.Rows[row][column] is { Number: { } number }
                ? [number]
                : Enumerable.Range(0, 11).Where(one => Fits(told.Rows[row][column], one))
        )
        {
            table[row][column] = value;
            Try(told, table, at + 1, found);
        }
    }

    private static bool Fits(ToldFigure told, int figure) =>
        told.Number is { } number ? number == figure
        : told.IsSmall ? figure is > 0 and < Least
        : figure is 0 or >= Least;
}
