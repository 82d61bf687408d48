using Procedures.Rules;
using Procedures.Votes;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Votes;

public sealed class MeetingCountingTests
{
    private static readonly DateOnly MeetingDate = Day("03-02-2027");
    private static readonly Threshold Half = Book.GetValue("quorum.meeting", MeetingDate).Threshold.Threshold;
    private static readonly WhoCounts Cell = WhoCounts.By(Book.GetValue("vote.base.cell", MeetingDate));
    private static readonly WhoCounts Congress = BaseRule(
        "official-on-meeting-date",
        "minus-suspended",
        "minus-exempt-and-absent",
        "minus-temporary-elsewhere-and-absent"
    );
    private static readonly WhoCounts Election = BaseRule(
        "official-on-meeting-date",
        "minus-suspended",
        "minus-exempt-and-absent",
        "minus-temporary-elsewhere-and-absent",
        "minus-excused"
    );

    [Theory]
    [InlineData(9, true, "Có mặt 9/17, cần 9.")]
    [InlineData(8, false, "Cần có mặt 9/17; có mặt 8, thiếu 1: không đủ điều kiện họp.")]
    public void Exempt_and_temporarily_transferred_members_lower_the_quorum_and_the_majority(
        int came,
        bool valid,
        string words
    )
    {
        var roll = Roll(came, absent: 17 - came, exempt: 2, elsewhere: 1);
        var summoned = VoteBase.ForCell(Cell, Members(roll), MeetingDate, roll.Attendance);
        var count = MeetingCounting.Count(summoned, roll.Attendance, Half);
        (count.Summoned.Size, count.Needed, count.Present, count.IsValid, count.Words.Vi).ShouldBe(
            (17, 9, came, valid, words)
        );
        MeetingCounting
            .CountMotion(
                summoned,
                roll.Attendance,
                Book.GetValue("vote.cell.ordinary", MeetingDate).Threshold.Threshold
            )
            .Needed.ShouldBe(9);
    }

    [Theory]
    [InlineData(0, 17, 12, 9)]
    [InlineData(1, 18, 12, 10)]
    public void An_exempt_member_who_comes_and_votes_makes_the_base_larger(
        int exemptWhoCame,
        int size,
        int twoThirds,
        int half
    )
    {
        var roll = Roll(17 + exemptWhoCame, exempt: 3 - exemptWhoCame);
        if (exemptWhoCame > 0)
            roll = new(roll.Rows.SetItem(0, roll.Rows[0] with { Member = roll.Rows[0].Member with { Exempt = true } }));
        var @base = VoteBase.ForCell(Cell, Members(roll), MeetingDate, roll.Attendance);
        (@base.Size, Threshold.AtLeast(2, 3).VotesNeeded(@base.Size), Half.VotesNeeded(@base.Size)).ShouldBe(
            (size, twoThirds, half)
        );
    }

    [Fact]
    public void Three_excused_for_the_whole_congress_count_for_the_quorum_and_not_for_the_election()
    {
        var roll = Roll(17, excused: 3);
        MeetingCounting
            .Count(
                VoteBase.ForCell(Congress, Members(roll), MeetingDate, roll.Attendance),
                roll.Attendance,
                Threshold.AtLeast(2, 3)
            )
            .Words.Vi.ShouldBe("Có mặt 17/20, cần 14.");
        Half.VotesNeeded(VoteBase.ForCell(Election, Members(roll), MeetingDate, roll.Attendance).Size).ShouldBe(9);
        var latecomer = Roll(18, excused: 2);
        Half.VotesNeeded(VoteBase.ForCell(Election, Members(latecomer), MeetingDate, latecomer.Attendance).Size)
            .ShouldBe(10);
    }

    [Theory]
    [InlineData(5, true, "Có mặt 17/17, cần 9.")]
    [InlineData(4, false, "Cần có người dự của 5/8 tổ chức trực thuộc; mới có 4, thiếu 1: không đủ điều kiện họp.")]
    public void A_meeting_is_invalid_if_too_few_organisations_are_represented(int there, bool valid, string words)
    {
        var roll = Roll(17);
        var count = MeetingCounting.Count(
            VoteBase.ForCell(Cell, Members(roll), MeetingDate, roll.Attendance),
            roll.Attendance,
            Half
        );
        var represented = MeetingCounting.CheckRepresentation(count, there, 8, Half);
        (represented.IsValid, represented.Words.Vi).ShouldBe((valid, words));
        MeetingCounting.CheckRepresentation(count, 0, 0, Half).ShouldBe(count, "nothing is below it");
    }

