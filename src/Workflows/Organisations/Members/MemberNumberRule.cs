using Procedures.Organisations.Matching;

namespace Procedures.Organisations;

/// <summary>No two people have the same member number (số lý lịch). Case and extra spaces do not make numbers different.</summary>
public static class MemberNumberRule
{
    /// <summary>The name of the number in forms and in effects.</summary>
    public const string Field = "memberNumber";

    /// <summary>The refusal. It does not say who has the number, because the user may not know that person.</summary>
    public static readonly Text Taken = new(
        "Số lý lịch này đã cấp cho đảng viên khác. Đề nghị kiểm tra lại số.",
        "Another member already has this member number. Check the number."
    );

    /// <summary>
    /// Returns the number that a change gives to a person, or with which they return to the lists; else null. A number that stays is not
    /// checked, so an old duplicate blocks no other change.
    /// </summary>
    /// <param name="before">null for a person who is new to the register</param>
    /// <param name="after">the record after the change</param>
    public static string? NewNumberOf(MemberRecord? before, MemberRecord after)
    {
        if (string.IsNullOrWhiteSpace(after.MemberNumber) || after.State == MemberStates.Out)
            return null;
        var isReturning = before?.State == MemberStates.Out || (before?.IsMember == false && after.IsMember);
        return isReturning || !SameWords.AreEqual(before?.MemberNumber, after.MemberNumber) ? after.MemberNumber : null;
    }

    /// <summary>
    /// Whether one of the other records has the member's number. A removed entry keeps no number. A former member who returns under a
    /// new entry may use their own number again.
    /// </summary>
    public static bool IsTaken(MemberRecord member, IEnumerable<MemberRecord> others) =>
        others.Any(other =>
            other.Id != member.Id
            && other.State != MemberStates.Out
            && SameWords.AreEqual(other.MemberNumber, member.MemberNumber)
            && !IsEarlierEntry(other, member)
        );

    private static bool IsEarlierEntry(MemberRecord other, MemberRecord member) =>
        MemberStates.HasLeft(other.State)
        && SameWords.AreEqual(other.Name, member.Name)
        && other.BirthDate == member.BirthDate;
}
