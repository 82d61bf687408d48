using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Figures.Locks;
using Procedures.Organisations;
using Procedures.Workflows.Tests.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Figures that were locked stay, whatever happens to the register afterwards; the sum above is that of the reports.</summary>
public sealed class ReportBookTests
{
    private static readonly FigurePeriod Period = FigurePeriod.HalfYear(2026, 2),
        Next = FigurePeriod.HalfYear(2027, 1);
    private static readonly DateOnly After = new(2027, 1, 4);

    /// <summary>Two communes and a grassroots cell, which report to the province.</summary>
    private static AReport Province => new AReport().Members(6, 5).Members(14, 3).Members(15, 2);

    [Fact]
    public void What_was_entered_after_the_lock_stands_beside_the_locked_number()
    {
        var report = Province
            .Lock(Period, 2, 11, 15, 1)
            .Admitted(6, new(2026, 11, 19))
            .Admitted(6, new(2026, 11, 19))
            .Of(Period);
        (report.At(1, Figure.Members), report.Later(new(1), Figure.Members)).ShouldBe((10, 2));
        (report.At(1, Figure.Admitted), report.Later(new(1), Figure.Admitted)).ShouldBe((0, 2));
        report.Later(new(11), Figure.Members).ShouldBeNull("nothing came later there");
    }

    [Fact]
    public void The_one_above_is_the_sum_of_what_those_below_have_locked_and_of_what_the_others_have_now()
    {
        var report = Province.Lock(Period, 2).Admitted(6, new(2026, 11, 19)).Admitted(14, new(2026, 11, 19)).Of(Period);
        report.At(1, Figure.Members).ShouldBe(11, "5 locked, 4 and 2 as they are");
        report.At(1, Figure.Admitted).ShouldBe(1);
        report.At(1, "ethnicity.kinh").ShouldBe(11);
        report.Below(new(1)).Count(report.IsLocked).ShouldBe(1);
    }

    [Fact]
    public void Who_moved_between_two_locks_is_told_as_an_adjustment()
    {
        var report = Province.Lock(Period, 2).Becomes(1, MemberStates.Official, 14, new(2026, 12, 1)).Of(Period);
        report.At(1, Figure.Members).ShouldBe(11, "one commune still has him, the other has him already");
        report.At(1, MovementForm.Adjusted).ShouldBe(1);
        MovementBalance.Of(report.Of(new(1))).Off.ShouldBe(0);
    }

    [Fact]
    public void The_next_period_begins_with_what_was_reported_and_says_what_came_in_late()
    {
        var report = Province.Closed(2, 5).Admitted(6, new(2026, 11, 19)).Admitted(6, new(2027, 2, 3)).Of(Next);
        (
            report.At(2, MovementForm.Opening),
            report.At(2, Figure.Admitted),
            report.At(2, MovementForm.Adjusted),
            report.At(2, Figure.Members)
        ).ShouldBe((5, 1, 1, 7));
        MovementBalance.Of(report.Of(new(2))).Off.ShouldBe(0);
    }

    [Fact]
    public void Figures_are_locked_from_below_upwards()
    {
        var report = Province.Lock(Period, 2).Of(Period);
        FigureLocking
            .Decide(report, new(1), false, After)
            .Refusal!.Errors["below"][0]
            .Vi.ShouldBe("Còn 2/3 đơn vị cấp dưới chưa chốt. Chờ các đơn vị này, hoặc chọn chốt thay.");
        FigureLocking.Decide(report, new(1), true, After).Units.Select(one => one.Unit.Value).ShouldBe([11, 15, 1]);
        FigureLocking.Decide(report, new(2), false, After).Refusal!.Code.ShouldBe("locked");
        FigureLocking.Decide(report, new(6), false, After).Refusal!.Code.ShouldBe("does-not-report");
        FigureLocking
            .Decide(Province.Of(Period, Period.Last), new(11), false, Period.Last)
            .Refusal!.Code.ShouldBe("period-runs");
    }

    [Fact]
    public void The_first_report_needs_the_number_with_which_the_last_one_closed()
    {
        var period = FigurePeriod.Year(2025);
        var report = new AReport().Members(15, 4);
        FigureLocking
            .Decide(report.Of(period), new(15), false, After)
            .Refusal!.Sentence.Vi.ShouldBe("Tổ chức 15: Chưa có số đảng viên đầu kỳ.");
        report.Typed(15, MovementForm.Opening, 6, period);
        FigureLocking
            .Decide(report.Of(period), new(15), false, After)
            .Refusal!.Sentence.Vi.ShouldBe("Tổ chức 15: 6 + 0 − 0 = 6; danh sách có 4: lệch 2");
        report.Typed(15, "members.deceased", 2, period);
        FigureLocking.Decide(report.Of(period), new(15), false, After).Refusal.ShouldBeNull();
    }

    [Fact]
    public void What_everybody_below_has_written_down_is_known_above()
    {
        var period = FigurePeriod.Year(2025);
        var report = Province.Typed(2, "members.work-farmer", 3, period).Typed(11, "members.work-farmer", 1, period);
        report.Of(period).At(1, "members.work-farmer").ShouldBeNull();
        report.Typed(15, "members.work-farmer", 0, period).Of(period).At(1, "members.work-farmer").ShouldBe(4);
    }

    [Fact]
    public void A_merge_after_the_lock_changes_no_sum()
    {
        var report = Province.Lock(Period, 2, 11, 15);
        // as of a day of the period that was over: commune 11 had ended in November, its cells belong to commune 2
        var end = new DateOnly(2026, 11, 30);
        Organisation Ended(int id) => ATree.Everything.Single(one => one.Id == ATree.Id(id));
        report.Tree = ATree
            .Directory()
            .Replacing(
                [
                    Ended(11) with
                    {
                        Dissolved = end,
                        Successor = ATree.Id(2),
                    },
                    .. new[] { 12, 13 }.Select(id =>
                        Ended(id) with
                        {
                            Parents = [new(ATree.Id(11), new(2025, 7, 1), end), new(ATree.Id(2), end.AddDays(1))],
                        }
                    ),
                ],
                []
            );
        report.Of(Period).At(1, Figure.Members).ShouldBe(10);
        report.Of(Period).At(2, Figure.Members).ShouldBe(5, "it has locked without the others");
        report.Of(Next, new(2027, 3, 1)).Register.Of(new(2))[Figure.Members].N.ShouldBe(8);
    }
}
