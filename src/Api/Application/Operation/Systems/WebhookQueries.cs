using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Operation.Systems;

namespace Procedures.Api.Application.Operation.Systems;

public sealed record WebhookView(Webhook Message, string Receiver, string CaseNumber, string Step)
{
    public Text State =>
        Message.State switch
        {
            Webhook.Delivered => new("Đã gửi", "Delivered"),
            Webhook.Failed => new("Không gửi được", "Failed"),
            Webhook.Dropped => new("Không gửi nữa", "Cancelled"),
            _ when Message.IsInTrouble => new("Sẽ tự gửi lại", "Retry scheduled"),
            _ => new("Đang chờ gửi", "Waiting to be sent"),
        };

    public Text? FailureReason =>
        Message.LastAnswer switch
        {
            _ when !Message.IsInTrouble => null,
            WebhookSender.Unreachable => new(
                "Không nối được tới hệ thống nhận.",
                "The receiving system could not be reached."
            ),
            WebhookSender.TimedOut => new(
                "Hệ thống nhận không phản hồi kịp.",
                "The receiving system did not respond in time."
            ),
            Webhook.Busy => new(
                "Hệ thống nhận đề nghị chờ một lúc.",
                "The receiving system asked us to try again later."
            ),
            Webhook.Gone => new(
                "Hệ thống nhận báo không dùng địa chỉ này nữa (HTTP 410). Mọi thông tin khác gửi đến đó chờ đến khi dòng này được gửi lại hoặc thôi gửi.",
                "The receiving system no longer uses this address (HTTP 410). All other messages to it are "
                    + "on hold until this one is resent or cancelled."
            ),
            WebhookSender.NotConnected => new(
                "Người vận hành chưa kết nối hệ thống này.",
                "The operator has not connected this system."
            ),
            WebhookSender.Withheld => new(
                "Quy trình không cho gửi nội dung này ra ngoài.",
                "The procedure does not allow this content to be sent to other systems."
            ),
            var status => new(
                $"Hệ thống nhận báo lỗi ({status}).",
                $"The receiving system returned an error ({status})."
            ),
        };
}

/// <summary>What became of the messages to other systems.</summary>
[Singleton]
public sealed class WebhookQueries(WebhookOutbox outbox, Connections connections, CaseStore cases)
{
    public const int MaxShown = 100;

    public async Task<bool> HasFailuresAsync(Viewer viewer) =>
        viewer.Administrator && (await outbox.FailingAsync(limit: 1)).Count > 0;

    public async Task<IReadOnlyList<WebhookView>> FailingAsync(Viewer viewer, Language language)
    {
        var views = new List<WebhookView>();
        foreach (var message in viewer.Administrator ? await outbox.FailingAsync(MaxShown) : [])
            if (await cases.FindAsync(viewer.ForReads(), message.Id.Case) is { } found)
                views.Add(ViewOf(message, found, language));
        return views;
    }

    public async Task<IReadOnlyList<WebhookView>> ListForCaseAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return [];
        var known = (await outbox.ListForCaseAsync(id)).Where(message => found.FindMessage(message.Id) is not null);
        return [.. known.Select(message => ViewOf(message, found, language))];
    }

    private WebhookView ViewOf(Webhook message, FoundCase found, Language language)
    {
        var step = found.FindMessage(message.Id) is { } sent
            ? found.Definition.Nodes.GetValueOrDefault(sent.Step)
            : null;
        return new(message, connections.NameOf(message.Connection), found.State.Number, step?.Label.In(language) ?? "");
    }
}
