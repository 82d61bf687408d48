using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Updates;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Access.Approvals;

/// <summary>Runs the approved acts that change which version of a procedure cases follow.</summary>
[Singleton]
public sealed class ApprovedPublications(PublishingCommands publishing, CorrectedCaseCommands cases)
{
    internal async Task<ApprovalResult> RunAsync(GuardedPublication stored, Viewer requester)
    {
        var (procedure, revision, reason, move, mapping) = stored;
        var result = await publishing.PublishAsync(
            procedure,
            revision,
            reason,
            move,
            mapping,
            requester,
            Language.Vietnamese
        );
        return new(result.Refusal);
    }

    internal async Task<ApprovalResult> RunAsync(GuardedPublicationUndo stored, Viewer requester) =>
        new((await publishing.UndoAsync(stored.Procedure, requester, Language.Vietnamese)).Refusal);

    internal async Task<ApprovalResult> RunAsync(GuardedCaseMove stored, Viewer requester) =>
        new((await cases.MoveAsync(stored.Procedure, stored.Reason, requester, Language.Vietnamese)).Refusal);

    internal async Task<ApprovalResult> RunAsync(GuardedCaseMoveUndo stored, Viewer requester) =>
        new((await cases.UndoAsync(stored.Procedure, requester, Language.Vietnamese)).Refusal);
}
