using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>
/// The sessions and passkeys that may be on one device. A browser does not identify its device, so when in doubt,
/// everything with the same browser and operating system is included.
/// </summary>
/// <param name="Name">browser and system, such as "Chrome, Android"</param>
internal sealed record LostDevice(string Name, Session[] Sessions, Passkey[] Passkeys)
{
    /// <summary>Null if the id names none of these sessions and passkeys.</summary>
    /// <param name="currentSession">the session that reports the loss, and so is not on that device</param>
    public static LostDevice? Find(
        string id,
        IReadOnlyList<Session> sessions,
        IReadOnlyList<Passkey> passkeys,
        Session? currentSession
    )
    {
        Session[] others = [.. sessions.Where(session => session.Id != currentSession?.Id)];
        if (passkeys.FirstOrDefault(key => key.Id == id) is { } chosenKey)
            return DeviceWith(chosenKey.Device, [chosenKey]);
        if (Array.Find(others, session => session.Id == id) is not { } chosenSession)
            return null;
        Passkey[] keysUsedBySession = [.. passkeys.Where(chosenSession.MayHaveUsed)];
        var keysAddedOnDevice = passkeys.Where(key =>
            IsSameKnownDevice(key.Device, chosenSession.Origin.Device) && key.Id != currentSession?.Passkey
        );
        return DeviceWith(
            chosenSession.Origin.Device,
            keysUsedBySession.Length > 0 ? keysUsedBySession : [.. keysAddedOnDevice]
        );

        LostDevice DeviceWith(string name, Passkey[] keys)
        {
            var onDevice = others.Where(session =>
                session.Id == id || IsSameKnownDevice(session.Origin.Device, name) || keys.Any(session.MayHaveUsed)
            );
            return new(name, [.. onDevice], keys);
        }
    }

    private static bool IsSameKnownDevice(string name, string other) => name.Length > 0 && name == other;
}
