using Procedures.Api.Storage.Database;

namespace Procedures.Api.Storage.Operation.Systems;

/// <param name="Organisation">the account has access to the cases of this unit and of the units below it</param>
public sealed record ServiceAccount(
    string Id,
    string Name,
    OrganisationId Organisation,
    IReadOnlyList<string> Rights,
    DateOnly LastDay,
    bool IsRevoked
);

[Singleton]
public sealed class ServiceAccountStore(IDatabase database)
{
    private const string Select = "select id, name, organisation, rights, last_day, token_hash from service_accounts";

    private static readonly Statement ReadAll = new($"{Select} order by last_day desc, name, id");
    private static readonly Statement ReadById = new($"{Select} where id = $1:text");
    private static readonly Statement ReadByToken = new($"{Select} where token_hash = $1:text");
    private static readonly Statement Revoke = new("update service_accounts set token_hash = null where id = $1:text");
    private static readonly Statement Insert = new(
        "insert into service_accounts (id, name, organisation, rights, last_day, token_hash) values ($1:text, $2:text, $3:int, $4:text, $5:day, $6:text)"
    );

    public async Task<IReadOnlyList<ServiceAccount>> AllAsync() => await database.ListAsync(ReadAll.With(), Read);

    public async Task<ServiceAccount?> FindByTokenAsync(string tokenHash) =>
        (await database.ListAsync(ReadByToken.With(tokenHash), Read)).FirstOrDefault();

    public static async Task<ServiceAccount?> FindAsync(ITransaction transaction, string id) =>
        (await transaction.ListAsync(ReadById.With(id), Read)).FirstOrDefault();

    public static Call BuildAddCall(ServiceAccount account, string tokenHash) =>
        Insert.With(
            account.Id,
            account.Name,
            account.Organisation,
            string.Join(',', account.Rights),
            account.LastDay,
            tokenHash
        );

    public static Call BuildRevokeCall(string id) => Revoke.With(id);

    private static ServiceAccount Read(Row row) =>
        new(
            row.Text(0),
            row.Text(1),
            row.Organisation(2),
            row.Text(3).Split(','),
            row.Day(4),
            IsRevoked: row.TextOrNull(5) is null
        );
}
