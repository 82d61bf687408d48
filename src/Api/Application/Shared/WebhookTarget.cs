using System.Buffers.Text;
using System.Text;
using StandardWebhooks;

namespace Procedures.Api.Application.Shared;

/// <summary>Where signed webhooks go. Only the operator sets this; no page, route or workflow does.</summary>
public abstract class WebhookTarget
{
    private const string SecretPrefix = "whsec_";
    private const int MinSecretBytes = 24;

    public string? Url { get; set; }
    public string? Secret { get; set; }

    /// <summary>
    /// The earlier secret, while the receiver changes to the new one. Messages then have both signatures.
    /// </summary>
    public string? OldSecret { get; set; }
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The old secret comes first, for a receiver that reads only the first signature.</summary>
    internal string[] Secrets => string.IsNullOrEmpty(OldSecret) ? [Secret!] : [OldSecret, Secret!];

    /// <summary>Creates a client that follows no redirects, because they would lead to an address that the operator has not set.</summary>
    internal static HttpClient NewClient() =>
        new(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            }
        );

    internal HttpRequestMessage SignedRequest(string id, DateTimeOffset now, string body)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, Url)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Add("webhook-id", id);
        request.Headers.Add("webhook-timestamp", $"{now.ToUnixTimeSeconds()}");
        var signatures = Secrets.Select(secret => new StandardWebhook(secret).Sign(id, now, body));
        request.Headers.Add("webhook-signature", string.Join(' ', signatures));
        return request;
    }

    /// <summary>Reads Retry-After, which is a number of seconds or a date. Zero if there is none that can be read.</summary>
    internal static TimeSpan RetryAfter(HttpResponseMessage response, DateTimeOffset now)
    {
        var retryAfter = response.Headers.RetryAfter;
        return retryAfter?.Delta ?? (retryAfter?.Date - now) ?? TimeSpan.Zero;
    }

    /// <summary>One sentence for each setting that cannot work.</summary>
    internal IEnumerable<string> ProblemsAt(string section)
    {
        if (
            !Uri.TryCreate(Url, UriKind.Absolute, out var address)
            || address is not ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
        )
            yield return $"{section}:Url must begin with https://, or with http:// for a receiver on this machine.";
        if (!IsSecret(Secret))
            yield return $"{section}:Secret must be {SecretPrefix} followed by at least {MinSecretBytes} random bytes in Base64.";
        if (!string.IsNullOrEmpty(OldSecret) && !IsSecret(OldSecret))
            yield return $"{section}:OldSecret must be the previous value of {section}:Secret, or empty.";
        if (Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromMinutes(1))
            yield return $"{section}:Timeout must be between 00:00:01 and 00:01:00.";
    }

    private static bool IsSecret(string? text) =>
        text?.StartsWith(SecretPrefix, StringComparison.Ordinal) == true
        && Base64.IsValid(text.AsSpan(SecretPrefix.Length), out var bytes)
        && bytes >= MinSecretBytes;
}
