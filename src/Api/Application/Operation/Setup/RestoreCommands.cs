using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Backup;
using Procedures.Api.Storage.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>What the operator does in a restored database. It is recorded in the audit log.</summary>
[Singleton]
public sealed class RestoreCommands(
    IDatabase database,
    Restoration restoration,
    AccountStore accounts,
    ClosedSignIn signIn,
    ReferenceDataCache referenceData,
    CaseClock clock
)
{
    private static readonly AuditAct Restored = new("backup-restored", (row, _) =>
        new($"Khôi phục dữ liệu từ bản sao lưu {row.OtherName}.", $"Restored the backup {row.OtherName}.")
    );
    private static readonly AuditAct LockedAgain = new("locked-after-restore", (row, _) =>
        new(
            $"Khóa tài khoản {row.UserName} và hủy mật khẩu sau khi khôi phục dữ liệu.",
            $"Disabled the account {row.UserName} and removed its password after a restore."
        )
    );
    private static readonly AuditAct SignInOpened = new("sign-in-opened", (_, _) =>
        new("Mở lại đăng nhập sau khi khôi phục dữ liệu.", "Opened sign-in after a restore.")
    );

    private static readonly Refusal AlreadyOpen = Refusal.Invalid(
        "lock",
        "Đăng nhập đang mở. Người quản trị khóa tài khoản ở mục Người dùng.",
        "Sign-in is already open. An administrator can disable accounts on the Users page."
    );

    public async Task FinishAsync(string file, RestoreOutcome outcome)
    {
        var prefixes = referenceData.Current.Definitions.PublishedOrSwitchedOff.Select(procedure => procedure.Prefix);
        var skipNumberCalls = outcome.IsComplete ? [] : await restoration.BuildSkipCaseNumberCallsAsync(prefixes);
        await CommitAsync(skipNumberCalls, [(Restored, new(Other: Path.GetFileName(file)))]);
    }

    /// <param name="userNamesToLock">the accounts that were disabled, or whose password or second factor was replaced, since the backup</param>
    public async Task<Refusal?> OpenSignInAsync(IEnumerable<string> userNamesToLock)
    {
        if (!await signIn.IsClosedAsync())
            return AlreadyOpen;
        List<Call> calls = [ClosedSignIn.BuildOpenCall(), ReferenceDataCache.BuildInvalidateCall()];
        List<(IAuditAct, AuditLogEntry)> entries = [];
        foreach (var userName in userNamesToLock)
        {
            if (await accounts.FindAsync(userName) is not { } account)
                return Refusal.Invalid(
                    "lock",
                    $"Không có tài khoản {userName}; đăng nhập vẫn đóng.",
                    $"There is no account {userName}. Sign-in is still closed."
                );
            var withoutCredentials = account.WithOneTime(hash: null, clock.Now);
            calls.Add(AccountStore.BuildSaveCall(withoutCredentials with { Enabled = false }));
            entries.Add((LockedAgain, new(account.Person, account.Name, account.UserName)));
        }
        await CommitAsync(calls, [.. entries, (SignInOpened, new())]);
        return null;
    }

    private Task<bool> CommitAsync(IEnumerable<Call> calls, IReadOnlyList<(IAuditAct, AuditLogEntry)> entries) =>
        database.RunAsync(
            async transaction =>
            {
                var logged = await AuditLog.BuildAddCallsAsync(transaction, clock.Now, by: null, "", entries);
                await transaction.CommitAsync([.. calls, .. logged]);
                return true;
            },
            alone: true
        );
}
