using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Nobody holds a post or a seat after he has left.</summary>
internal sealed partial class Run
{
    /// <summary>Whoever leaves the Party or the province leaves his posts and seats, also where the drawing forgets to say so.</summary>
    private IEnumerable<RegisterEffect> EndsOfPosts(IReadOnlyCollection<RegisterEffect> effects) =>
        from leaving in effects.OfType<MemberEffect>()
        where leaving is MembershipEnded or StruckOffProbationary or MovedOut
        let person = leaving.Of ?? Concerned
        where !effects.Any(other => other is PostEnded { Everywhere: true } && (other.Of ?? Concerned) == person)
        let ending = new PostEnded(leaving.From, Everywhere: true) { Of = person, Organisation = State.Organisation }
        let change = ending.Change(TreeLook.Of(facts.Organisations, now))
        where change.Posts.Length + change.Seats.Length > 0
        select ending;

    /// <summary>An election may be entered after one of the elected has left. His seat then ends on the day when he left.</summary>
    private IEnumerable<RegisterEffect> EndsOfLateSeats(IReadOnlyCollection<RegisterEffect> effects) =>
        from given in effects.OfType<TreeEffect>()
        from person in ReceiversOf(given)
        where HasLeft(Record(person))
        select new PostEnded(DayOfLeaving(person, given.From), Everywhere: true)
        {
            Of = person,
            Organisation = State.Organisation,
        };

    private static IEnumerable<PersonId> ReceiversOf(TreeEffect effect) =>
        effect switch
        {
            SeatsSet set => set.Rows.Select(seat => seat.Member),
            PostGiven { Of: { } person } => [person],
            _ => [],
        };

    private static bool HasLeft(MemberRecord? member) => member is not null && MemberStates.HasLeft(member.State);

    /// <summary>The first day from <paramref name="since"/> on which he had left. The register answers for one day at a time, so this halves the range.</summary>
    private DateOnly DayOfLeaving(PersonId person, DateOnly since)
    {
        var (earliest, latest) = (Math.Min(since.DayNumber, Today.DayNumber), Today.DayNumber);
        while (earliest < latest)
        {
            var middle = (earliest + latest) / 2;
            if (HasLeft(facts.Member(person, DateOnly.FromDayNumber(middle))))
                latest = middle;
            else
                earliest = middle + 1;
        }
        return DateOnly.FromDayNumber(latest);
    }
}
