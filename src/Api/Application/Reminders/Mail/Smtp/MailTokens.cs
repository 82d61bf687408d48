using System.Net.Http.Json;
using MailKit.Security;

namespace Procedures.Api.Application.Reminders.Mail.Smtp;

/// <summary>
/// Access tokens for a mailbox that takes no password (XOAUTH2, as Microsoft 365 asks for). The program gets them for itself, with client credentials;
/// nobody has to sign in.
/// </summary>
internal sealed class MailTokens(SmtpOAuth settings, TimeProvider time) : IDisposable
{
    /// <summary>A token is renewed this long before it expires, so that it does not expire while in use.</summary>
    private static readonly TimeSpan RenewalMargin = TimeSpan.FromMinutes(2);

    private readonly HttpClient http = new(new SocketsHttpHandler { AllowAutoRedirect = false })
    {
        Timeout = TimeSpan.FromSeconds(30),
    };
    private volatile Token? token;

    /// <exception cref="AuthenticationException">the token endpoint refuses</exception>
    public async Task<string> CurrentAsync(CancellationToken cancellation)
    {
        if (token is { } current && time.GetUtcNow() < current.Until)
            return current.Text;
        using var form = new FormUrlEncodedContent([
            new("grant_type", "client_credentials"),
            new("client_id", settings.ClientId!),
            new("client_secret", settings.ClientSecret!),
            new("scope", settings.Scope!),
        ]);
        using var response = await http.PostAsync(new Uri(settings.TokenEndpoint!), form, cancellation);
        var answer = await ReadAsync(response, cancellation);
        if (!response.IsSuccessStatusCode || answer.AccessToken is not { Length: > 0 } text)
            throw new AuthenticationException(
                $"{settings.TokenEndpoint}: {(int)response.StatusCode} {answer.Error} {answer.ErrorDescription}".TrimEnd()
            );
        token = new Token(text, time.GetUtcNow() + TimeSpan.FromSeconds(answer.ExpiresIn) - RenewalMargin);
        return text;
    }

    public void Forget() => token = null;

    public void Dispose() => http.Dispose();

    private static async Task<Answer> ReadAsync(HttpResponseMessage response, CancellationToken cancellation)
    {
        try
        {
            return await response.Content.ReadFromJsonAsync<Answer>(JsonSerializerOptions.Web, cancellation) ?? new();
        }
        catch (JsonException)
        {
            return new() { Error = response.ReasonPhrase };
        }
    }

    private sealed record Token(string Text, DateTimeOffset Until);

    private sealed record Answer
    {
        [System.Text.Json.Serialization.JsonPropertyName("access_token")]
        public string? AccessToken { get; init; }

        [System.Text.Json.Serialization.JsonPropertyName("expires_in")]
        public int ExpiresIn { get; init; }
        public string? Error { get; init; }

        [System.Text.Json.Serialization.JsonPropertyName("error_description")]
        public string? ErrorDescription { get; init; }
    }
}
