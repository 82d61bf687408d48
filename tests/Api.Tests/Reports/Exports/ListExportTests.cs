using System.Net;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Reports.Exports;

/// <summary>Exports lists as workbooks, over the API and from their pages.</summary>
[Collection<WithOwnProcedures>]
[Trait("group", "slow")]
public sealed class ListExportTests(AHost host)
{
    /// <summary>Only the keepers of the registers export members and papers. This host has no campaign.</summary>
    private static readonly string[] UnavailableLists = ["members", "papers", "campaign", "campaign-cases", "request"];

    private static readonly Dictionary<string, object> RequiredFilters = new()
    {
        ["report"] = new { procedure = "admission" },
        ["reassessed"] = new { rule = "admission.decide" },
    };

    [Fact]
    public async Task An_administrator_exports_each_available_list_and_every_export_is_audited()
    {
        var administrator = await host.AsAsync(host.UserWith(Roles.Administrator));
        await OpenCaseAsync();
        foreach (
            var list in host
                .Factory.Services.GetRequiredService<ListExporter>()
                .All.Where(list => !UnavailableLists.Contains(list.Id))
        )
        {
            var workbook = await ExportedWorkbook.ExportAsync(
                administrator,
                list.Id,
                RequiredFilters.GetValueOrDefault(list.Id),
                "Kiểm tra"
            );
            workbook.Above[0].ShouldBe(workbook.Above[0].ToUpperInvariant());
            workbook.Above.ShouldContain(line => line.StartsWith("Số liệu tính đến ngày ", StringComparison.Ordinal));
            workbook.Above[^1].ShouldStartWith("Người tải: ");
            workbook.Header.ShouldAllBe(title => title.Length > 0);
            var auditEntry = (
                await administrator.GetAsync("/api/users/protocol?act=list-exported").JsonAsync()
            ).Items()[0];
            auditEntry.Text("sentence").ShouldStartWith($"Tải về Excel {list.Name.Vi}: ");
            auditEntry.Text("sentence").ShouldContain($"{workbook.Rows.Count} {list.RowNoun.Vi}");
            auditEntry.Text("reason").ShouldBe("Kiểm tra");
        }
    }

