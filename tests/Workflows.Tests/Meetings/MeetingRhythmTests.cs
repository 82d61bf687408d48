using Procedures.Meetings;

namespace Procedures.Workflows.Tests.Meetings;

public sealed class MeetingRhythmTests
{
    private static readonly string[] FirstQuarter = ["2027-01", "2027-02", "2027-03", "2027-Q1"];

    [Theory]
    [InlineData(4103, true, "90,01 %")]
    [InlineData(4102, false, "89,99 %")]
    public void Over_ninety_per_cent_of_4558_cells_is_4103_of_them(int keeping, bool isOver, string printed)
    {
        var rhythm = MeetingRhythm.From(
            Enumerable.Range(1, 4558).SelectMany(cell => Met(cell, cell <= keeping ? FirstQuarter : FirstQuarter[1..])),
            FirstQuarter
        );
        var kept = rhythm.Keeping.Count();
        var due = rhythm.Owing.Count();
        (kept, due, kept * 10 > due * 9).ShouldBe((keeping, 4558, isOver));
        Percent.Format(kept, due).ShouldBe(printed);
    }

    [Fact]
    public void A_cell_that_did_not_owe_every_meeting_is_left_out_of_the_share()
    {
        var rhythm = MeetingRhythm.From([.. Met(1, FirstQuarter), new(new(2), "2027-03", "held")], FirstQuarter);
        rhythm.Owing.ShouldHaveSingleItem().Cell.ShouldBe(new OrganisationId(1));
    }

    [Fact]
    public void One_missed_monthly_or_thematic_meeting_fails_the_quarter()
    {
        var rhythm = MeetingRhythm.From(
            [
                .. Met(1, FirstQuarter[..3]),
                new(new(1), "2027-Q1", "no-entry"),
                .. Met(2, FirstQuarter[1..]),
                new(new(2), "2027-01", "not-held"),
            ],
            FirstQuarter
        );
        (rhythm.Owing.Count(), rhythm.Keeping.Count()).ShouldBe((2, 0));
    }

    [Fact]
    public void No_cell_owes_a_meeting_before_the_first_month_ends() =>
        MeetingRhythm.From(Met(1, "2027-01"), []).Owing.ShouldBeEmpty();

    /// <summary>These periods were held; those of the quarter that are left out were not entered.</summary>
    private static IEnumerable<PeriodMeeting> Met(int cell, params string[] periods) =>
        FirstQuarter
            .Where(period => periods.Length > 1)
            .Union(periods)
            .Select(period => new PeriodMeeting(new(cell), period, periods.Contains(period) ? "held" : "no-entry"));
}
