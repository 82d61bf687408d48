using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Reminders.Mail;

namespace Procedures.Api.Application.Reminders.Mail.Gateway;

/// <param name="Words">the text for the outbox; never the gateway's own text, which may repeat a phone number</param>
/// <param name="Pause">set if every other message would fail too: all wait this long, and no attempt is counted</param>
internal sealed record GatewayAnswer(MailVerdict Verdict, string Words, TimeSpan? Pause = null);

/// <summary>Posts one message, signed as Standard Webhooks says.</summary>
[Singleton]
public sealed class GatewayClient(IOptions<GatewayOptions> options, MailLinks links, TimeProvider time) : IDisposable
{
    internal static readonly TimeSpan MaxPause = TimeSpan.FromHours(1);

    private readonly GatewayOptions gateway = options.Value;

    private readonly HttpClient http = WebhookTarget.NewClient();

    public bool IsConfigured => gateway.IsConfigured;

    /// <summary>Messages about work wait while the portal has no address for their link.</summary>
    internal bool CanLink => links.HasAddress;

    public void Dispose() => http.Dispose();

    /// <summary>The id is the same on every attempt, so that the gateway recognises a duplicate.</summary>
    internal static string IdOf(OutboxMail message)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{message.Id}/{message.QueuedAt.Milliseconds}"));
        return $"msg_{Convert.ToHexStringLower(hash)[..32]}";
    }

    internal async Task<GatewayAnswer> PostAsync(OutboxMail message, string phone)
    {
        var model = (ShortMessage)MailJson.Read(message.Kind, message.Model!)!;
        var data = new
        {
            to = phone,
            count = model.Count,
            due = model.Due,
            link = links.OfWork,
        };
        return await SendAsync(IdOf(message), "work.waiting", message.QueuedAt, data);
    }

    /// <param name="minutes">for how long the code is valid</param>
    internal async Task<GatewayAnswer> PostCodeAsync(string phone, string code, int minutes)
    {
        var data = new
        {
            to = phone,
            code,
            minutes,
        };
        return await SendAsync($"msg_{Guid.NewGuid():N}", "account.code", Instant.From(time.GetUtcNow()), data);
    }

    private async Task<GatewayAnswer> SendAsync(string id, string type, Instant at, object data)
    {
        var payload = new
        {
            type,
            timestamp = at.InVietnam,
            data,
        };
        using var request = gateway.SignedRequest(id, time.GetUtcNow(), JsonSerializer.Serialize(payload));
        using var timeout = new CancellationTokenSource(gateway.Timeout);
        try
        {
            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, timeout.Token);
            return AnswerOf(response);
        }
        catch (HttpRequestException)
        {
            return new(MailVerdict.Temporary, "Không nối được cổng tin nhắn", SendingRound.Pause);
        }
        catch (OperationCanceledException)
        {
            return new(MailVerdict.Temporary, "Cổng tin nhắn không trả lời kịp");
        }
    }

    private GatewayAnswer AnswerOf(HttpResponseMessage response)
    {
        var status = (int)response.StatusCode;
        var words = $"HTTP {status}";
        var retryAfter = WebhookTarget.RetryAfter(response, time.GetUtcNow());
        var pause = TimeSpan.FromTicks(Math.Clamp(retryAfter.Ticks, SendingRound.Pause.Ticks, MaxPause.Ticks));
        return status switch
        {
            >= 200 and < 300 => new(MailVerdict.Accepted, words),
            400 or 422 => new(MailVerdict.Permanent, words),
            408 or 409 or 500 or 504 => new(MailVerdict.Temporary, words),
            _ => new(MailVerdict.Temporary, words, pause),
        };
    }
}
