using System.Collections.Immutable;

namespace Procedures.Organisations;

/// <summary>A seat ends when its holder leaves the Party or the cell of that seat. It is held again when that was noted by mistake.</summary>
internal static class MemberSeats
{
    /// <summary>The person's seats that change when his history changes, as they are then.</summary>
    public static ImmutableArray<BodyMember> Following(
        PersonId person,
        MemberTimeline before,
        MemberTimeline after,
        OrganisationDirectory directory
    )
    {
        var changed = ImmutableArray.CreateBuilder<BodyMember>();
        foreach (var seat in directory.AllSeats.Where(held => held.Person == person))
        {
            var leftBefore = DayOfLeaving(seat, before, directory);
            var leaves = DayOfLeaving(seat, after, directory);
            if (leaves == leftBefore)
                continue;
            var hadEndedByLeaving = leftBefore is { } left && seat.To == left.AddDays(-1);
            var restored = hadEndedByLeaving && !HasSuccessor(seat, directory) ? seat with { To = null } : seat;
            var wanted = leaves is { } day && restored.IsOpenAt(day) ? restored.EndedBefore(day) : restored;
            if (wanted != seat)
                changed.Add(wanted);
        }
        return changed.ToImmutable();
    }

    /// <summary>The first day on which he cannot hold the seat; null: there is none.</summary>
    private static DateOnly? DayOfLeaving(BodyMember seat, MemberTimeline timeline, OrganisationDirectory directory)
    {
        var isOfCell = OrganisationTypes.IsCell(directory.TypeAt(seat.Organisation, seat.From));
        return timeline
            .SplitAt([seat.From])
            .Stretches.Where(stretch => stretch.From >= seat.From)
            .Where(stretch => !stretch.Record.IsMember || isOfCell && stretch.Record.Cell != seat.Organisation)
            .Min(stretch => (DateOnly?)stretch.From);
    }

    private static bool HasSuccessor(BodyMember seat, OrganisationDirectory directory) =>
        directory.SeatsAt(seat.Organisation).Any(other => other.Body == seat.Body && other.From > seat.To);
}
