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
    public void Entries_after_the_lock_are_shown_separately_from_the_locked_figure()
    {
        var report = Province
            .Lock(Period, 2, 11, 15, 1)
            .Admitted(6, new(2026, 11, 19))
            .Admitted(6, new(2026, 11, 19))
            .Of(Period);
        (report.At(1, Figure.Members), report.ChangeSinceLocking(new(1), Figure.Members)).ShouldBe((10, 2));
        (report.At(1, Figure.Admitted), report.ChangeSinceLocking(new(1), Figure.Admitted)).ShouldBe((0, 2));
        report.ChangeSinceLocking(new(11), Figure.Members).ShouldBeNull("nothing came later there");
    }

    [Fact]
    public void A_total_adds_the_locked_figures_and_the_current_figures_of_unlocked_units()
    {
        var report = Province.Lock(Period, 2).Admitted(6, new(2026, 11, 19)).Admitted(14, new(2026, 11, 19)).Of(Period);
        report.At(1, Figure.Members).ShouldBe(11, "5 locked, 4 and 2 as they are");
        report.At(1, Figure.Admitted).ShouldBe(1);
        report.At(1, "ethnicity.kinh").ShouldBe(11);
        report.Below(new(1)).Count(report.IsLocked).ShouldBe(1);
    }

    [Fact]
    public void A_transfer_from_a_locked_unit_is_reported_as_an_adjustment()
    {
        var report = Province.Lock(Period, 2).Becomes(1, MemberStates.Official, 14, new(2026, 12, 1)).Of(Period);
        report.At(1, Figure.Members).ShouldBe(11, "both communes count the member");
        report.At(1, MovementForm.Adjusted).ShouldBe(1);
        MovementBalance.Build(report.GetFigures(new(1))).Off.ShouldBe(0);
    }

    [Fact]
    public void The_next_period_opens_with_the_reported_count_and_adjusts_for_late_entries()
    {
        var report = Province.Closed(2, 5).Admitted(6, new(2026, 11, 19)).Admitted(6, new(2027, 2, 3)).Of(Next);
        (
            report.At(2, MovementForm.Opening),
            report.At(2, Figure.Admitted),
            report.At(2, MovementForm.Adjusted),
            report.At(2, Figure.Members)
        ).ShouldBe((5, 1, 1, 7));
        MovementBalance.Build(report.GetFigures(new(2))).Off.ShouldBe(0);
    }

    [Fact]
    public void Figures_are_locked_from_below_upwards()
    {
        var report = Province.Lock(Period, 2).Of(Period);
        FigureLocking
            .Decide(report, new(1), false, After)
            .Refusal!.Errors["below"][0]
            .Vi.ShouldBe("Còn 2/3 đơn vị cấp dưới chưa chốt. Chờ các đơn vị này, hoặc chọn chốt thay.");
        FigureLocking
            .Decide(report, new(1), true, After)
            .Units.Select(locked => locked.Unit.Value)
            .ShouldBe([11, 15, 1]);
        FigureLocking.Decide(report, new(2), false, After).Refusal!.Code.ShouldBe("locked");
        FigureLocking.Decide(report, new(6), false, After).Refusal!.Code.ShouldBe("does-not-report");
        FigureLocking
            .Decide(Province.Of(Period, Period.Last), new(11), false, Period.Last)
            .Refusal!.Code.ShouldBe("period-runs");
    }

    [Fact]
    public void The_first_report_locks_only_with_an_opening_count_that_balances()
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
    public void An_entered_figure_has_a_total_once_every_unit_below_has_entered_it()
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
        // a backdated merger: commune 11 ended in November, and its cells belong to commune 2
        var end = new DateOnly(2026, 11, 30);
        Organisation Unit(int id) => ATree.Units.Single(unit => unit.Id == ATree.Id(id));
        report.Tree = ATree
            .Directory()
            .Replacing(
                [
                    Unit(11) with
                    {
                        Dissolved = end,
                        Successor = ATree.Id(2),
                    },
                    .. new[] { 12, 13 }.Select(id =>
                        Unit(id) with
                        {
                            Parents = [new(ATree.Id(11), new(2025, 7, 1), end), new(ATree.Id(2), end.AddDays(1))],
                        }
                    ),
                ],
                []
            );
        report.Of(Period).At(1, Figure.Members).ShouldBe(10);
        report.Of(Period).At(2, Figure.Members).ShouldBe(5, "it has locked without the others");
        report.Of(Next, new(2027, 3, 1)).Register.Count(new(2))[Figure.Members].N.ShouldBe(8);
    }
}
