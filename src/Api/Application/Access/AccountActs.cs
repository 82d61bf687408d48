using Procedures.Api.Storage.Access;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <param name="UserName">null: use the suggested name</param>
public sealed record CreateAccount(PersonId Person, string? UserName = null) : UserAct(Person)
{
    internal static readonly Refusal BadUserName = Refusal.Invalid(
        "userName",
        "Tên đăng nhập gồm 3 đến 50 chữ cái không dấu, số, dấu chấm, gạch nối hoặc gạch dưới; bắt đầu bằng chữ cái.",
        "A username must start with a letter and have 3 to 50 characters: unaccented letters, digits, dots, "
            + "hyphens or underscores."
    );

    internal static Refusal UserNameTaken(string userName) =>
        Refusal.Invalid(
            "userName",
            $"Tên đăng nhập {userName} đã có người dùng. Đề nghị chọn tên khác.",
            $"The username {userName} is already taken. Choose another."
        );

    public override string Name => UserAudit.AccountCreated.Code;

    internal override NewPassword MakePassword() => NewPassword.OneTime();

    internal override async ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Account is { } existing)
            return new(
                "account-exists",
                $"Đồng chí này đã có tài khoản {existing.UserName}.",
                $"This person already has the account {existing.UserName}."
            );
        if (PostRules.FaultOfState(context.State) is { } stateRefusal)
            return stateRefusal;
        var wanted = UserName is { Length: > 0 } typed
            ? AccountStore.NormalizeUserName(typed)
            : UserNames.Suggest(context.Name);
        if (!UserNames.IsValid(wanted))
            return BadUserName;
        var usedNames = await context.Changes.UserNamesLikeAsync(wanted);
        if (usedNames.Contains(wanted) && UserName is { Length: > 0 })
            return UserNameTaken(wanted);
        context.RequestRerouting($"Đồng chí {context.Name} đã có tài khoản.", $"{context.Name} now has an account.");
        if (context.Directory.AllPostsOf(Person).Any(post => post.OnPaper))
            context.Changes.SetWorksOnPaper(Person, false);
        return context.PutOneTimePassword(new(UserNames.Reserve(wanted, usedNames), null, Person, true, context.Name));
    }
}

public sealed record DisableAccount(PersonId Person, string Reason) : UserAct(Person)
{
    public override string Name => UserAudit.AccountDisabled.Code;

    internal override async ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Account is not { Enabled: true } account)
            return context.Account is null
                ? NoAccount
                : new("already-disabled", "Tài khoản này đã khóa.", "This account is already disabled.");
        if (context.By.Person == Person)
            return new(
                "own-account",
                "Đồng chí không tự khóa được tài khoản của mình.",
                "You cannot disable your own account."
            );
        if (Remarks.CheckReason(Reason) is { } invalidReason)
            return invalidReason;
        if (
            context.Directory.AllPostsOf(Person).Any(post => post.Role == Roles.Administrator && post.To is null)
            && !await context.HasAnotherAdministratorAsync(context.Today)
        )
            return LastAdministrator;
        if (context.Directory.PostsOf(Person, context.Today).Any())
            context.Warn(
                "Các chức danh vẫn giữ; việc đến cả cấp phó hoặc người kế tiếp. Nếu thôi giữ chức danh, đề nghị kết thúc chức danh; nếu chỉ vắng, ghi vắng mặt.",
                "This person keeps their posts. Their tasks also go to the deputy, or the next person in line. "
                    + "If they have left, end the posts. If they are only away, record an absence."
            );
        context.RequestRerouting(
            $"Tài khoản của đồng chí {context.Name} đã khóa.",
            $"{context.Name}'s account has been disabled."
        );
        context.Entry = new(Reason: Reason.Trim());
        return context.SaveAccount(account with { Enabled = false, Stamp = Credentials.NewStamp() });
    }
}

public sealed record EnableAccount(PersonId Person, string Reason) : UserAct(Person)
{
    public override string Name => UserAudit.AccountEnabled.Code;

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Account is not { Enabled: false } account)
            return new(
                context.Account is null
                    ? NoAccount
                    : new("already-enabled", "Tài khoản này đang mở.", "This account is already enabled.")
            );
        if (Remarks.CheckReason(Reason) is { } invalidReason)
            return new(invalidReason);
        context.RequestRerouting(
            $"Tài khoản của đồng chí {context.Name} đã mở lại.",
            $"{context.Name}'s account has been re-enabled."
        );
        context.Entry = new(Reason: Reason.Trim());
        return new(context.SaveAccount(account with { Enabled = true }));
    }
}

public sealed record GiveOneTimePassword(PersonId Person) : UserAct(Person)
{
    public override string Name => UserAudit.OneTimePasswordGiven.Code;

    internal override NewPassword MakePassword() => NewPassword.OneTime();

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context) =>
        new(context.Account is { } account ? context.PutOneTimePassword(account) : NoAccount);
}

/// <summary>Links the account to the person's id at an identity provider. If issuer and id are both null, unlinks it. Both remove the password.</summary>
public record LinkSubject(PersonId Person, string? Issuer, string? Sub) : UserAct(Person)
{
    public override string Name => Sub is null ? UserAudit.SubjectUnlinked.Code : UserAudit.SubjectLinked.Code;

