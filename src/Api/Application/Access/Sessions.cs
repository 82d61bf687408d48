using System.Security.Cryptography;
using Microsoft.Extensions.Options;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Access;

/// <summary>Begins, prolongs and ends sessions. They follow the real clock, also in a demo.</summary>
[Singleton]
public sealed class Sessions(
    IDatabase database,
    SessionStore store,
    SignInLog signInLog,
    CaseClock clock,
    IOptions<AccessOptions> options,
    ILogger<Sessions> log
)
{
    public static readonly TimeSpan TokenLifetime = TimeSpan.FromHours(8);

    /// <summary>A browser's requests cause one write in this time at most.</summary>
    private static readonly TimeSpan TouchInterval = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan JustAfterSignIn = TimeSpan.FromMinutes(10);

    /// <summary>How long a session on one's own device lasts after its last use. 0: the operator has switched this off.</summary>
    public int OwnDeviceDays => options.Value.OwnDeviceDays;

    /// <summary>Stores the session and its entry in the audit log.</summary>
    public Task<Session> BeginAsync(
        Account account,
        SignInMethod method,
        SignInOrigin origin,
        bool isOwnDevice = false
    ) =>
        database.RunAsync(
            async transaction =>
            {
                var auditEntryNumber = await AuditLog.LockAsync(transaction);
                var session = NewSession(method.Kind, origin) with
                {
                    UserName = account.UserName,
                    Stamp = account.Stamp,
                    AuditEntry = auditEntryNumber,
                    HasSecondFactor = method.HasSecondFactor,
                    Passkey = method.Passkey,
                };
                if (isOwnDevice && MayMarkOwnDevice(session))
                    session = AsOwnDeviceSession(session);
                await transaction.CommitAsync([
                    SessionStore.BuildDeleteExpiredCall(session.BeganAt),
                    store.BuildAddCall(session, method.IdToken),
                    await signInLog.BuildEntryCallAsync(transaction, SignInAudit.SignedIn, account, origin),
                ]);
                return session;
            },
            alone: true
        );

    /// <summary>Keeps the id_token of a person who signed in at the provider, until that person has named an account here.</summary>
    public async Task<Session> BeginWithoutAccountAsync(SignInOrigin origin, string idToken)
    {
        var session = NewSession(SessionKind.Provider, origin);
        await database.WriteAsync([store.BuildAddCall(session, idToken)]);
        return session;
    }

    /// <summary>
    /// Whether the sign-in is recent enough to prove who the user is. Somebody who steals the session later must not be
    /// able to make their access permanent.
    /// </summary>
    public bool HasJustBegun(Session session) => Since(session.BeganAt) < JustAfterSignIn;

    /// <summary>A provider may shut somebody out without telling us, so its sessions are never prolonged.</summary>
    public bool MayMarkOwnDevice(Session session) =>
        OwnDeviceDays > 0
        && session is { IsOwnDevice: false, Kind: not (SessionKind.Provider or SessionKind.Token) }
        && HasJustBegun(session);

    /// <summary>The caller has checked a code or a passkey of the session's account.</summary>
    public Task MarkSecondFactorAsync(Session session, string? passkey) =>
        database.WriteAsync([SessionStore.BuildMarkSecondFactorCall(session, passkey)]);

    public async Task<Session> MarkOwnDeviceAsync(Session session)
    {
        var marked = AsOwnDeviceSession(session);
        await store.MarkOwnDeviceAsync(marked);
        return marked;
    }

    /// <summary>Whether the account has this session, and it is on the owner's own device.</summary>
    public async Task<bool> IsOnOwnDeviceAsync(string userName, string id) =>
        (await store.ListForAccountAsync(userName)).Exists(session =>
            session.Id == id && session.IsOwnDevice && IsAlive(session)
        );

    /// <summary>Keeps one session valid after its account got a new security stamp. Its expiry does not change.</summary>
    public Task RestampAsync(Session session, Account account) => store.RestampAsync(session.Id, account.Stamp);

    /// <returns>false when the account has no such session</returns>
    public Task<bool> EndAsync(string userName, string id) => store.DropAsync(userName, id);

    /// <summary>Ends the sessions that began at the identity provider with a matching id_token, and returns their number.</summary>
    /// <param name="subject">null if the provider has not named the person</param>
    public async Task<int> EndFromProviderAsync(string issuer, string? subject, Func<string, bool> matchesIdToken)
    {
        var candidates = await store.FromProviderAsync(issuer, subject);
        Call[] drops =
        [
            .. candidates.Where(session => matchesIdToken(session.IdToken)).Select(SessionStore.BuildDeleteCall),
        ];
        return drops is [] ? 0 : (await database.WriteAsync(drops)).Sum();
    }

    /// <summary>Null unless the session began at the identity provider.</summary>
    public Task<string?> IdTokenAsync(string id) => store.IdTokenAsync(id);

    public TimeSpan TimeLeft(Session session) => -Since(session.EndsAt);

    internal bool IsAlive(Session session)
    {
        if (clock.Real >= session.EndsAt || (session.Kind == SessionKind.Passkey && !options.Value.Passkeys))
            return false;
        // Since the sign-in, the operator may have reduced OwnDeviceDays or set it to 0.
        if (session.IsOwnDevice)
            return Since(session.SeenAt) < OwnDeviceTime;
        return session.Kind == SessionKind.Token || Since(session.SeenAt) < IdleTime;
    }

    /// <summary>
    /// On the user's own device, restricted work and administration need a new sign-in once the last one is older than
    /// the idle timeout.
    /// </summary>
    internal bool MustSignInAgain(Session session) => session.IsOwnDevice && Since(session.BeganAt) >= IdleTime;

    /// <summary>Resets the idle timeout, and the days of an own device, at most once a minute.</summary>
    internal async Task TouchAsync(Session session)
    {
        var isDue = session.Kind != SessionKind.Token && Since(session.SeenAt) >= TouchInterval;
        if (isDue && !await store.TryTouchAsync(session.Id, clock.Real, clock.Real + OwnDeviceTime))
            log.LogWarning("Could not extend a session: the database is not accepting writes.");
    }

    private TimeSpan IdleTime => TimeSpan.FromMinutes(options.Value.IdleMinutes);

    private TimeSpan OwnDeviceTime => TimeSpan.FromDays(OwnDeviceDays);

    private Session AsOwnDeviceSession(Session session) =>
        session with
        {
            IsOwnDevice = true,
            EndsAt = session.BeganAt + OwnDeviceTime,
        };

    private TimeSpan Since(Instant instant) =>
        TimeSpan.FromMilliseconds(clock.Real.Milliseconds - instant.Milliseconds);

    private Session NewSession(SessionKind kind, SignInOrigin origin)
    {
        var now = clock.Real;
        var lifetime = kind == SessionKind.Token ? TokenLifetime : TimeSpan.FromHours(options.Value.SessionHours);
        return new()
        {
            Id = RandomNumberGenerator.GetHexString(32, lowercase: true),
            UserName = Session.Nobody,
            Stamp = "",
            Kind = kind,
            BeganAt = now,
            SeenAt = now,
            EndsAt = Instant.From(now.InVietnam + lifetime),
            Origin = origin,
        };
    }
}
