using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Meetings;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings;

/// <summary>
/// A person's deadlines and meetings behind a secret address. Calendar services read it, so it names no person and
/// nothing restricted.
/// </summary>
[Singleton]
public sealed class CalendarFeeds(
    CalendarFeedStore store,
    MorningStore work,
    DigestStore cases,
    MailLinks addresses,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private const int TokenLength = 32;
    private const int MonthsOfInvitations = 6;

    public Task<bool> HasFeedAsync(Viewer viewer) => store.HasFeedAsync(viewer.Person);

    /// <summary>Creates a new address and revokes the earlier one. Only a hash of the new one is stored.</summary>
    public async Task<string> RenewAsync(Viewer viewer)
    {
        var token = RandomNumberGenerator.GetHexString(TokenLength, lowercase: true);
        await store.SetAsync(viewer.UserName, HashOf(token));
        return addresses.GetUrl($"/calendar.ics?token={token}");
    }

    public Task RevokeAsync(Viewer viewer) => store.RevokeAsync(viewer.Person);

    /// <summary>Null for a token that is unknown or revoked, or whose account is locked.</summary>
    public async Task<string?> ReadAsync(string token) =>
        await store.OwnerAsync(HashOf(token)) is { } person
            ? MeetingCalendar.Feed([.. await DeadlinesAsync(person), .. await MeetingsAsync(person)])
            : null;

    private async Task<IEnumerable<CalendarMeeting>> DeadlinesAsync(PersonId person)
    {
        var tasks = (await work.TasksOfAsync(person)).FindAll(task => task is { Restricted: false, Due: not null });
        var summaries = await cases.SummariesAsync(tasks.Select(task => task.Case));
        // A deadline changes only with a new entry in its case. So the latest entry gives the calendar event its
        // sequence number and time of change.
        var latest = await store.LatestEntriesAsync(summaries.Keys);
        return from task in tasks
            let summary = summaries[task.Case]
            let definition = referenceData.Current.Definitions.Find(summary.DefinitionVersion)!
            let suffix = LimitWords.Suffix(task.Limits.Binding!)
            select new CalendarMeeting(
                Id: addresses.MessageId($"work.{task.Case}.{task.Item}"),
                Sequence: latest[task.Case].Number,
                SentAt: clock.Now,
                On: task.Due!.Value,
                At: null,
                Title: $"Hạn{suffix.Vi}: {definition.Step(task.Step).Label.Vi} ({summary.Number})",
                Place: null,
                Agenda: addresses.ToWorkItem(task.Case, task.Item)
            )
            {
                ChangedAt = latest[task.Case].At,
            };
    }

    private async Task<IEnumerable<CalendarMeeting>> MeetingsAsync(PersonId person)
    {
        var meetings = await store.MeetingsAsync(person, Instant.StartOf(clock.Today.AddMonths(-MonthsOfInvitations)));
        return meetings.Select(meeting => new CalendarMeeting(
            Id: addresses.MessageId($"meeting.{meeting.Case}.{meeting.Called.Step}"),
            Sequence: meeting.Entry.Number,
            SentAt: clock.Now,
            On: meeting.Called.On,
            At: TypedTime.Read(meeting.Called.Time),
            Title: meeting.Title.Vi,
            Place: meeting.Called.Place,
            Agenda: null
        )
        {
            ChangedAt = meeting.Entry.At,
        });
    }

    private static string HashOf(string token) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}
