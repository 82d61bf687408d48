namespace Procedures.Organisations;

/// <summary>Ends a seat when its holder leaves the Party or the seat's cell. Restores the seat if that was entered by mistake.</summary>
internal static class MemberSeats
{
    /// <summary>Returns the person's seats that a change of the history affects, with their new dates.</summary>
    public static ImmutableArray<BodyMember> ChangedSeats(
        PersonId person,
        MemberTimeline before,
        MemberTimeline after,
        OrganisationDirectory directory
    )
    {
        var changed = ImmutableArray.CreateBuilder<BodyMember>();
        foreach (var seat in directory.AllSeats.Where(held => held.Person == person))
        {
            var endsWithCell = EndsWithCell(seat, before, directory);
            var oldLeavingDate = DayOfLeaving(seat, before, endsWithCell);
            var newLeavingDate = DayOfLeaving(seat, after, endsWithCell);
            if (newLeavingDate == oldLeavingDate)
                continue;
            var hadEndedByLeaving = oldLeavingDate is { } left && seat.To == left.AddDays(-1);
            var restored = hadEndedByLeaving && !HasSuccessor(seat, directory) ? seat with { To = null } : seat;
            var wanted = newLeavingDate is { } day && restored.IsOpenAt(day) ? restored.EndedBefore(day) : restored;
            if (wanted != seat)
                changed.Add(wanted);
        }
        return changed.ToImmutable();
    }

    /// <summary>A seat in a cell ends when its holder leaves that cell, unless they have held it as a member of another cell.</summary>
    private static bool EndsWithCell(BodyMember seat, MemberTimeline timeline, OrganisationDirectory directory)
    {
        var isOfCell = OrganisationTypes.IsCell(directory.TypeAt(seat.Organisation, seat.From));
        var elsewhereSince = FirstDay(seat, timeline, record => record.Cell != seat.Organisation);
        var isHeldFromElsewhere = elsewhereSince is { } day && seat.IsOpenAt(day);
        return isOfCell && !isHeldFromElsewhere;
    }

    /// <summary>Returns the first day on which the holder cannot hold the seat, or null if there is none.</summary>
    private static DateOnly? DayOfLeaving(BodyMember seat, MemberTimeline timeline, bool endsWithCell) =>
        FirstDay(seat, timeline, record => !record.IsMember || endsWithCell && record.Cell != seat.Organisation);

    private static DateOnly? FirstDay(BodyMember seat, MemberTimeline timeline, Func<MemberRecord, bool> fits) =>
        timeline
            .SplitAt([seat.From])
            .Stretches.Where(stretch => stretch.From >= seat.From && fits(stretch.Record))
            .Min(stretch => (DateOnly?)stretch.From);

    private static bool HasSuccessor(BodyMember seat, OrganisationDirectory directory) =>
        directory.SeatsAt(seat.Organisation).Any(other => other.Body == seat.Body && other.From > seat.To);
}
