using Procedures.Api.Application.Access;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Imports;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Seats;
using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Application.Viewing;
using Procedures.Running;

namespace Procedures.Api.Application.Approvals;

/// <summary>The result of an approved act.</summary>
/// <param name="Accounts">new passwords, which only the second person sees</param>
public sealed record ApprovalResult(Refusal? Refusal, HandingOutResult? Accounts = null);

/// <summary>Runs an approved act through its usual command, in the name of the person who asked. It passes every check again.</summary>
public sealed class ApprovedActs(
    UserCommands users,
    AccountsInBulk accounts,
    ContactCommands contacts,
    PublishingWork publishing,
    OverrideCommands overrides,
    RegisterCommands register,
    SeatCommands seats,
    ImportCommands imports
)
{
    public Task<ApprovalResult> RunAsync(string json, Viewer asker) =>
        Read<Header>(json).Kind switch
        {
            GuardedKind.User => RunAsync(Read<GuardedUserAct>(json), asker),
            GuardedKind.HandOut => RunAsync(Read<GuardedHandOut>(json), asker),
            GuardedKind.Contacts => RunAsync(Read<GuardedContacts>(json), asker),
            GuardedKind.Publish => RunAsync(Read<GuardedPublication>(json), asker),
            GuardedKind.UndoPublication => RunAsync(Read<GuardedPublicationUndo>(json), asker),
            GuardedKind.Override => RunAsync(Read<GuardedOverride>(json), asker),
            GuardedKind.Register => RunAsync(Read<GuardedRegisterAct>(json), asker),
            GuardedKind.Seats => RunAsync(Read<GuardedSeats>(json), asker),
            GuardedKind.ConfirmImport => RunAsync(Read<GuardedImport>(json), asker),
            GuardedKind.UndoImport => RunAsync(Read<GuardedImportUndo>(json), asker),
        };

    private async Task<ApprovalResult> RunAsync(GuardedUserAct stored, Viewer asker)
    {
        var result = await users.DoAsync(ActingUser.Of(asker), stored.Act);
        if (result is not { OneTimePassword: { } password, Account: { OneTimeUntil: { } end } account })
            return new(result.Refusal);
        var place = asker.Approval!.Change.Place;
        var slip = new HandedOut(account.Person, account.Name, "", place, account.UserName, password);
        return new(null, new(null, Ways.Slip, [slip], [], asker.Today, end.Day.AddDays(-1)));
    }

    private async Task<ApprovalResult> RunAsync(GuardedHandOut stored, Viewer asker)
    {
        var result = await accounts.HandOutAsync(ActingUser.Of(asker), stored.Way, stored.Rows);
        return new(result.Refusal, result);
    }

    private async Task<ApprovalResult> RunAsync(GuardedContacts stored, Viewer asker) =>
        new(await contacts.SetAsync(asker, [.. stored.Changes]));

    private async Task<ApprovalResult> RunAsync(GuardedPublication stored, Viewer asker)
    {
        var (procedure, revision, reason, move, mapping) = stored;
        var result = await publishing.PublishAsync(
            procedure,
            revision,
            reason,
            move,
            mapping,
            asker,
            Language.Vietnamese
        );
        return new(result.Refusal);
    }

    private async Task<ApprovalResult> RunAsync(GuardedPublicationUndo stored, Viewer asker) =>
        new((await publishing.UndoAsync(stored.Procedure, asker, Language.Vietnamese)).Refusal);

    private async Task<ApprovalResult> RunAsync(GuardedOverride stored, Viewer asker) =>
        new(await overrides.AddAsync(asker, stored.Entries, stored.Seen, default));

    private async Task<ApprovalResult> RunAsync(GuardedRegisterAct stored, Viewer asker) =>
        new((await register.DoAsync(asker, stored.Act)).Refusal);

    private async Task<ApprovalResult> RunAsync(GuardedSeats stored, Viewer asker) =>
        new(await seats.SaveAsync(asker, stored.Change));

    private async Task<ApprovalResult> RunAsync(GuardedImport stored, Viewer asker) =>
        new((await imports.ConfirmAsync(asker, stored.Number, stored.Version)).Refusal);

    private async Task<ApprovalResult> RunAsync(GuardedImportUndo stored, Viewer asker) =>
        new((await imports.UndoAsync(asker, stored.Number)).Refusal);

    private static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, CaseJson.Options)!;

    private sealed record Header(GuardedKind Kind);
}
