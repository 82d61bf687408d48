using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <param name="Account">null unless all required credentials are correct</param>
public sealed record SignInResult(Account? Account, Refusal? Refusal = null)
{
    /// <summary>
    /// Set if the password was right and the form must ask for the code. The form posts this value back with the code.
    /// </summary>
    public string? Proof { get; init; }
    public bool UsedRecoveryCode { get; init; }
}

/// <summary>
/// Checks the password and second factor of a local account. A wrong name and a wrong password get the same answer after the same work. It
/// uses the real clock, so that moving a demo's clock does not help somebody who guesses.
/// </summary>
public sealed class SignIns(
    Logins logins,
    SignInThrottle throttle,
    KnownBrowsers browsers,
    SecondFactors factors,
    PasswordProofs proofs,
    SignInLog log,
    TimeProvider clock
)
{
    public static readonly Refusal WrongPassword = new(
        "wrong-password",
        "Tên đăng nhập hoặc mật khẩu không đúng.",
        "Incorrect username or password."
    );
    public static readonly Refusal TooManyFailures = new(
        "locked",
        "Ở đây đã nhập sai nhiều lần. Đề nghị thử lại sau 5 phút, hoặc đăng nhập ở máy đã dùng trước đây.",
        "Too many failed attempts. Try again in five minutes, or use a browser you have signed in with before."
    );
    public static readonly Refusal PasswordNeeded = new(
        WrongPassword.Code,
        "Đề nghị nhập mật khẩu hiện tại, rồi làm lại.",
        "Enter your current password, and try again."
    );
    private static readonly Refusal WrongCurrentPassword = new(
        WrongPassword.Code,
        "Mật khẩu hiện tại không đúng.",
        "Your current password is incorrect."
    );
    private static readonly Refusal CodeNeeded = new(
        "code-needed",
        "Đề nghị nhập mã trong ứng dụng xác thực, hoặc một mã dự phòng.",
        "Enter the code from your authenticator app, or a recovery code."
    );
    private static readonly Refusal TooManyCodes = new(
        TooManyFailures.Code,
        $"Đã nhập sai mã {SignInThrottle.MaxCodes} lần. Đề nghị thử lại sau một giờ.",
        $"An incorrect code was entered {SignInThrottle.MaxCodes} times. Try again in an hour."
    );

    /// <summary>This refusal is shown only after a correct password.</summary>
    private static Refusal OneTimeExpired(Instant until)
    {
        var lastValidDay = until.Day.AddDays(-1).Print();
        return new(
            "one-time-over",
            $"Mật khẩu dùng một lần này đã hết hạn ngày {lastValidDay}. Đề nghị người quản trị cấp lại.",
            $"This one-time password expired on {lastValidDay}. Ask the administrator for a new one."
        );
    }

    /// <summary>Checks the password and the code in one call, for the API and the demo.</summary>
    public async Task<SignInResult> CheckAsync(HttpContext http, string userName, string password, string? code)
    {
        var result = await CheckPasswordAsync(http, userName, password);
        return result.Account is { } account ? await CheckCodeAsync(http, account, code) : result;
    }

    /// <summary>A browser posts <see cref="SignInFields"/>: first the password, and then the code if the account needs one.</summary>
    /// <param name="password">used instead of the form's password</param>
    public async Task<SignInResult> CheckFormAsync(HttpContext http, string? password = null)
    {
        var form = http.Request.Form;
        if (form["proof"].ToString() is { Length: > 0 } proof)
            return await CheckSecondStepAsync(http, proof, form["code"]);
        var result = await CheckPasswordAsync(
            http,
            form["userName"].ToString(),
            password ?? form["password"].ToString()
        );
        if (result.Account is not { } account)
            return result;
        return account.SecondFactor is null
            ? Accept(http, account)
            : new(Account: null) { Proof = proofs.Write(account) };
    }

    /// <summary>Checks the password of a user who is already signed in. The session has its own count of failures, so a stranger cannot block this.</summary>
    public async Task<SignInResult> ConfirmPasswordAsync(HttpContext http, Viewer viewer, string password)
    {
        var place = new SignInPlace($"session {viewer.Session?.Id}", IsKnown: true);
        var result = await CheckPasswordAsync(http, viewer.Account, password, place);
        return result.Refusal == WrongPassword ? new(null, WrongCurrentPassword) : result;
    }

    /// <summary>Checks a code of a user who is already signed in. Returns null if it is right.</summary>
    public async Task<Refusal?> ConfirmCodeAsync(HttpContext http, Account account, string? code) =>
        account.SecondFactor is null ? SecondFactors.WrongCode : (await CheckCodeAsync(http, account, code)).Refusal;

    /// <summary>Counts a wrong old password before a change of the password, so that a stolen session cannot guess it.</summary>
    /// <returns>a refusal after too many wrong guesses, otherwise null</returns>
    public async Task<Refusal?> LimitGuessesAsync(HttpContext http, Viewer viewer, string oldPassword)
    {
        var result = await ConfirmPasswordAsync(http, viewer, oldPassword);
        return result.Refusal == TooManyFailures ? TooManyFailures : null;
    }

    private async Task<SignInResult> CheckSecondStepAsync(HttpContext http, string proof, string? code)
    {
        if (await proofs.ReadAsync(proof, http.RequestAborted) is not { } account)
            return new(null, PasswordProofs.Expired);
        var result = await CheckCodeAsync(http, account, code);
        return result.Account is null ? result with { Proof = proof } : result;
    }

    private async Task<SignInResult> CheckPasswordAsync(
        HttpContext http,
        string userName,
        string password,
        SignInPlace? knownPlace = null
    )
    {
        userName = Logins.KeyOf(userName);
        if (userName.Length is 0 or > 100 || password.Length is 0 or > 1000)
            return new(null, WrongPassword);
        var place = knownPlace ?? browsers.PlaceOf(http, userName);
        if (throttle.IsLockedOut(userName, place))
            return new(null, TooManyFailures);
        var account = await logins.FindAsync(userName, http.RequestAborted);
        // a fast answer must not reveal whether the account exists, so the slow hash is computed for everybody
        if (account is not { Enabled: true, PasswordHash: not null } || OneTimePasswords.IsHash(account.PasswordHash))
            PasswordHashes.CheckAgainstDummy(password);
        var matchingPassword = account is { Enabled: true, PasswordHash: { } hash }
            ? PasswordHashes.MatchingForm(hash, password)
            : null;
        // check again, so that parallel guesses get no more answers than sequential ones
        if (throttle.IsLockedOut(userName, place))
            return new(null, TooManyFailures);
        if (account is null || matchingPassword is null)
        {
            throttle.RecordFailure(userName, place);
            await LogFailureAsync(http, SignInAudit.Failed, account, locksOut: throttle.IsLockedOut(userName, place));
            return new(null, WrongPassword);
        }
        if (logins.MustUseProvider(account))
        {
            await LogFailureAsync(http, SignInAudit.Failed, account, locksOut: false);
            return new(null, Logins.UsesProvider);
        }
        if (account is { OneTime: true, OneTimeUntil: { } until } && Instant.From(clock.GetUtcNow()) >= until)
        {
            await LogFailureAsync(http, SignInAudit.Failed, account, locksOut: false);
            return new(null, OneTimeExpired(until));
        }
        if (!OneTimePasswords.IsHash(account.PasswordHash) && matchingPassword != Credentials.Normalized(password))
            await logins.RenewHashAsync(account, password);
        return new(account);
    }

    private async Task<SignInResult> CheckCodeAsync(HttpContext http, Account account, string? code)
    {
        if (account.SecondFactor is not { } factor)
            return Accept(http, account);
        if (string.IsNullOrWhiteSpace(code))
            return new(null, CodeNeeded);
        var place = browsers.PlaceOf(http, account.UserName);
        if (throttle.AreCodesLockedOut(account.UserName, place))
            return new(null, TooManyCodes);
        // A wrong code is counted before anything is awaited, so that many guesses at once gain nothing.
        if (!factors.Accepts(factor, code) || !await factors.TryUseCodeAsync(account, code, http.Origin()))
        {
            throttle.RecordCodeFailure(account.UserName, place);
            await LogFailureAsync(
                http,
                SignInAudit.CodeFailed,
                account,
                locksOut: throttle.AreCodesLockedOut(account.UserName, place)
            );
            return new(null, SecondFactors.WrongCode);
        }
        return Accept(http, account) with { UsedRecoveryCode = SecondFactors.IsRecoveryCode(factor, code) };
    }

    private SignInResult Accept(HttpContext http, Account account)
    {
        if (!http.IsApi())
            browsers.Remember(http, account.UserName);
        return new(account);
    }

    private async Task LogFailureAsync(HttpContext http, AuditAct failure, Account? account, bool locksOut)
    {
        await log.RecordFailureAsync(failure, account, http.Origin());
        if (locksOut)
            await log.RecordFailureAsync(SignInAudit.LockedOut, account, http.Origin());
    }
}
