using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Access;

/// <summary>Somebody who can sign in. Names are compared without regard to capitals.</summary>
public sealed record Account(
    string UserName,
    string? PasswordHash,
    PersonId Person,
    bool Enabled,
    string Name,
    string? Issuer = null,
    string? Sub = null,
    string? Email = null,
    int Place = 0
)
{
    private static readonly TimeSpan FirstFactorWindow = TimeSpan.FromDays(1);

    /// <summary>Every session carries this stamp. Changing it ends all the account's sessions.</summary>
    public string Stamp { get; init; } = "";

    /// <summary>Whether somebody else gave out the password. It is then valid only for choosing one's own.</summary>
    public bool OneTime { get; init; }

    /// <summary>When the one-time password expires, in real time; null if it never does.</summary>
    public Instant? OneTimeUntil { get; init; }

    public SecondFactor? SecondFactor { get; init; }

    /// <summary>
    /// Until this real time, the owner can add a first factor with only the password, and needs no confirmation. It is
    /// stored in the column of
    /// <see cref="OneTimeUntil"/>, because an account never has both.
    /// </summary>
    public Instant? FirstFactorUntil { get; init; }

    /// <summary>The email address or phone number that gets the code for a forgotten password. The owner has confirmed it.</summary>
    public string? RecoveryAddress { get; init; }

    /// <summary>While this is set, the account has no access to restricted content.</summary>
    public Unconfirmed? Unconfirmed { get; init; }

    /// <summary>The owner has no password and no office account, as after signing in with the QR code on a slip.</summary>
    public bool HasNoPassword => this is { PasswordHash: null, OneTime: false, Sub: null };

    /// <summary>
    /// Sets a password that somebody else gives out. This ends every session, and removes every other way in: the second factors, the
    /// recovery address and the link to the identity provider.
    /// </summary>
    public Account WithOneTime(string? hash, Instant until) =>
        this with
        {
            PasswordHash = hash,
            OneTime = true,
            OneTimeUntil = until,
            Issuer = null,
            Sub = null,
            SecondFactor = null,
            RecoveryAddress = null,
            Unconfirmed = Unconfirmed is null ? null : Unconfirmed with { FactorAddedAt = null },
            Stamp = Credentials.NewStamp(),
        };

    /// <summary>
    /// Opens the time window for adding a first factor. The owner has just proved their identity with more than a
    /// password: they used a one-time password, or spoke to the person who confirms the account.
    /// </summary>
    public Account VouchedFor(Instant now) => this with { FirstFactorUntil = now + FirstFactorWindow };

    public bool WasVouchedForWithin(TimeSpan time, Instant now) => now + FirstFactorWindow < FirstFactorUntil + time;

    /// <summary>
    /// After a recovery, an account without a second factor becomes unconfirmed. Whoever runs the mail server or the
    /// gateway could read the recovery code, but would not have the second factor.
    /// </summary>
    public Account Recovered() =>
        this with
        {
            Unconfirmed = Unconfirmed ?? (SecondFactor is null ? new(SeenBy: null) : null),
        };

    /// <summary>
    /// Records that the first factor was added with only the password. Outside the time window for this, a thief may
    /// have added it, so the account must be confirmed.
    /// </summary>
    public Account WithFirstFactor(Instant now) =>
        now < FirstFactorUntil
            ? this with
            {
                FirstFactorUntil = null,
            }
            : this with
            {
                Unconfirmed = (Unconfirmed ?? new(SeenBy: null)) with { FactorAddedAt = now },
            };
}

/// <summary>What lists show of an account.</summary>
/// <param name="NeedsPassword">the owner has only a one-time password, or has none and is signed in nowhere</param>
public sealed record AccountState(string UserName, bool IsEnabled, bool NeedsPassword, bool IsUnconfirmed);

public sealed record AccountAddress(PersonId Person, string Name, OrganisationId Cell, string Email)
{
    /// <summary>The address that an act replaces.</summary>
    public string? Former { get; init; }
}

[Singleton]
public sealed class AccountStore(IDatabase database)
{
    private const string Columns =
        "a.user_name, a.password_hash, a.person, a.enabled, coalesce(p.name, a.user_name), a.issuer, a.sub, p.email, a.place, a.stamp, a.one_time, a.one_time_until, a.totp_secret, a.totp_step, a.recovery_hashes, a.recovery_address, a.unconfirmed from accounts a left join persons p on p.id = a.person";

    // The owner has no password and is signed in nowhere, and so needs a new slip.
    private const string IsShutOut = """
        password_hash is null and not one_time and sub is null
        and (user_name, stamp) not in (select user_name, stamp from sessions where ends_at > $1:long)
        and (user_name, stamp) not in (select user_name, stamp from passkeys where not lost)
        """;