    [Fact]
    public async Task Exported_cases_follow_the_filter_and_the_order_of_the_page()
    {
        var secretary = await host.AsAsync(host.Secretary);
        for (var i = 0; i < 3; i++)
            await OpenCaseAsync();
        var page = (await secretary.GetAsync("/api/cases?procedure=admission&state=running").JsonAsync()).Items();
        var workbook = await ExportedWorkbook.ExportAsync(
            secretary,
            "cases",
            new { procedure = "admission", state = "running" }
        );
        workbook.Column("Số").ShouldBe(page.Select(row => row.Text("number")));
        workbook.Column("Bước đang chờ").ShouldBe(page.Select(row => row.Text("waits")));
        workbook
            .Column("Người được giao")
            .ShouldAllBe(assignee => assignee.StartsWith("bí thư chi bộ ", StringComparison.Ordinal));
        workbook.Above[1].ShouldBe("Chi bộ thôn Bình Minh; Kết nạp đảng viên; đang xử lý");
        workbook.FileName.ShouldBe("ho-so_chi-bo-thon-binh-minh_2026-01-05.xlsx");
        (await ExportedWorkbook.ExportAsync(secretary, "cases", new { q = "không ai" })).Rows.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_forbidden_or_unknown_list_cannot_be_exported()
    {
        var secretary = await host.AsAsync(host.Secretary);
        foreach (var list in new[] { "outbox", "protocol", "users", "nothing", "campaign" })
            await secretary.PostAsJsonAsync($"/api/lists/{list}/excel", new { }).ProblemAsync(404, "not-found");
        (await host.Anonymous.PostAsJsonAsync("/api/lists/cases/excel", new { })).StatusCode.ShouldBe(
            HttpStatusCode.Unauthorized
        );
    }

    [Fact]
    public async Task Only_an_export_of_many_people_asks_for_a_purpose()
    {
        var officer = await PortalSession.SignInAsync(host, host.UserWith(Roles.ProvincialOrganisationOfficer));
        using var redirect = await officer.PostAsync(
            "/lists/members/excel/file",
            await officer.GetAsync("/members"),
            ""
        );
        redirect.StatusCode.ShouldBe(HttpStatusCode.Redirect);
        var purposePage = redirect.Headers.Location!.ToString();
        (await officer.GetAsync(purposePage)).ShouldContain("Dùng vào việc gì?");

        var address = purposePage.Replace("/excel", "/excel/file", StringComparison.Ordinal);
        using var empty = await officer.PostAsync(address, officer.Page, "", ("purpose", " "));
        (await officer.GetAsync(empty.Headers.Location!.ToString())).ShouldContain(
            "Đề nghị ghi danh sách dùng vào việc gì."
        );
        using var file = await officer.PostAsync(address, officer.Page, "", ("purpose", "Đại hội"));
        (await ExportedWorkbook.OfAsync(file, "members")).Rows.Count.ShouldBeGreaterThan(
            ListExporter.MaxPeopleWithoutPurpose
        );

        var secretary = await PortalSession.SignInAsync(host, host.Secretary);
        using var own = await secretary.PostAsync(
            "/lists/members/excel/file",
            await secretary.GetAsync("/members"),
            ""
        );
        (await ExportedWorkbook.OfAsync(own, "members")).Rows.Count.ShouldBeLessThanOrEqualTo(
            ListExporter.MaxPeopleWithoutPurpose
        );
    }

    [Fact]
    public async Task Exporting_more_than_20000_people_in_a_day_alerts_the_administrators()
    {
        var store = host.Factory.Services.GetRequiredService<IStore>();
        var clock = host.Factory.Services.GetRequiredService<CaseClock>();
        async Task LogExportAsync(int person, string name, int people) =>
            await AuditLog.CommitAsync(
                store,
                clock.Now,
                new PersonId(person),
                name,
                ListExporter.Act,
                new(Other: "danh sách đảng viên", People: people)
            );
        await LogExportAsync(901, "Người tải nhiều", 15_000);
        await LogExportAsync(902, "Người tải ít", 20_000);
        var monitor = host.Factory.Services.GetRequiredService<ExportMonitor>();
        (await monitor.AboveThresholdSinceAsync(clock.Today)).ShouldBeEmpty();

        await LogExportAsync(901, "Người tải nhiều", 5_001);
        (await monitor.AboveThresholdSinceAsync(clock.Today))
            .ShouldHaveSingleItem()
            .ShouldBe(new(new PersonId(901), "Người tải nhiều", clock.Today, 20_001, 2));
        var administrator = await PortalSession.SignInAsync(host, host.UserWith(Roles.Administrator));
        foreach (var page in new[] { "/work?box=mine", "/administration/protocol?act=list-exported" })
            (await administrator.Client.GetStringAsync(page)).ShouldContain(
                "Người tải nhiều đã xem hoặc tải về danh sách có 20.001 người"
            );
        (
            await (await PortalSession.SignInAsync(host, host.Secretary)).Client.GetStringAsync("/work?box=mine")
        ).ShouldNotContain("đã tải về danh sách");
    }

    private async Task OpenCaseAsync() =>
        await (await host.AsAsync(host.Secretary))
            .PostAsJsonAsync(
                "/api/cases",
                new
                {
                    procedure = "admission",
                    organisation = host.Cell,
                    subject = new
                    {
                        kind = "applicant",
                        name = $"Người xin vào Đảng {Guid.NewGuid().ToString()[..4]}",
                        birthDate = "1996-03-10",
                    },
                    data = new { },
                }
            )
            .JsonAsync();
}
