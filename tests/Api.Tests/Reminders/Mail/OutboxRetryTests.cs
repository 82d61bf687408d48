using Procedures.Api.Application.Reminders.Mail;

namespace Procedures.Api.Tests.Reminders.Mail;

public class OutboxRetryTests
{
    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 4)]
    [InlineData(6, 32)]
    [InlineData(7, 60)]
    [InlineData(8, 60)]
    [InlineData(70, 60)]
    public void Each_pause_is_twice_the_last_and_an_hour_at_most(int tries, int minutes) =>
        OutboxRetry.PauseAfter(tries).ShouldBe(TimeSpan.FromMinutes(minutes));

    [Fact]
    public void Retries_stop_after_three_days()
    {
        var tries = 0;
        var waited = TimeSpan.Zero;
        while (OutboxRetry.PauseAfter(++tries) is { } pause)
            waited += pause;
        waited.ShouldBeInRange(TimeSpan.FromDays(3), TimeSpan.FromDays(3) + TimeSpan.FromHours(1));
    }
}
