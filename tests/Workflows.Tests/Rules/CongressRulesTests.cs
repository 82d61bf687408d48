using Procedures.Deadlines;
using static Procedures.Workflows.Tests.Rules.ShippedRules;

namespace Procedures.Workflows.Tests.Rules;

/// <summary>The shipped rule values for congresses.</summary>
public sealed class CongressRulesTests
{
    private static readonly DateOnly Congress = Day("15-05-2027");

    [Theory]
    [InlineData("the day is named", "sla.congress.schedule", "01-03-2027", "15-03-2027")]
    [InlineData("the dossier is sent", "sla.congress.submission", "15-05-2027", "22-04-2027")]
    [InlineData("the congress is approved", "sla.congress.approval", "22-04-2027", "10-05-2027")]
    [InlineData("it is convened", "congress.notice.cell", "15-05-2027", "10-05-2027")]
    [InlineData("the result is reported", "result.report", "15-05-2027", "25-05-2027")]
    [InlineData("the result is ratified", "result.ratify", "24-05-2027", "14-06-2027")]
    [InlineData("the first meeting", "sla.congress.first-meeting", "11-06-2027", "25-06-2027")]
    [InlineData("the ballots are sealed", "ballots.keep", "15-05-2027", "15-11-2027")]
    [InlineData("a late report is ratified", "result.ratify", "28-05-2027", "18-06-2027")]
    [InlineData("complaints are possible", "result.complaint", "15-05-2027", "04-06-2027")]
    [InlineData("ratified after the conclusion", "result.ratify", "18-06-2027", "09-07-2027")]
    [InlineData("the congress is held again", "congress.again", "07-06-2027", "19-07-2027")]
    [InlineData("held on the last day, reported", "result.report", "30-06-2027", "09-07-2027")]
    [InlineData("the result is ratified", "result.ratify", "09-07-2027", "02-08-2027")]
    [InlineData("the latest shift", "congress.shift.cell", "20-06-2027", "20-12-2027")]
    [InlineData("a committee's congress is announced", "congress.notice.committee", "18-05-2027", "01-04-2027")]
    public void Each_congress_deadline_falls_on_the_expected_date(string what, string id, string from, string due)
    {
        var limit = Book.GetValue(id, Day(from)).Duration.Duration;
        // a deadline before an event is stored as a notice period in days
        var counted = id.StartsWith("congress.notice", StringComparison.Ordinal)
            ? limit with
            {
                Amount = -limit.Amount,
            }
            : limit;
        DeadlineArithmetic.Due(Day(from), counted, Calendar).ShouldBe(Day(due), what);
    }

    [Fact]
    public void A_campaign_reminds_twenty_ten_and_five_working_days_before_on_the_day_and_after_it() =>
        Book.GetValue("ladder.congress", Congress)
            .Ladder.Reminders(Day("30-06-2027"), Calendar)
            .Select(rung => rung.On)
            .ShouldBe([Day("02-06-2027"), Day("16-06-2027"), Day("23-06-2027"), Day("30-06-2027"), Day("01-07-2027")]);

    [Theory]
    [InlineData(3, 1, 1)]
    [InlineData(5, 1, 1)]
    [InlineData(7, 2, 1)]
    [InlineData(15, 4, 2)]
    public void The_surplus_is_a_share_of_the_seats_cut_off_and_at_least_one(int seats, int most, int prepared)
    {
        Book.GetValue("surplus.max", Congress).Cap.Allowed(seats).ShouldBe(most);
        Book.GetValue("surplus.prepared", Congress).Cap.Allowed(seats).ShouldBe(prepared);
    }

    [Theory]
    [InlineData("30-06-2025", 30)]
    [InlineData("01-07-2025", 60)]
    public void A_term_lasts_as_long_as_the_rules_of_its_first_day_say(string on, int months) =>
        Book.GetValue("congress.term.cell", Day(on))
            .Duration.Duration.ShouldBe(new Duration(months, DeadlineUnit.Months));

    [Theory]
    [InlineData("committee.min-official", 9)]
    [InlineData("committee.seats.min", 3)]
    [InlineData("committee.seats.max", 7)]
    [InlineData("election.secretary.rounds", 3)]
    [InlineData("congress.delegates-from", 200)]
    public void Each_congress_count_has_the_expected_value(string id, int count) =>
        Book.GetValue(id, Congress).Count.ShouldBe(count);

    // 294-QĐ/TW, 9.3.1 and 9.3.2
    [Fact]
    public void The_election_base_is_the_congress_base_without_excused_members_and_absent_delegates()
    {
        Book.GetValue("vote.base.election", Congress)
            .Items.ShouldBe([
                .. Book.GetValue("vote.base.congress", Congress).Items,
                "minus-excused",
                "minus-absent-delegates",
            ]);
        Book.GetValue("vote.election", Congress).Threshold.Base.ShouldBe("vote.base.election");
        Book.GetValue("quorum.congress", Congress).Threshold.Threshold.VotesNeeded(20).ShouldBe(14);
    }
}
