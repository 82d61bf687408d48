using Microsoft.AspNetCore.DataProtection;
using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;

namespace Procedures.Api.Storage.Access.Users;

/// <param name="Words">parts of a name, a user name or an organisation's name</param>
/// <param name="Enabled">null: all</param>
/// <param name="Within">only people of these units; null: all</param>
public sealed record UserFilter(
    string? Words = null,
    bool? Enabled = null,
    IReadOnlyCollection<string>? Within = null,
    string? Cursor = null,
    int Size = 50
);

/// <summary>A person of the register with their account, if any.</summary>
public sealed record UserRow(
    PersonId Person,
    string Name,
    string State,
    OrganisationId Cell,
    string? UserName,
    bool Enabled,
    bool OneTime,
    string? Issuer,
    string? Sub,
    bool IsUnconfirmed
);

public sealed record UserListing(ImmutableArray<UserRow> Items, string? Next);

/// <summary>An entry of the audit log as it was written.</summary>
public sealed record AuditLogRow(
    int Number,
    Instant At,
    PersonId? By,
    string ByName,
    string Act,
    PersonId Person,
    string PersonName,
    string? UserName,
    string? Role,
    OrganisationId? Organisation,
    DateOnly? FirstDay,
    DateOnly? LastDay,
    string? OtherName,
    string? Reason,
    string? Detail = null
);

/// <summary>Selects the entries about some committees, their people and the lists that their officials exported.</summary>
/// <param name="ActsForAll">acts that concern every committee</param>
public sealed record AuditLogPart(OrganisationId[] Committees, string[] ActsForAll);

