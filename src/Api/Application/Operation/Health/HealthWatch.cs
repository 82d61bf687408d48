using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Health;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>Runs the checks as a job, and emails the administrators when one starts to fail.</summary>
[Singleton]
public sealed class HealthWatch(
    Doctor doctor,
    HealthStore store,
    AccountStore accounts,
    Outbox outbox,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    public async Task RunAsync()
    {
        await store.RecordAsync(HealthStore.Watch);
        await referenceData.RefreshAsync();
        var previouslyFailed = await store.BadChecksAsync();
        HealthFinding[] failed = [.. (await doctor.CheckAsync()).Where(check => check.IsBad)];
        if (previouslyFailed.SequenceEqual(failed.Select(KeyOf)))
            return;
        var newlyFailed = Array.FindAll(failed, check => !previouslyFailed.Contains(KeyOf(check)));
        await store.SaveAsync(
            failed.Select(KeyOf),
            newlyFailed.Length > 0 ? await BuildEmailCallsAsync(newlyFailed) : []
        );
    }

    /// <summary>The key includes the urgency, so a check that becomes more urgent is reported again.</summary>
    private static string KeyOf(HealthFinding check) => $"{check.Id}:{(int)check.Urgency}";

    private async Task<Call[]> BuildEmailCallsAsync(HealthFinding[] newlyFailed)
    {
        var administrators = referenceData
            .Current.Directory.AllPosts.Where(post => post.Role == Roles.Administrator && post.Covers(clock.Today))
            .Select(post => post.Person);
        var recipients = (await accounts.ListByPeopleAsync([.. administrators.Distinct()])).Values.Where(account =>
            account.Enabled
        );
        var content = new HealthMail([.. newlyFailed.Select(check => new HealthMailLine(check.State, check.Remedy))]);
        // the day is in the key, so a check that fails and recovers repeatedly sends one email a day
        var key = $"{MailKinds.Health}/{clock.Today:O}/{string.Join(',', newlyFailed.Select(KeyOf))}";
        return
        [
            .. recipients.Select(recipient =>
                outbox.BuildQueueCall(
                    $"{key}/{recipient.Person}",
                    MailKinds.Health,
                    recipient.Person,
                    recipient.Name,
                    content,
                    clock.Now
                )
            ),
        ];
    }
}
