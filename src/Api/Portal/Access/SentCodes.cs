using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>An account whose code was typed correctly, and the address that got the code.</summary>
public sealed record ProvenCode(Account Account, string Address);

/// <summary>
/// Sends a code and checks it. The form carries the code in a ticket that only this installation can read, so no host stores it.
/// A user name without an account or an address also gets a ticket, but no code is accepted for it.
/// </summary>
public sealed class SentCodes(
    IDataProtectionProvider protection,
    Logins logins,
    SignInThrottle throttle,
    CodeSender sender,
    TimeProvider clock
)
{
    private const int Digits = 8;

    private static readonly Refusal WrongCode = Refusal.ForField(
        "code",
        "wrong-code",
        new(
            $"Mã không đúng hoặc đã quá {CodeMessage.ValidMinutes} phút. Đề nghị nhập lại, hoặc lấy mã mới.",
            $"The code is incorrect or more than {CodeMessage.ValidMinutes} minutes old. Try again or request a new code."
        )
    );

    private static readonly Refusal TooManyAttempts = new(
        SignIns.TooManyFailures.Code,
        "Đã thử nhiều lần. Đề nghị thử lại sau một giờ, hoặc nhờ người quản trị cấp mật khẩu một lần.",
        "Too many attempts. Try again in an hour, or ask the administrator for a one-time password."
    );

    private readonly IDataProtector protector = protection.CreateProtector("access.sent-codes");

    /// <summary>Every ticket for one user name has the same length.</summary>
    /// <param name="Seal">a hash of the account's stamp and address</param>
    /// <param name="NewAddress">null for a forgotten password</param>
    private sealed record Ticket(string UserName, string Seal, string Code, long Until, string? NewAddress);

    public async Task<Result<string>> SendForPasswordAsync(HttpContext http, string typedName)
    {
        var userName = Logins.KeyOf(typedName);
        if (userName.Length is 0 or > UserNames.MaxLength)
            return Refusal.Invalid("userName", "Đề nghị nhập tên đăng nhập.", "Enter your username.");
        if (!throttle.MaySendCode(userName, ClientNetwork.GetKey(http.Connection.RemoteIpAddress)))
            return TooManyAttempts;
        var account = await logins.FindAsync(userName, http.RequestAborted);
        return Send(userName, MayRecover(account) ? account : null, newAddress: null);
    }

    /// <summary>The caller must first check that the user owns the account.</summary>
    public Result<string> SendForAddress(HttpContext http, Account account, string address) =>
        throttle.MaySendCode(account.UserName, ClientNetwork.GetKey(http.Connection.RemoteIpAddress))
            ? Send(account.UserName, account, address)
            : TooManyAttempts;

    /// <param name="isForPassword">a code that proves a new address never replaces a password</param>
    public async Task<Result<ProvenCode>> CheckAsync(string postedTicket, string typedCode, bool isForPassword)
    {
        if (DecryptTicket(postedTicket) is not { } ticket || (ticket.NewAddress is null) != isForPassword)
            return WrongCode;
        // the attempt is counted before anything is awaited, so that many guesses at once gain nothing
        if (!throttle.MayTryCode(ticket.UserName))
            return TooManyAttempts;
        var digits = string.Concat(typedCode.Where(char.IsAsciiDigit));
        var isRight = CryptographicOperations.FixedTimeEquals(
            Encoding.ASCII.GetBytes(digits),
            Encoding.ASCII.GetBytes(ticket.Code)
        );
        if (!isRight || ticket.Until <= clock.GetUtcNow().ToUnixTimeSeconds())
            return WrongCode;
        var account = await logins.FindAsync(ticket.UserName, CancellationToken.None);
        var address = ticket.NewAddress ?? account?.RecoveryAddress;
        return MayRecover(account) && address is not null && SealOf(account) == ticket.Seal
            ? new ProvenCode(account, address)
            : WrongCode;
    }

    private bool MayRecover([NotNullWhen(true)] Account? account) =>
        account is { Enabled: true } && !logins.MustUseProvider(account);

    private string Send(string userName, Account? account, string? newAddress)
    {
        var code = RandomNumberGenerator.GetString("0123456789", Digits);
        if (account is not null && (newAddress ?? account.RecoveryAddress) is { } address)
            sender.Send(new(address, account.Name, code, IsForPassword: newAddress is null));
        var until = clock.GetUtcNow().AddMinutes(CodeMessage.ValidMinutes).ToUnixTimeSeconds();
        return protector.Protect(
            JsonSerializer.Serialize(new Ticket(userName, SealOf(account), code, until, newAddress))
        );
    }

    /// <summary>A new password or a new address invalidates all codes.</summary>
    private static string SealOf(Account? account) =>
        Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{account?.Stamp} {account?.RecoveryAddress}"))
        );

    private Ticket? DecryptTicket(string postedTicket)
    {
        try
        {
            return JsonSerializer.Deserialize<Ticket>(protector.Unprotect(postedTicket));
        }
        catch (Exception exception) when (exception is CryptographicException or FormatException)
        {
            return null;
        }
    }
}
