using Procedures.Api.Application.TwoPeople;
using Procedures.Api.Storage.Access;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Seats;

/// <summary>
/// A new or longer seat needs a second person. Any body can be made competent for a restricted matter, and its members can then chair or
/// confirm its vote.
/// </summary>
internal static class SeatAccess
{
    /// <summary>Returns null if nobody gains a seat.</summary>
    public static AccessChange? ChangeOf(BodyMember[] gained, string? reason, AccessGuard guard)
    {
        if (gained.Length == 0)
            return null;
        var people = gained.DistinctBy(seat => seat.Person).Count();
        var lines = gained
            .GroupBy(seat => (seat.Organisation, seat.Body, seat.From, seat.To))
            .Select(seats => LineOf([.. seats], guard.Directory));
        var concerned = gained.Where(seat => !IsOfApprover(seat, guard)).DistinctBy(seat => seat.Person).ToArray();
        return new(
            new($"Ghi {people} đồng chí vào danh sách ủy viên", $"Add {Plural.Of(people, "committee member")}"),
            [.. reason is null ? lines : lines.Append(RequestLines.Because(reason))],
            guard.CommonAncestor(gained.Select(seat => seat.Organisation)),
            [.. concerned.Select(seat => seat.Person)]
        )
        {
            Workplaces = [.. concerned.Select(seat => seat.Organisation)],
        };
    }

    /// <summary>
    /// The secretary and the inspection head sit on their own committee, and oversee its restricted work anyway. They may approve its list:
    /// otherwise nobody could approve that of the province.
    /// </summary>
    private static bool IsOfApprover(BodyMember seat, AccessGuard guard) =>
        guard
            .Directory.PostsOf(seat.Person, guard.Today)
            .Any(post =>
                GuardedPosts.Approves(post.Role)
                && guard.Directory.IsWithin(seat.Organisation, post.Organisation, guard.Today)
            );

    private static Text LineOf(BodyMember[] seats, OrganisationDirectory directory)
    {
        var body = SeatWords.Body(seats[0].Organisation, seats[0].Body, directory);
        var days = SeatWords.Days(seats[0].From, seats[0].To);
        var names = string.Join(", ", seats.Select(seat => seat.Name));
        return new($"{body.Vi}, {days.Vi}: {names}", $"{body.En}, {days.En}: {names}");
    }
}
