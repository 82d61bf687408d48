using Procedures.Api.Application.Access.TwoPeople;
using Procedures.Api.Storage.Access;
using Procedures.Guarding;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register.Seats;

/// <summary>
/// Every change of seats needs a second person. Any body can be made competent for a restricted matter, and its members can then chair or
/// confirm its vote.
/// </summary>
internal static class SeatAccess
{
    /// <summary>Returns null if nothing changes.</summary>
    public static AccessChange? ChangeOf(SeatPlan plan, string? reason, AccessGuard guard)
    {
        BodyMember[] changed = [.. plan.Added, .. plan.Removed];
        if (changed.Length == 0)
            return null;
        var added = plan.Added.ToLookup(SeatRules.HolderOf);
        var removed = plan.Removed.ToLookup(SeatRules.HolderOf);
        var holders = changed.DistinctBy(SeatRules.HolderOf).ToArray();
        var lines = holders
            .GroupBy(seat =>
                (seat.Organisation, seat.Body, Before: DescribeDays(removed, seat), After: DescribeDays(added, seat))
            )
            .Select(seats => DescribeChange([.. seats], seats.Key.Before, seats.Key.After, guard.Directory));
        var concerned = holders.Where(seat => !IsHeldByApprover(seat, guard)).DistinctBy(seat => seat.Person).ToArray();
        return new(
            TitleOf(plan),
            [.. reason is null ? lines : lines.Append(RequestLines.Because(reason))],
            guard.CommonAncestor(changed.Select(seat => seat.Organisation)),
            [.. concerned.Select(seat => seat.Person)]
        )
        {
            Workplaces = [.. concerned.Select(seat => seat.Organisation)],
        };
    }

    public static Text TitleOf(SeatPlan plan)
    {
        var people = plan.Added.Concat(plan.Removed).DistinctBy(seat => seat.Person).Count();
        var members = Plural.Format(people, "committee member");
        if (!plan.Removed.Any())
            return new($"Ghi {people} đồng chí vào danh sách ủy viên", $"Add {members}");
        return plan.Added.Any()
            ? new($"Sửa ngày của {people} ủy viên", $"Change the dates of {members}")
            : new($"Bỏ {people} đồng chí khỏi danh sách ủy viên", $"Remove {members}");
    }

    /// <summary>
    /// The secretary and the inspection head sit on their own committee, and oversee its restricted work anyway. They may approve its list:
    /// otherwise nobody could approve the list of the provincial committee.
    /// </summary>
    private static bool IsHeldByApprover(BodyMember seat, AccessGuard guard) =>
        guard
            .Directory.PostsOf(seat.Person, guard.Today)
            .Any(post =>
                GuardedPosts.CanApprove(post.Role)
                && guard.Directory.IsWithin(seat.Organisation, post.Organisation, guard.Today)
            );

    /// <summary>Null if the person has none of these seats in the body.</summary>
    private static Text? DescribeDays(ILookup<(OrganisationId, string, PersonId), BodyMember> seats, BodyMember holder)
    {
        Text[] days = [.. seats[holder.HolderOf()].Select(seat => SeatWords.DescribeDays(seat.From, seat.To))];
        return days.Length == 0
            ? null
            : new(string.Join("; ", days.Select(text => text.Vi)), string.Join("; ", days.Select(text => text.En)));
    }

    private static Text DescribeChange(BodyMember[] seats, Text? before, Text? after, OrganisationDirectory directory)
    {
        var body = SeatWords.DescribeBody(seats[0].Organisation, seats[0].Body, directory);
        var names = string.Join(", ", seats.Select(seat => seat.Name));
        if (before is null)
            return new($"{body.Vi}, {after!.Vi}: {names}", $"{body.En}, {after.En}: {names}");
        var subject = new Text($"{names} ({body.Vi})", $"{names} ({body.En})");
        return RequestLines.Changed(subject, before, after ?? new("chưa từng là ủy viên", "never a member"));
    }
}
