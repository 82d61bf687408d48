using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

/// <summary>The public half of a key with which a device signs its owner in. All times are real times.</summary>
/// <param name="Id">the id that the device has given it, in base64url</param>
/// <param name="Stamp">the account's stamp. A new stamp ends the passkey, unless the act that sets it keeps the passkeys</param>
/// <param name="PublicKey">in base64url</param>
/// <param name="Device">the browser and system on which it was added</param>
public sealed record Passkey(
    string Id,
    string UserName,
    string Stamp,
    string PublicKey,
    long SignCount,
    string Device,
    Instant AddedAt
)
{
    /// <summary>
    /// The creation time of the last challenge that it answered. No earlier challenge is accepted, so an answer works
    /// once.
    /// </summary>
    public required Instant ChallengedAt { get; init; }

    /// <summary>In base64url. Null for a passkey whose user handle is the person's number.</summary>
    public required string? UserHandle { get; init; }

    /// <summary>It no longer works, but still counts as a second factor, so that the password alone cannot add another.</summary>
    public bool IsLost { get; init; }
}

[Singleton]
public sealed class PasskeyStore(IDatabase database)
{
    private const string Columns =
        "id, user_name, stamp, public_key, sign_count, device, added_at, challenged_at, user_handle, lost";
    private const string IsCurrent = "stamp = (select a.stamp from accounts a where a.user_name = passkeys.user_name)";

    private static readonly Statement ById = new(
        $"select {Columns} from passkeys where id = $1:text and not lost and {IsCurrent}"
    );
    private static readonly Statement ByAccount = new(
        $"select {Columns} from passkeys where user_name = $1:text and {IsCurrent} order by added_at"
    );
    private static readonly Statement Add = new(
        $"insert into passkeys ({Columns}) values ($1:text, $2:text, $3:text, $4:text, $5:long, $6:text, $7:long, $8:long, $9:text, $10:flag)"
    );
    private static readonly Statement PutUse = new(
        """
        update passkeys set sign_count = $2:long, challenged_at = $3:long
        where id = $1:text and not lost and challenged_at < $3 and (sign_count < $2 or sign_count = 0)
        """
    );
    private static readonly Statement PutLost = new("update passkeys set lost = $2:flag where id = $1:text");
    private static readonly Statement PutStamp = new(
        "update passkeys set stamp = $3:text where user_name = $1:text and stamp = $2:text"
    );
    private static readonly Statement DropLost = new("delete from passkeys where user_name = $1:text and lost");
    private static readonly Statement Drop = new("delete from passkeys where id = $1:text and user_name = $2:text");
    private static readonly Statement DropEnded = new($"delete from passkeys where not ({IsCurrent})");

    /// <summary>Returns null also for a passkey that has ended or is lost.</summary>
    public async Task<Passkey?> FindAsync(string id) =>
        (await database.ListAsync(ById.With(id), Read)).SingleOrDefault();

    public Task<List<Passkey>> ListForAccountAsync(string userName) =>
        database.ListAsync(ByAccount.With(userName), Read);

    public static Task<List<Passkey>> ListForAccountAsync(ITransaction transaction, string userName) =>
        transaction.ListAsync(ByAccount.With(userName), Read);

    /// <summary>A counter that is in use must grow (WebAuthn, 7.2). Otherwise the passkey may have been copied.</summary>
    /// <returns>false if it has not grown, or if the passkey has already answered this challenge or a later one</returns>
    public async Task<bool> TryUseAsync(string id, long signCount, Instant challengedAt) =>
        await database.TryWriteAsync(PutUse.With(id, signCount, challengedAt));

    public static Call BuildAddCall(Passkey key) =>
        Add.With(
            key.Id,
            key.UserName,
            key.Stamp,
            key.PublicKey,
            key.SignCount,
            key.Device,
            key.AddedAt,
            key.ChallengedAt,
            key.UserHandle,
            key.IsLost
        );

    public static Call BuildDeleteCall(Passkey key) => Drop.With(key.Id, key.UserName);

    public static Call BuildMarkLostCall(Passkey key) => PutLost.With(key.Id, true);

    /// <summary>Keeps the passkeys of an account that gets a new stamp.</summary>
    public static Call BuildKeepCall(Account before, Account after) =>
        PutStamp.With(before.UserName, before.Stamp, after.Stamp);

    public static Call BuildDeleteLostCall(Account account) => DropLost.With(account.UserName);

    public static Call BuildDeleteEndedCall() => DropEnded.With();

    private static Passkey Read(Row row) =>
        new(row.Text(0), row.Text(1), row.Text(2), row.Text(3), row.Long(4), row.Text(5), row.Instant(6))
        {
            ChallengedAt = row.Instant(7),
            UserHandle = row.TextOrNull(8),
            IsLost = row.Flag(9),
        };
}
