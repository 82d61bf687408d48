using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Updates;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Register.Records.Earlier;
using Procedures.Api.Application.Register.Seats;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;

namespace Procedures.Api.Application.Access.Approvals;

/// <summary>The result of an approved act.</summary>
/// <param name="Accounts">new passwords, which only the second person sees</param>
public sealed record ApprovalResult(Refusal? Refusal, HandingOutResult? Accounts = null);

/// <summary>Runs an approved act through its usual command, in the name of the person who asked. It passes every check again.</summary>
[Singleton]
public sealed class ApprovedActs(
    UserCommands users,
    AccountHandOuts accounts,
    ContactCommands contacts,
    ApprovedPublications publications,
    OverrideCommands overrides,
    ApprovedRegisterActs register
)
{
    public Task<ApprovalResult> RunAsync(string json, Viewer requester) =>
        Read<Header>(json).Kind switch
        {
            GuardedKind.User => RunAsync(Read<GuardedUserAct>(json), requester),
            GuardedKind.HandOut => RunAsync(Read<GuardedHandOut>(json), requester),
            GuardedKind.Contacts => RunAsync(Read<GuardedContacts>(json), requester),
            GuardedKind.Publish => publications.RunAsync(Read<GuardedPublication>(json), requester),
            GuardedKind.UndoPublication => publications.RunAsync(Read<GuardedPublicationUndo>(json), requester),
            GuardedKind.UndoCaseMove => publications.RunAsync(Read<GuardedCaseMoveUndo>(json), requester),
            GuardedKind.MoveCases => publications.RunAsync(Read<GuardedCaseMove>(json), requester),
            GuardedKind.Override => RunAsync(Read<GuardedOverride>(json), requester),
            GuardedKind.Register => register.RunAsync(Read<GuardedRegisterAct>(json), requester),
            GuardedKind.Seats => register.RunAsync(Read<GuardedSeats>(json), requester),
            GuardedKind.ConfirmImport => register.RunAsync(Read<GuardedImport>(json), requester),
            GuardedKind.EarlierRecords => register.RunAsync(Read<GuardedEarlierRecords>(json), requester),
            GuardedKind.UndoImport => register.RunAsync(Read<GuardedImportUndo>(json), requester),
        };

    private async Task<ApprovalResult> RunAsync(GuardedUserAct stored, Viewer requester)
    {
        var result = await users.DoAsync(ActingUser.From(requester), stored.Act);
        if (result is not { OneTimePassword: { } password, Account: { OneTimeUntil: { } end } account })
            return new(result.Refusal);
        var place = requester.Approval!.Change.Place;
        var slip = new HandedOut(account.Person, account.Name, "", place, account.UserName, password);
        return new(null, new(null, HandOutMethods.Slip, [slip], [], requester.Today, end.Day.AddDays(-1)));
    }

    private async Task<ApprovalResult> RunAsync(GuardedHandOut stored, Viewer requester)
    {
        var result = await accounts.HandOutAsync(ActingUser.From(requester), stored.Way, stored.Rows);
        return new(result.Refusal, result);
    }

    private async Task<ApprovalResult> RunAsync(GuardedContacts stored, Viewer requester) =>
        new(await contacts.SetAsync(requester, [.. stored.Changes]));

    private async Task<ApprovalResult> RunAsync(GuardedOverride stored, Viewer requester) =>
        new(await overrides.AddAsync(requester, stored.Entries, stored.Seen, default));

    private static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, CaseJson.Options)!;

    private sealed record Header(GuardedKind Kind);
}
