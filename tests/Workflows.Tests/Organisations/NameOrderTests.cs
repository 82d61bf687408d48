using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Organisations;

public sealed class NameOrderTests
{
    [Theory]
    [InlineData(
        "Trần Thị An|Bùi Văn Ân|Lê Văn Bình|Nguyễn Văn Danh|Hồ Thị Đào|Phạm Thị Mai",
        "people are found at their given names"
    )]
    [InlineData(
        "Bùi Văn Mẫu 0009|Dương Văn Mẫu 0001|Đặng Văn Mẫu 0001|Đinh Văn Mẫu 0002|Đỗ Văn Mẫu 0003|Hồ Văn Mẫu 0001",
        "Đ comes after D; a number is no given name"
    )]
    [InlineData("Lê Hung|Lê Hùng|Lê Húng|Lê Hưng|Lê Hường", "letters before tones")]
    [InlineData("Lê Văn An|Lê Văn Án|Lê Văn Anh|Lê Văn Ăn|Lê Văn Ân", "a tone before a further letter, ă before â")]
    [InlineData("Bùi Thị Mai|Bùi Văn Mai|Trần Thị Mai", "then by family name, then by what is between")]
    public void Names_are_sorted_in_Vietnamese_order(string names, string why)
    {
        string.Join('|', names.Split('|').Reverse().OrderBy(NameOrder.GetKey, StringComparer.Ordinal))
            .ShouldBe(names, why);
    }

    [Theory]
    [InlineData("\u00D0ặng Văn Tìm")]
    [InlineData("Đa\u0323\u0306ng Văn Tìm")]
    [InlineData("ĐẶNG  VĂN TÌM")]
    public void Case_spacing_and_Unicode_form_do_not_affect_the_order(string typed) =>
        NameOrder.GetKey(typed).ShouldBe(NameOrder.GetKey("Đặng Văn Tìm"));
}
