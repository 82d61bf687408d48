using Procedures.Api.Application.Figures.Statistics;
using Procedures.Api.Storage.Cases;

namespace Procedures.Api.Tests.Statistics;

public sealed class BottleneckTests
{
    private static readonly DateOnly Day = new(2026, 1, 5);

    private static readonly Handling[] Handlings =
    [
        Done("stuck", days: 0),
        Open("stuck", days: 10),
        Open("stuck", days: 6),
        Done("slow", days: 4),
        Open("slow", days: 1),
    ];

    [Fact]
    public void A_step_with_old_open_tasks_comes_first_although_its_finished_ones_were_quick()
    {
        var bars = TimeBarView.Of(Handlings, Handling.ByStep, new("any", null, null, null));

        bars.Select(bar => (bar.Name, bar.Open, bar.OldestOpenDays)).ShouldBe([("stuck", 2, 10), ("slow", 1, 1)]);
    }

    [Fact]
    public void The_bottleneck_is_the_step_whose_open_tasks_have_waited_most() =>
        Bottleneck.Of(Handlings).ShouldBe(new("stuck", "stuck", Open: 2, OldestDays: 10, "Xã Mẫu", OpenInUnit: 2));

    [Fact]
    public void Tasks_that_opened_today_are_no_bottleneck() => Bottleneck.Of([Open("new", days: 0)]).ShouldBeNull();

    private static Handling Done(string step, int days) => Of(step, Day) with { WaitingDays = days, WorkingDays = 0 };

    private static Handling Open(string step, int days) => Of(step, doneOn: null) with { OpenDays = days };

    private static Handling Of(string step, DateOnly? doneOn) =>
        new(
            new StepTime(step, Day, doneOn, Late: false) { Case = null!, WorkItem = 1 },
            step,
            new(2, "Xã Mẫu", "commune"),
            null,
            null
        );
}
