using Procedures.Figures;

namespace Procedures.Workflows.Tests.Figures;

public sealed class TargetPaceTests
{
    [Theory]
    [InlineData(2027, 6, 14, 1742, 2034, 3853)]
    [InlineData(2027, 12, 31, 4400, 4500, 4400)]
    [InlineData(2028, 7, 1, 2000, 2250, 4000)]
    public void The_target_is_spread_evenly_and_the_forecast_continues_the_current_pace(
        int year,
        int month,
        int day,
        long done,
        long planned,
        long forecast
    )
    {
        var pace = new TargetPace(done, 4500, new(year, month, day));

        pace.Planned.ShouldBe(planned);
        pace.Forecast(TargetPace.Window(pace.Today, 90), done).ShouldBe(forecast);
    }

    [Fact]
    public void One_admission_on_the_first_of_January_does_not_forecast_365()
    {
        var pace = new TargetPace(1, 12, new(2027, 1, 1));

        pace.Forecast(TargetPace.Window(pace.Today, 90), doneInWindow: 3).ShouldBe(13);
    }
}