    private static readonly Statement ByName = new($"select {Columns} where a.user_name = $1:text");
    private static readonly Statement BySubject = new($"select {Columns} where a.issuer = $1:text and a.sub = $2:text");
    private static readonly Statement ByPerson = new(
        $"select {Columns} where a.person = $1:int order by a.enabled desc, a.user_name"
    );
    private static readonly ManyStatement ByPersons = new(
        $"select {Columns} where a.person in ($keys:int) order by a.enabled desc, a.user_name"
    );
    private static readonly Statement All = new($"select {Columns} order by a.enabled desc, a.user_name");
    private static readonly Statement ReadWhoHasEmail = new(
        "select a.person, p.email is not null from accounts a left join persons p on p.id = a.person where a.enabled"
    );
    private static readonly Statement AllUnconfirmed = new(
        $"select {Columns} where a.enabled and a.unconfirmed is not null order by p.sorted"
    );
    private static readonly Statement ReadShutOut = new($"select person from accounts where enabled and {IsShutOut}");
    private static readonly ManyStatement ReadStates = new(
        $"""
        select person, user_name, enabled, one_time or {IsShutOut}, unconfirmed is not null
        from accounts where person in ($keys:int) order by person, user_name
        """
    );
    private static readonly Statement DemoAccounts = new(
        $"select {Columns} where a.place > 0 order by a.place limit $1:int"
    );
    private static readonly Statement Put = new(
        """
        insert into accounts (user_name, password_hash, person, enabled, issuer, sub, place, stamp, one_time, one_time_until, totp_secret, totp_step, recovery_hashes,
            recovery_address, unconfirmed)
        values ($1:text, $2:text, $3:int, $4:flag, $5:text, $6:text, $7:int, $8:text, $9:flag, $10:long, $11:text, $12:long, $13:text, $14:text, $15:text)
        on conflict (person, user_name) do update set password_hash = $2, enabled = $4, issuer = $5, sub = $6, place = $7, stamp = $8, one_time = $9, one_time_until = $10,
        totp_secret = $11, totp_step = $12, recovery_hashes = $13, recovery_address = $14, unconfirmed = $15
        """
    );
    private static readonly Statement PutHash = new(
        "update accounts set password_hash = $3:text where user_name = $1:text and password_hash = $2:text"
    );
    private static readonly Statement PutOneTimeHash = new(
        "update accounts set password_hash = $3:text where person = $1:int and stamp = $2:text and one_time and enabled"
    );
    private static readonly Statement ReadAddresses = new(
        "select p.id, p.name, p.cell, p.email from accounts a join persons p on p.id = a.person where p.email is not null order by p.id"
    );
    private static readonly Statement PutEmail = new("update persons set email = $2:text where id = $1:int");

    public async Task<Account?> FindAsync(string userName, CancellationToken cancel = default) =>
        await FirstAsync(ByName.With(NormalizeUserName(userName)), cancel);

    /// <summary>
    /// Finds an account by identity provider and the provider's id for the person. It never uses an address, which may change owners.
    /// </summary>
    public async Task<Account?> FindAsync(string issuer, string sub, CancellationToken cancel = default) =>
        await FirstAsync(BySubject.With(issuer, sub), cancel);

    /// <summary>The email address of everybody who has an account.</summary>
    public static async Task<List<AccountAddress>> AddressesAsync(ITransaction transaction) =>
        await transaction.ListAsync(ReadAddresses.With(), row => new AccountAddress(
            row.Person(0),
            row.Text(1),
            row.Organisation(2),
            row.Text(3)
        ));

    public async Task<Account?> FindByPersonAsync(PersonId person, CancellationToken cancel = default) =>
        await FirstAsync(ByPerson.With(person), cancel);

    /// <summary>Returns one account of each of these persons, an enabled one if there is any. A person without one is left out.</summary>
    public async Task<IReadOnlyDictionary<PersonId, Account>> ListByPeopleAsync(IReadOnlyCollection<PersonId> persons)
    {
        var found = new Dictionary<PersonId, Account>();
        await database.ReadAllAsync(ByPersons.BuildQueries(persons, row => found.TryAdd(row.Person(2), Read(row))));
        return found;
    }

    /// <summary>As <see cref="ListByPeopleAsync(IReadOnlyCollection{PersonId})"/>, but quick enough for all officials of a province.</summary>
    /// <param name="now">in real time</param>
    public async Task<Dictionary<PersonId, AccountState>> StatesAsync(IEnumerable<PersonId> persons, Instant now)
    {
        var found = new Dictionary<PersonId, AccountState>();
        await database.ReadAllAsync(ReadStates.BuildQueries(persons, Add, now));
        return found;

        void Add(Row row)
        {
            var person = row.Person(0);
            var state = new AccountState(row.Text(1), row.Flag(2), row.Flag(3), row.Flag(4));
            if (!found.TryAdd(person, state) && state.IsEnabled && !found[person].IsEnabled)
                found[person] = state;
        }
    }

    /// <summary>Returns everybody with an enabled account, and whether they have an email address.</summary>
    public async Task<Dictionary<PersonId, bool>> WhoHasEmailAsync()
    {
        var accounts = await database.ListAsync(ReadWhoHasEmail.With(), row => (row.Person(0), row.Flag(1)));
        return accounts.Distinct().ToDictionary();
    }

