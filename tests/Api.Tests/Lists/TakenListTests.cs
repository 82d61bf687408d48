using System.Net;
using Procedures.Api.Application.Exports;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.History;
using Procedures.Api.Tests.Designer;
using Procedures.Api.Tests.Endpoints;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Lists;

/// <summary>Every list as a workbook, over HTTP and from its page.</summary>
[Collection<WithOwnProcedures>]
public sealed class TakenListTests(AHost host)
{
    /// <summary>Members and papers are given out by who keeps their books; there is no campaign here.</summary>
    private static readonly string[] NotHis = ["members", "papers", "campaign", "campaign-cases"];

    [Fact]
    public async Task An_administrator_takes_every_list_and_the_protocol_names_each()
    {
        var administrator = await host.AsAsync(host.UserWith(Roles.Administrator));
        await ACaseAsync();
        foreach (
            var list in host
                .Factory.Services.GetRequiredService<ListExporter>()
                .All.Where(list => !NotHis.Contains(list.Id))
        )
        {
            var taken = await Workbook.TakeAsync(administrator, list.Id, purpose: "Kiểm tra");
            taken.Above[0].ShouldBe(taken.Above[0].ToUpperInvariant());
            taken.Above.ShouldContain(line => line.StartsWith("Số liệu tính đến ngày ", StringComparison.Ordinal));
            taken.Above[^1].ShouldStartWith("Người tải: ");
            taken.Header.ShouldAllBe(title => title.Length > 0);
            var told = (await administrator.GetAsync("/api/users/protocol?act=list-exported").JsonAsync()).Items()[0];
            told.Text("sentence").ShouldStartWith($"Tải về Excel {list.Name.Vi}: ");
            told.Text("sentence").ShouldContain($"{taken.Rows.Count} {list.RowNoun.Vi}");
            told.Text("reason").ShouldBe("Kiểm tra");
        }
    }

    [Fact]
    public async Task Cases_are_those_of_the_filter_in_the_order_of_their_page()
    {
        var secretary = await host.AsAsync(host.Secretary);
        for (var i = 0; i < 3; i++)
            await ACaseAsync();
        var page = (await secretary.GetAsync("/api/cases?procedure=admission&state=running").JsonAsync()).Items();
        var taken = await Workbook.TakeAsync(secretary, "cases", new { procedure = "admission", state = "running" });
        taken.Column("Số").ShouldBe(page.Select(row => row.Text("number")));
        taken.Column("Bước đang chờ").ShouldBe(page.Select(row => row.Text("waits")));
        taken.Column("Người được giao").ShouldAllBe(who => who.StartsWith("bí thư chi bộ ", StringComparison.Ordinal));
        taken.Above[1].ShouldBe("Chi bộ thôn 1; Kết nạp đảng viên; đang xử lý");
        taken.FileName.ShouldBe("ho-so_chi-bo-thon-1_2026-01-05.xlsx");
        (await Workbook.TakeAsync(secretary, "cases", new { q = "không ai" })).Rows.ShouldBeEmpty();
    }

    [Fact]
    public async Task Nobody_takes_a_list_that_he_may_not_see_and_no_list_has_another_name()
    {
        var secretary = await host.AsAsync(host.Secretary);
        foreach (var list in new[] { "outbox", "protocol", "users", "nothing", "campaign" })
            await secretary.PostAsJsonAsync($"/api/lists/{list}/excel", new { }).ProblemAsync(404, "not-found");
        (await host.Anonymous.PostAsJsonAsync("/api/lists/cases/excel", new { })).StatusCode.ShouldBe(
            HttpStatusCode.Unauthorized
        );
    }

    [Fact]
    public async Task A_page_asks_what_a_list_of_many_people_is_for_and_nothing_of_a_short_one()
    {
        var officer = await PortalSession.SignInAsync(host, host.UserWith(Roles.ProvincialOrganisationOfficer));
        using var asked = await officer.PostAsync("/lists/members/excel/file", await officer.GetAsync("/members"), "");
        asked.StatusCode.ShouldBe(HttpStatusCode.Redirect);
        var between = asked.Headers.Location!.ToString();
        (await officer.GetAsync(between)).ShouldContain("Dùng vào việc gì?");

        var address = between.Replace("/excel", "/excel/file", StringComparison.Ordinal);
        using var empty = await officer.PostAsync(address, officer.Page, "", ("purpose", " "));
        (await officer.GetAsync(empty.Headers.Location!.ToString())).ShouldContain(
            "Đề nghị ghi danh sách dùng vào việc gì."
        );
        using var file = await officer.PostAsync(address, officer.Page, "", ("purpose", "Đại hội"));
        (await Workbook.OfAsync(file, "members")).Rows.Count.ShouldBeGreaterThan(ListExporter.MaxPeopleWithoutPurpose);

        var secretary = await PortalSession.SignInAsync(host, host.Secretary);
        using var own = await secretary.PostAsync(
            "/lists/members/excel/file",
            await secretary.GetAsync("/members"),
            ""
        );
        (await Workbook.OfAsync(own, "members")).Rows.Count.ShouldBeLessThanOrEqualTo(
            ListExporter.MaxPeopleWithoutPurpose
        );
    }

    [Fact]
    public async Task Who_takes_more_than_20000_people_in_a_day_is_a_line_for_administrators()
    {
        var store = host.Factory.Services.GetRequiredService<IStore>();
        var clock = host.Factory.Services.GetRequiredService<CaseClock>();
        async Task TakenAsync(int person, string name, int people) =>
            await AuditLog.CommitAsync(
                store,
                clock.Now,
                new PersonId(person),
                name,
                ListExporter.Act,
                new(Other: "danh sách đảng viên", People: people)
            );
        await TakenAsync(901, "Người tải nhiều", 15_000);
        await TakenAsync(902, "Người tải ít", 20_000);
        var taken = host.Factory.Services.GetRequiredService<ExportMonitor>();
        (await taken.AboveThresholdSinceAsync(clock.Today)).ShouldBeEmpty();

        await TakenAsync(901, "Người tải nhiều", 5_001);
        (await taken.AboveThresholdSinceAsync(clock.Today))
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

    private async Task ACaseAsync() =>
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
