namespace Procedures.Votes;

/// <summary>The result of checking a roll against the quorum.</summary>
/// <param name="Summoned">who is counted for the quorum</param>
/// <param name="Present">those of them who came</param>
/// <param name="Needed">how many of them have to come</param>
public sealed record MeetingCount(VoteBase Summoned, int Present, int Needed, bool IsValid, Text Words);

/// <summary>What a meeting decided by member card.</summary>
/// <param name="Base">the number of people from which the share is calculated</param>
/// <param name="Voters">those of them who came: everybody has one card</param>
public sealed record MotionCount(int For, int Against, int NoOpinion, int Base, int Voters, int Needed)
{
    public bool IsAdopted => Base > 0 && For >= Needed;
    public bool AddsUp => For >= 0 && Against >= 0 && NoOpinion >= 0 && (long)For + Against + NoOpinion == Voters;

    /// <summary>Says whether the motion was adopted, with the votes that it got and needed.</summary>
    public Text Result(Text motion) =>
        IsAdopted
            ? MeetingCounting.Sentence(
                $"{motion.Vi}: đạt ({For} tán thành, {Against} không tán thành; cần {Needed} tán thành).",
                $"{motion.En}: adopted ({For} in favour, {Against} against; {Needed} needed)."
            )
            : MeetingCounting.Sentence(
                $"{motion.Vi}: không đạt ({For} tán thành, {Against} không tán thành; cần {Needed} tán thành).",
                $"{motion.En}: rejected ({For} in favour, {Against} against; {Needed} needed)."
            );

    /// <summary>The error for counts that do not add up to the voters present. Use it only when <see cref="AddsUp"/> is false.</summary>
    public Text Refusal(Text motion) =>
        MeetingCounting.Sentence(
            $"{motion.Vi}: cộng lại được {(long)For + Against + NoOpinion}, phải bằng {Voters} người có mặt được biểu quyết.",
            $"{motion.En}: the votes add up to {(long)For + Against + NoOpinion}, but the number of eligible voters present is {Voters}."
        );
}

/// <summary>Whether a meeting may decide, and what it decided.</summary>
public static class MeetingCounting
{
    /// <param name="quorum">null: the meeting is valid with any attendance</param>
    /// <param name="minimum">the smallest base that may meet</param>
    public static MeetingCount Count(VoteBase summoned, Attendance attendance, Threshold? quorum, int minimum = 0)
    {
        var size = summoned.Size;
        var present = summoned.WhoCame(attendance).Size;
        if (size < Math.Max(1, minimum))
            return new(
                summoned,
                present,
                0,
                IsValid: false,
                size == 0
                    ? new(
                        "Không có ai được tính để biểu quyết: không đủ điều kiện họp.",
                        "No quorum: nobody is eligible to vote."
                    )
                    : Sentence(
                        $"Có {size} người được tính, cần ít nhất {minimum}: không đủ điều kiện họp.",
                        $"No quorum: {Plural.Format(size, "eligible voter")}, at least {minimum} needed."
                    )
            );
        var needed = quorum?.VotesNeeded(size) ?? 1;
        return present < needed
            ? new(
                summoned,
                present,
                needed,
                IsValid: false,
                Sentence(
                    $"Cần có mặt {needed}/{size}; có mặt {present}, thiếu {needed - present}: không đủ điều kiện họp.",
                    $"No quorum: {present} of {size} present, {needed} needed ({needed - present} short)."
                )
            )
            : new(
                summoned,
                present,
                needed,
                IsValid: true,
                Sentence($"Có mặt {present}/{size}, cần {needed}.", $"{present} of {size} present, {needed} needed.")
            );
    }

    /// <summary>Makes the meeting invalid when enough people came, but from too few of the organisations that must be represented.</summary>
    /// <param name="representedCount">the number of organisations from which somebody came</param>
    public static MeetingCount CheckRepresentation(
        MeetingCount count,
        int representedCount,
        int organisationCount,
        Threshold share
    )
    {
        var needed = organisationCount == 0 ? 0 : share.VotesNeeded(organisationCount);
        return !count.IsValid || representedCount >= needed
            ? count
            : count with
            {
                IsValid = false,
                Words = Sentence(
                    $"Cần có người dự của {needed}/{organisationCount} tổ chức trực thuộc; mới có {representedCount}, thiếu {needed - representedCount}: không đủ điều kiện họp.",
                    $"No quorum: {representedCount} of {organisationCount} organisations represented, {needed} needed ({needed - representedCount} short)."
                ),
            };
    }

    /// <summary>
    /// Counts a motion. If the votes in favour are not given, all remaining voters are in favour.
    /// </summary>
    public static MotionCount CountMotion(
        VoteBase @base,
        Attendance attendance,
        Threshold threshold,
        int? votesFor = null,
        int? against = null,
        int? noOpinion = null
    )
    {
        var voters = @base.WhoCame(attendance).Size;
        return new(
            votesFor ?? voters - (against ?? 0) - (noOpinion ?? 0),
            against ?? 0,
            noOpinion ?? 0,
            @base.Size,
            voters,
            @base.Size == 0 ? 0 : threshold.VotesNeeded(@base.Size)
        );
    }

    internal static Text Sentence(FormattableString vi, FormattableString en) =>
        new(vi.ToString(CultureInfo.InvariantCulture), en.ToString(CultureInfo.InvariantCulture));
}
