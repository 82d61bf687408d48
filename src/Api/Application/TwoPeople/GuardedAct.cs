using System.Text.Json.Serialization;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Imports;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Rules;
using Procedures.Api.Application.Seats;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Storage.Designing;
using Procedures.Organisations;
using Procedures.Own;
using Procedures.Running;

namespace Procedures.Api.Application.TwoPeople;

/// <summary>The result of an approved act.</summary>
/// <param name="Accounts">new passwords, which only the second person sees</param>
public sealed record ApprovalResult(Refusal? Refusal, HandingOutResult? Accounts = null);

/// <summary>
/// An act that is stored until a second person approves it. It then runs through its usual command, in the name of
/// the person who asked, and passes every check again.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(OnUser), "user")]
[JsonDerivedType(typeof(HandOut), "hand-out")]
[JsonDerivedType(typeof(SetContacts), "contacts")]
[JsonDerivedType(typeof(Publish), "publish")]
[JsonDerivedType(typeof(UndoPublication), "undo-publication")]
[JsonDerivedType(typeof(Override), "override")]
[JsonDerivedType(typeof(OnRegister), "register")]
[JsonDerivedType(typeof(OnSeats), "seats")]
[JsonDerivedType(typeof(ConfirmImport), "confirm-import")]
[JsonDerivedType(typeof(UndoImport), "undo-import")]
internal abstract record GuardedAct
{
    public abstract Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services);

    public string ToJson() => JsonSerializer.Serialize(this, CaseJson.Options);

    public static GuardedAct FromJson(string json) => JsonSerializer.Deserialize<GuardedAct>(json, CaseJson.Options)!;

    internal sealed record OnUser(UserAct Act) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services)
        {
            var result = await services.GetRequiredService<UserCommands>().DoAsync(ActingUser.Of(by), Act);
            if (result is not { OneTimePassword: { } password, Account: { OneTimeUntil: { } end } account })
                return new(result.Refusal);
            var slip = new HandedOut(
                account.Person,
                account.Name,
                "",
                by.Approval!.Change.Place,
                account.UserName,
                password
            );
            return new(null, new(null, Ways.Slip, [slip], [], by.Today, end.Day.AddDays(-1)));
        }
    }

    internal sealed record HandOut(string Way, ImmutableArray<PostHolder> Rows) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services)
        {
            var result = await services.GetRequiredService<AccountsInBulk>().HandOutAsync(ActingUser.Of(by), Way, Rows);
            return new(result.Refusal, result);
        }
    }

    internal sealed record SetContacts(ImmutableArray<ContactChange> Changes) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services) =>
            new(await services.GetRequiredService<ContactCommands>().SetAsync(by, [.. Changes]));
    }

    internal sealed record Publish(
        string Procedure,
        int Revision,
        string Reason,
        ImmutableArray<CaseGroup> Move,
        ImmutableSortedDictionary<string, string> Mapping
    ) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services)
        {
            var publishing = services.GetRequiredService<PublishingWork>();
            var result = await publishing.PublishAsync(
                Procedure,
                Revision,
                Reason,
                Move,
                Mapping,
                by,
                Language.Vietnamese
            );
            return new(result.Refusal);
        }
    }

    internal sealed record UndoPublication(string Procedure) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services) =>
            new(
                (
                    await services.GetRequiredService<PublishingWork>().UndoAsync(Procedure, by, Language.Vietnamese)
                ).Refusal
            );
    }

    internal sealed record Override(ImmutableArray<OwnEntry> Entries, int? Seen) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services) =>
            new(await services.GetRequiredService<OverrideCommands>().AddAsync(by, Entries, Seen, default));
    }

    internal sealed record OnRegister(RegisterAct Act) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services) =>
            new((await services.GetRequiredService<RegisterCommands>().DoAsync(by, Act)).Refusal);
    }

    internal sealed record OnSeats(SeatChange Change) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services) =>
            new(await services.GetRequiredService<SeatCommands>().SaveAsync(by, Change));
    }

    internal sealed record ConfirmImport(int Number, int Version) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services) =>
            new((await services.GetRequiredService<ImportCommands>().ConfirmAsync(by, Number, Version)).Refusal);
    }

    internal sealed record UndoImport(int Number) : GuardedAct
    {
        public override async Task<ApprovalResult> RunAsync(Viewer by, IServiceProvider services) =>
            new((await services.GetRequiredService<ImportCommands>().UndoAsync(by, Number)).Refusal);
    }
}
