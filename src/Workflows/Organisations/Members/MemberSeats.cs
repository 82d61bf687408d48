namespace Procedures.Organisations;

/// <summary>Ends a seat when its holder leaves the Party or the seat's organisation. Restores the seat if that was entered by mistake.</summary>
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
            var endsWithMove = EndsWithMove(seat, before, directory);
            var oldLeavingDate = DayOfLeaving(seat, before, endsWithMove, directory);
            var newLeavingDate = DayOfLeaving(seat, after, endsWithMove, directory);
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

    /// <summary>A seat ends when its holder leaves its organisation, unless they have held it from outside before.</summary>
    private static bool EndsWithMove(BodyMember seat, MemberTimeline timeline, OrganisationDirectory directory) =>
        FirstDay(seat, timeline, (record, day) => IsOutside(seat, record, day, directory)) is not { } outsideSince
        || !seat.IsOpenAt(outsideSince);

    /// <summary>Returns the first day on which the holder cannot hold the seat, or null if there is none.</summary>
    private static DateOnly? DayOfLeaving(
        BodyMember seat,
        MemberTimeline timeline,
        bool endsWithMove,
        OrganisationDirectory directory
    ) =>
        FirstDay(seat, timeline, (record, day) =>
            !record.IsMember || endsWithMove && IsOutside(seat, record, day, directory)
        );

    /// <summary>
    /// Checks whether the member's cell is outside the seat's organisation. If the cell itself was put under another
    /// committee, the member has not moved and does not count as outside.
    /// </summary>
    private static bool IsOutside(
        BodyMember seat,
        MemberRecord record,
        DateOnly day,
        OrganisationDirectory directory
    ) =>
        !directory.IsWithin(record.Cell, seat.Organisation, day)
        && !directory.IsWithin(record.Cell, seat.Organisation, seat.From);

    private static DateOnly? FirstDay(
        BodyMember seat,
        MemberTimeline timeline,
        Func<MemberRecord, DateOnly, bool> fits
    ) =>
        timeline
            .SplitAt([seat.From])
            .Stretches.Where(period => period.From >= seat.From && fits(period.Record, period.From))
            .Min(period => (DateOnly?)period.From);

    private static bool HasSuccessor(BodyMember seat, OrganisationDirectory directory) =>
        directory.SeatsAt(seat.Organisation).Any(other => other.Body == seat.Body && other.From > seat.To);
}
