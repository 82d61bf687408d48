using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using StoredRow = System.Collections.Immutable.ImmutableDictionary<string, object?>;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>Ends every session in a restored database, and gives its accounts the credentials and lock-outs of later databases.</summary>
/// <param name="later">oldest first</param>
/// <param name="isComplete">false if even the latest database may lack some changes. Then only passwords and
/// authenticator apps are kept</param>
/// <param name="databaseKeys">the keys to try; any key may belong to any of the databases</param>
internal sealed class AccessCarryover(
    LastingFacts restored,
    IReadOnlyList<LastingFacts> later,
    bool isComplete,
    string?[] databaseKeys
)
{
    private const string SecretColumn = "totp_secret";
    private const string StampColumn = "stamp";
    private const string LostColumn = "lost";

    private static readonly Statement EndPost = new("update positions set valid_to = $2:day where id = $1:int");

    private readonly Dictionary<LastingFacts, DataCipher?> ciphers = later
        .Prepend(restored)
        .ToDictionary(facts => facts, facts => facts.CipherWith(databaseKeys));

    /// <param name="Latest">the account's row in <paramref name="Source"/></param>
    /// <param name="Carried">the row to store</param>
    private sealed record CarriedAccount(LastingFacts Source, StoredRow Latest, StoredRow Carried);

    public IEnumerable<Call> Calls()
    {
        var accounts = Accounts();
        var feeds = RestampValidRows(accounts, facts => facts.CalendarFeeds, ownerColumn: "person");
        return
        [
            .. SignInKeys.DeleteKeyCalls,
            .. restored.Sessions.BuildReplaceCalls([]),
            .. restored.Accounts.BuildReplaceCalls(accounts.Select(account => account.Carried)),
            .. restored.Passkeys.BuildReplaceCalls(Passkeys(accounts)),
            .. restored.CalendarFeeds.BuildReplaceCalls(isComplete ? feeds : []),
            .. restored.ServiceAccounts.BuildReplaceCalls(ServiceAccounts()),
            .. BuildEndPostCalls(),
        ];
    }

    private CarriedAccount[] Accounts()
    {
        var newest = Newest(facts => facts.Accounts, row => (row["user_name"], row["person"]));
        return
        [
            .. from account in restored.Accounts.Rows
            let latest = newest[(account["user_name"], account["person"])]
            let carried = WithCredentials(account, latest.Row, latest.Source)
                .SetItem(StampColumn, Credentials.NewStamp())
            select new CarriedAccount(latest.Source, latest.Row, isComplete ? carried : WithoutSingleUse(carried)),
        ];
    }

    private StoredRow WithCredentials(StoredRow account, StoredRow latest, LastingFacts source)
    {
        var carried = account.SetItems(latest);
        if (source == restored || latest.GetValueOrDefault(SecretColumn) is not string secret)
            return carried;
        if (ciphers[source] is { } from && ciphers[restored] is { } to)
            return carried.SetItem(SecretColumn, to.Encrypt(from.Decrypt(secret)));
        // a new second factor comes with a new stamp
        if (
            account.GetValueOrDefault(SecretColumn) is string restoredSecret
            && Equals(account[StampColumn], latest[StampColumn])
        )
            return carried.SetItem(SecretColumn, restoredSecret);
        // the factor is unreadable, and the password alone must not be enough
        return ClearColumns(carried, SecretColumn, "totp_step", "recovery_hashes", "password_hash", "recovery_address");
    }

    /// <summary>
    /// Removes the one-time password and the recovery codes, because they may have been used in the meantime.
    /// </summary>
    private static StoredRow WithoutSingleUse(StoredRow account)
    {
        if (account.GetValueOrDefault("recovery_hashes") is not null)
            account = account.SetItem("recovery_hashes", "");
        return account.GetValueOrDefault("one_time") is true ? ClearColumns(account, "password_hash") : account;
    }

    /// <summary>
    /// A lost passkey is kept, so that nobody can add another with the password alone. It is dropped if the restored
    /// database has no "lost" column, because it would count as a working passkey there.
    /// </summary>
    private IEnumerable<StoredRow> Passkeys(CarriedAccount[] accounts) =>
        RestampValidRows(accounts, facts => facts.Passkeys, ownerColumn: "user_name")
            .Select(passkey => isComplete ? passkey : passkey.SetItem(LostColumn, true))
            .Where(passkey =>
                restored.Passkeys.HasColumn(LostColumn) || passkey.GetValueOrDefault(LostColumn) is not true
            );

    /// <summary>
    /// These rows work only while they have their account's stamp. Returns those that still have it, with the new
    /// stamp.
    /// </summary>
    private static IEnumerable<StoredRow> RestampValidRows(
        CarriedAccount[] accounts,
        Func<LastingFacts, StoredTable> table,
        string ownerColumn
    )
    {
        return from source in accounts.GroupBy(account => account.Source)
            from row in table(source.Key).Rows.Join(source, OwnerOf, account => OwnerOf(account.Latest), Restamped)
            select row;

        (object?, object?) OwnerOf(StoredRow row) => (row[ownerColumn], row.GetValueOrDefault(StampColumn));

        static StoredRow Restamped(StoredRow row, CarriedAccount account) =>
            row.SetItem(StampColumn, account.Carried[StampColumn]);
    }

    private IEnumerable<StoredRow> ServiceAccounts()
    {
        var newest = Newest(facts => facts.ServiceAccounts, row => $"{row["id"]}");
        return restored.ServiceAccounts.Rows.Select(account =>
            account.SetItem("token_hash", isComplete ? newest[$"{account["id"]}"].Row["token_hash"] : null)
        );
    }

    private IEnumerable<Call> BuildEndPostCalls()
    {
        var newest = Newest(facts => facts.Posts, KeyOf);
        foreach (var post in restored.Posts.Rows)
        {
            var end = (DateOnly?)post["valid_to"] ?? DateOnly.MaxValue;
            if (newest[KeyOf(post)].Row["valid_to"] is DateOnly earlierEnd && earlierEnd < end)
                yield return EndPost.With(post["id"], earlierEnd);
        }

        static (object?, object?, object?, object?) KeyOf(StoredRow post) =>
            (post["id"], post["person"], post["organisation"], post["role"]);
    }

    /// <summary>For each key, the row of the latest database that has it.</summary>
    private Dictionary<TKey, (LastingFacts Source, StoredRow Row)> Newest<TKey>(
        Func<LastingFacts, StoredTable> table,
        Func<StoredRow, TKey> keyOf
    )
        where TKey : notnull
    {
        var newest = new Dictionary<TKey, (LastingFacts, StoredRow)>();
        foreach (var source in later.Prepend(restored))
        foreach (var row in table(source).Rows)
            newest[keyOf(row)] = (source, row);
        return newest;
    }

    private static StoredRow ClearColumns(StoredRow row, params string[] columns) =>
        row.SetItems(columns.Select(column => KeyValuePair.Create<string, object?>(column, null)));
}
