using Procedures.Api.Host.Demo;
using Procedures.Api.Tests.Reports.Exports;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Access.Secrecy;

[Trait("group", "slow")]
public sealed class RestrictedExportTests
{
    [Fact]
    public async Task Exports_leave_out_restricted_cases_even_for_people_with_access()
    {
        await using var office = await AnOffice.OpenAsync(withSecret: true, wholeCase: true);
        var inspector = await office.Host.AsAsync(
            office.Host.UserWith(Roles.InspectionOfficer, DemoProvince.MainCommittee.Value)
        );
        var number = (
            await inspector.GetAsync($"/api/cases?procedure={RestrictedProcedure.Id}&state=running").JsonAsync()
        )
            .Items()[0]
            .Text("number");
        foreach (
            var (list, page) in new[]
            {
                ("cases", "/api/cases"),
                ("deadlines", "/api/deadlines"),
                ("work", "/api/work-items"),
            }
        )
        {
            (await (await inspector.GetAsync(page)).Content.ReadAsStringAsync()).ShouldContain(
                number,
                customMessage: $"{page} shows it to them"
            );
            (await ExportedWorkbook.ExportAsync(inspector, list))
                .Rows.SelectMany(row => row)
                .ShouldNotContain(number, list);
        }
    }
}
