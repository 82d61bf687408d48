using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

internal static class SentMessages
{
    public static IEnumerable<DataSent> Messages(this FoundCase found) =>
        found.Entries.SelectMany(entry => entry.Events.OfKind<DataSent>());

    public static DataSent? FindMessage(this FoundCase found, WebhookId id) =>
        found.Messages().FirstOrDefault(sent => sent.Number == id.Number);

    /// <summary>Whether the message is a question whose step has ended.</summary>
    public static bool IsOver(this DataSent sent, CaseState @case) =>
        sent.AwaitsAnswer && !@case.IsWorkItemOpen(sent.Number);
}
