using System.Text.RegularExpressions;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.Projecting;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Tests.Reminders.Mail;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Tests.WholeSystem.Storms;

/// <summary>
/// What the history says was sent is in the text of an email by the next working morning, or the case gives a true reason. An email counts
/// the same days as the page of the case.
/// </summary>
internal sealed partial class MailChecks(Office office, TrackedCases cases)
{
    /// <summary>A week, and the days off of Tết.</summary>
    private const int LongestWaitInDays = 16;

    private readonly List<Promise> promises = [];
    private readonly Dictionary<long, RenderedMail> renderedMails = [];

    /// <summary>A line of a history that names a recipient.</summary>
    private sealed record Promise(CaseId Case, CaseEntry Entry, CaseEvent Sent, PersonId To, bool WasRestricted);

    /// <summary>How many reminders and notices were looked for in an email.</summary>
    public int Sought { get; private set; }

    /// <summary>How many tasks in emails were compared with their cases.</summary>
    public int Compared { get; private set; }

    private Instant Morning => Instant.StartOf(office.Today) + TimeSpan.FromHours(7.75);

    private DateOnly NextBriefDay =>
        Weeks.FirstWorkingDayFromNextWeek(office.Today, office.Reference.Calendars.Province.IsWorkingDay);

    public void Note(CaseChange change) =>
        promises.AddRange(
            from entry in change.Entries
            from sent in entry.Events
            from to in (sent as Reminded)?.To ?? (sent as NoticeSent)?.To ?? []
            select new Promise(
                change.After.Id,
                entry,
                sent,
                to.Person,
                IsRestricted(change.Before ?? change.After, sent)
            )
        );

    public async Task RunAsync()
    {
        renderedMails.Clear();
        var since = promises.Select(promise => promise.Entry.At).Append(Morning).Min();
        var mails = await MailsSinceAsync(since);
        foreach (var ofCase in promises.Where(promise => promise.Entry.At <= Morning).ToLookup(promise => promise.Case))
        {
            var deliveries = await office.Get<DeliveryStore>().OfCaseAsync(ofCase.Key);
            foreach (var promise in ofCase)
            {
                var delivery = deliveries.Find(promise.Entry, promise.Sent, promise.To);
                if (delivery?.State == "gathering")
                {
                    await CheckWaitAsync(promise, delivery.Reason);
                    continue;
                }
                promises.Remove(promise);
                if (delivery?.State is "outdated" or "no-address")
                    CheckReason(promise, delivery);
                else
                    CheckText(
                        promise,
                        await ReadAsync(mails.Where(mail => mail.To == promise.To && mail.At == delivery?.WrittenAt))
                    );
            }
        }
        foreach (var mail in await ReadAsync(mails.Where(mail => mail.At >= Morning)))
            CheckAgainstCases(mail);
    }

    private void CheckText(Promise promise, RenderedMail[] mails)
    {
        var @case = cases[promise.Case];
        Sought++;
        var isNamed = mails.Any(mail => mail.ItemAbout(promise.Sent, @case, DefinitionOf(@case)) is not null);
        var isCounted =
            (promise.WasRestricted || IsRestricted(@case, promise.Sent)) && mails.Any(mail => mail.GivesOnlyCounts());
        Require(
            isNamed || isCounted,
            "what the history says was sent is in no email",
            promise,
            string.Concat(mails.Select(mail => mail.Text))
        );
    }

    private async Task CheckWaitAsync(Promise promise, string? reason)
    {
        var waited = office.Today.DayNumber - promise.Entry.At.Day.DayNumber;
        Require(waited <= LongestWaitInDays, "a reminder or notice waits for ever", promise, reason);
        if (HasDayOff(promise.To))
            return;
        var rhythm = (await office.Get<MailChoiceStore>().GetAsync(promise.To)).Rhythm;
        var isTrue = reason switch
        {
            MailReasons.Weekly => rhythm == MailRhythm.Weekly,
            MailReasons.Brief => promise.Sent is Reminded { IsDesigned: false } reminded
                && (!IsStatutoryLimit(promise) || NextBriefDay < reminded.Due),
            _ => false,
        };
        Require(isTrue, "a reminder or notice waits without a true reason", promise, reason);
    }

    private void CheckReason(Promise promise, MailDelivery delivery)
    {
        var @case = cases[promise.Case];
        var deadline = DeadlineOf(promise);
        // people may have changed the case since an earlier morning
        var isOld = promise.Entry.At.Day < office.Today;
        var isTrue = delivery.Reason switch
        {
            null => delivery.State == "no-address",
            MailReasons.Ended => isOld || deadline is null || @case.IsClosed,
            MailReasons.Moved => isOld
                || deadline?.RestingWith is not null
                || deadline?.Due != ((Reminded)promise.Sent).Due,
            MailReasons.Restricted => promise.WasRestricted || IsRestricted(@case, promise.Sent),
            MailReasons.SwitchedOff => isOld
                || !office.Reference.InUse.IsInUse(@case.Procedure, @case.Organisation, office.Today),
            MailReasons.Unreachable => isOld || !office.Users.Contains(promise.To),
            _ => delivery.Reason is MailReasons.TakenBack or MailReasons.NoAddress or MailReasons.UrgentOnly,
        };
        Require(isTrue, "a reminder or notice is dropped without a true reason", promise, delivery.Reason);
    }

