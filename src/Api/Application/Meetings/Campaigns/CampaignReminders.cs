using System.Collections.Concurrent;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>A letter to one unit.</summary>
/// <param name="Lines">"17 chưa có lịch, hạn 15/03/2027"</param>
/// <param name="Written">the recipient got a letter today or on the last working day, so no other is sent</param>
public sealed record CampaignReminderView(
    OrganisationReference Unit,
    string To,
    string Post,
    IReadOnlyList<string> Lines,
    bool Written
);

/// <summary>
/// Reminds units of milestones that they have not reached. A user can send the letters after previewing them. They are
/// also sent automatically on the days of a milestone's reminder schedule. A unit gets one email a day, however many of
/// its cases are behind.
/// </summary>
[Singleton]
public sealed class CampaignReminders(
    CampaignStore campaigns,
    CampaignAccess access,
    SubCaseStore subCases,
    CampaignMailer mailer,
    ReferenceDataCache referenceData,
    ViewContexts views,
    Quarantine quarantine,
    CampaignWeeklyEmails weeklyEmails
)
{
    private readonly ConcurrentDictionary<(CaseId, string), DateOnly> lastRemindedOn = [];

    /// <summary>
    /// Previews the letters to these units; null if the viewer may not see the campaign. Units with nothing late get no letter.
    /// </summary>
    public async Task<IReadOnlyList<CampaignReminderView>?> PreviewAsync(
        Viewer viewer,
        CaseId id,
        string? step,
        IReadOnlyCollection<int> units,
        Language language,
        CancellationToken cancel = default
    )
    {
        if (await access.FindAsync(viewer, id, step, cancel) is not { } visible)
            return null;
        var context = views.Context(viewer, language);
        var letters = new List<CampaignReminderView>();
        foreach (var letter in await LettersAsync(visible, viewer, units, context.Today, cancel))
            letters.Add(
                new(
                    context.Organisation(letter.Unit),
                    letter.To.Name,
                    context.Role(letter.To.Role),
                    [.. letter.Lines.Select(line => Describe(line, context))],
                    await mailer.WasRecentlySentAsync(visible.Stored, letter, context.Today, cancel)
                )
            );
        return letters;
    }

    /// <summary>Sends the letters and returns how many were sent.</summary>
    public async Task<Result<int>> SendAsync(
        Viewer viewer,
        CaseId id,
        string? step,
        IReadOnlyCollection<int> units,
        string? note,
        CancellationToken cancel = default
    )
    {
        if (await access.FindAsync(viewer, id, step, cancel) is not { } visible)
            return Refusals.NotFound;
        if (Remarks.TooLong(note, "note") is { } tooLong)
            return tooLong;
        var today = views.Context(viewer, Language.Vietnamese).Today;
        var sent = 0;
        foreach (var letter in await LettersAsync(visible, viewer, units, today, cancel))
            if (
                !await mailer.WasRecentlySentAsync(visible.Stored, letter, today, cancel)
                && await mailer.QueueAsync(visible.Stored, letter, today, note, isBeforeDue: false, cancel)
            )
                sent++;
        return sent;
    }

    /// <summary>
    /// Queues today's scheduled reminders of all running campaigns. On the first working day of a week, also queues the
    /// emails about what has changed. Returns how many emails were queued.
    /// </summary>
    public async Task<int> RunDueAsync(Instant now, CancellationToken cancel = default)
    {
        var queued = 0;
        if (now < Instant.StartOf(now.Day) + CampaignDailyRun.Morning)
            return 0;
        var running = await campaigns.RunningAsync(cancel);
        var notYetToday = running.Where(campaign =>
            lastRemindedOn.GetValueOrDefault((campaign.Id, campaign.Step)) != now.Day
        );
        var reminderWork = new Batches<StoredCampaign>(WorkKind.CampaignEmails, CampaignLauncher.KeyOf, batch =>
            RemindAsync(batch[0])
        );
        await quarantine.RunAsync(reminderWork, notYetToday, cancel);
        return queued;

        async Task RemindAsync(StoredCampaign campaign)
        {
            if (campaign.DefinitionIn(referenceData.Current) is { } definition)
                queued +=
                    await QueueScheduledAsync(campaign, definition, now.Day, cancel)
                    + await weeklyEmails.NotifyAsync(campaign, definition, cancel);
            lastRemindedOn[(campaign.Id, campaign.Step)] = now.Day;
        }
    }

    private async Task<int> QueueScheduledAsync(
        StoredCampaign campaign,
        Campaign definition,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var current = referenceData.Current;
        var queued = 0;
        var batch = new CampaignLetter.LetterBatch(current, today);
        foreach (var (index, milestone) in definition.Milestones.Index())
        {
            if (milestone.Ladder is not { } schedule)
                continue;
            foreach (var (due, organisation, count) in await campaigns.WaitingAsync(campaign, index, cancel))
            {
                if (current.Directory.Find(organisation) is null)
                    continue;
                var reminders = current
                    .Rules.GetValue(schedule, today, current.Province)
                    .Ladder.Reminders(due, current.CalendarOf(organisation, today))
                    .Where(reminder => reminder.On == today);
                batch.Add(
                    reminders.SelectMany(reminder => reminder.Rung.To).Distinct(),
                    new(index, milestone, count, due),
                    organisation
                );
            }
        }
        foreach (var letter in batch.Letters)
        {
            var isBeforeDue = letter.Lines.All(line => line.Due >= today);
            if (await mailer.QueueAsync(campaign, letter, today, note: null, isBeforeDue, cancel))
                queued++;
        }
        return queued;
    }

    private async Task<List<CampaignLetter>> LettersAsync(
        VisibleCampaign visible,
        Viewer viewer,
        IReadOnlyCollection<int> units,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var directory = referenceData.Current.Directory;
        var letters = new List<CampaignLetter>();
        // A cell is reminded only of its own work, not of work that is with a committee.
        bool IsConcerned(Milestone milestone, OrganisationId unit) =>
            milestone.IsOfCell || !OrganisationTypes.IsCell(directory.TypeAt(unit, today));
        foreach (
            var unit in units
                .Distinct()
                .Select(id => new OrganisationId(id))
                .Where(id =>
                    directory.Find(id) is not null && MayRemind(viewer, visible, directory.PathAt(id, today), id)
                )
        )
        {
            var tally = await subCases.TallyAsync(visible.Stored, directory.PathAt(unit, today), today, cancel);
            ImmutableArray<CampaignLetter.MilestoneLine> lines =
            [
                .. visible
                    .Definition.Milestones.Index()
                    .Where(indexed => tally.Missed[indexed.Index] > 0 && IsConcerned(indexed.Item, unit))
                    .Select(indexed => new CampaignLetter.MilestoneLine(
                        indexed.Index,
                        indexed.Item,
                        tally.Missed[indexed.Index],
                        CampaignWords.DueOf(indexed.Item.Due, visible.Stored)
                    )),
            ];
            if (!lines.IsEmpty)
                letters.AddRange(
                    directory
                        .Holders(CampaignLetter.RoleAt(unit, directory, today), unit, today)
                        .Take(1)
                        .Select(holder => new CampaignLetter(unit, holder, lines))
                );
        }
        return letters;
    }

    /// <summary>The campaign's manager may remind a unit. So may the leaders of a committee above it.</summary>
    private static bool MayRemind(Viewer viewer, VisibleCampaign visible, string path, OrganisationId unit) =>
        visible.IsManager
        || viewer.Posts.Any(post =>
            post.May.Contains(PostRight.Lead)
            && post.Organisation != unit
            && path.StartsWith(post.Path, StringComparison.Ordinal)
        );

    /// <summary>Whether the viewer may remind any unit on this unit's board. A cell's board has only the cell itself.</summary>
    internal static bool MayRemindBelow(VisibleCampaign visible, OrganisationId unit, ViewContext context)
    {
        var viewer = context.Viewer;
        var path = context.Organisations.PathAt(unit, context.Today);
        var isCell = OrganisationTypes.IsCell(context.Organisations.TypeAt(unit, context.Today));
        return isCell
            ? MayRemind(viewer, visible, path, unit)
            : visible.IsManager
                || viewer.Posts.Any(post =>
                    post.May.Contains(PostRight.Lead) && path.StartsWith(post.Path, StringComparison.Ordinal)
                );
    }

    private static string Describe(CampaignLetter.MilestoneLine line, ViewContext context) =>
        $"{context.Number(line.Count)} {context.Say(line.Words(isBeforeDue: false))}{(line.Due is { } due ? context.Say($", hạn {due.Print()}", $", due {due.Print()}") : "")}";
}
