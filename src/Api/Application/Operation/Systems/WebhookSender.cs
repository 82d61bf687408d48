using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Operation.SetAside;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Guarding;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Systems;

/// <summary>Posts the queued messages to other systems. Each connection is served independently.</summary>
[Singleton]
public sealed class WebhookSender(
    WebhookOutbox outbox,
    Connections connections,
    CaseStore cases,
    ReferenceDataCache referenceData,
    TimeProvider time,
    Quarantine quarantine,
    ILogger<WebhookSender> log
) : IDisposable
{
    internal const string Unreachable = "unreachable",
        TimedOut = "timed-out",
        NotConnected = "not-connected",
        Withheld = "withheld";

    private static readonly TimeSpan MaxPause = TimeSpan.FromHours(1);

    private readonly HttpClient http = WebhookTarget.NewClient();

    public void Dispose() => http.Dispose();

    public async Task SendDueAsync(CancellationToken cancel = default)
    {
        var waiting = await outbox.ConnectionsWaitingAsync(cancel);
        await Task.WhenAll(waiting.Select(connection => SendDueAsync(connection, cancel)));
    }

    private async Task SendDueAsync(string connection, CancellationToken cancel)
    {
        await referenceData.RefreshAsync(cancel);
        while (!cancel.IsCancellationRequested && await outbox.ClaimAsync(connection) is { } message)
        {
            await using var lease = outbox.Hold(message);
            Fault? fault = null;
            if (
                !await quarantine.TryAsync(
                    WorkKind.Webhooks,
                    $"{message.Id}",
                    async () => fault = await SendAsync(message),
                    CancellationToken.None
                )
            )
                await outbox.RecordFailureAsync(message.Id, OutboxRetry.SetAsideAnswer, OutboxRetry.PauseWhileSetAside);
            if (fault is null)
                continue;
            log.LogWarning("A message to {Connection} was not delivered ({Answer}).", connection, fault.Answer);
            await outbox.RecordFailureAsync(message.Id, fault.Answer, PauseAfter(fault, message.Attempts));
            // A system that is unavailable gets only one attempt in each round.
            if (fault.IsTransient)
                return;
        }
    }

    /// <summary>
    /// The longer of our backoff and the receiver's Retry-After, up to the maximum pause. Null if the message is not to
    /// be tried again.
    /// </summary>
    private static TimeSpan? PauseAfter(Fault fault, int attempts)
    {
        if (!fault.IsTransient || OutboxRetry.PauseAfter(attempts) is not { } backoff)
            return null;
        return TimeSpan.FromTicks(Math.Clamp(fault.RetryAfter.Ticks, backoff.Ticks, MaxPause.Ticks));
    }

    private async Task<Fault?> SendAsync(Webhook message)
    {
        var found = await cases.FindAsync(ReadScope.ForSystem, message.Id.Case);
        if (
            found?.FindMessage(message.Id) is not { } sent
            || sent.IsOver(found.State)
            || found.State.Outcome == CaseEnds.Discarded
        )
        {
            await outbox.DropAsync(message.Id);
            return null;
        }
        if (IsRestricted(found.State, sent))
            return new(Withheld, IsTransient: false);
        if (!connections.ById.TryGetValue(message.Connection, out var target))
            return new(NotConnected, IsTransient: true);

        var fault = await PostAsync(target, message.Id, BodyOf(message, sent, found.State));
        if (fault is null)
            await outbox.MarkDeliveredAsync(message.Id);
        return fault;
    }

    /// <summary>The case may have run on several versions. Content that any of them restricts is not sent.</summary>
    private bool IsRestricted(CaseState @case, DataSent sent)
    {
        var versions = (@case.RanOn ?? []).Add(@case.DefinitionVersion).Select(referenceData.Current.Definitions.Find);
        return @case.Class.IsNeedToKnow()
            || versions.Any(version =>
                version is null
                || OutgoingContent.IsRestrictedStep(version, sent.Step)
                || sent.Fields.Any(field => OutgoingContent.IsRestricted(version, field.Path))
            );
    }

    private static string BodyOf(Webhook message, DataSent sent, CaseState @case) =>
        JsonSerializer.Serialize(
            new
            {
                type = sent.AwaitsAnswer ? "case.asked" : "case.sent",
                timestamp = message.QueuedAt.InVietnam,
                data = new
                {
                    message = message.Id.ToString(),
                    @case = @case.Id.ToString(),
                    number = @case.Number,
                    procedure = @case.Procedure,
                    step = sent.Step,
                    answerBy = sent.Due,
                    fields = sent.Values,
                },
            }
        );

    private async Task<Fault?> PostAsync(WebhookTarget target, WebhookId id, string body)
    {
        using var request = target.SignedRequest(id.ToString(), time.GetUtcNow(), body);
        using var timeout = new CancellationTokenSource(target.Timeout);
        try
        {
            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, timeout.Token);
            return response.IsSuccessStatusCode ? null : FaultOf(response);
        }
        catch (HttpRequestException)
        {
            return new(Unreachable, IsTransient: true);
        }
        catch (OperationCanceledException)
        {
            return new(TimedOut, IsTransient: true);
        }
    }

    private Fault FaultOf(HttpResponseMessage response)
    {
        var status = (int)response.StatusCode;
        var retryAfter = WebhookTarget.RetryAfter(response, time.GetUtcNow());
        return status switch
        {
            410 => new(Webhook.Gone, IsTransient: false),
            400 or 413 or 422 => new($"HTTP {status}", IsTransient: false),
            _ when retryAfter > TimeSpan.Zero => new(Webhook.Busy, IsTransient: true, retryAfter),
            _ => new($"HTTP {status}", IsTransient: true),
        };
    }

    /// <param name="IsTransient">the fault is temporary, so the same message may be accepted later</param>
    private sealed record Fault(string Answer, bool IsTransient, TimeSpan RetryAfter = default);
}
