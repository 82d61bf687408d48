using System.Collections.Immutable;
using System.Globalization;
using Procedures.Api.Storage.Campaigns;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Running;
using Procedures.Campaigns;
using Procedures.Deadlines;
using Procedures.Definitions;
using static Procedures.Api.Storage.Database.Column;

namespace Procedures.Api.Application.Campaigns;

/// <summary>On the first working day of the week whoever keeps a campaign reads what has changed in it, unit by unit; where nothing has, no mail goes out.</summary>
internal sealed class CampaignWeeks(IStore store, CampaignStore campaigns, Outbox outbox, ReferenceDataCache registers, CaseClock clock)
{
    private const int WeeksBack = 8;

    private static readonly Statement ReadKeepers = new(
        """
        select distinct a.person, p.name from work_items w join work_item_assignees a on a.case_id = w.case_id and a.item = w.item join persons p on p.id = a.person
        where w.case_id = $1 and w.step = $2 and w.state = 'open' and a.box in ('mine', 'queue') order by a.person
        """, Case, Str);
    private static readonly Statement ReadBefore = new("select model from outbox where key = $1", Str);

    public static bool IsFirstWorkingDay(DateOnly today, WorkingCalendar calendar)
    {
        var monday = today.AddDays(-(((int)today.DayOfWeek + 6) % 7));
        return calendar.LastWorkingDayOnOrBefore(today) == today && calendar.LastWorkingDayOnOrBefore(today.AddDays(-1)) < monday;
    }

    /// <summary>How many mails were queued.</summary>
    public async Task<int> TellAsync(StoredCampaign campaign, Campaign drawn, CancellationToken cancel)
    {
        var (today, register) = (clock.Today, registers.Current);
        if (campaign.Class.IsNeedToKnow() || !IsFirstWorkingDay(today, register.CalendarOf(campaign.Organisation, today))) return 0;
        var keepers = new List<(PersonId Person, string Name)>();
        await store.ReadAsync(cancel, new Query(ReadKeepers.With(campaign.Id, campaign.Step), row => keepers.Add((row.Person(0), row.Text(1)))));
        if (keepers.Count == 0) return 0;
        var tallies = await campaigns.TalliesAsync(campaign, today, cancel: cancel);
        var total = Sum.Of(tallies.Values, today);
        ImmutableArray<CampaignWeekUnit> units = [.. Sum.Below(ScopeFinder.TopOf(drawn, campaign.Organisation, register.Directory, today), tallies, register.Directory, today).Select(unit => new CampaignWeekUnit(unit.Unit, register.Directory.NameOf(unit.Unit), unit.Tally.Scope, unit.Tally.Done, unit.Tally.Late))];
        var queued = 0;
        foreach (var (person, name) in keepers)
        {
            var before = await BeforeAsync(campaign, person, today, cancel);
            ImmutableArray<CampaignWeekUnit> changed = [.. units.Where(unit => before.GetValueOrDefault(unit.Unit) is var last && (last?.Done ?? 0, last?.Late ?? 0) != (unit.Done, unit.Late))];
            if (changed.IsEmpty) continue;
            var mail = new CampaignWeekMail(campaign.Id, campaign.Name, today, total.Share.Fraction, total.Share.Percent, drawn.Counted ?? new Text("hồ sơ hoàn thành", "cases are done"), units, [.. changed.Select(unit => unit.Unit)]);
            if (await outbox.QueueAsync(KeyOf(campaign, person, today), MailKinds.CampaignWeek, null, campaign.Class, person, name, MailJson.Write(mail), clock.Now, cancel)) queued++;
        }
        return queued;
    }

    /// <summary>How the units stood in his last mail.</summary>
    private async Task<IReadOnlyDictionary<OrganisationId, CampaignWeekUnit>> BeforeAsync(StoredCampaign campaign, PersonId person, DateOnly today, CancellationToken cancel)
    {
        CampaignWeekMail? last = null;
        for (var day = today.AddDays(-1); last is null && day > today.AddDays(-7 * WeeksBack) && day >= campaign.LaunchedAt.Day; day = day.AddDays(-1))
            await store.ReadAsync(cancel, new Query(ReadBefore.With(KeyOf(campaign, person, day)), row => last = row.TextOrNull(0) is { } model ? MailJson.Read(MailKinds.CampaignWeek, model) as CampaignWeekMail : null));
        return last?.Units.ToDictionary(unit => unit.Unit) ?? [];
    }

    private static string KeyOf(StoredCampaign campaign, PersonId person, DateOnly day) => string.Create(CultureInfo.InvariantCulture, $"campaign/{campaign.Id}/{campaign.Step}/week/{day:yyyyMMdd}/{person}");
}
