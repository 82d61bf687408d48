using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Campaigns;
using Procedures.Deadlines;
using Procedures.Definitions;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>
/// Emails a campaign's managers the changes in each unit, if any, on the first working day of the week.
/// </summary>
[Singleton]
public sealed class CampaignWeeklyEmails(
    CampaignStore campaigns,
    Outbox outbox,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private const int WeeksBack = 8;

    public static bool IsFirstWorkingDay(DateOnly today, WorkingCalendar calendar)
    {
        var monday = Weeks.MondayOf(today);
        return calendar.LastWorkingDayOnOrBefore(today) == today
            && calendar.LastWorkingDayOnOrBefore(today.AddDays(-1)) < monday;
    }

    /// <summary>How many emails were queued.</summary>
    public async Task<int> NotifyAsync(StoredCampaign campaign, Campaign definition, CancellationToken cancel)
    {
        var today = clock.Today;
        var current = referenceData.Current;
        if (
            campaign.Class.IsNeedToKnow() || !IsFirstWorkingDay(today, current.CalendarOf(campaign.Organisation, today))
        )
            return 0;
        var managers = await campaigns.AssigneesAsync(campaign, cancel);
        if (managers.Count == 0)
            return 0;
        // a campaign may open several procedures; its board and the leaders' email count the first, so this email does too
        var shown = BoardProcedures.ShownIndex(definition, filter: null);
        var tallies = await campaigns.TalliesAsync(campaign, today, shown, cancel);
        var total = TallySums.Sum(tallies.Values, today);
        ImmutableArray<CampaignWeekUnit> units =
        [
            .. TallySums
                .SumByChildUnit(
                    ScopeFinder.TopOf(definition, campaign.Organisation, current.Directory, today),
                    tallies,
                    current.Directory,
                    today
                )
                .Select(unit => new CampaignWeekUnit(
                    unit.Unit,
                    current.Directory.NameOf(unit.Unit),
                    unit.Tally.Scope,
                    unit.Tally.Done,
                    unit.Tally.Late
                )),
        ];
        var queued = 0;
        foreach (var (person, name) in managers)
        {
            var lastReported = await LastReportedAsync(campaign, person, today, cancel);
            ImmutableArray<CampaignWeekUnit> changed =
            [
                .. units.Where(unit =>
                    lastReported.GetValueOrDefault(unit.Unit) is var last
                    && (last?.Done ?? 0, last?.Late ?? 0) != (unit.Done, unit.Late)
                ),
            ];
            if (changed.IsEmpty)
                continue;
            var mail = new CampaignWeekMail(
                campaign.Id,
                campaign.Name,
                today,
                total.Share.Fraction,
                total.Share.Percent,
                definition.Counted ?? new Text("hồ sơ hoàn thành", "cases completed"),
                units,
                [.. changed.Select(unit => unit.Unit)]
            );
            if (
                await outbox.QueueAsync(
                    KeyOf(campaign, person, today),
                    MailKinds.CampaignWeek,
                    null,
                    campaign.Class,
                    person,
                    name,
                    MailJson.Write(mail),
                    clock.Now,
                    cancel
                )
            )
                queued++;
        }
        return queued;
    }

    /// <summary>Returns the units' figures from the last email to this person.</summary>
    private async Task<IReadOnlyDictionary<OrganisationId, CampaignWeekUnit>> LastReportedAsync(
        StoredCampaign campaign,
        PersonId person,
        DateOnly today,
        CancellationToken cancel
    )
    {
        CampaignWeekMail? last = null;
        for (
            var day = today.AddDays(-1);
            last is null && day > today.AddDays(-7 * WeeksBack) && day >= campaign.LaunchedAt.Day;
            day = day.AddDays(-1)
        )
            if (await outbox.ModelAsync(KeyOf(campaign, person, day), cancel) is { } model)
                last = MailJson.Read(MailKinds.CampaignWeek, model) as CampaignWeekMail;
        return last?.Units.ToDictionary(unit => unit.Unit) ?? [];
    }

    private static string KeyOf(StoredCampaign campaign, PersonId person, DateOnly day) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"campaign/{campaign.Id}/{campaign.Step}/week/{day:yyyyMMdd}/{person}"
        );
}
