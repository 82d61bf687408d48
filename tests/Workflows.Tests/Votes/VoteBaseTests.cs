using Procedures.Votes;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Votes;

public sealed class VoteBaseTests
{
    private static readonly DateOnly Meeting = Day("03-02-2026");

    /// <summary>The rule of today's votes of a cell.</summary>
    internal static readonly WhoCounts CellRule = WhoCounts.By(Book.GetValue("vote.base.cell", Meeting));

    [Fact]
    public void Twenty_two_members_of_whom_two_are_probationary_make_a_base_of_twenty()
    {
        var roll = Enumerable.Range(1, 20).Select(n => Official(n)).Concat([Probationary(21), Probationary(22)]);
        var @base = Base(roll);
        @base.Size.ShouldBe(20);
        @base.Excluded.ShouldAllBe(member => member.Reason == ExclusionReasons.Probationary);
        @base.Excluded.Length.ShouldBe(2);
    }

    [Fact]
    public void A_move_or_recognition_that_is_typed_after_the_meeting_changes_the_base_and_nothing_else_does()
    {
        RollMember[] roll = [Official(1), Official(2), Official(3) with { Exempt = true }, Probationary(4)];
        PersonId[] counted = [new(1), new(3)],
            excluded = [new(2), new(4)]; // 3 is exempt and came; 2 is the person concerned
        Changed(roll).ShouldBeFalse();
        Changed([.. roll, Probationary(5)]).ShouldBeFalse();
        Changed([.. roll, Official(5)]).ShouldBeTrue();
        Changed(roll[1..]).ShouldBeTrue();

        bool Changed(RollMember[] now) => VoteBase.HasChanged(CellRule, counted, excluded, now, Meeting);
    }

    [Fact]
    public void A_member_away_on_business_stays_in_the_base() =>
        Base([Official(1) with { AwayOnBusiness = true }]).Size.ShouldBe(1);

    [Fact]
    public void Minutes_count_suspended_members_without_naming_them()
    {
        ExclusionReasons
            .ListForMinutes([
                (default, "Lê Thị Mơ", ExclusionReasons.Probationary),
                (default, "Trần Văn Ba", ExclusionReasons.Suspended),
                (default, "Vũ Thị Tư", ExclusionReasons.Suspended),
            ])
            .Select(entry => (entry.Name, entry.Reason))
            .ShouldBe([
                ("Lê Thị Mơ", "đảng viên dự bị, chưa có quyền biểu quyết"),
                ("2 đồng chí", "không tính theo quy định"),
            ]);
        ExclusionReasons.ListForMinutes([]).ShouldBeEmpty();
    }

    [Fact]
    public void A_temporarily_transferred_member_does_not_count() =>
        ReasonFor(Official(1) with { TemporaryElsewhere = true }).ShouldBe("temporary-elsewhere");

    [Fact]
    public void A_suspended_member_does_not_count() =>
        ReasonFor(Official(1) with { Suspended = true }).ShouldBe("suspended");

    [Fact]
    public void An_exempt_member_counts_only_when_present()
    {
        var exempt = Official(1) with { Exempt = true };
        ReasonFor(exempt).ShouldBe("exempt-and-absent");
        Base([exempt], attending: new PersonId(1)).Size.ShouldBe(1);
    }

    [Theory]
    [InlineData("02-02-2026", true)]
    [InlineData("03-02-2026", true)]
    [InlineData("04-02-2026", false)]
    public void The_right_to_vote_begins_with_the_signing_of_the_recognition(string votingFrom, bool counts) =>
        Base([Official(1) with { VotingFrom = Day(votingFrom) }]).Size.ShouldBe(counts ? 1 : 0);

    [Fact]
    public void A_member_counts_only_in_votes_after_the_recognition()
    {
        var recognised = Official(1) with { VotingFrom = Day("08-05-2026") };
        VoteBase
            .ForCell(CellRule, [recognised], Day("20-04-2026"), Attendance.Unknown)
            .Excluded.Single()
            .Reason.ShouldBe("not-yet-voting");
        VoteBase.ForCell(CellRule, [recognised], Day("11-05-2026"), Attendance.Unknown).Size.ShouldBe(1);
    }

    [Fact]
    public void A_full_member_without_a_voting_date_does_not_count() =>
        ReasonFor(Official(1) with { VotingFrom = null }).ShouldBe("not-yet-voting");

    // 294-QĐ/TW, 9.3.2
    [Fact]
    public void The_person_concerned_counts_only_if_the_rule_says_so()
    {
        VoteBase BaseBy(WhoCounts rule) =>
            VoteBase.ForCell(rule, [Official(1), Official(2)], Meeting, Attendance.Unknown, new PersonId(2));

        BaseBy(CellRule).Size.ShouldBe(2);
        BaseBy(WhoCounts.Everybody).Excluded.Single().Reason.ShouldBe("person-concerned");
    }

    [Fact]
    public void A_former_member_does_not_count() =>
        ReasonFor(Official(1) with { State = "struck-off" }).ShouldBe("not-a-member");

    [Fact]
    public void A_committee_counts_all_its_members()
    {
        var @base = VoteBase.ForCommittee(
            WhoCounts.Everybody,
            [Official(1), Official(2) with { AwayOnBusiness = true }, Official(3) with { TemporaryElsewhere = true }]
        );
        @base.Size.ShouldBe(3);
        @base.Committee.ShouldBeTrue();
    }

    [Fact]
    public void The_chair_excludes_with_a_reason()
    {
        var @base = Base([Official(1), Official(2)]).Without([(new(2), "person-concerned"), (new(9), "suspended")]);
        @base.Counted.Single().Member.ShouldBe(new PersonId(1));
        @base.Excluded.Single().ShouldBe(new ExcludedMember(new(2), "Đảng viên 0002", "person-concerned"));
    }

    [Fact]
    public void Every_reason_has_a_label_in_both_languages()
    {
        foreach (var reason in ExclusionReasons.All)
        {
            ExclusionReasons.Vi(reason).ShouldNotBe(reason);
            ExclusionReasons.En(reason).ShouldNotBe(reason);
        }
        ExclusionReasons.Vi("đi học xa").ShouldBe("đi học xa");
    }

    private static VoteBase Base(IEnumerable<RollMember> roll, params PersonId[] attending) =>
        VoteBase.ForCell(CellRule, roll, Meeting, new Attendance([.. attending], []));

    private static string ReasonFor(RollMember member)
    {
        var @base = Base([member]);
        @base.Size.ShouldBe(0);
        return @base.Excluded.Single().Reason;
    }

    internal static RollMember Official(int n) =>
        new(new(n), $"Đảng viên {n:0000}", "official", Day("01-01-2020"), false, false, false, false);

    private static RollMember Probationary(int n) => Official(n) with { State = "probationary", VotingFrom = null };
}
