using Procedures.Api.Application.Operation.Setup;

namespace Procedures.Api.Tests.Operation.Setup;

public sealed class OfficeNameTests
{
    [Theory]
    [InlineData("Xã An Bình", "Đảng bộ xã An Bình", "commune")]
    [InlineData(" đảng uỷ Phường Mẫu ", "Đảng bộ phường Mẫu", "ward")]
    [InlineData("Đảng bộ Công an tỉnh", "Đảng bộ Công an tỉnh", null)]
    public void A_committee_gets_its_full_name_and_the_sector_that_it_states(string typed, string name, string? kind)
    {
        OfficeNames.OfCommittee(typed).ShouldBe(name);
        OfficeNames.KindOf(name).ShouldBe(kind);
    }

    [Theory]
    [InlineData("Mẫu", "Đảng bộ tỉnh Mẫu")]
    [InlineData("Tỉnh ủy Mẫu", "Đảng bộ tỉnh Mẫu")]
    [InlineData("TP. Mẫu", "Đảng bộ thành phố Mẫu")]
    public void A_province_gets_its_full_name(string typed, string name) =>
        OfficeNames.OfProvince(typed).ShouldBe(name);
}
