using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Reports.Home;

/// <summary>The dashboard's figures in one line each, as the API gives them. Each is null where there is nothing to say.</summary>
internal static class HomeFigures
{
    public static HomeFigure? Work(InboxView work, ViewContext context)
    {
        if (work.Total == 0)
            return null;
        var due = work.Items.Count(item => item.BindingDeadline is { State: not DeadlineViews.Paused, DaysLeft: <= 0 });
        var detail =
            due == 0
                ? null
                : context.Say(
                    $"{due} việc đến hạn hôm nay hoặc đã quá hạn",
                    $"{Numbers.Format(due).En} due today or overdue"
                );
        var words = context.Say("việc chờ đồng chí", $"{Plural.Word(work.Total, "task")} waiting for you");
        return new("work", context.Number(work.Total), words, detail, "/work");
    }

    public static HomeFigure? Late(OverdueGroup[] groups, OrganisationId unit, ViewContext context)
    {
        if (groups is not [var largest, ..])
            return null;
        var all = groups.Sum(group => group.Items.Count);
        var detail =
            $"{context.Number(largest.Items.Count)} {context.Say("việc ở", "at")} {context.Organisation(largest.Filter.Unit).Name}";
        var words = context.Say("việc quá hạn", Plural.Word(all, "overdue task"));
        return new(
            "late",
            context.Number(all),
            words,
            groups is [{ Filter.Itself: true }] ? null : detail,
            new OverdueFilter(unit).Address
        );
    }

    public static HomeFigure? Admitted(TargetView target, ViewContext context)
    {
        if (target.Now.N is not { } admitted)
            return null;
        var words = context.Say("kết nạp năm nay", "admitted this year");
        if (target.Now.Of is { } whole)
            words += $", {target.Now.Percent} {context.Say("của", "of")} {context.Number(whole)}";
        var before = target.Before.Number;
        var detail = target.Before.N is null
            ? null
            : context.Say($"cùng ngày năm trước {before}", $"{before} at this point last year");
        return new("admitted", context.Number(admitted), words, detail, target.Now.Address ?? "/figures");
    }

    /// <summary>The campaign that needs attention most.</summary>
    public static HomeFigure? Campaign(OverviewView overview) =>
        overview.Campaigns is [var first, ..]
            ? new(
                "campaign",
                first.Done.Number,
                $"{first.Name}, {first.Done.Percent}",
                first.Delays is [var delay, ..] ? delay.Words : null,
                first.Address
            )
            : null;

    /// <summary>How many cells met, in the latest month in which any meeting was due.</summary>
    public static HomeFigure? Meetings(Overview overview)
    {
        var (unit, metrics, _, context) = overview;
        if (
            metrics.Meetings.Months.LastOrDefault(period => metrics.Meetings.Owed(unit, period).Count > 0)
            is not { } month
        )
            return null;
        var met = overview.ToView(metrics.Meetings.Met(unit, month));
        var paused = overview.ToView(metrics.Find(unit, UnitFigure.Paused));
        var words = context.Say(
            $"chi bộ đã họp {month.Name.Vi}, {met.Percent}",
            $"cells met in {month.Name.En}, {met.Percent}"
        );
        return new(
            "meetings",
            met.Number,
            words,
            paused.N > 0 ? $"{paused.Number} {paused.Name.ToLowerInvariant()}" : null,
            met.Address!
        );
    }
}
