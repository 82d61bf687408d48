using Procedures.Api.Application.Cases.Guards;
using Procedures.Api.Application.Papers.Signing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Papers.Signing;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Issuing;

/// <summary>Issues many papers in one transaction, so that the numbers of each book follow each other.</summary>
[Singleton]
public sealed class IssueCommands(
    WaitingDocuments waitingDocuments,
    WorkGuards guards,
    SigningStore signing,
    CaseRunner runner,
    ViewContexts views
)
{
    private static readonly Refusal PaperIsList = new(
        "paper-is-list",
        "Văn bản kèm danh sách được ban hành trên phiếu chung.",
        "A paper that includes a list must be issued from its shared sheet."
    );

    private static readonly Refusal NumberByHand = new(
        "number-by-hand",
        ApprovalStates.TypeTheNumber.Vi,
        ApprovalStates.TypeTheNumber.En
    );

    private static readonly Refusal OnlyToday = new(
        "only-today",
        "Văn bản này chỉ ghi được ngày hôm nay.",
        "This paper can only be dated today."
    );

    /// <param name="items">ids of tasks, in the order in which they are numbered</param>
    /// <returns>null if all papers were issued; otherwise the refusal, and none was issued</returns>
    public async Task<Refusal?> IssueAsync(Viewer viewer, IReadOnlyList<string?> items, DateOnly date)
    {
        var documents = await waitingDocuments.PickAsync(viewer, items);
        if (documents.IsRefused)
            return documents.Refusal;

        var obstacles = new PaperObstacles();
        var commands = new List<(CaseId, Command)>();
        foreach (var document in documents.Value)
        {
            var ready = document.Sheet is null
                ? await waitingDocuments.DryRunAsync(viewer, document.Keys[0], date)
                : PaperIsList;
            if (ready.IsRefused)
                obstacles.Add(document, ready.Refusal);
            else if (await CheckAsync(viewer, ready.Value, date) is { } refusal)
                obstacles.Add(document, refusal);
            else
                commands.Add((ready.Value.Work.Case, ready.Value.Command));
        }
        return obstacles.Refusal
            ?? await runner.RunUnlessAnyRefusedAsync(_ => Task.FromResult(new ManyCommands(commands, [])));
    }

    private async Task<Refusal?> CheckAsync(Viewer viewer, ReadyDocument ready, DateOnly date)
    {
        if (ready.Accepted.Events.OfType<PaperIssued>().Any(issued => issued.Paper.Date != date))
            return OnlyToday;
        var context = views.Context(viewer, Language.Vietnamese);
        if (await guards.CheckAsync([(ready.Case.State, ready.Command)], context) is [{ } refusal])
            return refusal;
        return await signing.IssuesNationallyAsync(ready.Paper.Issuer) ? NumberByHand : null;
    }
}
