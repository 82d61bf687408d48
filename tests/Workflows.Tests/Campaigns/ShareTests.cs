using Procedures.Campaigns;

namespace Procedures.Workflows.Tests.Campaigns;

public sealed class ShareTests
{
    [Theory]
    [InlineData(20, 3494, "20/3.494", "0,57")]
    [InlineData(20, 3493, "20/3.493", "0,57")]
    [InlineData(3493, 3494, "3.493/3.494", "99,97")]
    [InlineData(1465, 1576, "1.465/1.576", "92,95")]
    [InlineData(1233, 1576, "1.233/1.576", "78,23")]
    public void A_share_is_truncated_and_never_rounded(int part, int whole, string fraction, string percent)
    {
        var share = new Share(part, whole);
        share.Fraction.ShouldBe(fraction);
        share.Percent.ShouldBe($"{percent} %");
    }
}
