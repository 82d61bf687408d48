using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>Enters and corrects the members of bodies. One commit stores the seats and their entries in the audit log.</summary>
[Singleton]
public sealed class SeatCommands(
    UserTransactions users,
    TwoPersonRule twoPersonRule,
    ReferenceDataCache referenceData,
    Rerouting rerouting
)
{
    private const int MaxSeats = 30_000;
    private const int MaxReasonLength = 500;

    /// <summary>Returns null if the change is stored, or if the register had it already.</summary>
    public async Task<Refusal?> SaveAsync(Viewer by, SeatChange change, Idempotency? idempotency = null)
    {
        if (Validate(change) is { } fault)
            return fault;
        var refusal = await twoPersonRule.GuardAsync(ActingUser.From(by), guard =>
            users.RunAsync(changes => SaveAsync(by, change, idempotency, guard, changes), guard.BeginAsync)
        );
        if (refusal is not null)
            return refusal;
        await referenceData.RefreshAsync();
        await rerouting.RerouteSoonAsync();
        return null;
    }

    private static Refusal? Validate(SeatChange change)
    {
        var count = change.Given.Length + change.Replaced.Length;
        if (count == 0)
            return Refusal.Invalid("person", "Đề nghị chọn ít nhất một người.", "Choose at least one person.");
        if (count > MaxSeats)
            return new(
                "too-many",
                $"Mỗi lần ghi được tối đa {Numbers.Format(MaxSeats).Vi} ủy viên. Đề nghị làm theo từng đảng bộ.",
                $"You can save up to {Plural.Format(MaxSeats, "seat")} at a time. Save each committee separately."
            );
        if (change.Reason?.Length > MaxReasonLength)
            return Refusal.Invalid(
                "reason",
                $"Lý do dài quá {MaxReasonLength} ký tự.",
                $"The reason cannot be longer than {MaxReasonLength} characters."
            );
        return !change.Replaced.IsEmpty && string.IsNullOrWhiteSpace(change.Reason) ? Remarks.NoReason : null;
    }

    private static async Task<Refusal?> SaveAsync(
        Viewer by,
        SeatChange change,
        Idempotency? idempotency,
        AccessGuard guard,
        UserChanges changes
    )
    {
        var directory = changes.Directory;
        var organisations = change.Given.Concat(change.Replaced).Select(seat => seat.Organisation).Distinct();
        if (!organisations.All(organisation => SeatRules.MayEdit(by, organisation, directory)))
            return Refusal.NotAllowed;
        if (await changes.IsRepeatedAsync(idempotency) is { } isSameRequest)
            return isSameRequest ? null : Idempotency.KeyReused;

        var people = await changes.SummariesAsync(change.Given.Select(seat => seat.Person));
        var eligible = people.Values.Where(person =>
            person.State == MemberStates.Official && by.Sees(directory.PathAt(person.Cell, by.Today))
        );
        var plan = new SeatPlan(directory, eligible.ToDictionary(person => person.Id), by.Today);
        if (plan.Apply(change) is { } refusal)
            return refusal;
        BodyMember[] written = [.. plan.Removed.Select(seat => seat.EndedBefore(seat.From)), .. plan.Added];
        var impact = new VoteImpact(SeatAccess.TitleOf(plan), VoteBaseChange.ListForSeats(written, directory));
        var request = SeatAccess.ChangeOf(plan, change.Reason, guard);
        if (guard.Check(new GuardedSeats(change), request) is { } guardRefusal)
            return guardRefusal;
        await guard.AnnounceAsync(changes.Transaction, impact);

        foreach (var seat in written)
            changes.Put(seat);
        foreach (var (act, entry) in SeatWords.EntriesOf(plan, change.Reason))
            changes.Log(act, entry);
        await changes.CommitAsync(by.Person, by.Name, idempotency);
        return null;
    }
}

internal sealed record GuardedSeats(SeatChange Change) : GuardedAct(GuardedKind.Seats);
