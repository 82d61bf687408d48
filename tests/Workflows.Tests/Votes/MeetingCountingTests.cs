using Procedures.Rules;
using Procedures.Votes;
using static Procedures.Workflows.Tests.Rules.Shelf;

namespace Procedures.Workflows.Tests.Votes;

public sealed class MeetingCountingTests
{
    private static readonly DateOnly Day1 = Day("03-02-2027");
    private static readonly Threshold Half = Book.At("quorum.meeting", Day1).Threshold.Threshold;
    private static readonly WhoCounts Cell = WhoCounts.By(Book.At("vote.base.cell", Day1));
    private static readonly WhoCounts Congress = Words(
        "official-on-meeting-date",
        "minus-suspended",
        "minus-exempt-and-absent",
        "minus-temporary-elsewhere-and-absent"
    );
    private static readonly WhoCounts Election = Words(
        "official-on-meeting-date",
        "minus-suspended",
        "minus-exempt-and-absent",
        "minus-temporary-elsewhere-and-absent",
        "minus-excused"
    );

    [Theory]
    [InlineData(9, true, "Có mặt 9/17, cần 9.")]
    [InlineData(8, false, "Cần có mặt 9/17; có mặt 8, thiếu 1: không đủ điều kiện họp.")]
    public void Scenario_5_of_twenty_with_two_exempt_and_one_elsewhere_nine_must_be_there_and_nine_in_favour(
        int came,
        bool valid,
        string words
    )
    {
        var roll = Roll(came, absent: 17 - came, exempt: 2, elsewhere: 1);
        var summoned = VoteBase.OfCell(Cell, Members(roll), Day1, roll.Attendance);
        var count = MeetingCounting.Count(summoned, roll.Attendance, Half);
        (count.Summoned.Size, count.Needed, count.Present, count.IsValid, count.Words.Vi).ShouldBe(
            (17, 9, came, valid, words)
        );
        MeetingCounting
            .CountMotion(summoned, roll.Attendance, Book.At("vote.cell.ordinary", Day1).Threshold.Threshold)
            .Needed.ShouldBe(9);
    }

