using Procedures.Api.Application.Cases.Occasions;
using Procedures.Api.Application.Operation.Health;
using Procedures.Api.Application.Operation.Systems;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Reminders.Timers;
using Procedures.Api.Application.Rules;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.SetAside;
using Quartz;

namespace Procedures.Api.Host.Timers;

/// <summary>A job whose failure shows on the health page.</summary>
internal abstract class WatchedJob(WorkKind kind, Quarantine quarantine) : IJob
{
    public async ValueTask Execute(IJobExecutionContext context, CancellationToken cancellationToken = default) =>
        await quarantine.WatchAsync(kind, GetType().Name, () => RunAsync(cancellationToken), cancellationToken);

    protected abstract Task RunAsync(CancellationToken cancel);
}

/// <summary>Checks every few seconds whether something is due.</summary>
[DisallowConcurrentExecution]
internal sealed class DueJob(DueWork work, CaseClock clock, Quarantine quarantine)
    : WatchedJob(WorkKind.Deadlines, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => work.RunUrgentAsync(clock.Now, cancel);
}

/// <summary>Notifies people of urgent tasks that were moved to them or away from them.</summary>
[DisallowConcurrentExecution]
internal sealed class MovedWorkJob(MovedWorkMails mails, CaseClock clock, Quarantine quarantine)
    : WatchedJob(WorkKind.MorningEmails, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => mails.RunDueAsync(clock.Now, cancel);
}

/// <summary>Opens the cases that are due because of the register, every morning.</summary>
[DisallowConcurrentExecution]
internal sealed class OpeningsJob(Rerouting rerouting, DailyOpenings openings, CaseClock clock, Quarantine quarantine)
    : WatchedJob(WorkKind.Openings, quarantine)
{
    protected override async Task RunAsync(CancellationToken cancel)
    {
        var now = clock.Now;
        // wait for the day's re-routing, so that new work goes to the people who are responsible today
        if (await rerouting.NextAsync(cancel) > now)
            await openings.RunDueAsync(now, cancel);
    }
}

/// <summary>Seals the written entries with an anchor every night.</summary>
[DisallowConcurrentExecution]
internal sealed class AnchorJob(DailyAnchor anchor, CaseClock clock, Quarantine quarantine)
    : WatchedJob(WorkKind.Upkeep, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => anchor.RunDueAsync(clock.Now, cancel);
}

/// <summary>Checks every night that everybody is counted exactly once.</summary>
[DisallowConcurrentExecution]
internal sealed class CountJob(NightlyCount count, CaseClock clock, Quarantine quarantine)
    : WatchedJob(WorkKind.Upkeep, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => count.RunDueAsync(clock.Now, cancel);
}

/// <summary>Resumes the recounts that a crashed host left unfinished.</summary>
[DisallowConcurrentExecution]
internal sealed class RecountJob(RecountService recounts) : IJob
{
    public ValueTask Execute(IJobExecutionContext context, CancellationToken cancellationToken = default)
    {
        recounts.Wake();
        return ValueTask.CompletedTask;
    }
}

/// <summary>Stores the papers that steps have just issued, and after an upgrade those of earlier releases.</summary>
[DisallowConcurrentExecution]
internal sealed class FreezeJob(FrozenPapers papers, Quarantine quarantine) : WatchedJob(WorkKind.Papers, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => papers.FreezeWaitingAsync(cancel);
}

/// <summary>Sends the queued emails.</summary>
[DisallowConcurrentExecution]
internal sealed class OutboxJob(OutboxSender sender, Quarantine quarantine) : WatchedJob(WorkKind.Emails, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => sender.SendDueAsync(cancel);
}

/// <summary>Sends the short messages that wait in the outbox.</summary>
[DisallowConcurrentExecution]
internal sealed class MessageJob(MessageSender sender, Quarantine quarantine)
    : WatchedJob(WorkKind.Messages, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => sender.SendDueAsync(cancel);
}

/// <summary>Sends the queued webhooks to other systems.</summary>
[DisallowConcurrentExecution]
internal sealed class WebhookJob(WebhookSender sender, Quarantine quarantine)
    : WatchedJob(WorkKind.Webhooks, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => sender.SendDueAsync(cancel);
}

/// <summary>Notifies the administrators when a health check starts to fail.</summary>
[DisallowConcurrentExecution]
internal sealed class HealthJob(HealthWatch watch, Quarantine quarantine) : WatchedJob(WorkKind.Upkeep, quarantine)
{
    protected override Task RunAsync(CancellationToken cancel) => watch.RunAsync();
}

/// <summary>Deletes uploads that no step has used within a day, old stored responses of idempotent requests, and old setbacks.</summary>
[DisallowConcurrentExecution]
internal sealed class TidyJob(
    FileStore files,
    IdempotencyStore storedResponses,
    SetbackStore setbacks,
    IDatabase database,
    Quarantine quarantine
) : WatchedJob(WorkKind.Upkeep, quarantine)
{
    protected override async Task RunAsync(CancellationToken cancel)
    {
        await files.DropOrphansAsync(cancel);
        await storedResponses.DropOldAsync(cancel);
        await setbacks.DropOldAsync(cancel);
        await database.MaintainAsync(cancel);
    }
}
