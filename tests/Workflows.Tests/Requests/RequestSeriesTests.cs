using Procedures.Requests;
using Procedures.Workflows.Tests.Rules;

namespace Procedures.Workflows.Tests.Requests;

public sealed class RequestSeriesTests
{
    private static DateOnly Day(string iso) => DateOnly.ParseExact(iso, "O");

    [Theory]
    [InlineData("2027-01-31", RequestRhythm.Monthly, "2027-02-28")]
    [InlineData("2027-02-28", RequestRhythm.Monthly, "2027-03-31")]
    [InlineData("2027-01-31", RequestRhythm.Quarterly, "2027-04-30")]
    // after downtime, the periods that were missed are not sent one after another
    [InlineData("2027-05-10", RequestRhythm.Monthly, "2027-05-31")]
    public void The_next_day_is_counted_from_the_first_request(string today, RequestRhythm rhythm, string next) =>
        new RequestSeries(null, Day("2027-01-31"), Day("2027-02-03")).NextAfter(Day(today), rhythm).ShouldBe(Day(next));

    [Theory]
    [InlineData("2027-03-04", "2027-03-08")]
    // 8 May is a Saturday
    [InlineData("2027-05-04", "2027-05-10")]
    // sent two days late: the usual day still holds
    [InlineData("2027-03-06", "2027-03-08")]
    // sent after the usual day: four days, as the first time
    [InlineData("2027-03-15", "2027-03-19")]
    public void A_repetition_is_due_on_a_working_day_that_has_not_passed(string today, string due) =>
        new RequestSeries(null, Day("2027-01-04"), Day("2027-01-08"))
            .DueIfSentOn(Day(today), RequestRhythm.Monthly, ShippedRules.Calendar)
            .ShouldBe(Day(due));
}