    [Theory]
    [InlineData(0, 17, 12, 9)]
    [InlineData(1, 18, 12, 10)]
    public void Scenario_15_an_exempt_member_who_comes_and_votes_makes_the_base_larger(
        int exemptWhoCame,
        int size,
        int twoThirds,
        int half
    )
    {
        var roll = Roll(17 + exemptWhoCame, exempt: 3 - exemptWhoCame);
        if (exemptWhoCame > 0)
            roll = new(roll.Rows.SetItem(0, roll.Rows[0] with { Member = roll.Rows[0].Member with { Exempt = true } }));
        var @base = VoteBase.OfCell(Cell, Members(roll), Day1, roll.Attendance);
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
                VoteBase.OfCell(Congress, Members(roll), Day1, roll.Attendance),
                roll.Attendance,
                Threshold.AtLeast(2, 3)
            )
            .Words.Vi.ShouldBe("Có mặt 17/20, cần 14.");
        Half.VotesNeeded(VoteBase.OfCell(Election, Members(roll), Day1, roll.Attendance).Size).ShouldBe(9);
        var latecomer = Roll(18, excused: 2);
        Half.VotesNeeded(VoteBase.OfCell(Election, Members(latecomer), Day1, latecomer.Attendance).Size).ShouldBe(10);
    }

    [Theory]
    [InlineData(5, true, "Có mặt 17/17, cần 9.")]
    [InlineData(4, false, "Cần có người dự của 5/8 tổ chức trực thuộc; mới có 4, thiếu 1: không đủ điều kiện họp.")]
    public void Enough_who_come_from_too_few_organisations_make_no_meeting(int there, bool valid, string words)
    {
        var roll = Roll(17);
        var count = MeetingCounting.Count(
            VoteBase.OfCell(Cell, Members(roll), Day1, roll.Attendance),
            roll.Attendance,
            Half
        );
        var represented = MeetingCounting.Represented(count, there, 8, Half);
        (represented.IsValid, represented.Words.Vi).ShouldBe((valid, words));
        MeetingCounting.Represented(count, 0, 0, Half).ShouldBe(count, "nothing is below it");
    }

    [Fact]
    public void Who_is_elsewhere_for_a_time_counts_at_a_congress_when_he_comes_and_never_at_a_meeting()
    {
        RollMember away = VoteBaseTests.Official(1) with { TemporaryElsewhere = true };
        var came = new Attendance([away.Person], []);
        VoteBase.OfCell(Congress, [away], Day1, came).Size.ShouldBe(1);
        VoteBase.OfCell(Congress, [away], Day1, Attendance.Unknown).Size.ShouldBe(0);
        VoteBase.OfCell(Cell, [away], Day1, came).Size.ShouldBe(0);
    }

    [Fact]
    public void Who_is_here_for_a_time_stands_on_the_roll_and_is_in_no_base()
    {
        var guest = VoteBaseTests.Official(1) with { TemporaryHere = true };
        var roll = new MeetingRoll([new(guest, RollStates.Present)]);
        (roll.Attended, roll.Due).ShouldBe((1, 1));
        VoteBase.OfCell(Cell, [guest], Day1, roll.Attendance).Excluded.Single().Reason.ShouldBe("temporary-here");
    }

    [Fact]
    public void The_person_concerned_counts_where_the_rule_says_so()
    {
        var one = VoteBaseTests.Official(1);
        VoteBase
            .OfCell(Words("official-on-meeting-date"), [one], Day1, Attendance.Unknown, one.Person)
            .Size.ShouldBe(0);
        VoteBase
            .OfCell(
                Words("official-on-meeting-date", "with-person-concerned"),
                [one],
                Day1,
                Attendance.Unknown,
                one.Person
            )
            .Size.ShouldBe(1);
        VoteBase
            .OfCommittee(WhoCounts.Everybody, [one], one.Person)
            .Excluded.Single()
            .Reason.ShouldBe("person-concerned");
        VoteBase.OfCommittee(Words("with-person-concerned"), [one], one.Person).Size.ShouldBe(1);
    }

    [Fact]
    public void A_suspended_member_of_a_committee_is_left_out_where_the_rule_says_so()
    {
        var suspended = VoteBaseTests.Official(1) with { Suspended = true };
        VoteBase.OfCommittee(WhoCounts.Everybody, [suspended]).Size.ShouldBe(1);
        VoteBase.OfCommittee(Words("minus-suspended"), [suspended]).Size.ShouldBe(0);
    }

    [Fact]
    public void A_word_that_says_nothing_about_a_base_is_refused() =>
        Should.Throw<UnfitRule>(() => Words("minus-suspendet"));

    [Fact]
    public void A_meeting_of_nobody_or_of_too_few_is_no_valid_meeting()
    {
        MeetingCounting.Count(new VoteBase([], []), Attendance.Unknown, Half).IsValid.ShouldBeFalse();
        var roll = Roll(2);
        var count = MeetingCounting.Count(
            VoteBase.OfCell(Cell, Members(roll), Day1, roll.Attendance),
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
            VoteBase.OfCell(Cell, Members(roll), Day1, roll.Attendance),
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
    public void A_share_of_those_present_is_taken_of_who_came()
    {
        var roll = Roll(9, absent: 8);
        var came = VoteBase.OfCell(Cell, Members(roll), Day1, roll.Attendance).WhoCame(roll.Attendance);
        MeetingCounting.CountMotion(came, roll.Attendance, Half, 5, 4, 0).IsAdopted.ShouldBeTrue();
    }

    [Fact]
    public void Absences_in_a_row_end_with_a_meeting_that_he_attends_and_rest_while_he_is_not_expected()
    {
        var one = VoteBaseTests.Official(1);
        var two = VoteBaseTests.Official(2);
        var three = VoteBaseTests.Official(3);
        var before = new Dictionary<PersonId, int> { [one.Person] = 3, [two.Person] = 2 };
        var roll = new MeetingRoll([
            new(one, RollStates.Absent),
            new(two, RollStates.Exempt),
            new(three, RollStates.Excused),
        ]).After(before);
        roll.Rows.Select(row => row.Missed).ShouldBe([4, 2, 1]);
        roll.LongestAbsence.ShouldBe(4);
        new MeetingRoll([new(one, RollStates.Present)]).After(before).LongestAbsence.ShouldBe(0);
    }

    [Fact]
    public void What_the_register_says_of_somebody_need_not_be_said_again()
    {
        RollStates.KnownOf(VoteBaseTests.Official(1)).ShouldBeNull();
        RollStates.KnownOf(VoteBaseTests.Official(1) with { Exempt = true }).ShouldBe("exempt");
        RollStates
            .KnownOf(VoteBaseTests.Official(1) with { Exempt = true, TemporaryElsewhere = true })
            .ShouldBe("elsewhere");
        RollStates.KnownOf(VoteBaseTests.Official(1) with { Exempt = true, Suspended = true }).ShouldBe("suspended");
    }

    private static WhoCounts Words(params string[] words) =>
        WhoCounts.By(Book.At("vote.base.cell", Day1) with { Content = new ListRule([.. words]) });

    private static IEnumerable<RollMember> Members(MeetingRoll roll) => roll.Rows.Select(row => row.Member);

    /// <summary>Official members who came, then the others; probationary members came too.</summary>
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
