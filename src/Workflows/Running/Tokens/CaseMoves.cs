using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Moves a case to another cell: by hand, with its member, or after a merger.</summary>
internal sealed class CaseMoves(Run run) : RunPart(run)
{
    /// <summary>The cell that counts the subject now, when the case lies in the one that counted him before; null: it stays where it is.</summary>
    internal OrganisationId? MovedAway() =>
        State.Subject is { Kind: Subject.Member, Person: { } person, Facts.Cell: { } before }
        && before == State.Organisation
        && Facts.Member(person, Today) is { IsMember: true } record
        && record.Cell != before
        && Facts.Organisations.Find(record.Cell) is not null
            ? record.Cell
            : null;

    /// <summary>
    /// As if somebody had moved the case: by the drawn move, where that asks for nothing, else without it. False: what is drawn of moves is over by now (his cell has voted on him),
    /// and the case ends where it is.
    /// </summary>
    internal bool FollowsTo(OrganisationId cell, string reason)
    {
        MovesTo = cell;
        var move = new MoveCase(cell, reason, Today) { By = By };
        var interrupt = Run.Interrupts.Fitting(move);
        if (interrupt is null && Definition.Interrupts.Any(otherInterrupt => otherInterrupt.Command == "move"))
        {
            MovesTo = null;
            Run.Names.LookUpSubject();
            return false;
        }
        if (interrupt is not null && AsksForNothing(interrupt, move))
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

    private bool AsksForNothing(Interrupt interrupt, MoveCase move)
    {
        var values = new CaseValues(Run, interrupt.Id, Interrupts.DataOf(move), move.On, []);
        return interrupt.Fields.All(field => !field.Required && field.RequiredWhen?.Holds(values) != true);
    }

    /// <summary>Where the case is being moved, while a move is looked at.</summary>
    internal OrganisationId? MovesTo { get; private set; }

    /// <summary>Lets a form that is only shown read where its move would go.</summary>
    internal void Consider(OrganisationId? cell) => MovesTo = cell;

    /// <summary>Whether the case's organisation and the other stand under the same committee directly under the province today.</summary>
    internal bool SameCommune(OrganisationId other) => DirectCommittee(State.Organisation) == DirectCommittee(other);

    private OrganisationId DirectCommittee(OrganisationId organisation) =>
        Facts
            .Organisations.AncestorsAt(organisation, Today)
            .Prepend(organisation)
            .LastOrDefault(otherOrganisation => otherOrganisation != Facts.Organisations.Root, organisation);

    internal Decision MoveCase(MoveCase move)
    {
        RequireReason(move.Reason);
        RequirePast(move.On);
        RefuseUnless(
            Facts.Organisations.Find(move.Organisation) is { } place
                && OrganisationTypes.IsCell(Facts.Organisations.TypeAt(place.Id, Today))
                && place.Id != State.Organisation,
            Refusal.At(
                "organisation",
                "not-a-cell",
                new("Đề nghị chọn chi bộ khác để chuyển hồ sơ đến.", "Choose another cell to move the case to.")
            )
        );
        MovesTo = move.Organisation;
        var interrupt = Run.Interrupts.Fitting(move);
        if (interrupt is null)
            RefuseUnless(Run.Rights.IsHandler(), Refusal.NotAllowed);
        else
        {
            Run.Interrupts.Record(interrupt, move, Run.Interrupts.Read(interrupt, move));
        }
        Relocate(move.Organisation, move.On, new(move.Reason, IsByHand: true));
        if (interrupt?.GoTo is { } target)
            Run.Interrupts.StartAgainAt(interrupt, target);
        Run.Settle();
        return Accept(Nothing);
    }

    internal void Relocate(OrganisationId to, DateOnly on, CellMove move)
    {
        Emit(new CaseMoved(State.Organisation, to, move.Reason, on));
        Run.Disturbances.MoveToCell(move);
    }

    /// <summary>A case of a merged organisation goes on where the members went, or ends. False: there was no merger.</summary>
    internal bool FollowMerger(string reason)
    {
        if (Facts.Organisations.SuccessorAt(State.Organisation, Today) is not { } successor)
            return false;
        if (Run.Periods.EndedWithItsOrganisation())
            Run.Finish(PeriodEnds.OutOfScope, withdrawn: false);
        else if (IsOwedToCampaign)
            Run.Campaigns.EndOutOfScope(reason);
        else
            Relocate(successor, Today, new(reason, IsByHand: false));
        return true;
    }

    /// <summary>A campaign still waits for this organisation. After a merger it waits for the successor's own case alone.</summary>
    private bool IsOwedToCampaign =>
        State is { Subject.Kind: Subject.OrganisationKind, Parent: { Progress.Done: null } or { Progress: null } };
}
