using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Systems;

public sealed record ServiceAccountRequest(
    string? Name,
    int? Organisation,
    IReadOnlyList<string> Rights,
    DateOnly? LastDay
);

public sealed record ServiceAccountView(ServiceAccount Account, string Unit, bool IsActive);

/// <summary>Administrators give other systems access and take it away. Only the hash of a token is stored.</summary>
[Singleton]
public sealed class ServiceAccounts(
    ServiceAccountStore store,
    IDatabase database,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly AuditAct Created = new("service-account-created", (row, words) =>
        new(
            $"Cấp tài khoản dịch vụ “{row.OtherName}” trong {words.Organisation}, đến {words.To}: {row.Detail}.",
            $"Created the service account “{row.OtherName}” for {words.Organisation}, valid until {words.To}: "
                + $"{row.Detail}."
        )
    );

    private static readonly AuditAct Revoked = new("service-account-revoked", (row, _) =>
        new($"Thu hồi tài khoản dịch vụ “{row.OtherName}”.", $"Revoked the service account “{row.OtherName}”.")
    );

    public const int MaxNameLength = 100,
        MaxMonths = 12;
    private const int TokenDigits = 64;

    public async Task<IReadOnlyList<ServiceAccountView>> ListAsync(Viewer viewer)
    {
        var accounts = viewer.Administrator ? await store.AllAsync() : [];
        var tree = referenceData.Current.Directory;
        return
        [
            .. accounts
                .OrderByDescending(IsActive)
                .Select(account => new ServiceAccountView(
                    account,
                    tree.NameOf(account.Organisation),
                    IsActive(account)
                )),
        ];
    }

    /// <summary>Null for a token that is unknown, revoked or expired.</summary>
    public async Task<ServiceAccount?> AuthenticateAsync(string token)
    {
        if (await store.FindByTokenAsync(HashOf(token)) is not { } account || !IsActive(account))
            return null;
        // another host may have changed the tree
        await referenceData.RefreshAsync();
        return account;
    }

    public async Task<Result<string>> CreateAsync(Viewer viewer, ServiceAccountRequest request)
    {
        if (!viewer.Administrator)
            return Refusal.NotAllowed;
        if (Validate(request, await store.AllAsync()) is { } invalid)
            return invalid;

        var token = $"svc_{RandomNumberGenerator.GetHexString(TokenDigits, lowercase: true)}";
        var account = new ServiceAccount(
            $"{Guid.CreateVersion7():N}",
            request.Name!,
            new OrganisationId(request.Organisation!.Value),
            [.. request.Rights.Distinct()],
            request.LastDay!.Value,
            IsRevoked: false
        );
        return await database.RunAsync(WriteAsync, alone: true);

        async Task<string> WriteAsync(ITransaction transaction)
        {
            await LogAsync(transaction, viewer, Created, account);
            await transaction.CommitAsync([ServiceAccountStore.BuildAddCall(account, HashOf(token))]);
            return token;
        }
    }

    public async Task<Refusal?> RevokeAsync(Viewer viewer, string id)
    {
        return viewer.Administrator ? await database.RunAsync(WriteAsync, alone: true) : Refusal.NotAllowed;

        async Task<Refusal?> WriteAsync(ITransaction transaction)
        {
            if (await ServiceAccountStore.FindAsync(transaction, id) is not { } account)
                return Refusals.NotFound;
            if (account.IsRevoked)
                return null;
            await LogAsync(transaction, viewer, Revoked, account);
            await transaction.CommitAsync([ServiceAccountStore.BuildRevokeCall(id)]);
            return null;
        }
    }

    private bool IsActive(ServiceAccount account) => !account.IsRevoked && clock.Today <= account.LastDay;

    private Refusal? Validate(ServiceAccountRequest request, IEnumerable<ServiceAccount> others)
    {
        if (
            request.Organisation is not { } unit
            || referenceData.Current.Directory.Find(new OrganisationId(unit)) is null
        )
            return Refusal.Invalid(
                "organisation",
                "Đề nghị tìm và chọn tổ chức.",
                "Search for and select an organisation."
            );
        if (request.Name is not { Length: > 0 and <= MaxNameLength } name || name.Any(char.IsControl))
            return Refusal.Invalid(
                "name",
                $"Đề nghị ghi tên, không quá {MaxNameLength} ký tự.",
                $"Enter a name of up to {MaxNameLength} characters."
            );
        if (others.Any(other => other.Name == name && IsActive(other)))
            return Refusal.Invalid(
                "name",
                "Đã có tài khoản đang dùng tên này.",
                "An active account already has this name."
            );
        if (request.Rights.Count == 0 || request.Rights.Except(ServicePermission.All.Select(right => right.Id)).Any())
            return Refusal.Invalid("rights", "Đề nghị chọn ít nhất một quyền.", "Choose at least one permission.");
        var latest = clock.Today.AddMonths(MaxMonths);
        if (request.LastDay is not { } day || day < clock.Today || day > latest)
            return Refusal.Invalid(
                "lastDay",
                $"Đề nghị ghi một ngày từ hôm nay đến {latest.Print()}.",
                $"Enter a date between today and {latest.Print()}."
            );
        return null;
    }

    private Task LogAsync(ITransaction transaction, Viewer viewer, AuditAct act, ServiceAccount account)
    {
        var entry = new AuditLogEntry(
            Organisation: account.Organisation,
            Last: account.LastDay,
            Other: account.Name,
            Detail: ServicePermission.Names(account.Rights, Language.Vietnamese)
        );
        return AuditLog.WriteAsync(transaction, clock.Now, viewer.Person, viewer.Name, act, entry);
    }

    private static string HashOf(string token) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}
