using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Puts campaign letters into the outbox: at most one reminder a day for each unit and recipient.</summary>
[Singleton]
public sealed class CampaignMailer(Outbox outbox, ReferenceDataCache referenceData, CaseClock clock)
{
    /// <summary>Whether the recipient got a letter today or on the last working day.</summary>
    public Task<bool> WasRecentlySentAsync(
        StoredCampaign campaign,
        CampaignLetter letter,
        DateOnly today,
        CancellationToken cancel
    )
    {
        var lastWorkingDay = referenceData
            .Current.CalendarOf(letter.Unit, today)
            .LastWorkingDayOnOrBefore(today.AddDays(-1));
        return outbox.HasEitherAsync(KeyOf(campaign, letter, today), KeyOf(campaign, letter, lastWorkingDay), cancel);
    }

    /// <param name="isBeforeDue">nothing in it is late yet</param>
    /// <param name="keySuffix">a suffix of the key for a letter on another subject, so that it does not replace the day's reminder</param>
    /// <returns>false if the letter is in the outbox already</returns>
    public Task<bool> QueueAsync(
        StoredCampaign campaign,
        CampaignLetter letter,
        DateOnly today,
        string? note,
        bool isBeforeDue,
        CancellationToken cancel,
        string keySuffix = ""
    )
    {
        // An email about a restricted campaign gives only the number of cases.
        var isRestricted = campaign.Class.IsNeedToKnow();
        var kind = isRestricted ? MailKinds.Restricted : MailKinds.Campaign;
        MailModel model = isRestricted
            ? new RestrictedMail(today, letter.Lines.Sum(line => line.Count))
            : new CampaignMail(
                campaign.Id,
                campaign.Name,
                letter.Unit,
                referenceData.Current.Directory.NameOf(letter.Unit),
                [.. letter.Lines.Select(line => new CampaignMailLine(line.Words(isBeforeDue), line.Count, line.Due))],
                note.TrimOrNull(),
                isBeforeDue
            );
        return outbox.QueueAsync(
            keySuffix.Length == 0
                ? KeyOf(campaign, letter, today)
                : KeyOf($"{campaign.Id}", campaign, letter, today) + keySuffix,
            kind,
            null,
            campaign.Class,
            letter.To.Person,
            letter.To.Name,
            MailJson.Write(model),
            clock.Now,
            cancel
        );
    }

    /// <summary>Campaigns of several levels count the same cases, so they share the day's one reminder.</summary>
    private string KeyOf(StoredCampaign campaign, CampaignLetter letter, DateOnly day)
    {
        var workflow = referenceData.Current.Definitions.Find(campaign.Version);
        var sender = workflow is { AdoptsCases: true }
            ? $"{workflow.Id}{campaign.Launch.Period?.Id}"
            : $"{campaign.Id}";
        return KeyOf(sender, campaign, letter, day);
    }

    private static string KeyOf(string sender, StoredCampaign campaign, CampaignLetter letter, DateOnly day) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"campaign/{sender}/{campaign.Step}/{letter.Unit}/{day:yyyyMMdd}/{letter.To.Person}"
        );
}
