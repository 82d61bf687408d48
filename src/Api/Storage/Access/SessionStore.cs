using System.Data.Common;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

/// <summary>A session that began at the identity provider.</summary>
public sealed record ProviderSession(string Id, string UserName, string IdToken);

/// <summary>Keeps the sessions of all hosts.</summary>
[Singleton]
public sealed class SessionStore(IDatabase database)
{
    private const string Columns =
        "id, user_name, stamp, kind, began_at, seen_at, ends_at, device, address, audit_entry, own_device, second_factor, passkey";

    private const string FromProvider = "select id, user_name, id_token from sessions where id_token is not null";

    private static readonly TimeSpan TouchTimeout = TimeSpan.FromSeconds(5);

    private static readonly Statement AllFromProvider = new(FromProvider);
    private static readonly Statement BySubject = new(
        $"{FromProvider} and user_name in (select user_name from accounts where issuer = $1:text and sub = $2:text union all select '{Session.Nobody}')"
    );
    private static readonly Statement ById = new($"select {Columns} from sessions where id = $1:text");
    private static readonly Statement ByAccount = new(
        $"select {Columns} from sessions where user_name = $1:text and stamp = (select stamp from accounts where user_name = $1) order by audit_entry desc"
    );
    private static readonly Statement ReadIdToken = new(
        "select id_token from sessions where id = $1:text and id_token is not null"
    );
    private static readonly Statement Add = new(
        $"""
        insert into sessions ({Columns}, id_token)
        values ($1:text, $2:text, $3:text, $4:int, $5:long, $6:long, $7:long, $8:text, $9:text, $10:int, $11:flag, $12:flag, $13:text, $14:text)
        """
    );
    private static readonly Statement PutSeen = new(
        "update sessions set seen_at = $2:long, ends_at = case when own_device then $3:long else ends_at end where id = $1:text"
    );
    private static readonly Statement PutStamp = new("update sessions set stamp = $2:text where id = $1:text");
    private static readonly Statement PutOwnDevice = new(
        "update sessions set own_device = $2:flag, ends_at = $3:long where id = $1:text"
    );
    private static readonly Statement PutSecondFactor = new(
        "update sessions set second_factor = $2:flag, passkey = coalesce(passkey, $3:text) where id = $1:text"
    );
    private static readonly Statement Drop = new("delete from sessions where id = $1:text and user_name = $2:text");
    private static readonly Statement DropExpired = new("delete from sessions where ends_at <= $1:long");

    /// <summary>The sessions that have the account's present stamp, the newest first.</summary>
    public Task<List<Session>> ListForAccountAsync(string userName) =>
        database.ListAsync(ByAccount.With(userName), Read);

    public static Task<List<Session>> ListForAccountAsync(ITransaction transaction, string userName) =>
        transaction.ListAsync(ByAccount.With(userName), Read);

    public async Task<string?> IdTokenAsync(string id) =>
        (await database.ListAsync(ReadIdToken.With(id), row => row.DecryptedText(0))).SingleOrDefault();

    /// <summary>The sessions that may be this person's: those of the linked account, and those that have no account yet.</summary>
    /// <param name="subject">null returns the sessions of everybody</param>
    public Task<List<ProviderSession>> FromProviderAsync(string issuer, string? subject) =>
        database.ListAsync(
            subject is null ? AllFromProvider.With() : BySubject.With(issuer, subject),
            row => new ProviderSession(row.Text(0), row.Text(1), row.DecryptedText(2))
        );

    /// <summary>
    /// Updates the session's last request. A failed or slow write does not throw, so people can keep reading while the disk is full or the
    /// standby is unavailable.
    /// </summary>
    /// <param name="ownDeviceUntil">the new end, if the session is on the owner's own device</param>
    public async Task<bool> TryTouchAsync(string id, Instant now, Instant ownDeviceUntil)
    {
        using var timeout = new CancellationTokenSource(TouchTimeout);
        try
        {
            await database.WriteAsync([PutSeen.With(id, now, ownDeviceUntil)], timeout.Token);
            return true;
        }
        catch (Exception failure) when (failure is DbException or OperationCanceledException)
        {
            return false;
        }
    }

    public Task MarkOwnDeviceAsync(Session session) =>
        database.WriteAsync([PutOwnDevice.With(session.Id, session.IsOwnDevice, session.EndsAt)]);

    public Task RestampAsync(string id, string stamp) => database.WriteAsync([PutStamp.With(id, stamp)]);

    /// <returns>false when the account has no such session</returns>
    public async Task<bool> DropAsync(string userName, string id) =>
        await database.TryWriteAsync(Drop.With(id, userName));

    public static Call BuildDeleteCall(ProviderSession session) => Drop.With(session.Id, session.UserName);

    public static Call BuildDeleteCall(Session session) => Drop.With(session.Id, session.UserName);

    /// <param name="passkey">the id of the passkey, if that was the second factor</param>
    public static Call BuildMarkSecondFactorCall(Session session, string? passkey = null) =>
        PutSecondFactor.With(session.Id, true, passkey);

    public static Call BuildDeleteExpiredCall(Instant now) => DropExpired.With(now);

    public Call BuildAddCall(Session session, string? idToken) =>
        Add.With(
            session.Id,
            session.UserName,
            session.Stamp,
            (int)session.Kind,
            session.BeganAt,
            session.SeenAt,
            session.EndsAt,
            session.Origin.Device,
            session.Origin.Address,
            session.AuditEntry,
            session.IsOwnDevice,
            session.HasSecondFactor,
            session.Passkey,
            database.Cipher.Encrypt(idToken)
        );

    internal static Query BuildReadQuery(string id, Action<Session> found) =>
        new(ById.With(id), row => found(Read(row)));

    private static Session Read(Row row) =>
        new()
        {
            Id = row.Text(0),
            UserName = row.Text(1),
            Stamp = row.Text(2),
            Kind = (SessionKind)row.Int(3),
            BeganAt = row.Instant(4),
            SeenAt = row.Instant(5),
            EndsAt = row.Instant(6),
            Origin = new(row.Text(7), row.Text(8)),
            AuditEntry = row.Int(9),
            IsOwnDevice = row.Flag(10),
            HasSecondFactor = row.Flag(11),
            Passkey = row.TextOrNull(12),
        };
}