    private void CheckAgainstCases(RenderedMail mail)
    {
        // the first item comes with the opening lines, which may be about another case
        foreach (var text in mail.Items().Select(item => item.Split("\n\n")[^1]))
        {
            if (Link().Match(text) is not { Success: true } link)
                continue;
            var @case = cases[new CaseId(Guid.Parse(link.Groups["case"].Value))];
            var item = int.TryParse(link.Groups["item"].Value, out var id)
                ? @case.WorkItems.GetValueOrDefault(id)
                : null;
            var definition = DefinitionOf(@case);
            var isSecret = Projection.ClassOf(item?.Step ?? "", @case.Class, definition).IsNeedToKnow();
            office.Findings.AddUnless(!isSecret, "an email names restricted work", () => text);
            if (item is null)
                continue;

            Compared++;
            var calendar = office.Reference.CalendarOf(@case.Organisation, office.Today);
            var daysLeft = WorkLimits
                .Compute(item, @case, definition)
                .All.Select(limit => limit.DaysLeft(office.Today, calendar))
                .ToArray();
            var statedDays = DaysIn(text);
            // a reminder of a span has a line of its own, with the number of the case
            var saysBinding = daysLeft.Length == 0 || statedDays.Contains(daysLeft[0]) || text.Contains(@case.Number);
            office.Findings.AddUnless(
                saysBinding && statedDays.All(daysLeft.Contains),
                "an email contradicts the page of the case",
                () => $"{string.Join(", ", daysLeft)} days left, but: {text}"
            );
        }
        office.Findings.AddUnless(
            DaysIn(mail.Subject).All(DaysIn(mail.Text).Contains),
            "an email contradicts its subject",
            () => $"{mail.Subject}\n{mail.Text}"
        );
    }

    /// <summary>The days left that a text states, negative when overdue.</summary>
    private static int[] DaysIn(string text) =>
        [
            .. Days()
                .Matches(text)
                .Select(days => int.Parse($"0{days.Groups["left"]}") - int.Parse($"0{days.Groups["late"]}")),
        ];

    [GeneratedRegex(@"còn (?<left>\d+) ngày|quá hạn (?<late>\d+) ngày|hôm nay", RegexOptions.IgnoreCase)]
    private static partial Regex Days();

    [GeneratedRegex(@"/(cases|work-items)/(?<case>[0-9a-f]{32})(-(?<item>\d+))?")]
    private static partial Regex Link();

    private Task<List<(long Id, PersonId To, Instant At)>> MailsSinceAsync(Instant since) =>
        office.ReadAsync(
            $"""
            select id, person, queued_at from outbox
            where kind in ('morning', 'brief', 'restricted') and state = 'not-configured' and queued_at >= {since.Milliseconds}
            """,
            row => (row.Long(0), row.Person(1), row.Instant(2))
        );

    private async Task<RenderedMail[]> ReadAsync(IEnumerable<(long Id, PersonId To, Instant At)> mails)
    {
        long[] ids = [.. mails.Select(mail => mail.Id)];
        foreach (var id in ids.Where(id => !renderedMails.ContainsKey(id)))
            renderedMails[id] = (
                await office.Get<OutboxPreview>().FindAsync(ReadScope.ForSystem, id, Language.Vietnamese)
            )!;
        return [.. ids.Select(id => renderedMails[id])];
    }

    private bool HasDayOff(PersonId person) =>
        office
            .Tree.PostsOf(person, office.Today)
            .Any(post => !office.Reference.CalendarOf(post.Organisation, office.Today).IsWorkingDay(office.Today));

    private bool IsStatutoryLimit(Promise promise) =>
        DeadlineOf(promise) is { Statutory: true } deadline
        && !DefinitionOf(cases[promise.Case]).Spans.Any(span => span.Id == deadline.Of && span.ComesByItself);

    private Deadline? DeadlineOf(Promise promise) =>
        promise.Sent is Reminded reminded ? cases[promise.Case].Deadlines.GetValueOrDefault(reminded.Deadline) : null;

    private bool IsRestricted(CaseState @case, CaseEvent sent) =>
        Projection
            .ClassOf((sent as Reminded)?.Of ?? ((NoticeSent)sent).Step, @case.Class, DefinitionOf(@case))
            .IsNeedToKnow();

    private Definition DefinitionOf(CaseState @case) => office.Reference.Definitions.Find(@case.DefinitionVersion)!;

    private void Require(bool holds, string kind, Promise promise, string? detail) =>
        office.Findings.AddUnless(holds, kind, () =>
            $"{cases.LabelOf(promise.Case)} to {promise.To} on {promise.Entry.At.Day:O}, seen on {office.Today:O}: {promise.Sent}\n{detail}"
        );
}
