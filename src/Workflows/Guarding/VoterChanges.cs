using Procedures.Organisations;
using Procedures.Votes;

namespace Procedures.Guarding;

/// <summary>
/// Finds out whether a change of a member's record changes who votes. It counts the member before and after, as a vote does: under
/// every rule, absent and present. The rule of a particular vote is never read, because that vote may be restricted.
/// </summary>
public static class VoterChanges
{
    /// <summary>Returns the cells whose meeting on that day counts the member differently.</summary>
    /// <param name="before">null: the register does not know the member on that day</param>
    public static IEnumerable<OrganisationId> FindAffectedCells(MemberRecord? before, MemberRecord? after, DateOnly on)
    {
        if (before == after)
            return [];
        MemberRecord[] records = [.. new[] { before, after }.OfType<MemberRecord>()];
        return records
            .Select(record => record.Cell)
            .Distinct()
            .Where(cell => IsCountedDifferently(records[0].Id, CountIn(cell, before), CountIn(cell, after)));

        Count CountIn(OrganisationId cell, MemberRecord? record) =>
            (rule, attendance) =>
                VoteBase.ForCell(rule, record?.Cell == cell ? [RollMember.From(record)] : [], on, attendance);
    }

    /// <summary>Whether the body counts the holder of the seat differently.</summary>
    public static bool AffectsCommittee(BodyMember seat, MemberRecord? before, MemberRecord? after)
    {
        return before != after && IsCountedDifferently(seat.Person, CountWith(before), CountWith(after));

        Count CountWith(MemberRecord? record) =>
            (rule, attendance) =>
                VoteBase.ForCommittee(rule, [RollMember.From(seat).WithMarksOf(record)], attendance, concerned: null);
    }

    private static bool IsCountedDifferently(PersonId member, Count before, Count after)
    {
        Attendance[] absentAndPresent = [Attendance.Unknown, Attendance.From([member])];
        return WhoCounts.Elementary.Any(rule =>
            absentAndPresent.Any(attendance => before(rule, attendance).Size != after(rule, attendance).Size)
        );
    }

    private delegate VoteBase Count(WhoCounts rule, Attendance attendance);
}
