using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Api.Storage.Operation.Encryption;
using Procedures.Api.Storage.Operation.Health;
using Procedures.Api.Storage.Papers;

namespace Procedures.Api.Storage.Operation.Backup;

/// <summary>
/// The data of one database that a restore must not undo: who may sign in, and which numbers are used.
/// </summary>
internal sealed class LastingFacts
{
    public required StoredTable Accounts { get; init; }
    public required StoredTable Passkeys { get; init; }
    public required StoredTable CalendarFeeds { get; init; }
    public required StoredTable ServiceAccounts { get; init; }
    public required StoredTable Posts { get; init; }
    public required StoredTable Sessions { get; init; }
    public required StoredTable Papers { get; init; }
    public required StoredTable PaperBooks { get; init; }
    public required StoredTable CaseNumbers { get; init; }
    public required Dictionary<string, string> Settings { get; init; }

    /// <summary>The time of the audit log's first entry, which identifies the installation.</summary>
    public required long? BegunAt { get; init; }

    /// <summary>
    /// The settings in which an earlier restore closed sign-in or asked for the paper books to be confirmed, with the
    /// answers so far.
    /// </summary>
    public IEnumerable<KeyValuePair<string, string>> Questions =>
        Settings.Where(setting => setting.Key == ClosedSignIn.Setting || UnconfirmedBooks.IsBookSetting(setting.Key));

    /// <summary>The last time at which a host is known to have run.</summary>
    public DateTimeOffset LastRun =>
        long.TryParse(Settings.GetValueOrDefault(HealthStore.Watch), CultureInfo.InvariantCulture, out var milliseconds)
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : DateTimeOffset.MinValue;

    /// <param name="schema">the PostgreSQL schema; null for the current one</param>
    public static async Task<LastingFacts> ReadAsync(IStore store, string? schema = null)
    {
        var settings = await TableAsync("settings");
        var firstAct = await TableAsync("administration_acts", "number = 1", "at");
        return new()
        {
            Accounts = await TableAsync("accounts"),
            Passkeys = await TableAsync("passkeys"),
            CalendarFeeds = await TableAsync("calendar_feeds"),
            ServiceAccounts = await TableAsync("service_accounts"),
            Posts = await TableAsync("positions", "true", "id", "person", "organisation", "role", "valid_to"),
            Sessions = await TableAsync("sessions", "false"),
            Papers = await TableAsync("papers", "true", "issuer", "series", "book", "number", "serial"),
            PaperBooks = await TableAsync("paper_books"),
            // the counters without a year number the rows of the logs, which may have no gaps
            CaseNumbers = await TableAsync("case_numbers", "year > 0"),
            Settings = settings.Rows.ToDictionary(row => (string)row["name"]!, row => (string)row["value"]!),
            BegunAt = (long?)firstAct.Rows.FirstOrDefault()?["at"],
        };

        Task<StoredTable> TableAsync(string name, string filter = "true", params string[] onlyColumns) =>
            StoredTable.ReadAsync(store, schema, name, filter, onlyColumns);
    }

    public bool IsSameInstallationAs(LastingFacts backup) =>
        backup.BegunAt is null ? Accounts.Rows.Count > 0 || backup.Accounts.Rows is [] : BegunAt == backup.BegunAt;

    /// <summary>Null if none of the keys opens this database.</summary>
    public DataCipher? CipherWith(IEnumerable<string?> databaseKeys)
    {
        if (Settings.GetValueOrDefault(DatabaseEncryption.KeysSetting) is not { } wrapped)
            return new();
        var keys = databaseKeys.Select(key => DataKeys.Unwrap(wrapped, key)).FirstOrDefault(found => found is not null);
        return keys is null ? null : new() { Keys = keys };
    }
}
