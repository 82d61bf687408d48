using Procedures.Deadlines;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Deadlines;

public sealed class ReminderScheduleTests
{
    private static ReminderSchedule Of(string id) => Book.GetValue(id, Day("01-02-2026")).Ladder;

    [Fact]
    public void The_statutory_schedule_reminds_the_assignee_four_times_and_then_escalates()
    {
        var reminders = Of("ladder.statutory").Reminders(Day("03-04-2026"), Calendar).ToList();
        reminders
            .Select(reminder => reminder.On)
            .ShouldBe([Day("20-03-2026"), Day("27-03-2026"), Day("01-04-2026"), Day("03-04-2026"), Day("06-04-2026")]);
        reminders[..4].ShouldAllBe(reminder => reminder.Rung.To.SequenceEqual(new[] { "handler" }));
        reminders[4].Rung.To.ShouldBe(["handler", "head", "organisation-officer@above"]);
    }

    [Theory]
    [InlineData("09-03-2026", "10-03-2026")]
    [InlineData("10-03-2026", "10-04-2026")]
    public void A_reminder_on_a_day_of_the_month_comes_after_the_due_date_and_never_on_it(string due, string expected)
    {
        var onTheTenth = new ScheduledReminder(1, DeadlineUnit.Days, ["handler"]) { OnDay = 10 };

        new ReminderSchedule("", [onTheTenth]).Reminders(Day(due), Calendar).Single().On.ShouldBe(Day(expected));
    }

    [Theory]
    [InlineData("05-01-2026", "06-01-2026", "26-01-2026")] // 25 January is a Sunday
    [InlineData("12-02-2026", "13-02-2026", "25-02-2026")]
    [InlineData("27-03-2026", "30-03-2026", "28-04-2026")] // the meeting was on the 25th: the next 25 April is a Saturday, 27 April is off
    public void The_result_of_a_meeting_is_asked_for_a_working_day_after_it_was_due_and_on_day_25(
        string due,
        string secretary,
        string officer
    )
    {
        var reminders = Of("ladder.meeting").Reminders(Day(due), Calendar).ToList();
        reminders.Select(reminder => reminder.On).ShouldBe([Day(secretary), Day(officer)]);
        reminders[0].Rung.To.ShouldBe(["cell-secretary@cell"]);
        reminders[1].Rung.To.ShouldBe(["cell-secretary@cell", "organisation-officer@grassroots"]);
    }

    [Fact]
    public void A_recognition_reminder_on_a_day_off_goes_out_on_the_last_working_day_before()
    {
        var reminders = Of("ladder.recognition")
            .Reminders(Day("05-03-2026"), Calendar)
            .ToDictionary(reminder => reminder.Rung.Offset);
        reminders[-60].On.ShouldBe(Day("31-12-2025")); // Sunday 04-01-2026, and 1 and 2 January are off
        reminders[-15].On.ShouldBe(Day("13-02-2026")); // 18-02 is Tết
        reminders[-30].On.ShouldBe(Day("03-02-2026"));
        reminders[-60].Rung.To.ShouldNotContain("organisation-officer@grassroots");
        reminders[-30].Rung.To.ShouldContain("organisation-officer@grassroots");
    }

    [Fact]
    public void An_overdue_reminder_on_a_day_off_moves_to_the_next_working_day()
    {
        var ladder = new ReminderSchedule("x", [new(1, DeadlineUnit.Days, ["handler"])]);
        ladder.Reminders(Day("13-02-2026"), Calendar).Single().On.ShouldBe(Day("23-02-2026"));
    }

    [Theory]
    [InlineData("5 working-days")]
    [InlineData("0 working-days digest")]
    [InlineData("five working-days digest")]
    public void A_repeat_that_cannot_be_read_is_refused(string words) =>
        Should.Throw<FormatException>(() => new ScheduledReminder(1, DeadlineUnit.WorkingDays, [], words).Again);
}
