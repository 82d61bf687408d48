using Procedures.Deadlines;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>
/// Checks the deadlines and written votes of running cases against the clock and the calendar, during a storm (a seeded
/// run of random user actions). Each message names the fault that is reported if its check fails.
/// </summary>
internal sealed class TimerChecks(Turn turn)
{
    public void Run()
    {
        foreach (var @case in turn.Desk.Cases.Open.Where(open => open.Status == CaseStatus.Running))
        {
            foreach (var deadline in @case.Deadlines.Values)
                Check(@case, deadline);
            foreach (var item in @case.WorkItems.Values.Where(item => item.InWriting?.Until < turn.Today))
                turn.Office.Findings.Add("a written round outlives its last day", $"{@case.Procedure} {item.Step}");
            foreach (var round in @case.WorkItems.Values.Select(item => item.InWriting).OfType<WrittenRound>())
                Check(@case, round);
        }
    }

    private void Check(CaseState @case, WrittenRound round)
    {
        var calendar = turn.Office.Reference.CalendarOf(@case.Organisation, turn.Today);
        if (round.Until < DeadlineArithmetic.Due(round.Time!.From, round.Time.Length, calendar))
            turn.Office.Findings.Add("a day off shortens a written round", $"{@case.Procedure} {round.Until:O}");
    }

    private void Check(CaseState @case, Deadline deadline)
    {
        if (deadline.RestingWith is not null)
        {
            Require(deadline.AwaitsSupplement, "a deadline rests in a running case");
            return;
        }
        Require(!(deadline.Next <= turn.Office.Now), "a timer is due and does nothing");
        if (deadline is { Reminder: null, IsWait: false })
            Require(deadline.Passed == deadline.Due < turn.Today, "the timer does not enforce the day that is shown");
        if (deadline.Length is { Unit: DeadlineUnit.WorkingDays } length)
        {
            var calendar = turn.Office.Reference.Calendars.Get(@case.Organisation, turn.Tree, turn.Today);
            var counted = DeadlineArithmetic.Due(deadline.Start, length, calendar);
            Require(
                deadline.Due == calendar.AddWorkingDays(counted, deadline.ExtendedBy + deadline.RestedFor),
                "a deadline does not follow the calendar"
            );
        }

        void Require(bool holds, string kind) =>
            turn.Office.Findings.AddUnless(holds, kind, () =>
                $"{turn.Desk.Cases.LabelOf(@case.Id)} on {turn.Today:O}: {deadline}"
            );
    }
}
