using Ical.Net.CalendarComponents;
using Procedures.Api.Application.Meetings;
using Procedures.Api.Application.Reminders.Mail;
using Calendar = Ical.Net.Calendar;

namespace Procedures.Api.Tests.Meetings;

public sealed class MeetingCalendarTests
{
    private static readonly CalendarMeeting January = new(
        "meeting.17@tinhuy.example",
        0,
        Instant.StartOf(new(2026, 12, 31)),
        new(2027, 1, 3),
        new(19, 30),
        "Sinh hoạt chi bộ tháng 01/2027",
        "Nhà văn hóa thôn 3",
        "1. Thời sự\n2. Nghị quyết tháng 12; bàn làm đường"
    );
    private static readonly Mailbox Sender = new("quytrinh@tinhuy.example", "Quy trình công tác Đảng"),
        Member = new("binh@tinhuy.example", "Rơ Châm Bình");

    [Fact]
    public void A_calendar_reads_day_hour_place_and_agenda()
    {
        var (calendar, meeting) = Read(January);
        calendar.Method.ShouldBe("REQUEST");
        (meeting.Summary, meeting.Location, meeting.Description).ShouldBe(
            (January.Title, January.Place, January.Agenda)
        );
        meeting.Start!.AsUtc.ShouldBe(new DateTime(2027, 1, 3, 12, 30, 0, DateTimeKind.Utc));
        meeting.End!.AsUtc.ShouldBe(new DateTime(2027, 1, 3, 14, 0, 0, DateTimeKind.Utc));
        meeting.Organizer!.CommonName.ShouldBe("Quy trình công tác Đảng");
        meeting.Attendees.Single().Value!.ToString().ShouldBe("mailto:binh@tinhuy.example");
    }

    [Fact]
    public void A_moved_meeting_takes_the_place_of_the_first_and_a_cancelled_one_is_taken_out()
    {
        var (_, first) = Read(January);
        var (_, moved) = Read(January with { Sequence = 1, On = new(2027, 1, 5) });
        var (calendar, cancelled) = Read(January with { Sequence = 2, IsCancelled = true });
        (moved.Uid, moved.Sequence).ShouldBe((first.Uid, 1));
        (cancelled.Uid, cancelled.Sequence, cancelled.Status, calendar.Method).ShouldBe(
            (first.Uid, 2, "CANCELLED", "CANCEL")
        );
    }

    [Fact]
    public void A_meeting_without_a_time_is_an_all_day_event()
    {
        var (_, meeting) = Read(January with { At = null });
        meeting.IsAllDay.ShouldBeTrue();
        meeting.Start!.Date.ShouldBe(new DateOnly(2027, 1, 3));
    }

    [Fact]
    public void Typed_text_cannot_inject_a_calendar_property()
    {
        var (_, meeting) = Read(January with { Title = "Họp\r\nSTATUS:CANCELLED", Place = "Thôn 3, nhà ông A; B" });
        meeting.Status.ShouldBe("CONFIRMED");
        meeting.Location.ShouldBe("Thôn 3, nhà ông A; B");
    }

    private static (Calendar Calendar, CalendarEvent Meeting) Read(CalendarMeeting meeting)
    {
        var calendar = Calendar.Load(MeetingCalendar.Build(meeting, Sender, Member).Text)!;
        return (calendar, calendar.Events.Single());
    }
}
