using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using Procedures.Rules;
using Procedures.Votes.Grades;
using Check = FsCheck.Check;

namespace Procedures.Workflows.Tests.Votes.Grades;

/// <summary>A fifth of those at "good" or better may be excellent.</summary>
public sealed class QuotaCountingTests
{
    private const string Outside = "ngoài hệ thống chính trị",
        Officers = "cán bộ, công chức, viên chức";
    private static readonly ImmutableArray<string> Grades = ["excellent", "good", "completed", "not-completed"];
    private static readonly CapRule Fifth = new(1, 5, JoinBelow: 5);

    private static ImmutableArray<QuotaGroup> Count(IEnumerable<QuotaRow> rows, CapRule? cap = null) =>
        QuotaCounting.Count(cap ?? Fifth, Grades, "excellent", [Officers, Outside], rows, tieNeeded: 5);

    private static IEnumerable<QuotaRow> Rows(
        int count,
        string grade,
        decimal points,
        int votes,
        string name,
        string group = Outside
    ) => Enumerable.Range(1, count).Select(i => new QuotaRow($"{name}{i}", group, grade, points, votes, 20));

    /// <summary>63 at "good" or better, 15 of them proposed as excellent: ten higher, four equal, one lower.</summary>
    private static QuotaRow[] RowsWithTie(params int[] tie)
    {
        QuotaRow[] equals =
        [
            .. Rows(4, "excellent", 91.5m, 15, "equal")
                .Select((row, i) => i < tie.Length ? row with { TieFor = tie[i] } : row),
        ];
        return
        [
            .. Rows(10, "excellent", 95, 18, "high"),
            .. equals,
            .. Rows(1, "excellent", 90, 15, "low"),
            .. Rows(48, "good", 80, 15, "good"),
            .. Rows(9, "completed", 60, 15, "rest"),
        ];
    }

    [Fact]
    public void A_tie_for_the_last_places_needs_a_vote()
    {
        var group = Count(RowsWithTie()).Single();
        (group.Base, group.Allowed, group.Count, group.Places).ShouldBe((63, 12, 15, 2));
        group.Tied.ShouldBe(["equal1", "equal2", "equal3", "equal4"]);
        group
            .Refusal(new("Xuất sắc"))!
            .Vi.ShouldBe(
                "4 đồng chí bằng nhau ở 2 chỉ tiêu cuối của nhóm ngoài hệ thống chính trị; cấp ủy biểu quyết chọn."
            );
    }

    [Theory]
    [InlineData("low1 equal3 equal4", 7, 6, 3, 2)]
    [InlineData("low1 equal2 equal3 equal4", 7, 6, 6, 2)] // equal again: none of them gets the place
    [InlineData("low1 equal2 equal3 equal4", 7, 4, 3, 2)] // five of nine are needed
    public void The_most_votes_win_the_places_and_the_others_become_good(string over, params int[] votes)
    {
        var group = Count(RowsWithTie(votes)).Single();
        group.Tied.ShouldBeEmpty();
        group.Over.ShouldBe(over.Split(' '), ignoreOrder: true);
        group
            .Refusal(new("Xuất sắc"))!
            .Vi.ShouldBe(
                "Nhóm ngoài hệ thống chính trị: mức Xuất sắc tối đa 12 đồng chí, danh sách đang có 15; đồng chí đưa "
                    + group.Over.Length
                    + " đồng chí xuống mức dưới."
            );

        var moved = Count(
                RowsWithTie(votes).Select(row => group.Over.Contains(row.Key) ? row with { Grade = "good" } : row)
            )
            .Single();
        moved.Refusal(new("Xuất sắc")).ShouldBeNull();
        if (group.Over.Length == 3)
            moved
                .Describe(new("Xuất sắc"), new("Tốt"))
                .Vi.ShouldBe("Nhóm ngoài hệ thống chính trị: 12/12 chỉ tiêu xuất sắc (63 đồng chí từ Tốt trở lên)");
    }

