using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

/// <summary>
/// The secrets that let somebody act as a user without the password: the token key, the cookie keys, and each account's stamp.
/// </summary>
public static class SignInKeys
{
    /// <summary>The row of the settings that holds the key of access tokens.</summary>
    public const string TokenKeySetting = "access-token-key";

    private static readonly Statement DropTokenKey = new($"delete from settings where name = '{TokenKeySetting}'");
    private static readonly Statement DropCookieKeys = new("delete from data_protection_keys");
    private static readonly Statement DropSessions = new("delete from sessions");
    private static readonly Statement RevokeServiceTokens = new("update service_accounts set token_hash = null");
    private static readonly Statement PutStamp = new("update accounts set stamp = $2:text where user_name = $1:text");

    /// <summary>Deletes the keys of tokens and cookies.</summary>
    internal static Call[] DeleteKeyCalls => [DropTokenKey.With(), DropCookieKeys.With()];

    /// <summary>Ends every session and token, in one transaction. The next host that starts makes new keys.</summary>
    public static async Task ReplaceAsync(IDatabase database, CancellationToken cancel = default)
    {
        List<Call> calls = [.. DeleteKeyCalls, DropSessions.With(), RevokeServiceTokens.With()];
        await database.ReadAsync(
            cancel,
            AccountStore.BuildReadAllQuery(account =>
                calls.Add(PutStamp.With(account.UserName, Credentials.NewStamp()))
            )
        );
        await database.WriteAsync(calls, cancel);
    }
}
