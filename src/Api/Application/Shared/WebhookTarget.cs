using System.Buffers.Text;
using System.Text;
using StandardWebhooks;

namespace Procedures.Api.Application.Shared;

/// <summary>Where signed webhooks go. Only the operator sets this; no page, route or drawing does.</summary>
public abstract class WebhookTarget
{
    private const string SecretPrefix = "whsec_";
    private const int LeastSecretBytes = 24;

    public string? Url { get; set; }
    public string? Secret { get; set; }
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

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
        request.Headers.Add("webhook-signature", new StandardWebhook(Secret!).Sign(id, now, body));
        return request;
    }

    /// <summary>One sentence for each setting that cannot work.</summary>
    internal IEnumerable<string> ProblemsAt(string section)
    {
        if (
            !Uri.TryCreate(Url, UriKind.Absolute, out var address)
            || address is not ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
        )
            yield return $"{section}:Url must begin with https://, or with http:// for a receiver on this machine.";
        if (
            Secret?.StartsWith(SecretPrefix, StringComparison.Ordinal) != true
            || !Base64.IsValid(Secret.AsSpan(SecretPrefix.Length), out var bytes)
            || bytes < LeastSecretBytes
        )
            yield return $"{section}:Secret must be {SecretPrefix} followed by at least {LeastSecretBytes} random bytes in Base64.";
        if (Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromMinutes(1))
            yield return $"{section}:Timeout must lie between 00:00:01 and 00:01:00.";
    }
}
