using Procedures.Api.Application.Reminders.Notifications;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Operation.Demo;

/// <summary>Lets a visitor of the demo watch a reminder fire.</summary>
[Singleton]
public sealed class DemoClock(
    CaseClock clock,
    IClockAdvance advance,
    Outbox outbox,
    OutboxPreview preview,
    ViewContexts views
)
{
    /// <summary>The number of days by which the start page's button moves the clock.</summary>
    public const int DaysToAdvance = 3;

    public bool IsMovable => clock.IsMovable;

    public Task AdvanceAsync() => advance.MoveToAsync(clock.Now + TimeSpan.FromDays(DaysToAdvance));

    /// <summary>The page of the newest reminder that is not restricted. Null: there is none to read.</summary>
    public async Task<string?> NewestReminderUrlAsync()
    {
        var reader = views.ProvinceReader() with { Administrator = true };
        var reminders = new OutboxSearch(Receiver: null, MailKinds.Reminder, Day: null);
        var listing = await outbox.ListAsync(reader.ForReads(), state: null, cursor: null, search: reminders);
        return preview.IsAvailable && listing.Items is [var newest, ..] ? $"/administration/outbox/{newest.Id}" : null;
    }
}
