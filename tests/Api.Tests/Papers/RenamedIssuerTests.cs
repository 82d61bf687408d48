using Procedures.Api.Tests.Operation.Demo;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Papers;

[Trait("group", "slow")]
public sealed class RenamedIssuerTests(AHost host) : IClassFixture<AHost>
{
    [Fact]
    public async Task A_case_lists_its_papers_under_the_name_that_their_issuer_had()
    {
        var id = (await host.OpenAdmissionAsync("Người xin vào Đảng 401")).Text("id");
        await new Robot(host).DriveAsync(id, until: "cell-resolution");
        var before = await IssuersAsync();
        await host.MoveClockAsync("2026-02-02");

        var renaming = new { name = "Chi bộ thôn Sông Mới", from = "2026-02-02" };
        await host.DoAsync(TheRecords.Province, $"/api/organisations/{host.Cell}/change", renaming);

        before.ShouldContain("Chi bộ thôn Bình Minh");
        (await IssuersAsync()).ShouldBe(before);

        async Task<string[]> IssuersAsync() =>
            [
                .. (await host.GetAsync(host.Secretary, $"/api/cases/{id}"))
                    .Items("papers")
                    .Select(paper => paper.Text("issuer")),
            ];
    }
}
