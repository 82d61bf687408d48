using Procedures.Steps;

namespace Procedures.Workflows.Tests.Steps;

public sealed class TypedTimeTests
{
    [Theory]
    [InlineData("19:30", "19:30")]
    [InlineData("19h30", "19:30")]
    [InlineData("19 giờ 30", "19:30")]
    [InlineData("7 giờ 30 phút tối", "19:30")]
    [InlineData(" 7h sáng ", "07:00")]
    [InlineData("14g", "14:00")]
    [InlineData("12 giờ", "12:00")]
    [InlineData("7h30 tối", "19:30")]
    [InlineData("19h30 - 21h00", "19:30")]
    [InlineData("từ 7h đến 9h tối", "19:00")]
    [InlineData("10h - 2h chiều", "10:00")]
    [InlineData("25:00", null)]
    [InlineData("8:75", null)]
    [InlineData("sau giờ làm việc", null)]
    [InlineData("", null)]
    [InlineData(null, null)]
    public void A_time_is_read_as_people_write_it(string? typed, string? time) =>
        TypedTime
            .Read(typed)
            .ShouldBe(
                time is null
                    ? null
                    : TimeOnly.ParseExact(time, "HH:mm", System.Globalization.CultureInfo.InvariantCulture)
            );
}
