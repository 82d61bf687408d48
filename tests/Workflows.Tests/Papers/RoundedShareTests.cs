namespace Procedures.Workflows.Tests.Papers;

public sealed class RoundedShareTests
{
    [Theory]
    [InlineData(1, 15, "6,67")]
    [InlineData(10, 15, "66,67")]
    [InlineData(1, 3, "33,33")]
    [InlineData(1, 2, "50")]
    [InlineData(13_333, 20_000, "66,66")] // just below two thirds
    [InlineData(19_999, 40_000, "49,99")]
    [InlineData(29_999, 30_000, "99,99")]
    public void A_share_is_rounded_but_never_up_to_a_threshold_that_it_missed(int part, int whole, string printed) =>
        Percent.FormatRounded(part, whole).ShouldBe($"{printed} %");
}
