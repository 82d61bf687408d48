using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Moves a case to another cell: by hand, with its member, or after a merger.</summary>
internal sealed class CaseMoves(Run run) : RunPart(run)
{
    /// <summary>
    /// Returns the subject's new cell, if the case is still in the subject's previous cell; null if the case stays where it is.
    /// </summary>
    internal OrganisationId? NewCellOfSubject() =>
        State.Subject is { Kind: Subject.Member, Person: { } person, Facts.Cell: { } before }
        && before == State.Organisation
        && Facts.Member(person, Today) is { IsMember: true } record
        && record.Cell != before
        && Facts.Organisations.Find(record.Cell) is not null
            ? record.Cell
            : null;

    /// <summary>
    /// Moves the case as a person would. The configured move is raised if it requires no input; otherwise the case moves without it.
    /// Returns false if no configured move applies any more (the cell has already voted on the member). The case then finishes where it is.
    /// </summary>
    internal bool TryFollowTo(OrganisationId cell, string reason)
    {
        MovesTo = cell;
        var move = new MoveCase(cell, reason, Today) { By = By };
        var interrupt = Run.Interrupts.FindMatching(move);
        if (interrupt is null && Definition.Interrupts.Any(candidate => candidate.Command == "move"))
        {
            MovesTo = null;
            Run.Names.LookUpSubject();
            return false;
        }
        if (interrupt is not null && NeedsNoInput(interrupt, move))
            Emit(
                new InterruptRaised(
                    interrupt.Id,
                    interrupt.Name,
                    reason,
                    Today,
                    interrupt.GoTo,
                    interrupt.Document,
                    Interrupts.DataOf(move),
                    Now,
                    default
                )
            );
        else
            interrupt = null;
        Run.Names.LookUpSubject();
        Relocate(cell, Today, new(reason, IsByHand: false));
        if (interrupt?.GoTo is not { } target)
            return true;
        Run.Interrupts.StartAgainAt(interrupt, target);
        Run.Settle();
        return true;
    }

    private bool NeedsNoInput(Interrupt interrupt, MoveCase move)
    {
        var values = new CaseValues(Run, interrupt.Id, Interrupts.DataOf(move), move.On, []);
        return interrupt.Fields.All(field => !field.Required && field.RequiredWhen?.Holds(values) != true);
    }

    /// <summary>The target cell, while a move is being checked.</summary>
    internal OrganisationId? MovesTo { get; private set; }

    /// <summary>Sets the target cell for a form that is only displayed.</summary>
    internal void PreviewTarget(OrganisationId? cell) => MovesTo = cell;

    /// <summary>Whether the case's organisation and the other one are today below the same committee directly under the province.</summary>
    internal bool IsInSameCommune(OrganisationId other) =>
        DirectCommittee(State.Organisation) == DirectCommittee(other);

    private OrganisationId DirectCommittee(OrganisationId organisation) =>
        Facts
            .Organisations.AncestorsAt(organisation, Today)
            .Prepend(organisation)
            .LastOrDefault(unit => unit != Facts.Organisations.Root, organisation);

    internal Decision MoveCase(MoveCase move)
    {
        RequireReason(move.Reason);
        RequirePast(move.On);
        RefuseUnless(
            Facts.Organisations.Find(move.Organisation) is { } place
                && OrganisationTypes.IsCell(Facts.Organisations.TypeAt(place.Id, Today))
                && place.Id != State.Organisation,
            Refusal.ForField(
                "organisation",
                "not-a-cell",
                new("Đề nghị chọn chi bộ khác để chuyển hồ sơ đến.", "Choose another cell to move the case to.")
            )
        );
        MovesTo = move.Organisation;
        var interrupt = Run.Interrupts.FindMatching(move);
        if (interrupt is null)
        {
            RefuseUnless(Run.Rights.IsHandler(), Refusal.NotAllowed);
            RefuseUnless(MayHoldCaseOfSubject(move.Organisation), NotTheMembersCell);
        }
        else
        {
            Run.Interrupts.Record(interrupt, move, Run.Interrupts.ValidateAndRead(interrupt, move));
        }
        Relocate(move.Organisation, move.On, new(move.Reason, IsByHand: true));
        if (interrupt?.GoTo is { } target)
            Run.Interrupts.StartAgainAt(interrupt, target);
        Run.Settle();
        return Accept(Nothing);
    }

    /// <summary>The cell decides who is competent, so a member's case goes only to a cell that lists the member.</summary>
    private bool MayHoldCaseOfSubject(OrganisationId cell) =>
        State.Subject is not { Kind: Subject.Member, Person: { } person }
        || Facts.Member(person, Today) is not { IsMember: true } member
        || Facts.Organisations.MergedInto(cell, Today).Prepend(cell).Any(host => member.ListedIn(host) is not null);

    private static Refusal NotTheMembersCell =>
        Refusal.Invalid(
            "organisation",
            "Đảng viên này không sinh hoạt ở chi bộ đó. Đề nghị chuyển sinh hoạt trước; hồ sơ sẽ đi theo.",
            "This member does not belong to that cell. Transfer the member first, and the case follows."
        );

    internal void Relocate(OrganisationId to, DateOnly on, CellMove move)
    {
        Emit(new CaseMoved(State.Organisation, to, move.Reason, on));
        Run.Disturbances.MoveToCell(move);
    }

    /// <summary>Moves a case of a merged organisation to the successor, or ends it. Returns false if there was no merger.</summary>
    internal bool FollowMerger(string reason)
    {
        if (Facts.Organisations.SuccessorAt(State.Organisation, Today) is not { } successor)
            return false;
        if (Run.Periods.EndedWithItsOrganisation())
            Run.Finish(PeriodEnds.OutOfScope, withdrawn: false);
        else if (IsAwaitedByCampaign)
            Run.Campaigns.EndOutOfScope(reason);
        else
            Relocate(successor, Today, new(reason, IsByHand: false));
        return true;
    }

    /// <summary>Whether a campaign still waits for this organisation. After a merger it waits only for the successor's own case.</summary>
    private bool IsAwaitedByCampaign =>
        State is { Subject.Kind: Subject.OrganisationKind, Parent: { Progress.Done: null } or { Progress: null } };
}
