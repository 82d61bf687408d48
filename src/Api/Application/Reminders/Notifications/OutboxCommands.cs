using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Running;

namespace Procedures.Api.Application.Reminders.Notifications;

/// <param name="Ids">emails that have bounced or were given up</param>
/// <param name="All">instead, every email that has failed in the last seven days</param>
public sealed record SendAgainRequest(IReadOnlyList<long>? Ids = null, bool All = false);

/// <param name="Queued">how many emails were queued again; restricted ones are not counted</param>
public sealed record SentAgainView(int Queued);

/// <summary>Sends failed emails again, after an administrator has removed the cause.</summary>
[Singleton]
public sealed class OutboxCommands(IDatabase database, MailServerStore server, TimeProvider time)
{
    /// <summary>Older emails are mostly about things that are over. They can be sent again one by one.</summary>
    public const int RecentDays = 7;
    private const int MaxSelected = 500;

    private static readonly Refusal InvalidSelection = Refusal.ForField(
        "ids",
        "invalid",
        new($"Đề nghị chọn từ 1 đến {MaxSelected} thư.", $"Select between 1 and {Plural.Format(MaxSelected, "email")}.")
    );

    public async Task<Result<SentAgainView>> SendAgainAsync(Viewer viewer, SendAgainRequest request)
    {
        if (!viewer.Administrator)
            return Refusal.NotAllowed;
        if (!request.All && request.Ids is not { Count: > 0 and <= MaxSelected })
            return InvalidSelection;

        var now = Instant.From(time.GetUtcNow());
        var since = now + TimeSpan.FromDays(-RecentDays);
        Call[] counted = request.All
            ? [MailRequeue.BuildCallForOrdinary(since, now)]
            : [.. request.Ids!.Select(id => MailRequeue.BuildCallForOne(id, now))];
        Call[] uncounted = request.All ? [MailRequeue.BuildCallForRestricted(since, now)] : [];
        var endOfPause = MailServerStore.BuildSaveCall(await server.ReadAsync() with { Paused = false });
        var affectedRows = await database.WriteAsync([.. counted, .. uncounted, endOfPause]);
        return new SentAgainView(affectedRows.Take(counted.Length).Sum());
    }
}
