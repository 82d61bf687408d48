using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Register.Imports;

public sealed class PostWordTests
{
    [Theory]
    [InlineData("Bí thư Tỉnh ủy", Roles.CommitteeSecretary, PostLevel.Province)]
    [InlineData("Ủy viên Trung ương Đảng, Bí thư Thành uỷ Mẫu", Roles.CommitteeSecretary, PostLevel.Province)]
    [InlineData("Phó Bí thư Thường trực Tỉnh ủy", Roles.StandingDeputySecretary, PostLevel.Province)]
    [InlineData("Chủ nhiệm Ủy ban Kiểm tra Tỉnh ủy", Roles.InspectionHead, PostLevel.Province)]
    [InlineData("Bí thư Đảng ủy xã Mẫu", Roles.CommitteeSecretary, PostLevel.Committee)]
    [InlineData("Bí thư Đảng ủy Văn phòng Tỉnh ủy", Roles.CommitteeSecretary, PostLevel.Committee)]
    [InlineData("Bí thư chi bộ Ban Tổ chức Tỉnh ủy", Roles.CellSecretary, PostLevel.Cell)]
    public void A_post_is_read_with_its_level(string text, string role, PostLevel level) =>
        MemberWords.ParsePost(text, Roles.Shipped).ShouldBe((role, level));
}
