using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Running;

namespace Procedures.Api.Portal.Access;

/// <summary>
/// Proves to the form that asks for a code that the password was already checked. The proof travels in a hidden field
/// that only this installation can write and read.
/// </summary>
public sealed class PasswordProofs(IDataProtectionProvider protection, Logins logins, TimeProvider clock)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(20);

    public static readonly Refusal Expired = new(
        "form-expired",
        "Trang này đã hết hạn. Đề nghị nhập lại mật khẩu.",
        "This page has expired. Enter your password again."
    );

    private readonly IDataProtector protector = protection.CreateProtector("access.password-proofs");

    private sealed record Content(string UserName, string Stamp, DateTimeOffset Until);

    public string Write(Account account)
    {
        var content = new Content(account.UserName, account.Stamp, clock.GetUtcNow() + Lifetime);
        return protector.Protect(JsonSerializer.Serialize(content));
    }

    /// <summary>Null when the proof is forged or old, or the account has changed since.</summary>
    public async Task<Account?> ReadAsync(string proof, CancellationToken cancel)
    {
        if (Unprotect(proof) is not { } content || content.Until <= clock.GetUtcNow())
            return null;
        var account = await logins.FindAsync(content.UserName, cancel);
        return account is { Enabled: true } && account.Stamp == content.Stamp ? account : null;
    }

    private Content? Unprotect(string proof) =>
        protector.UnprotectOrNull(proof) is { } json ? JsonSerializer.Deserialize<Content>(json) : null;
}
