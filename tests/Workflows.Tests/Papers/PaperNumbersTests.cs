using Procedures.Papers;

namespace Procedures.Workflows.Tests.Papers;

public class PaperNumbersTests
{
    [Theory]
    [InlineData("1-QĐ/ĐU", "01 - qđ/đu", true)]
    [InlineData("01", "1-QĐ/ĐU", true)]
    [InlineData(" 12 ", "12", true)]
    [InlineData("1-QĐ/ĐU", "10-QĐ/ĐU", false)]
    [InlineData("1a-QĐ/ĐU", "1-QĐ/ĐU", false)]
    [InlineData("1-NQ/ĐU", "1-QĐ/ĐU", false)]
    public void A_number_is_the_same_however_an_office_writes_it(string first, string second, bool same) =>
        PaperNumbers.AreSame(first, second, "QĐ/ĐU").ShouldBe(same);
}