    /// <summary>
    /// True if only the password authorises the link. Signing in at the provider may then count as a second factor.
    /// </summary>
    public bool IsFirstFactor { get; init; }

    internal override async ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Account is not { } account)
            return NoAccount;
        var withoutPassword = account with { PasswordHash = null, OneTime = false, RecoveryAddress = null };
        if (Sub is null && Issuer is null)
        {
            var unlinked = withoutPassword with { Issuer = null, Sub = null, Stamp = Credentials.NewStamp() };
            return account.Sub is null ? null : context.SaveAccount(unlinked);
        }
        if (!Uri.TryCreate(Issuer, UriKind.Absolute, out var issuer) || issuer.Scheme is not ("https" or "http"))
            return Refusal.Invalid(
                "issuer",
                "Đề nghị nhập địa chỉ của hệ thống đăng nhập, ví dụ https://dangnhap.example.",
                "Enter the identity provider's address, such as https://sign-in.example."
            );
        if (string.IsNullOrWhiteSpace(Sub) || Sub.Length > 255)
            return Refusal.Invalid(
                "sub",
                "Đề nghị nhập mã định danh (sub) của người dùng ở hệ thống đăng nhập.",
                "Enter the user's ID at the identity provider (sub)."
            );
        if (await context.Changes.AccountAsync(Issuer, Sub) is { } other && other.UserName != account.UserName)
            return Refusal.Invalid(
                "sub",
                $"Mã này đã gắn với tài khoản {other.UserName}.",
                $"This ID is already linked to the account {other.UserName}."
            );
        if (IsOwn && account.Sub is not null && (account.Issuer, account.Sub) != (Issuer, Sub))
            return Refusal.Invalid(
                "userName",
                "Tài khoản này đã gắn với một tài khoản cơ quan khác. Đề nghị báo người quản trị.",
                "This account is linked to a different office account. Contact your administrator."
            );
        context.Entry = new(Other: Issuer, Reason: Sub);
        var linked = withoutPassword with { Issuer = Issuer, Sub = Sub.Trim() };
        if (IsOwn && account.OneTime)
            linked = linked.VouchedFor(context.RealNow);
        else if (IsFirstFactor)
            linked = linked.WithFirstFactor(context.RealNow);
        return context.SaveAndSignOut(linked);
    }
}

/// <summary>Links the user's own account. The user has just signed in both at the provider and here.</summary>
public sealed record LinkAtSignIn(PersonId Person, string Issuer, string Sub) : LinkSubject(Person, Issuer, Sub)
{
    public override bool IsOwn => true;
}

/// <summary>Uses up the one-time password in a slip's QR code, and leaves the account without a password. The caller has checked it.</summary>
/// <param name="Stamp">the account's stamp at that check</param>
/// <param name="NewStamp">replaces it, so a slip works once and every earlier session ends</param>
public sealed record UseSlip(PersonId Person, string Stamp, string NewStamp) : UserAct(Person)
{
    public override string Name => UserAudit.SlipUsed.Code;
    public override bool IsOwn => true;

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        if (context.Account is not { Enabled: true, OneTime: true } account || account.Stamp != Stamp)
            return new(NoAccount);
        var vouched = account.VouchedFor(context.RealNow);
        return new(context.SaveAccount(vouched with { PasswordHash = null, OneTime = false, Stamp = NewStamp }));
    }
}

/// <param name="Old">null if the session has just begun with the account's one-time password, or without a password</param>
public sealed record ChangePassword(PersonId Person, string? Old, string New) : UserAct(Person)
{
    public override string Name => UserAudit.PasswordChanged.Code;
    public override bool IsOwn => true;

    internal override NewPassword MakePassword() => new(PasswordHashes.Hash(New), null);

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context)
    {
        var isFirstPassword = Old is null && context.Account is { HasNoPassword: true };
        if (context.Account is not { } account || (account.PasswordHash is null && !isFirstPassword))
            return new(NoAccount);
        if (Old is null ? !account.OneTime && !isFirstPassword : !PasswordHashes.Matches(account, Old))
            return new(Refusal.Invalid("old", "Mật khẩu hiện tại không đúng.", "The current password is incorrect."));
        if (Passwords.FaultOf(New, account.UserName, context.Name) is { } fault)
            return new(Refusal.ForField("new", "weak-password", fault));
        if (
            Old is null
                ? !isFirstPassword && PasswordHashes.Matches(account, New)
                : Credentials.Normalized(New) == Credentials.Normalized(Old)
        )
            return new(
                Refusal.Invalid(
                    "new",
                    "Mật khẩu mới phải khác mật khẩu hiện tại.",
                    "The new password must be different from the current one."
                )
            );
        return new(context.PutChosenPassword(account));
    }
}

public sealed record SignOutEverywhere(PersonId Person) : UserAct(Person)
{
    public override string Name => UserAudit.SignedOutEverywhere.Code;
    public override bool IsOwn => true;

    internal override ValueTask<Refusal?> DecideAsync(UserActContext context) =>
        new(context.Account is { } account ? context.SaveAndSignOut(account) : NoAccount);
}
