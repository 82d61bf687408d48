using FsCheck;
using FsCheck.Fluent;
using Procedures.Figures;
using Check = FsCheck.Check;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Figures below five are hidden, and cannot be found by subtraction.</summary>
public sealed class SmallGroupsTests
{
    private const int Least = 5;

    private static string[] Words(PublishedFigures published, int column) =>
        [.. published.Rows.Select(row => row[column].Describe(Least).Vi)];

    [Fact]
    public void Hiding_a_small_figure_hides_a_second_one_and_keeps_the_total()
    {
        // expulsions, removals, warnings and reprimands in a half-year
        Words(
                SmallGroups.Publish(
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
    public void Two_small_figures_hide_each_other_unless_their_sum_reveals_them()
    {
        Words(
                SmallGroups.Publish(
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
        // eight can only be four and four: a third one is hidden too
        Words(
                SmallGroups.Publish(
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
    public void Only_the_total_is_shown_if_a_small_figure_cannot_be_hidden()
    {
        var published = SmallGroups.Publish(
            [
                [4],
                [4],
            ],
            Least
        );
        published.Total.Number.ShouldBe(8);
        IsTotalAlone(published).ShouldBeTrue();
    }

    [Fact]
    public void A_table_without_small_figures_is_shown_in_full_including_zeros()
    {
        var published = SmallGroups.Publish(
            [
                [0, 12],
                [1465, 5],
            ],
            Least
        );
        published
            .Rows.Select(row => string.Join(' ', row.Select(figure => figure.Describe(Least).Vi)))
            .ShouldBe(["0 12 12", "1.465 5 1.470", "1.465 17 1.482"]);
    }

    /// <summary>Tries every table that would be published in the same way.</summary>
    [Fact]
    public void Every_hidden_figure_has_at_least_two_possible_values()
    {
        var tables = Gen.Choose(0, 8).ArrayOf(3).ArrayOf(2);
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(13, 7).WithMaxTest(100),
            Prop.ForAll(tables.ToArbitrary(), counted =>
            {
                var published = SmallGroups.Publish(counted, Least);
                if (IsTotalAlone(published))
                    return true;
                var found = published.Rows.Select(row => row.Select(_ => new HashSet<int>()).ToArray()).ToArray();
                Try(published, [.. counted.Select(row => new int[row.Length])], 0, found);
                return published
                    .Rows.Zip(found)
                    .All(row =>
                        row.First.Zip(row.Second).All(pair => pair.Second.Count >= (pair.First.Number is null ? 2 : 1))
                    );
            })
        );
    }

    [Fact]
    public void Published_figures_are_correct_and_no_row_or_column_hides_exactly_one()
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
                var table = SmallGroups.Publish(counted, Least);
                var published = table.Rows;
                var whole = WithSums(counted);
                var isAccurate = published
                    .Zip(whole)
                    .All(row =>
                        row.First.Zip(row.Second)
                            .All(pair =>
                                pair.First.Number is { } number
                                    ? number == pair.Second && number is 0 or >= Least
                                    : !pair.First.IsSmall || pair.Second is > 0 and < Least
                            )
                    );
                var lines = published
                    .Select(row => row.ToArray())
                    .Concat(
                        Enumerable
                            .Range(0, published[0].Length)
                            .Select(column => published.Select(row => row[column]).ToArray())
                    );
                return isAccurate
                    && (published[^1][^1].Number is not null || whole[^1][^1] < Least)
                    && (IsTotalAlone(table) || lines.All(line => line.Count(figure => figure.Number is null) != 1));
            })
        );
    }

    private static bool IsTotalAlone(PublishedFigures published) =>
        published.Rows.SelectMany(row => row).Count(figure => figure.Number is not null || figure.IsSmall) == 1;

    private static int[][] WithSums(int[][] counted) =>
        [
            .. counted.Select(row => (int[])[.. row, row.Sum()]),
            [
                .. Enumerable.Range(0, counted[0].Length).Select(column => counted.Sum(row => row[column])),
                counted.Sum(row => row.Sum()),
            ],
        ];

    private static void Try(PublishedFigures published, int[][] table, int at, HashSet<int>[][] found)
    {
        var columns = table[0].Length;
        if (at == table.Length * columns)
        {
            var whole = WithSums(table);
            if (
                !published
                    .Rows.Zip(whole)
                    .All(row => row.First.Zip(row.Second).All(pair => Fits(pair.First, pair.Second)))
            )
                return;
            foreach (var (figures, values) in whole.Zip(found))
            foreach (var (figure, seen) in figures.Zip(values))
                seen.Add(figure);
            return;
        }
        var row = at / columns;
        var column = at % columns;
        foreach (
            var value in published.Rows[row][column] is { Number: { } number }
                ? [number]
                : Enumerable.Range(0, 11).Where(candidate => Fits(published.Rows[row][column], candidate))
        )
        {
            table[row][column] = value;
            Try(published, table, at + 1, found);
        }
    }

    private static bool Fits(PublishedFigure published, int figure) =>
        published.Number is { } number ? number == figure
        : published.IsSmall ? figure is > 0 and < Least
        : figure is 0 or >= Least;
}
