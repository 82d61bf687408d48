using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Reminders.Mail;

/// <summary>The result of the last round of sending. It is stored as JSON: its names never change.</summary>
/// <param name="At">when it ended, in real time</param>
/// <param name="Offered">how many emails were offered to the server since the last minute without any</param>
/// <param name="Paused">the server accepted no more emails</param>
/// <param name="Fault">the server's answer, when an administrator has to look into it</param>
public sealed record MailServerState(DateTimeOffset At, int Offered, bool Paused, string? Fault)
{
    public static readonly MailServerState Unused = new(DateTimeOffset.UnixEpoch, 0, Paused: false, null);
}

/// <summary>Hosts take turns at sending, so they keep what they know of the mail server in the database.</summary>
[Singleton]
public sealed class MailServerStore(SettingStore settings)
{
    private const string Setting = "mail-server";

    public async Task<MailServerState> ReadAsync(CancellationToken cancel = default) =>
        await settings.GetAsync(Setting, cancel) is { } json
            ? JsonSerializer.Deserialize<MailServerState>(json)!
            : MailServerState.Unused;

    public Task SaveAsync(MailServerState state) => settings.SetAsync(Setting, JsonSerializer.Serialize(state));

    public static Call BuildSaveCall(MailServerState state) =>
        SettingStore.BuildSetCall(Setting, JsonSerializer.Serialize(state));
}
