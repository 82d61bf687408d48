using Procedures.Api.Application.Shared.Auditing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Operation.Systems;

namespace Procedures.Api.Application.Operation.Systems;

/// <summary>Lets an administrator resend or give up messages whose delivery is failing. Ids of other messages are ignored.</summary>
[Singleton]
public sealed class WebhookCommands(WebhookOutbox outbox, WebhookQueries queries, IDatabase database, CaseClock clock)
{
    private static readonly AuditAct SentAgain = new("webhook-sent-again", (row, _) =>
        new(
            $"Cho gửi lại thông tin của hồ sơ {row.Detail} sang {row.OtherName}.",
            $"Resent the message for case {row.Detail} to {row.OtherName}."
        )
    );

    private static readonly AuditAct GivenUp = new("webhook-given-up", (row, _) =>
        new(
            $"Thôi gửi thông tin của hồ sơ {row.Detail} sang {row.OtherName}.",
            $"Cancelled the message for case {row.Detail} to {row.OtherName}."
        )
    );

    public Task<int> SendAgainAsync(Viewer viewer, IReadOnlyCollection<string> ids) =>
        ChangeFailingAsync(viewer, ids, SentAgain, outbox.BuildRequeueCall);

    public Task<int> GiveUpAsync(Viewer viewer, string id) =>
        ChangeFailingAsync(viewer, [id], GivenUp, WebhookOutbox.BuildDropCall);

    private async Task<int> ChangeFailingAsync(
        Viewer viewer,
        IReadOnlyCollection<string> ids,
        AuditAct act,
        Func<WebhookId, Call> change
    )
    {
        var chosen = (await queries.FailingAsync(viewer, Language.Vietnamese))
            .Where(view => ids.Contains($"{view.Message.Id}"))
            .ToArray();
        return chosen.Length == 0 ? 0 : await database.RunAsync(WriteAsync, alone: true);

        async Task<int> WriteAsync(ITransaction transaction)
        {
            foreach (var view in chosen)
            {
                var entry = new AuditLogEntry(Other: view.Receiver, Detail: view.CaseNumber);
                await AuditLog.WriteAsync(transaction, clock.Now, viewer.Person, viewer.Name, act, entry);
            }
            await transaction.CommitAsync(chosen.Select(view => change(view.Message.Id)));
            return chosen.Length;
        }
    }
}
