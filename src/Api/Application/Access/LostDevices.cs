using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>A browser's session, or a passkey.</summary>
/// <param name="Name">browser and system, as far as they are known</param>
public sealed record DeviceView(string Id, string Name, bool IsPasskey, DateTimeOffset Since);

/// <summary>Shuts a lost device out. People do this for themselves, and an administrator for anybody.</summary>
[Singleton]
public sealed class LostDevices(
    IDatabase database,
    AccountStore accounts,
    SessionStore sessionStore,
    PasskeyStore passkeyStore,
    Sessions sessions,
    SignInLog log,
    CaseClock clock
)
{
    /// <summary>The devices that can be reported as lost. The viewer's present session is not among them.</summary>
    public async Task<IReadOnlyList<DeviceView>> ListAsync(Viewer viewer, PersonId person)
    {
        if (await AccountAsync(viewer, person) is not { } account)
            return [];
        var browsers = (await sessionStore.ListForAccountAsync(account.UserName))
            .Where(session => session.Kind != SessionKind.Token && session.Id != viewer.Session?.Id)
            .Where(sessions.IsAlive)
            .Select(session => ViewOf(session.Id, session.Origin.Device, isPasskey: false, session.BeganAt));
        var keys = (await passkeyStore.ListForAccountAsync(account.UserName))
            .Where(key => !key.IsLost)
            .Select(key => ViewOf(key.Id, key.Device, isPasskey: true, key.AddedAt));
        return [.. browsers, .. keys];

        DeviceView ViewOf(string id, string name, bool isPasskey, Instant since) =>
            new(id, name, isPasskey, clock.FromReal(since).InVietnam);
    }

    /// <summary>Ends the device's sessions and passkeys, and the person's calendar link, in one commit.</summary>
    /// <param name="id">of a session or a passkey on the device</param>
    public async Task<Refusal?> ReportAsync(Viewer viewer, PersonId person, string id)
    {
        if (await AccountAsync(viewer, person) is not { } account)
            return Refusals.NotFound;
        return await database.RunAsync(WriteAsync, alone: true);

        async Task<Refusal?> WriteAsync(ITransaction transaction)
        {
            if (await HeldFactors.LockAsync(transaction, account) is not { } factors)
                return SecondFactors.ChangedMeanwhile;
            var openSessions = await SessionStore.ListForAccountAsync(transaction, account.UserName);
            if (LostDevice.Find(id, openSessions, [.. factors.WorkingPasskeys], viewer.Session) is not { } device)
                return Refusals.NotFound;

            // A thief with the password must not be able to remove the last second factor by reporting a loss, and then
            // add a new one.
            var hasOtherFactor =
                factors.Account.SecondFactor is not null || factors.WorkingPasskeys.Except(device.Passkeys).Any();
            var isProvenOwner =
                viewer.Person == person && viewer is { Session.HasSecondFactor: true, MustSignInAgain: false };
            Func<Passkey, Call> revokePasskey =
                hasOtherFactor || isProvenOwner ? PasskeyStore.BuildDeleteCall : PasskeyStore.BuildMarkLostCall;
            var origin = new SignInOrigin(device.Name, Address: "");
            await transaction.CommitAsync([
                .. device.Sessions.Select(SessionStore.BuildDeleteCall),
                .. device.Passkeys.Select(revokePasskey),
                CalendarFeedStore.BuildRevokeCall(person),
                .. await log.BuildChangeNoticeCallsAsync(
                    transaction,
                    viewer,
                    AccountChange.DeviceLost,
                    account,
                    origin
                ),
            ]);
            return null;
        }
    }

    private async Task<Account?> AccountAsync(Viewer viewer, PersonId person)
    {
        if (viewer.Person == person)
            return await accounts.FindAsync(viewer.Account);
        return viewer.Administrator ? await accounts.FindByPersonAsync(person) : null;
    }
}
