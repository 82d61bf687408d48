using System.Collections.Immutable;
using FsCheck;
using FsCheck.Fluent;
using Procedures.Rules;
using Procedures.Votes.Grades;
using Check = FsCheck.Check;

namespace Procedures.Workflows.Tests.Votes.Grades;

/// <summary>One ballot with several grades. The base is twenty, so eleven votes are needed.</summary>
public sealed class GradedCountingTests
{
    private static readonly Text Graded = new("xếp loại", "graded");
    private static readonly ImmutableArray<Grade> Ratings =
    [
        new("excellent", "Hoàn thành xuất sắc nhiệm vụ", "Excellent", Accumulates.Always, ShortVi: "Xuất sắc"),
        new("good", "Hoàn thành tốt nhiệm vụ", "Good", Accumulates.Always, ShortVi: "Tốt"),
        new("completed", "Hoàn thành nhiệm vụ", "Completed", Accumulates.Always, ShortVi: "Hoàn thành"),
        new(
            "not-completed",
            "Không hoàn thành nhiệm vụ",
            "Not completed",
            Accumulates.Always,
            ShortVi: "Không hoàn thành"
        ),
    ];

    private static readonly ImmutableArray<Grade> Discipline =
    [
        new("expulsion", "khai trừ", "expulsion", Accumulates.Never),
        new("removal", "cách chức", "removal", Accumulates.Deciding),
        new("warning", "cảnh cáo", "warning", Accumulates.Always),
        new("reprimand", "khiển trách", "reprimand", Accumulates.Always),
    ];

    private static ImmutableArray<BallotGrade> Ballot(
        ImmutableArray<Grade> grades,
        bool decides = false,
        int needed = 11
    ) => [.. grades.Select(grade => new BallotGrade(grade, needed, decides))];

    private static GradedResult Count(ImmutableArray<BallotGrade> ballot, int[] votes, int needed = 11) =>
        GradedCounting.Count(
            ballot,
            ballot.Zip(votes).ToDictionary(pair => pair.First.Grade.Id, pair => pair.Second),
            needed
        );

    [Theory]
    [InlineData("excellent", "majority", 12, 12, 4, 1, 0)]
    [InlineData("good", "accumulated", 12, 5, 7, 4, 1)]
    [InlineData(null, null, 10, 6, 3, 1, 0)] // seven were spoilt
    [InlineData("good", "accumulated", 14, 5, 9, 2, 0)]
    public void The_first_grade_that_votes_add_up_to_is_the_result(
        string? grade,
        string? how,
        int sum,
        params int[] votes
    )
    {
        var result = Count(Ballot(Ratings), votes);
        (result.Result?.Grade.Id, result.How, result.Sum).ShouldBe((grade, how, sum));
    }

    [Fact]
    public void The_explanation_shows_the_arithmetic()
    {
        Words([7, 7, 3, 0])
            .ShouldBe(
                "Cần 11/20 phiếu; Xuất sắc 7 phiếu, cộng dồn đến mức Tốt được 14 phiếu. Kết quả: xếp loại Hoàn thành tốt nhiệm vụ"
            );
        Words([12, 4, 1, 0])
            .ShouldBe("Cần 11/20 phiếu; mức Xuất sắc được 12 phiếu. Kết quả: xếp loại Hoàn thành xuất sắc nhiệm vụ");
        Words([6, 3, 1, 0])
            .ShouldBe(
                "Không mức nào đủ 11/20 phiếu. Cộng dồn: Xuất sắc 6, Tốt 9, Hoàn thành 10, Không hoàn thành 10. Kết quả: không mức nào đạt"
            );
        GradedWords
            .Describe(Count(Ballot(Discipline), [1, 3, 7, 9]), 11, 20, null)
            .Vi.ShouldBe(
                "Không mức nào đủ 11/20 phiếu. Cộng dồn: khai trừ 1, cách chức 4, cảnh cáo 11: cảnh cáo là mức đủ số phiếu"
            );

        string Words(int[] votes) => GradedWords.Describe(Count(Ballot(Ratings), votes), 11, 20, Graded).Vi;
    }

    [Fact]
    public void The_explanation_can_use_another_noun_for_grade() =>
        GradedWords
            .Describe(Count(Ballot(Discipline), [1, 3, 7, 9]), 11, 20, null, new("hình thức", "form"))
            .Vi.ShouldBe(
                "Không hình thức nào đủ 11/20 phiếu. Cộng dồn từ hình thức cao nhất: khai trừ 1, cách chức 4, cảnh cáo 11: cảnh cáo là hình thức đủ số phiếu"
            );

    [Fact]
    public void A_reason_that_is_a_full_sentence_is_shown_unchanged()
    {
        GradedWords
            .DescribeBarredGrade("Đảng viên 0005", new("Tốt"), new("bị kỷ luật trong năm"))
            .Vi.ShouldBe("Đảng viên 0005 không xếp được mức Tốt, vì bị kỷ luật trong năm.");
        GradedWords
            .DescribeBarredGrade(
                "Đảng viên 0005",
                new("cách chức"),
                new("Đảng viên dự bị chỉ có hình thức khiển trách và cảnh cáo.")
            )
            .Vi.ShouldBe("Đảng viên dự bị chỉ có hình thức khiển trách và cảnh cáo.");
    }

    [Fact]
    public void Too_few_votes_for_expulsion_count_towards_the_next_sanction() =>
        Count(Ballot(Discipline, decides: true), [10, 1, 5, 0]).Result!.Grade.Id.ShouldBe("removal");

    [Fact]
    public void A_removal_cannot_be_proposed_by_accumulated_votes()
    {
        Count(Ballot(Discipline, decides: false), [10, 1, 5, 0]).Result.ShouldBeNull("the whole tally goes up");
        Count(Ballot(Discipline, decides: false), [0, 11, 5, 0])
            .Result!.Grade.Id.ShouldBe("removal", "it has a majority of its own");
    }

    [Fact]
    public void A_grade_may_need_more_votes_to_be_proposed()
    {
        var ballot = Ballot(Discipline).SetItem(0, new(Discipline[0], 14, Decides: false));
        Count(ballot, [13, 0, 0, 7])
            .Result.ShouldBeNull("thirteen are not two thirds, and no sum ends at expulsion or removal");
        Count(ballot, [14, 0, 0, 6]).Result!.Grade.Id.ShouldBe("expulsion");
    }

    [Fact]
    public void A_vote_for_a_better_grade_never_makes_the_result_worse()
    {
        var votes = Gen.Choose(0, 7).ArrayOf(4).Where(counts => counts.Sum() <= 20);
        Check.One(
            Config.QuickThrowOnFailure.WithReplay(12, 17).WithMaxTest(500),
            Prop.ForAll(votes.ToArbitrary(), Gen.Choose(1, 3).ToArbitrary(), (before, worse) =>
            {
                if (before[worse] == 0)
                    return true;
                int[] after = [.. before];
                after[worse]--;
                after[worse - 1]++;
                return At(after) <= At(before);
            })
        );

        int At(int[] counts) =>
            Count(Ballot(Ratings), counts).Result is { } found ? Ratings.IndexOf(found.Grade) : Ratings.Length;
    }
}
