using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

/// <summary>
/// Blocks all sign-ins after a restore that cannot know which accounts were locked since the backup. Sign-in opens
/// again when the operator has named those accounts.
/// </summary>
[Singleton]
public sealed class ClosedSignIn(SettingStore settings)
{
    internal const string Setting = "sign-in-closed";

    private static readonly Statement Open = new($"delete from settings where name = '{Setting}'");

    // Only a restore closes it, and no host runs during a restore.
    private volatile bool isKnownOpen;

    public async Task<bool> IsClosedAsync()
    {
        if (!isKnownOpen)
            isKnownOpen = await settings.GetAsync(Setting) is null;
        return !isKnownOpen;
    }

    public static Call BuildOpenCall() => Open.With();

    internal static Call BuildCloseCall(DateOnly day) =>
        SettingStore.BuildSetCall(Setting, day.ToString("O", CultureInfo.InvariantCulture));
}
