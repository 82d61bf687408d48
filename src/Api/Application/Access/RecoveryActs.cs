using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>The caller has checked the owner, and the code that went to the address.</summary>
/// <param name="Address">null removes it</param>
public sealed record SetRecoveryAddress(PersonId Person, string? Address) : UserAct(Person)
{
    public override string Name =>
        Address is null ? UserAudit.RecoveryAddressRemoved.Code : UserAudit.RecoveryAddressSet.Code;
    public override bool IsOwn => true;

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context) =>
        new(
            context.Account is { } account ? context.SaveAccount(account with { RecoveryAddress = Address }) : NoAccount
        );
}

/// <summary>Replaces a forgotten password. The caller has checked the code.</summary>
/// <param name="Stamp">the account's stamp when the code was sent; it changes here, so a code works once</param>
public sealed record RecoverPassword(PersonId Person, string Stamp, string New) : UserAct(Person)
{
    public override string Name => UserAudit.PasswordRecovered.Code;
    public override bool IsOwn => true;

    internal override NewPassword MakePassword() => new(PasswordHashes.Hash(New), null);

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Account is not { Enabled: true } account || account.Stamp != Stamp)
            return new(NoAccount);
        if (Passwords.FaultOf(New, account.UserName, context.Name) is { } fault)
            return new(Refusal.ForField("new", "weak-password", fault));
        return new(context.PutChosenPassword(account.Recovered()));
    }
}

/// <summary>Lets a new phone into an account that has no password, and shuts the old one out. The caller has checked the code.</summary>
/// <param name="Stamp">the account's stamp when the code was sent; it changes here, so a code works once</param>
public sealed record ReplaceDevice(PersonId Person, string Stamp) : UserAct(Person)
{
    public override string Name => UserAudit.DeviceReplaced.Code;
    public override bool IsOwn => true;

    /// <summary>A code never takes the place of a password that exists, or of an authenticator app.</summary>
    public static bool IsAllowedFor(Account account) =>
        account is { Enabled: true, HasNoPassword: true, SecondFactor: null };

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context) =>
        new(
            context.Account is { } account && IsAllowedFor(account) && account.Stamp == Stamp
                ? context.SaveAndSignOut(account.Recovered())
                : NoAccount
        );
}

/// <summary>Another person confirms that the owner controls the account. This unlocks restricted content.</summary>
/// <param name="Code">the owner has read it from their own screen</param>
internal sealed record ConfirmAccount(PersonId Person, string Code) : UserAct(Person)
{
    public static readonly Refusal WrongCode = Refusal.Invalid(
        "code",
        "Tên đăng nhập và mã này không khớp với tài khoản nào đang chờ xác nhận. Đề nghị hỏi lại chủ tài khoản.",
        "No account awaiting confirmation matches this username and code. Check them with the account owner."
    );

    private static readonly Refusal NotAConfirmer = new(
        Refusal.NotAllowed.Code,
        "Đồng chí đã thấy mật khẩu hoặc không phụ trách tài khoản này, nên không xác nhận được. Màn hình của chủ tài khoản ghi tên người xác nhận.",
        "You cannot confirm this account, because you have seen its password or are not responsible for it. "
            + "The owner's screen shows who can confirm it."
    );

    public override string Name => UserAudit.AccountConfirmed.Code;

    internal override bool MayBeDoneBy(ActingUser by) => true;

    internal override async ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        var digits = string.Concat(Code.Where(char.IsAsciiDigit));
        if (
            context.Account is not { Unconfirmed: not null, OneTime: false } account
            || digits != AccountConfirmations.CodeOf(account)
        )
            return WrongCode;
        var cell = (await context.Changes.PersonAsync(Person))!.Value.Cell;
        var confirmers = new Approvers(context.Directory, context.Today).ConfirmersOf(account, cell);
        var isServerOperator = context.By.Person is null;
        if (!isServerOperator && !confirmers.Any(post => post.Person == context.By.Person))
            return NotAConfirmer;
        return context.By.IsUnconfirmed
            ? Refusals.Unconfirmed
            : context.SaveAccount(account.VouchedFor(context.RealNow) with { Unconfirmed = null });
    }
}
