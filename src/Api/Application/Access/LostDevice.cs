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
    /// <param name="inHand">the session that reports the loss, and so is not on that device</param>
    public static LostDevice? Find(
        string id,
        IReadOnlyList<Session> sessions,
        IReadOnlyList<Passkey> passkeys,
        Session? inHand
    )
    {
        Session[] others = [.. sessions.Where(session => session.Id != inHand?.Id)];
        if (passkeys.FirstOrDefault(key => key.Id == id) is { } chosenKey)
            return With(chosenKey.Device, [chosenKey]);
        if (Array.Find(others, session => session.Id == id) is not { } chosen)
            return null;
        Passkey[] used = [.. passkeys.Where(chosen.RestsOn)];
        var addedThere = passkeys.Where(key => IsSame(key.Device, chosen.Origin.Device) && key.Id != inHand?.Passkey);
        return With(chosen.Origin.Device, used.Length > 0 ? used : [.. addedThere]);

        LostDevice With(string name, Passkey[] keys)
        {
            var onDevice = others.Where(session =>
                session.Id == id || IsSame(session.Origin.Device, name) || keys.Any(session.RestsOn)
            );
            return new(name, [.. onDevice], keys);
        }
    }

    private static bool IsSame(string name, string other) => name.Length > 0 && name == other;
}
