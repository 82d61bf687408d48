using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Health;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Mail;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;

namespace Procedures.Api.Application.Health;

/// <summary>Runs the checks as a job, and mails the administrators when one has turned bad.</summary>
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
        await store.NoteAsync(HealthStore.Watch);
        await referenceData.RefreshAsync();
        var before = await store.BadChecksAsync();
        Check[] bad = [.. (await doctor.CheckAsync()).Where(check => check.IsBad)];
        if (before.SequenceEqual(bad.Select(KeyOf)))
            return;
        var turned = Array.FindAll(bad, check => !before.Contains(KeyOf(check)));
        await store.SaveAsync(bad.Select(KeyOf), turned.Length > 0 ? await MailsAsync(turned) : []);
    }

    /// <summary>A check that becomes more urgent is news again.</summary>
    private static string KeyOf(Check check) => $"{check.Id}:{(int)check.Urgency}";

    private async Task<Call[]> MailsAsync(Check[] turned)
    {
        var administrators = referenceData
            .Current.Directory.AllPosts.Where(post => post.Role == Roles.Administrator && post.Covers(clock.Today))
            .Select(post => post.Person);
        var receivers = (await accounts.OfAsync([.. administrators.Distinct()])).Values.Where(account =>
            account.Enabled
        );
        var says = new HealthMail([.. turned.Select(check => new HealthMailLine(check.State, check.Remedy))]);
        // the day is in the key, so a check that comes and goes sends one mail a day
        var key = $"{MailKinds.Health}/{clock.Today:O}/{string.Join(',', turned.Select(KeyOf))}";
        return
        [
            .. receivers.Select(to =>
                outbox.Queuing($"{key}/{to.Person}", MailKinds.Health, to.Person, to.Name, says, clock.Now)
            ),
        ];
    }
}