    [Fact]
    public void On_one_sheet_members_committees_and_cells_have_places_of_their_own()
    {
        QuotaRow[] cells =
        [
            .. Enumerable
                .Range(1, 10)
                .Select(i => new QuotaRow($"cell{i}", "chi bộ", "excellent", 90, 0, 0)
                {
                    Ballot = "organisation-rating.decision-vote",
                    IsOrganisation = true,
                }),
        ];
        // three members alone would join the next group: not the cells
        QuotaRow[] members =
        [
            .. Rows(3, "good", 80, 15, "good").Select(row => row with { Ballot = "member-rating.decision-vote" }),
        ];
        Count([.. cells, .. members])
            .Select(group => group.Describe(new("Xuất sắc"), new("Tốt")).Vi)
            .ShouldBe([
                "Nhóm ngoài hệ thống chính trị: 0/0 chỉ tiêu xuất sắc (3 đồng chí từ Tốt trở lên)",
                "Nhóm chi bộ: 10/2 chỉ tiêu xuất sắc (10 đơn vị từ Tốt trở lên)",
            ]);
        Count([.. cells.Select((row, at) => row with { Points = 90 + at })])
            .Single()
            .Move.Vi.ShouldBe("Đưa 8 đơn vị xuống mức dưới");
    }

    [Fact]
    public void A_cap_relative_to_the_others_leaves_no_place_for_the_tied_rows()
    {
        var group = Count(RowsWithTie(), Fifth with { Of = CapRule.Others }).Single();
        (group.Allowed, group.Over.Length, group.Tied.Length).ShouldBe((10, 5, 0));
    }

    [Fact]
    public void A_group_of_four_is_counted_with_the_next_one()
    {
        var group = Count([.. Rows(4, "good", 80, 15, "a", Officers), .. Rows(30, "good", 80, 15, "b")]).Single();
        (group.Base, group.Allowed, group.Name).ShouldBe(
            (34, 6, "cán bộ, công chức, viên chức và ngoài hệ thống chính trị")
        );
    }

    [Fact]
    public void A_member_whose_grade_is_already_decided_keeps_their_place()
    {
        var rows = Rows(2, "excellent", 60, 11, "fixed")
            .Select(row => row with { Fixed = true })
            .Concat(Rows(3, "excellent", 99, 20, "open").Select((row, i) => row with { Points = 99 - i }))
            .Concat(Rows(10, "good", 80, 15, "good"));
        Count(rows).Single().Over.ShouldBe(["open3", "open2"], "three places, two are taken");
    }

    [Fact]
    public void Shuffling_the_rows_does_not_change_the_result()
    {
        var row =
            from points in Gen.Choose(80, 84)
            from votes in Gen.Choose(11, 13)
            from grade in Gen.Elements("excellent", "excellent", "good", "completed")
            from of in Gen.Elements(Outside, Officers, "khác")
            from tie in Gen.Choose(0, 9)
            select (points, votes, grade, of, tie);
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(12, 19).WithMaxTest(300),
            Prop.ForAll(row.ArrayOf(40).ToArbitrary(), Gen.Choose(0, 1000).ToArbitrary(), (made, seed) =>
            {
                QuotaRow[] rows =
                [
                    .. made.Select(
                        (sample, i) =>
                            new QuotaRow($"{i}", sample.of, sample.grade, sample.points, sample.votes, 20)
                            {
                                TieFor = sample.tie < 2 ? null : sample.tie,
                            }
                    ),
                ];
                return Summary(rows)
                    == Summary([.. rows.OrderBy(candidate => int.Parse(candidate.Key) * 7919 % 1009 ^ seed)]);
            })
        );

        string Summary(QuotaRow[] rows) =>
            string.Join(
                "\n",
                Count(rows)
                    .Select(group =>
                        $"{group.Name} {group.Allowed} {group.Count}: {string.Join(' ', group.Over)} | {string.Join(' ', group.Tied)} {group.Places}"
                    )
            );
    }

    [Fact]
    public void The_quota_is_met_once_the_excess_rows_are_downgraded()
    {
        var row =
            from points in Gen.Choose(80, 84)
            from votes in Gen.Choose(11, 13)
            from grade in Gen.Elements("excellent", "good", "completed")
            from tie in Gen.Choose(2, 9)
            select (points, votes, grade, tie);
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(12, 23).WithMaxTest(300),
            Prop.ForAll(row.ArrayOf(30).ToArbitrary(), made =>
            {
                QuotaRow[] rows =
                [
                    .. made.Select(
                        (sample, i) =>
                            new QuotaRow($"{i}", Outside, sample.grade, sample.points, sample.votes, 20)
                            {
                                TieFor = sample.tie,
                            }
                    ),
                ];
                var over = Count(rows).SelectMany(group => group.Over).ToHashSet();
                return Count(
                        rows.Select(candidate =>
                            over.Contains(candidate.Key) ? candidate with { Grade = "good" } : candidate
                        )
                    )
                    .All(group => !group.IsOver);
            })
        );
    }
}
