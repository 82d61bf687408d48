namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>The list of members as a workbook, over HTTP.</summary>
[Collection<WithShippedProcedures>]
public sealed class MemberListEndpointTests(AHost host)
{
    private const string Export = "/api/lists/members/excel";

    [Fact]
    public async Task A_secretary_exports_only_their_own_cell_and_a_large_export_needs_a_purpose()
    {
        var secretary = await host.AsAsync(host.Secretary);
        var otherCell = host
            .Accounts.First(account =>
                account.Text("role") == "cell-secretary"
                && account.GetProperty("organisation").GetProperty("id").GetInt32() != host.Cell
            )
            .GetProperty("organisation")
            .GetProperty("id")
            .GetInt32();
        using var export = await secretary.PostAsJsonAsync(Export, new { });
        export.Content.Headers.ContentType!.MediaType.ShouldBe(
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
        );
        export.Content.Headers.ContentDisposition!.FileName.ShouldStartWith("dang-vien_chi-bo-thon-binh-minh_");
        await secretary
            .PostAsJsonAsync(Export, new { filter = new { organisation = $"{otherCell}" } })
            .ProblemAsync(404, "not-found");
        await secretary
            .PostAsJsonAsync(Export, new { filter = new { state = "applicant" } })
            .ProblemAsync(404, "not-found");
        await (await host.AsAsync(host.UserWith("teller", host.Cell)))
            .PostAsJsonAsync(Export, new { })
            .ProblemAsync(404, "not-found");

        var officer = await host.AsAsync(host.UserWith("provincial-organisation-officer"));
        await officer.PostAsJsonAsync(Export, new { }).ProblemAsync(422, "required");
        using var all = await officer.PostAsJsonAsync(Export, new { purpose = "Đại hội" });
        all.IsSuccessStatusCode.ShouldBeTrue();
        var auditEntry = (
            await (await host.AsAsync(host.UserWith("administrator")))
                .GetAsync("/api/users/protocol?act=list-exported")
                .JsonAsync()
        ).Items()[0];
        (auditEntry.Text("act"), auditEntry.Text("reason")).ShouldBe(("list-exported", "Đại hội"));
    }
}
