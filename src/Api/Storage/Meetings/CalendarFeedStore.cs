using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Storage.Meetings;

/// <summary>The number and the time of an entry of a case.</summary>
public sealed record EntryStamp(int Number, Instant At);

/// <summary>The latest news of a meeting.</summary>
/// <param name="Entry">the entry of the case that recorded this news</param>
public sealed record CalledMeeting(CaseId Case, Text Title, EntryStamp Entry, MeetingCalled Called);

/// <summary>The tokens of calendar feeds, and the meetings that a feed shows.</summary>
[Singleton]
public sealed class CalendarFeedStore(IDatabase database, ReferenceDataCache referenceData)
{
    private const string ActiveFeeds =
        "calendar_feeds f join accounts a on a.person = f.person and coalesce(a.stamp, '') = f.stamp and a.enabled";

    private static readonly Statement ReadOwner = new(
        $"select f.person from {ActiveFeeds} where f.token_hash = $1:text"
    );
    private static readonly Statement ReadHasFeed = new($"select 1 from {ActiveFeeds} where f.person = $1:int");
    private static readonly Statement Delete = new("delete from calendar_feeds where person = $1:int");
    private static readonly Statement PutStamp = new(
        "update calendar_feeds set stamp = $3:text where person = $1:int and stamp = $2:text"
    );

    private static readonly Statement Put = new(
        """
        insert into calendar_feeds (person, token_hash, stamp)
        select person, $2:text, coalesce(stamp, '') from accounts where user_name = $1:text
        on conflict (person) do update set token_hash = excluded.token_hash, stamp = excluded.stamp
        """
    );

    // the person was invited, or is assigned a later part of a step (such as a convened meeting), or has done an
    // earlier part
    private static readonly Statement ReadCases = new(
        $"""
        select c.id, c.definition_version from {CaseRows.ForAnybody} c
        where c.status <> 'withdrawn' and c.id in (
            select case_id from outbox where kind = 'invitation' and person = $1:int and queued_at >= $2:long
            union
            select w.case_id from work_item_assignees a join work_items w on w.case_id = a.case_id and w.item = a.item
            where a.person = $1 and a.box in ('mine', 'queue') and w.part is not null and w.{ByClass.Unrestricted}
            union
            select w.case_id from work_items w
            where w.done_by = $1 and w.done_at >= $2 and w.{ByClass.Unrestricted} and exists (
                select 1 from work_items later
                where later.case_id = w.case_id and later.step = w.step and later.item > w.item and later.part is not null))
        """
    );

    private static readonly ManyStatement ReadLatestEntries = new(
        $"""
        select c.id, e.number, e.at from {CaseRows.ForSystem} c
        join case_events e on e.case_id = c.id and e.number = c.version
        where c.id in ($keys:case)
        """
    );

    public Task<bool> HasFeedAsync(PersonId person) => database.AnyAsync(ReadHasFeed.With(person));

    public async Task<PersonId?> OwnerAsync(string tokenHash) =>
        (await database.ListAsync(ReadOwner.With(tokenHash), row => row.PersonOrNull(0))).FirstOrDefault();

    public Task SetAsync(string userName, string tokenHash) => database.WriteAsync([Put.With(userName, tokenHash)]);

    public Task RevokeAsync(PersonId person) => database.WriteAsync([BuildRevokeCall(person)]);

    public static Call BuildRevokeCall(PersonId person) => Delete.With(person);

    /// <summary>Keeps the feed of an account that gets a new stamp.</summary>
    public static Call BuildKeepFeedCall(Account before, Account after) =>
        PutStamp.With(before.Person, before.Stamp, after.Stamp);

    public async Task<Dictionary<CaseId, EntryStamp>> LatestEntriesAsync(IEnumerable<CaseId> cases)
    {
        var latest = new Dictionary<CaseId, EntryStamp>();
        var queries = ReadLatestEntries.BuildQueries(cases, row =>
            latest[row.Case(0)] = new(row.Int(1), row.Instant(2))
        );
        await database.ReadAllAsync(queries);
        return latest;
    }

    /// <summary>The ordinary meetings that a person was invited to or has convened.</summary>
    public async Task<List<CalledMeeting>> MeetingsAsync(PersonId person, Instant invitedSince)
    {
        var meetings = new List<CalledMeeting>();
        foreach (
            var (id, version) in await database.ListAsync(ReadCases.With(person, invitedSince), row =>
                (row.Case(0), row.Text(1))
            )
        )
        {
            if (referenceData.Current.Definitions.Find(version) is not { } definition)
                continue;
            var entries = await database.ListAsync(StoredCases.ReadEntries.With(id, int.MaxValue), Entries.Read);
            var news = entries.SelectMany(entry =>
                entry.Events.OfType<MeetingCalled>().Select(called => (Entry: entry, Called: called))
            );
            foreach (var newsOfStep in news.GroupBy(call => call.Called.Step))
            {
                var (entry, called) = newsOfStep.Last();
                var involvesPerson =
                    called.To.Any(invited => invited.Person == person)
                    || newsOfStep.Any(call => call.Entry.Person == person);
                var isOrdinary =
                    definition.Nodes.GetValueOrDefault(newsOfStep.Key) is HumanStep step && !step.Class.IsNeedToKnow();
                if (involvesPerson && isOrdinary && called.News != MeetingNews.CalledOff)
                    meetings.Add(new(id, definition.Name, new(entry.Number, entry.At), called));
            }
        }
        return meetings;
    }
}