/// <summary>Reads accounts, people without an account, and the audit log. The caller checks who may read them.</summary>
[Singleton]
public sealed class UserStore(
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock,
    IDataProtectionProvider? protection = null
)
{
    private const string PaperActPattern = "paper-%";

    private readonly SealedCursor cursors = new(protection);

    /// <summary>Accounts by user name.</summary>
    public async Task<UserListing> AccountsAsync(UserFilter filter, CancellationToken cancel = default)
    {
        await using var db = database.Open();
        var rows = db.Accounts.Join(
            db.Persons,
            account => account.Person,
            person => person.Id,
            (account, person) => new PersonWithAccount { Account = account, Person = person }
        );
        if (filter.Enabled is { } enabled)
            rows = rows.Where(row => row.Account.Enabled == enabled);
        if (filter.Within is { } units)
            rows = rows.Where(AccessFilter.WithinAny<PersonWithAccount>(units, row => row.Person.UnitPath));
        if (TextFolding.Fold(filter.Words).Length > 0)
        {
            var (organisations, people) = await MatchOrganisationsAsync(filter.Words!, cancel);
            var named = rows.Matching(filter.Words, row => row.Person.Search + " " + row.Account.UserName)
                .Select(row => row.Account.UserName);
            rows = rows.Where(row =>
                named.Contains(row.Account.UserName)
                || EF.Parameter(organisations).Contains(row.Person.Cell)
                || EF.Parameter(people).Contains(row.Person.Id)
            );
        }
#pragma warning disable CA1309 // becomes SQL, where the column's collation compares byte by byte
        if (cursors.Read(filter.Cursor, 1) is [var after])
            rows = rows.Where(row => string.Compare(row.Account.UserName, after) > 0);
#pragma warning restore CA1309
        var size = Cursor.ClampSize(filter.Size);
        var page = await rows.OrderBy(row => row.Account.UserName).Take(size + 1).ToListAsync(cancel);
        return new(
            [.. page.Take(size).Select(row => ToRow(row.Person, row.Account))],
            page.Count > size ? cursors.Write(page[size - 1].Account.UserName) : null
        );
    }

    /// <summary>Returns the first matching people of the register who have no account.</summary>
    public async Task<ImmutableArray<UserRow>> WithoutAccountAsync(
        string words,
        int limit,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var page = await db
            .Persons.Matching(words, row => row.Search)
            .Where(row => !db.Accounts.Any(account => account.Person == row.Id))
            .OrderBy(row => row.Sorted)
            .ThenBy(row => row.Id)
            .Take(limit)
            .ToListAsync(cancel);
        return [.. page.Select(row => ToRow(row, null))];
    }

    public async Task<UserRow?> FindAsync(PersonId person, CancellationToken cancel = default)
    {
        await using var db = database.Open();
        return await db.Persons.FirstOrDefaultAsync(row => row.Id == person, cancel) is { } found
            ? ToRow(
                found,
                await db
                    .Accounts.Where(row => row.Person == person)
                    .OrderByDescending(row => row.Enabled)
                    .ThenBy(row => row.UserName)
                    .FirstOrDefaultAsync(cancel)
            )
            : null;
    }

    /// <summary>The newest first.</summary>
    /// <param name="act">only acts of this name; without one, all but the <see cref="SignInActs"/></param>
    public async Task<(ImmutableArray<AuditLogRow> Items, string? Next)> AuditLogAsync(
        PersonId? person = null,
        string? cursor = null,
        int size = 50,
        string? act = null,
        AuditLogPart? part = null,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        var rows = part is null ? db.AdministrationActs : ActsConcerning(db, part);
        if (person is { } subject)
            rows = rows.Where(row => row.Person == subject);
        rows = act switch
        {
            null => rows.Where(row => !SignInActs.All.Contains(row.Act)),
            SignInActs.Filter => rows.Where(row => SignInActs.All.Contains(row.Act)),
            _ => rows.Where(row => row.Act == act),
        };
        if (
            Cursor.Read(cursor, 1) is [var text]
            && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var before)
        )
            rows = rows.Where(row => row.Number < before);
        var pageSize = Cursor.ClampSize(size);
        var page = await rows.OrderByDescending(row => row.Number).Take(pageSize + 1).ToListAsync(cancel);
        return (
            [.. page.Take(pageSize).Select(EntryOf)],
            page.Count > pageSize
                ? Cursor.Write(page[pageSize - 1].Number.ToString(CultureInfo.InvariantCulture))
                : null
        );
    }

    private IQueryable<AdministrationActRow> ActsConcerning(ProceduresDb db, AuditLogPart part)
    {
        var directory = referenceData.Current.Directory;
        if (part.Committees.Contains(directory.Root))
            return db.AdministrationActs;
        OrganisationId[] places =
        [
            .. part.Committees.SelectMany(committee => directory.WithinAt(committee, clock.Today)),
        ];
        PersonId[] holders =
        [
            .. places
                .SelectMany(directory.AllPostsAt)
                .Where(post => post.Covers(clock.Today))
                .Select(post => post.Person),
        ];
        var people = db
            .Persons.Where(person => places.Contains(person.Cell) || holders.Contains(person.Id))
            .Select(person => person.Id);
        return db.AdministrationActs.Where(row =>
            part.ActsForAll.Contains(row.Act)
            || places.Contains(row.Organisation!.Value)
            || people.Contains(row.Person)
            || (row.People != null && holders.Contains(row.ActedBy!.Value))
        );
    }

    /// <summary>The acts that name an organisation and no person, or else the acts with these numbers. Latest first.</summary>
    public async Task<ImmutableArray<AuditLogRow>> ActsAsync(
        OrganisationId? organisation,
        IReadOnlyCollection<int> numbers,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        // acts on papers are shown with each paper instead
        return await LatestAsync(
            organisation is { } at
                ? db.AdministrationActs.Where(row =>
                    row.Organisation == at
                    && row.Person == default(PersonId)
                    && !EF.Functions.Like(row.Act, PaperActPattern)
                )
                : db.AdministrationActs.Where(row => numbers.Contains(row.Number)),
            cancel
        );
    }

    /// <summary>Returns the audit log entries about one number in an issuer's paper register. Latest first.</summary>
    public async Task<ImmutableArray<AuditLogRow>> PaperActsAsync(
        OrganisationId issuer,
        string number,
        CancellationToken cancel = default
    )
    {
        await using var db = database.Open();
        return await LatestAsync(
            db.AdministrationActs.Where(row =>
                row.Organisation == issuer
                && row.Person == default(PersonId)
                && EF.Functions.Like(row.Act, PaperActPattern)
                && row.OtherName == number
            ),
            cancel
        );
    }

    private async Task<ImmutableArray<AuditLogRow>> LatestAsync(
        IQueryable<AdministrationActRow> rows,
        CancellationToken cancel
    ) => [.. (await rows.OrderByDescending(row => row.Number).ToListAsync(cancel)).Select(EntryOf)];

    private AuditLogRow EntryOf(AdministrationActRow row) =>
        new(
            row.Number,
            row.At,
            row.ActedBy,
            row.ActedByName,
            row.Act,
            row.Person,
            row.PersonName,
            row.UserName,
            row.Role,
            row.Organisation,
            row.FirstDay,
            row.LastDay,
            row.OtherName,
            database.Cipher.Decrypt(row.Reason),
            database.Cipher.Decrypt(row.Detail)
        );

    /// <summary>Returns the organisations whose names match, and the people who hold posts there.</summary>
    private async Task<(OrganisationId[], PersonId[])> MatchOrganisationsAsync(string words, CancellationToken cancel)
    {
        await using var db = database.Open();
        var organisations = await db
            .Organisations.Matching(words, row => row.Search)
            .Select(row => row.Id)
            .ToArrayAsync(cancel);
        var matching = organisations.ToHashSet();
        return (
            organisations,
            [
                .. referenceData
                    .Current.Directory.AllPosts.Where(post =>
                        matching.Contains(post.Organisation) && post.Covers(clock.Today)
                    )
                    .Select(post => post.Person)
                    .Distinct(),
            ]
        );
    }

    private static UserRow ToRow(PersonRow person, AccountRow? account) =>
        new(
            person.Id,
            person.Name,
            person.State,
            person.Cell,
            account?.UserName,
            account?.Enabled ?? false,
            account?.OneTime ?? false,
            account?.Issuer,
            account?.Sub,
            account?.Unconfirmed is not null
        );

    private sealed class PersonWithAccount
    {
        public required AccountRow Account { get; init; }
        public required PersonRow Person { get; init; }
    }
}
