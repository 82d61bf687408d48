using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>
/// Changes accounts, posts and absences. One commit stores the act, its audit log entry and a request to re-route open tasks. The re-routing
/// runs afterwards.
/// </summary>
[Singleton]
public sealed class UserCommands(
    UserTransactions users,
    AccountStore accounts,
    ReferenceDataCache referenceData,
    CaseClock clock,
    Rerouting rerouting,
    CaseRunner runner,
    TwoPersonRule twoPersonRule
)
{
    /// <summary>Returns the refusal or the warnings that the act would produce. Changes nothing.</summary>
    public Task<UserActResult> PreviewAsync(ActingUser by, UserAct act) =>
        twoPersonRule.GuardAsync(by, guard => RunAsync(guard, act, null, write: false));

    /// <summary>Performs the act. A repeated request with the same key has no further effect.</summary>
    public async Task<UserActResult> DoAsync(ActingUser by, UserAct act, Idempotency? idempotency = null)
    {
        var result = await twoPersonRule.GuardAsync(by, guard => RunAsync(guard, act, idempotency, write: true));
        if (result.Refusal is null && !result.Repeated)
        {
            await referenceData.RefreshAsync();
            await rerouting.RerouteSoonAsync();
        }
        return result;
    }

    /// <summary>
    /// Creates the first administrator: a person who is on no list, with the administrator's post at the province and a one-time password.
    /// Creates the province if the register is empty. Refuses if there is an administrator already.
    /// </summary>
    public async Task<UserActResult> CreateFirstAdministratorAsync(string userName, string name)
    {
        var wanted = AccountStore.NormalizeUserName(userName);
        if (!UserNames.IsValid(wanted))
            return UserActResult.Refused(CreateAccount.BadUserName);
        var password = NewPassword.OneTime();
        var result = await users.RunAsync(async changes =>
        {
            var directory = changes.Directory;
            foreach (
                var post in directory.AllPosts.Where(post =>
                    post.Role == Roles.Administrator && (post.To is null || post.To >= clock.Today)
                )
            )
                if (await changes.AccountAsync(post.Person) is { Enabled: true })
                    return UserActResult.Refused(
                        new(
                            "administrator-exists",
                            "Đã có người quản trị; người quản trị tạo tài khoản cho người khác ở mục Người dùng. Không đăng nhập được nữa thì chạy reset-administrator.",
                            "An administrator already exists and can create more accounts on the Users page. "
                                + "If they can no longer sign in, run reset-administrator."
                        )
                    );
            if (await changes.AccountAsync(wanted) is not null)
                return UserActResult.Refused(CreateAccount.UserNameTaken(wanted));
            await changes.EnsureProvinceAsync();
            var person = await changes.AddPersonAsync(name, directory.Root);
            var account = new Account(wanted, null, person, true, name).WithOneTime(
                password.Hash,
                OneTimePasswords.ExpiresAt(referenceData, clock)
            );
            changes.Put(account);
            changes.Set(SetupState.Setting, SetupState.Open);
            await changes.AssignPostAsync(person, name, Roles.Administrator, directory.Root, clock.Today);
            changes.Log(
                UserAudit.AdministratorCreated,
                new(person, name, wanted, Roles.Administrator, directory.Root, clock.Today)
            );
            await changes.CommitAsync(null, "");
            return new UserActResult(null, [], password.PlainText, account);
        });
        if (result.Refusal is null)
            await referenceData.RefreshAsync();
        return result;
    }

    /// <summary>
    /// Gives a new one-time password to an administrator who lost their password. It is called from the server's command line. The user name
    /// may be omitted if there is only one administrator.
    /// </summary>
    public async Task<UserActResult> ResetAdministratorAsync(string? userName)
    {
        var people = (await referenceData.RefreshAsync())
            .Directory.AllPosts.Where(post => post.Role == Roles.Administrator && post.Covers(clock.Today))
            .Select(post => post.Person)
            .ToHashSet();
        var administrators = (await accounts.AllAsync())
            .Where(account => account.Enabled && people.Contains(account.Person))
            .ToArray();
        if (
            administrators
                .Where(account => userName is null || account.UserName == AccountStore.NormalizeUserName(userName))
                .ToArray()
            is [var only]
        )
            return await DoAsync(new ActingUser(null, "", true), new GiveOneTimePassword(only.Person));
        var names = string.Join(", ", administrators.Select(account => account.UserName).Order(StringComparer.Ordinal));
        return UserActResult.Refused(
            names.Length == 0
                ? new(
                    "no-administrator",
                    "Chưa có người quản trị. Đề nghị chạy create-administrator.",
                    "There is no administrator yet. Run create-administrator."
                )
                : new(
                    "which-administrator",
                    $"Đề nghị nêu người quản trị bằng --user-name: {names}.",
                    $"Specify the administrator with --user-name: {names}."
                )
        );
    }

    private async Task<UserActResult> RunAsync(AccessGuard guard, UserAct act, Idempotency? idempotency, bool write)
    {
        var by = guard.By;
        if (!act.MayBeDoneBy(by))
            return UserActResult.Refused(Refusal.NotAllowed);
        var password = act.MakePassword();
        var result = await users.RunAsync(
            async changes =>
            {
                var account = await changes.AccountAsync(act.Person);
                if (await changes.IsRepeatedAsync(idempotency) is { } isSameRequest)
                    return isSameRequest
                        ? new UserActResult(null, [], Account: account, Repeated: true)
                        : UserActResult.Refused(Idempotency.KeyReused);
                if (await changes.PersonAsync(act.Person) is not { } person)
                    return UserActResult.Refused(Refusals.NotFound);
                var context = new UserActContext(
                    guard,
                    act.Person,
                    person.Name,
                    person.State,
                    account,
                    clock.Today,
                    password?.Hash,
                    OneTimePasswords.ExpiresAt(referenceData, clock),
                    changes
                )
                {
                    RealNow = clock.Real,
                };
                if (await act.DecideAsync(context) is { } refusal)
                    return UserActResult.Refused(refusal);
                if (UserAccess.IsOwnGrant(act, guard))
                    return UserActResult.Refused(Refusal.OwnGrant);
                if (
                    act is GivePost given
                    && await changes.IsBarredFromPostAsync(given.Person, given.From, referenceData.Current)
                )
                    return UserActResult.Refused(Refusal.SpeakFirst);
                var change = UserAccess.ChangeOf(act, person.Name, person.Cell, guard);
                if (!write)
                    return new UserActResult(
                        null,
                        [.. context.Warnings, .. guard.Warnings(change)],
                        Account: context.Account
                    );
                if (guard.Check(new GuardedUserAct(act), change) is { } guardRefusal)
                    return UserActResult.Refused(guardRefusal);
                changes.Log(
                    AuditActs.Find(act.Name),
                    context.Entry with
                    {
                        Person = act.Person,
                        PersonName = person.Name,
                        UserName = context.Account?.UserName,
                    }
                );
                await changes.CommitAsync(by.Person, by.Name, idempotency);
                return new UserActResult(null, context.Warnings, password?.PlainText, context.Account);
            },
            guard.BeginAsync
        );
        if (result.Refusal == Refusal.SpeakFirst)
            await runner.NotifyOfAttemptAsync(act.Person);
        return result;
    }
}

internal sealed record GuardedUserAct(UserAct Act) : GuardedAct(GuardedKind.User);
