using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Digests;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <summary>A leader's current digest.</summary>
/// <param name="Leader">false: the viewer gets no digest</param>
/// <param name="On">whether the viewer wants the digest</param>
/// <param name="SentAt">when this morning's digest was written; null if there was none</param>
public sealed record DigestView(
    bool Leader,
    bool On,
    DateOnly Day,
    bool WorkingDay,
    DateTimeOffset? SentAt,
    IReadOnlyList<DigestSectionView> Sections
);

public sealed record DigestSectionView(string Consequence, string Title, IReadOnlyList<DigestLineView> Lines);

/// <param name="Words">"Quá hạn 6 ngày làm việc …"</param>
/// <param name="About">step, person, case and organisation; for a restricted case only its number</param>
/// <param name="ToldOn">the day on which the leader's digest last reported it</param>
/// <param name="News">a digest written at this moment would report it</param>
public sealed record DigestLineView(
    string Case,
    string CaseNumber,
    string Words,
    string About,
    DateOnly? ToldOn,
    bool News
);

/// <summary>Shows a leader's own digest, and switches it on or off.</summary>
[Singleton]
public sealed class LeaderDigests(DigestStore store, ReferenceDataCache referenceData, CaseClock clock)
{
    private static readonly DirectoryCache<OrganisationId, Dictionary<PersonId, Leader>> Leaders = new(
        (directory, day, _) => Leader.List(directory, day).ToDictionary(leader => leader.Person)
    );

    public async Task<DigestView> ViewAsync(Viewer viewer, Language language, CancellationToken cancel = default)
    {
        var current = referenceData.Current;
        var today = clock.Today;
        var (mailed, isOptedOut, queuedAt) = await store.MailedLinesAsync(
            viewer.Person,
            MorningMails.KeyOf(viewer.Person, today),
            cancel
        );
        if (LeaderOf(viewer) is not { } leader)
            return new(
                false,
                !isOptedOut,
                today,
                current.Calendars.Province.IsWorkingDay(today),
                queuedAt?.InVietnam,
                []
            );
        var dueSoonDays = MorningMails.DueSoonDays(current, today);
        var until = MorningMails.LookAheadDate(current, today, dueSoonDays);
        var items = await store.ItemsOfAssigneeAsync(leader.Person, until, current, today, cancel);
        foreach (var unit in leader.Leads)
            items.AddRange(await store.ItemsOfLeaderAsync(unit, until, current, today, cancel));
        if (leader.Administrator)
            items.AddRange(await store.ParkedAsync(current, today, cancel));
        var itemsByDeadline = items
            .Where(item => !(item.Item.Secret && viewer.IsUnconfirmed))
            .DistinctBy(item => (item.Item.Case, item.Item.Deadline))
            .ToDictionary(item => (item.Item.Case, item.Item.Deadline));
        var lines = Digest.BuildLines(
            new DigestBoard(itemsByDeadline.Values.Select(item => item.Item), current.Directory, today).For(leader),
            mailed,
            today,
            dueSoonDays
        );
        var words = new DigestWords(current, today, language);
        return new(
            true,
            !isOptedOut,
            today,
            MorningMails.IsWorkingDayOf(leader, [], current, today),
            queuedAt?.InVietnam,
            [
                .. lines
                    .GroupBy(line => line.Consequence)
                    .Select(group => new DigestSectionView(
                        group.Key.ToId(),
                        words.Title(group.Key, group.Count()),
                        [.. group.Select(ViewOf)]
                    )),
            ]
        );

        DigestLineView ViewOf(DigestLine line)
        {
            var open = itemsByDeadline[(line.Item.Case, line.Item.Deadline)];
            var mailLine = LineOf(line, open, today);
            return new DigestLineView(
                line.Item.Case.ToString(),
                line.Item.CaseNumber,
                words.Lead(mailLine),
                words.Text(mailLine, open.Case),
                line.Told?.On,
                line.IsNews
            );
        }
    }

    private static DigestMailLine LineOf(DigestLine line, OpenItem open, DateOnly today) =>
        new(
            line.Item.Case,
            line.Item.Deadline,
            open.Of,
            open.WorkItem,
            line.Consequence,
            line.Item.Due,
            line.Consequence == Consequence.DueSoon ? line.Item.DaysLeft(today) : line.Item.DaysLate(today),
            line.Item.Secret
        );

    public Task SwitchAsync(Viewer viewer, bool on, CancellationToken cancel = default) =>
        store.SwitchAsync(viewer.Person, on, cancel);

    private Leader? LeaderOf(Viewer viewer) =>
        Leaders
            .Get(referenceData.Current.Directory, clock.Today, referenceData.Current.Directory.Root)
            .GetValueOrDefault(viewer.Person);
}
