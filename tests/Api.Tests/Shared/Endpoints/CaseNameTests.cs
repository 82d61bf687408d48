using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Host.Demo;

namespace Procedures.Api.Tests.Shared.Endpoints;

public sealed class CaseNameTests
{
    [Theory]
    [InlineData("Chi bộ thôn Bình Minh", "Bình Minh Hamlet Cell")]
    [InlineData("Chi bộ thôn Bình Minh, tháng 11/2025", "Bình Minh Hamlet Cell, November 2025")]
    [InlineData("Chi bộ thôn Bình Minh, quý III/2026", "Bình Minh Hamlet Cell, Q3 2026")]
    [InlineData("Chi bộ thôn Bình Minh, 6 tháng cuối năm 2026", "Bình Minh Hamlet Cell, the second half of 2026")]
    [InlineData("Chi bộ thôn Bình Minh, đợt 03/02/2026", "Bình Minh Hamlet Cell, the 03/02/2026 round")]
    [InlineData("Đặng Đình Chiến, năm 2025", "Đặng Đình Chiến, 2025")]
    [InlineData("Ban thường vụ họp ngày 08/01/2026", "Standing committee meeting on 08/01/2026")]
    [InlineData("Sửa đường trong năm 9999", "Sửa đường trong năm 9999")]
    [InlineData("", "")]
    public void A_stored_case_name_is_translated_except_for_personal_names_and_typed_text(string stored, string english)
    {
        var directory = DemoProvince.Small().Directory();

        CaseNameTranslation
            .FromStoredName(Language.English, stored, DemoProvince.MainCell, directory)
            .ShouldBe(english);
        CaseNameTranslation
            .FromStoredName(Language.Vietnamese, stored, DemoProvince.MainCell, directory)
            .ShouldBe(stored);
    }
}