    /// <summary>Returns all accounts, the enabled ones first.</summary>
    public async Task<IReadOnlyList<Account>> AllAsync(CancellationToken cancel = default) =>
        await database.ListAsync(All.With(), Read, cancel);

    public Task<List<Account>> UnconfirmedAsync() => database.ListAsync(AllUnconfirmed.With(), Read);

    /// <summary>The accounts of the demo, in their display order.</summary>
    public async Task<ImmutableArray<Account>> DemoAsync(int limit = 200, CancellationToken cancel = default) =>
        [.. await database.ListAsync(DemoAccounts.With(limit), Read, cancel)];

    /// <summary>Returns the sign-in names of these persons. A person without one is left out.</summary>
    public async Task<IReadOnlyDictionary<PersonId, string>> UserNamesAsync(
        IReadOnlyCollection<PersonId> persons,
        CancellationToken cancel = default
    )
    {
        var names = new Dictionary<PersonId, string>();
        await database.ReadAllAsync(
            ByPersons.BuildQueries(persons, row => names.TryAdd(row.Person(2), row.Text(0))),
            cancel
        );
        return names;
    }

    public Task SaveAsync(Account account, CancellationToken cancel = default)
    {
        List<Call> calls = [BuildSaveCall(account)];
        if (account.Email is { } email)
            calls.Add(PutEmail.With(account.Person, email));
        return database.WriteAsync(calls, cancel);
    }

    /// <summary>Stores a new hash of the same password, unless the password has changed in the meantime.</summary>
    public Task RenewHashAsync(Account account, string hash) =>
        database.WriteAsync([PutHash.With(account.UserName, account.PasswordHash, hash)], default);

    /// <summary>Stores the hash of a one-time password. Returns false if the account has changed since it had this stamp.</summary>
    public async Task<bool> TrySetOneTimeHashAsync(PersonId person, string stamp, string hash) =>
        await database.TryWriteAsync(PutOneTimeHash.With(person, stamp, hash));

    public static Call BuildSaveCall(Account account) =>
        Put.With(
            NormalizeUserName(account.UserName),
            account.PasswordHash,
            account.Person,
            account.Enabled,
            account.Issuer,
            account.Sub,
            account.Place,
            account.Stamp,
            account.OneTime,
            account.OneTime ? account.OneTimeUntil : account.FirstFactorUntil,
            account.SecondFactor?.Secret,
            account.SecondFactor?.LastStep,
            account.SecondFactor is { } factor ? string.Join(' ', factor.RecoveryHashes) : null,
            account.RecoveryAddress,
            account.Unconfirmed?.ToJson()
        );

    /// <summary>Builds a query that reads a person's accounts inside a transaction.</summary>
    internal static Query BuildReadQuery(PersonId person, Action<Account> onAccount) =>
        new(ByPerson.With(person), row => onAccount(Read(row)));

    public static Query BuildReadQuery(string userName, Action<Account> onAccount) =>
        new(ByName.With(NormalizeUserName(userName)), row => onAccount(Read(row)));

    internal static Query BuildReadQuery(string issuer, string sub, Action<Account> onAccount) =>
        new(BySubject.With(issuer, sub), row => onAccount(Read(row)));

    internal static Query BuildShutOutQuery(Instant now, Action<PersonId> onPerson) =>
        new(ReadShutOut.With(now), row => onPerson(row.Person(0)));

    internal static Query BuildReadAllQuery(Action<Account> onAccount) => new(All.With(), row => onAccount(Read(row)));

    /// <summary>Normalises a user name for storing and comparing, however the keyboard encodes its letters.</summary>
    public static string NormalizeUserName(string userName) =>
        Credentials
            .Normalized(string.Concat(userName.Where(letter => !char.IsControl(letter) && !char.IsSurrogate(letter))))
            .Trim()
            .ToLowerInvariant();

    private async Task<Account?> FirstAsync(Call call, CancellationToken cancel) =>
        (await database.ListAsync(call, Read, cancel)).FirstOrDefault();

    private static Account Read(Row row) =>
        new(
            row.Text(0),
            row.TextOrNull(1),
            row.Person(2),
            row.Flag(3),
            row.Text(4),
            row.TextOrNull(5),
            row.TextOrNull(6),
            row.TextOrNull(7),
            row.Int(8)
        )
        {
            Stamp = row.Text(9),
            OneTime = row.Flag(10),
            OneTimeUntil = row.Flag(10) ? row.InstantOrNull(11) : null,
            FirstFactorUntil = row.Flag(10) ? null : row.InstantOrNull(11),
            SecondFactor = row.TextOrNull(12) is { } secret
                ? new(secret, row.Long(13), [.. row.Text(14).Split(' ', StringSplitOptions.RemoveEmptyEntries)])
                : null,
            RecoveryAddress = row.TextOrNull(15),
            Unconfirmed = Unconfirmed.FromJson(row.TextOrNull(16)),
        };
}
