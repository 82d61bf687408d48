using System.Buffers.Text;
using Microsoft.Extensions.Options;

namespace Procedures.Api.Application.Mail.Gateway;

/// <summary>The office's own SMS or Zalo gateway. Only the operator sets this; no page or route does.</summary>
public sealed class GatewayOptions
{
    public const string Section = "Gateway";

    private const string SecretPrefix = "whsec_";
    private const int LeastSecretBytes = 24;

    public string? Url { get; set; }

    public string? Secret { get; set; }

    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    public bool IsConfigured => !string.IsNullOrEmpty(Url);

    /// <summary>One sentence for each setting that cannot work.</summary>
    public IEnumerable<string> Problems()
    {
        if (!IsConfigured)
            yield break;
        if (
            !Uri.TryCreate(Url, UriKind.Absolute, out var address)
            || address is not ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
        )
            yield return "Gateway:Url must begin with https://, or with http:// for a gateway on this machine.";
        if (
            Secret?.StartsWith(SecretPrefix, StringComparison.Ordinal) != true
            || !Base64.IsValid(Secret.AsSpan(SecretPrefix.Length), out var bytes)
            || bytes < LeastSecretBytes
        )
            yield return $"Gateway:Secret must be {SecretPrefix} followed by at least {LeastSecretBytes} random bytes in Base64.";
        if (Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromMinutes(1))
            yield return "Gateway:Timeout must lie between 00:00:01 and 00:01:00.";
    }
}

internal sealed class GatewayOptionsCheck : IValidateOptions<GatewayOptions>
{
    public ValidateOptionsResult Validate(string? name, GatewayOptions options) =>
        options.Problems().ToArray() is [_, ..] problems
            ? ValidateOptionsResult.Fail(problems)
            : ValidateOptionsResult.Success;
}
