using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Procedures.Api.Application.Reminders.Mail;
using Calendar = Ical.Net.Calendar;

namespace Procedures.Api.Application.Meetings;

/// <summary>Writes a meeting as a calendar file (RFC 5545), which mail programs offer to put into the calendar, to move there or to take out.</summary>
internal static class MeetingCalendar
{
    /// <summary>How often a calendar program should read a feed again.</summary>
    private const string RefreshInterval = "PT1H";

    public static MailCalendar Build(CalendarMeeting meeting, Mailbox organiser, Mailbox invited)
    {
        var method = meeting.IsCancelled ? "CANCEL" : "REQUEST";
        var entry = new CalendarEvent
        {
            Uid = meeting.Id,
            Sequence = meeting.Sequence,
            DtStamp = Utc(meeting.SentAt.InVietnam),
            Summary = meeting.Title,
            Location = meeting.Place,
            Description = meeting.Agenda,
            Status = meeting.IsCancelled ? EventStatus.Cancelled : EventStatus.Confirmed,
            Organizer = new Organizer { Value = Address(organiser), CommonName = organiser.Name ?? organiser.Address },
            // No reply is requested: excuses go to the secretary, not to the system's mailbox.
            Attendees =
            [
                new Attendee(Address(invited))
                {
                    CommonName = invited.Name ?? invited.Address,
                    Role = "REQ-PARTICIPANT",
                    Rsvp = false,
                },
            ],
        };
        SetTime(entry, meeting);
        var calendar = new Calendar { Method = method, ProductId = "-//Procedures//Meetings//VI" };
        calendar.Events.Add(entry);
        return new MailCalendar(
            method,
            new CalendarSerializer().SerializeToString(calendar)
                ?? throw new InvalidOperationException("The calendar has no text.")
        );
    }

    /// <summary>Writes a calendar to subscribe to. Entries that are no longer in it disappear from the subscriber's calendar.</summary>
    public static string Feed(IEnumerable<CalendarMeeting> entries)
    {
        var calendar = new Calendar { Method = "PUBLISH", ProductId = "-//Procedures//Feed//VI" };
        calendar.AddProperty("X-WR-CALNAME", "Công tác Đảng");
        var refresh = new CalendarProperty("REFRESH-INTERVAL", RefreshInterval);
        refresh.AddParameter("VALUE", "DURATION");
        calendar.AddProperty(refresh);
        // Outlook reads this older name
        calendar.AddProperty("X-PUBLISHED-TTL", RefreshInterval);
        foreach (var entry in entries)
        {
            var calendarEvent = new CalendarEvent
            {
                Uid = entry.Id,
                Sequence = entry.Sequence,
                DtStamp = Utc(entry.SentAt.InVietnam),
                LastModified = entry.ChangedAt is { } changedAt ? Utc(changedAt.InVietnam) : null,
                Summary = entry.Title,
                Location = entry.Place,
                Description = entry.Agenda,
            };
            SetTime(calendarEvent, entry);
            calendar.Events.Add(calendarEvent);
        }
        return new CalendarSerializer().SerializeToString(calendar)!;
    }

    private static void SetTime(CalendarEvent entry, CalendarMeeting meeting)
    {
        if (meeting.At is { } at)
        {
            var start = new DateTimeOffset(meeting.On.ToDateTime(at), Instant.VietnamOffset);
            entry.DtStart = Utc(start);
            entry.DtEnd = Utc(start + CalendarMeeting.Length);
        }
        else
        {
            entry.DtStart = new CalDateTime(meeting.On);
            entry.DtEnd = new CalDateTime(meeting.On.AddDays(1));
        }
    }

    private static CalDateTime Utc(DateTimeOffset time) => new(time.UtcDateTime);

    /// <summary>An address may have characters that mean something else in a URI, such as / and ? (RFC 6068).</summary>
    private static Uri Address(Mailbox mailbox)
    {
        // calendars compare the address with their owner's, so a plus stays as it is
        var local = string.Join('+', mailbox.Address.Split('@')[0].Split('+').Select(Uri.EscapeDataString));
        return new($"mailto:{local}@{mailbox.AsciiDomain}");
    }
}
