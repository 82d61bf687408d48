using Procedures.Api.Application.Register;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Register.Records.Earlier;
using Procedures.Api.Application.Register.Seats;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Access.Approvals;

/// <summary>Runs approved changes of members, organisations, seats and earlier records.</summary>
[Singleton]
public sealed class ApprovedRegisterActs(
    RegisterCommands register,
    SeatCommands seats,
    ImportCommands imports,
    EarlierRecords records
)
{
    internal async Task<ApprovalResult> RunAsync(GuardedRegisterAct stored, Viewer requester) =>
        new((await register.DoAsync(requester, stored.Act)).Refusal);

    internal async Task<ApprovalResult> RunAsync(GuardedSeats stored, Viewer requester) =>
        new(await seats.SaveAsync(requester, stored.Change));

    internal async Task<ApprovalResult> RunAsync(GuardedImport stored, Viewer requester) =>
        new((await imports.ConfirmAsync(requester, stored.Number, stored.Version)).Refusal);

    internal async Task<ApprovalResult> RunAsync(GuardedImportUndo stored, Viewer requester) =>
        new((await imports.UndoAsync(requester, stored.Number)).Refusal);

    internal async Task<ApprovalResult> RunAsync(GuardedEarlierRecords stored, Viewer requester) =>
        new(await records.WriteAsync(requester, stored));
}