    // 294-QĐ/TW, 9.3.2
    [Fact]
    public void A_temporarily_transferred_member_counts_only_when_attending()
    {
        RollMember away = VoteBaseTests.Official(1) with { TemporaryElsewhere = true };
        var came = new Attendance([away.Person], []);
        VoteBase.ForCell(Congress, [away], MeetingDate, came).Size.ShouldBe(1);
        VoteBase.ForCell(Congress, [away], MeetingDate, Attendance.Unknown).Size.ShouldBe(0);
        VoteBase.ForCell(Cell, [away], MeetingDate, came).Size.ShouldBe(1);
        VoteBase.ForCell(Cell, [away], MeetingDate, Attendance.Unknown).Size.ShouldBe(0);
    }

    [Fact]
    public void A_temporary_member_is_on_the_roll_but_not_in_the_base()
    {
        var guest = VoteBaseTests.Official(1) with { TemporaryHere = true };
        var roll = new MeetingRoll([new(guest, RollStates.Present)]);
        (roll.Attended, roll.Due).ShouldBe((1, 1));
        VoteBase
            .ForCell(Cell, [guest], MeetingDate, roll.Attendance)
            .Excluded.Single()
            .Reason.ShouldBe("temporary-here");
    }

    [Fact]
    public void The_person_concerned_counts_where_the_rule_says_so()
    {
        var member = VoteBaseTests.Official(1);
        VoteBase
            .ForCell(BaseRule("official-on-meeting-date"), [member], MeetingDate, Attendance.Unknown, member.Person)
            .Size.ShouldBe(0);
        VoteBase
            .ForCell(
                BaseRule("official-on-meeting-date", "with-person-concerned"),
                [member],
                MeetingDate,
                Attendance.Unknown,
                member.Person
            )
            .Size.ShouldBe(1);
        VoteBase
            .ForCommittee(WhoCounts.Everybody, [member], member.Person)
            .Excluded.Single()
            .Reason.ShouldBe("person-concerned");
        VoteBase.ForCommittee(BaseRule("with-person-concerned"), [member], member.Person).Size.ShouldBe(1);
    }

    [Fact]
    public void A_suspended_member_of_a_committee_is_left_out_where_the_rule_says_so()
    {
        var suspended = VoteBaseTests.Official(1) with { Suspended = true };
        VoteBase.ForCommittee(WhoCounts.Everybody, [suspended]).Size.ShouldBe(1);
        VoteBase.ForCommittee(BaseRule("minus-suspended"), [suspended]).Size.ShouldBe(0);
    }

    [Fact]
    public void An_unknown_keyword_in_a_base_rule_is_refused() =>
        Should.Throw<UnfitRule>(() => BaseRule("minus-suspendet"));

    [Fact]
    public void A_meeting_of_nobody_or_of_too_few_is_no_valid_meeting()
    {
        MeetingCounting.Count(new VoteBase([], []), Attendance.Unknown, Half).IsValid.ShouldBeFalse();
        var roll = Roll(2);
        var count = MeetingCounting.Count(
            VoteBase.ForCell(Cell, Members(roll), MeetingDate, roll.Attendance),
            roll.Attendance,
            Half,
            minimum: 3
        );
        (count.IsValid, count.Words.Vi).ShouldBe(
            (false, "Có 2 người được tính, cần ít nhất 3: không đủ điều kiện họp.")
        );
    }

    [Fact]
    public void Twenty_of_twenty_two_attended_and_the_share_is_compared_without_rounding()
    {
        var roll = Roll(18, excused: 2, probationary: 2);
        (roll.Attended, roll.Due, roll.Excused).ShouldBe((20, 22, 2));
        (roll.Share * 22).ShouldBe(20, 0.0000001m);
        Roll(9, exempt: 2, elsewhere: 1, excused: 1).Share.ShouldBe(0.9m);
        new MeetingRoll([]).Share.ShouldBe(0);
    }

