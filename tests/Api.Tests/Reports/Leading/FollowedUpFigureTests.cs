using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Tests.Reports.Leading;

public sealed class FollowedUpFigureTests
{
    [Theory]
    [InlineData("/units/7/below", "/?unit=7")]
    [InlineData("/late?unit=7", "/?unit=7")]
    [InlineData("/cases?unit=7", "/cases?unit=7")]
    public void A_stored_link_to_a_former_page_leads_to_the_dashboard_of_its_unit(string stored, string shown) =>
        new FollowedUpFigure(7, "", stored).WithCurrentAddress().Address.ShouldBe(shown);
}
