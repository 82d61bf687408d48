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
    public void People_stand_in_the_order_of_a_Vietnamese_list(string names, string why)
    {
        string.Join('|', names.Split('|').Reverse().OrderBy(NameOrder.Of, StringComparer.Ordinal)).ShouldBe(names, why);
    }

    [Theory]
    [InlineData("\u00D0ặng Văn Tìm")]
    [InlineData("Đa\u0323\u0306ng Văn Tìm")]
    [InlineData("ĐẶNG  VĂN TÌM")]
    public void However_a_name_was_typed_it_stands_at_one_place(string typed) =>
        NameOrder.Of(typed).ShouldBe(NameOrder.Of("Đặng Văn Tìm"));
}