    [Theory]
    [InlineData(null, null, null, 17, true, true)]
    [InlineData(null, 3, 5, 9, true, true)]
    [InlineData(null, 4, 5, 8, true, false)]
    [InlineData(9, 3, 4, 9, false, true)]
    public void A_motion_begins_with_everybody_in_favour_and_must_add_up(
        int? votesFor,
        int? against,
        int? noOpinion,
        int inFavour,
        bool addsUp,
        bool adopted
    )
    {
        var roll = Roll(17);
        var motion = MeetingCounting.CountMotion(
            VoteBase.ForCell(Cell, Members(roll), MeetingDate, roll.Attendance),
            roll.Attendance,
            Half,
            votesFor,
            against,
            noOpinion
        );
        (motion.For, motion.Needed, motion.AddsUp, motion.IsAdopted).ShouldBe((inFavour, 9, addsUp, adopted));
        if (!addsUp)
            motion
                .Refusal(new("Thông qua nghị quyết"))
                .Vi.ShouldBe("Thông qua nghị quyết: cộng lại được 16, phải bằng 17 người có mặt được biểu quyết.");
    }

    [Fact]
    public void A_threshold_of_those_present_ignores_absent_members()
    {
        var roll = Roll(9, absent: 8);
        var came = VoteBase.ForCell(Cell, Members(roll), MeetingDate, roll.Attendance).WhoCame(roll.Attendance);
        MeetingCounting.CountMotion(came, roll.Attendance, Half, 5, 4, 0).IsAdopted.ShouldBeTrue();
    }

    [Fact]
    public void Consecutive_absences_reset_on_attendance_and_pause_during_exemption()
    {
        var absent = VoteBaseTests.Official(1);
        var exempt = VoteBaseTests.Official(2);
        var excused = VoteBaseTests.Official(3);
        var before = new Dictionary<PersonId, int> { [absent.Person] = 3, [exempt.Person] = 2 };
        var roll = new MeetingRoll([
            new(absent, RollStates.Absent),
            new(exempt, RollStates.Exempt),
            new(excused, RollStates.Excused),
        ]).WithMissedCounts(before);
        roll.Rows.Select(row => row.Missed).ShouldBe([4, 2, 1]);
        roll.LongestAbsence.ShouldBe(4);
        new MeetingRoll([new(absent, RollStates.Present)]).WithMissedCounts(before).LongestAbsence.ShouldBe(0);
    }

    [Fact]
    public void The_roll_state_is_prefilled_from_the_register()
    {
        RollStates.KnownOf(VoteBaseTests.Official(1)).ShouldBeNull();
        RollStates.KnownOf(VoteBaseTests.Official(1) with { Exempt = true }).ShouldBe("exempt");
        RollStates
            .KnownOf(VoteBaseTests.Official(1) with { Exempt = true, TemporaryElsewhere = true })
            .ShouldBe("elsewhere");
        RollStates.KnownOf(VoteBaseTests.Official(1) with { Exempt = true, Suspended = true }).ShouldBe("suspended");
    }

    private static WhoCounts BaseRule(params string[] words) =>
        WhoCounts.By(Book.GetValue("vote.base.cell", MeetingDate) with { Content = new ListRule([.. words]) });

    private static IEnumerable<RollMember> Members(MeetingRoll roll) => roll.Rows.Select(row => row.Member);

    /// <summary>Full members who came, then the others; probationary members came too.</summary>
    private static MeetingRoll Roll(
        int came,
        int excused = 0,
        int absent = 0,
        int exempt = 0,
        int elsewhere = 0,
        int probationary = 0
    )
    {
        var number = 0;
        return new([
            .. Rows(came, RollStates.Present),
            .. Rows(excused, RollStates.Excused),
            .. Rows(absent, RollStates.Absent),
            .. Rows(exempt, RollStates.Exempt).Select(row => row with { Member = row.Member with { Exempt = true } }),
            .. Rows(elsewhere, RollStates.Elsewhere)
                .Select(row => row with { Member = row.Member with { TemporaryElsewhere = true } }),
            .. Rows(probationary, RollStates.Present)
                .Select(row => row with { Member = row.Member with { State = "probationary", VotingFrom = null } }),
        ]);

        IEnumerable<RollRow> Rows(int count, string state) =>
            Enumerable.Range(0, count).Select(_ => new RollRow(VoteBaseTests.Official(++number), state)).ToArray();
    }
}
