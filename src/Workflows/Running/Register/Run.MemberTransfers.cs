using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>A case goes with its member: whatever is under way about him when another cell receives him is under way there.</summary>
internal sealed partial class Run
{
    /// <summary>The cell that counts the subject now, when the case lies in the one that counted him before; null: it stays where it is.</summary>
    private OrganisationId? MovedAway() =>
        State.Subject is { Kind: Subject.Member, Person: { } person, Facts.Cell: { } before }
        && before == State.Organisation
        && facts.Member(person, Today) is { IsMember: true } record
        && record.Cell != before
        && facts.Organisations.Find(record.Cell) is not null
            ? record.Cell
            : null;

    /// <summary>
    /// As if somebody had moved the case: by the drawn move, where that asks for nothing, else without it. False: what is drawn of moves is over by now (his cell has voted on him),
    /// and the case ends where it is.
    /// </summary>
    private bool FollowsTo(OrganisationId cell, string reason)
    {
        MovesTo = cell;
        var move = new MoveCase(cell, reason, Today) { By = by };
        var interrupt = Fitting(move);
        if (interrupt is null && definition.Interrupts.Any(one => one.Command == "move"))
        {
            MovesTo = null;
            LookUpSubject();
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
                    DataOf(move),
                    now,
                    default
                )
            );
        else
            interrupt = null;
        LookUpSubject();
        Relocate(cell, reason, Today, HoldersToday);
        if (interrupt?.GoTo is not { } target)
            return true;
        StartAgainAt(interrupt, target);
        Settle();
        return true;
    }

    private void LookUpSubject()
    {
        if (facts.Member(State.Subject.Person!.Value, Today) is { } record)
            Emit(new SubjectLookedUp(record.Name, SubjectFacts.Of(record)));
    }

    private bool AsksForNothing(Interrupt interrupt, MoveCase move)
    {
        var values = new CaseValues(this, interrupt.Id, DataOf(move), move.On, []);
        return interrupt.Fields.All(field => !field.Required && field.RequiredWhen?.Holds(values) != true);
    }
}
