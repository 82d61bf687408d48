using System.Net;
using System.Text.Json;
using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Host.Demo;
using Procedures.Api.Portal.Shared.Lists;
using Procedures.Api.Storage.Reports.Search;
using Procedures.Api.Tests.Reports.Exports;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Reports.Requests;

[Collection<WithOwnBooks>]
public sealed class RequestBoardOnSqliteTests(AHost host) : RequestBoardTests(host);

[Trait("needs", "postgres")]
[Collection<WithOwnBooksOnPostgres>]
public sealed class RequestBoardOnPostgresTests(APostgresHost host) : RequestBoardTests(host);

/// <summary>A request's board as a page, a workbook and over the API. Each test has a request that two cells have answered.</summary>
public abstract class RequestBoardTests(AHost host)
{
    private const string OtherHousehold = "Hộ ông Khúc Mẫu";
    private static readonly int OtherCell = DemoProvince.OneAccountCell.Value;

    private string Officer => host.UserWith(Roles.OrganisationOfficer, DemoProvince.Commune.Value);

    [Fact]
    public async Task The_workbook_has_the_total_and_each_unit()
    {
        var request = await AnsweredAsync();
        var officer = await host.AsAsync(Officer);

        var units = await ExportedWorkbook.ExportAsync(officer, "request", new { request });
        var list = await ExportedWorkbook.ExportAsync(officer, "request", new { request, question = "q2" });

        units.Column("Số tiền").ShouldBe(["7778.5", "1.5", "7777"]);
        units.Above.ShouldContain("2/2 đơn vị đã trả lời");
        list.Column("Chủ hộ").ShouldBe(["", "Hộ bà Mẫu", OtherHousehold]);
        list.Column("Số khẩu").ShouldBe(["6", "3", "3"]);
    }

    [Fact]
    public async Task A_cell_finds_only_its_own_answer_on_the_page_in_the_workbook_over_the_API_and_by_search()
    {
        var request = await AnsweredAsync();
        await host.Factory.Services.GetRequiredService<SearchIndexer>().CatchUpAsync();
        var cell = await host.AsAsync(host.Secretary);

        var page = await Visitor.AtAsync(host, host.Secretary, $"/campaigns/{request}");
        var list = await ExportedWorkbook.ExportAsync(cell, "request", new { request, question = "q2" });
        var board = await cell.GetAsync($"/api/requests/{request}/totals").JsonAsync();

        page.Address.ShouldBe($"/requests/{request}");
        page.Text.ShouldContain("Hộ bà Mẫu");
        page.Text.ShouldNotContain(OtherHousehold);
        page.Text.ShouldNotContain("7.77");
        list.Column("Chủ hộ").ShouldBe(["", "Hộ bà Mẫu"]);
        board.GetProperty("totals").Items("questions")[0].GetProperty("total").Text("words").ShouldBe("1,5");
        board.Items("units").Length.ShouldBe(1);
        (await SearchAsync(Officer)).ShouldContain("Số liệu cơ sở");
        (await SearchAsync(host.Secretary)).ShouldNotContain("Số liệu cơ sở");

        async Task<string> SearchAsync(string user)
        {
            var sealedWords = host.Factory.Services.GetRequiredService<SearchProtector>().Seal("Khúc Mẫu");
            return (await Visitor.AtAsync(host, user, $"/search?s={sealedWords}")).Text;
        }
    }

    [Fact]
    public async Task A_cell_that_was_not_asked_does_not_find_the_request()
    {
        var request = await AnsweredAsync();
        var stranger = await host.AsAsync(host.UserWith(Roles.CellSecretary, DemoProvince.CellOfEight.Value));

        using var board = await stranger.GetAsync($"/api/requests/{request}/totals");
        using var workbook = await stranger.PostAsJsonAsync(
            "/api/lists/request/excel",
            new { filter = new { request } }
        );

        board.StatusCode.ShouldBe(HttpStatusCode.NotFound);
        workbook.StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_wrong_question_or_cursor_is_refused()
    {
        var request = await AnsweredAsync();
        var officer = await host.AsAsync(Officer);

        await officer.GetAsync($"/api/requests/{request}/totals?question=q1").ProblemAsync(422, "invalid");
        await officer.GetAsync($"/api/requests/{request}/totals?cursor=-1").ProblemAsync(422, "invalid");
        await officer
            .PostAsJsonAsync("/api/lists/request/excel", new { filter = new { request, question = "q9" } })
            .ProblemAsync(422, "invalid");
    }

    [Fact]
    public async Task A_leaders_table_of_units_counts_the_requests()
    {
        await AnsweredAsync();

        var dashboard = await Visitor.AtAsync(host, Officer, $"/?unit={DemoProvince.Commune}&sort=requests-year");

        dashboard.Text.ShouldContain("Yêu cầu báo cáo năm nay");
    }

    [Fact]
    public async Task A_known_figure_replaces_the_question_that_names_it_and_nobody_is_asked()
    {
        var page = await Visitor.AtAsync(host, Officer, "/requests/new");

        await page.PostAsync("ask", ("questions[0].text", "Số đảng viên nữ?"), ("act", "keep"));
        var offered = page.Values("[data-names]:not([hidden]) button").ShouldHaveSingleItem();
        await page.PostAsync("ask", ("questions[0].text", "Số đảng viên nữ?"), ("act", offered));
        var women = page.Texts(".known-figure strong").ShouldHaveSingleItem();
        page.Page.QuerySelector(".question input")!.GetAttribute("value").ShouldBeNull();
        await page.PostAsync(
            "ask",
            ("name", "Nữ"),
            ("figures", "members.women"),
            ("scope", "cells"),
            ("due", "30/01/2026")
        );

        page.Text.ShouldContain("Không đơn vị nào phải báo cáo");
        page.Texts("main .list strong").ShouldBe([women]);
    }

    private async Task<string> AnsweredAsync()
    {
        var officer = await host.AsAsync(Officer);
        var body = new
        {
            name = "Số liệu cơ sở",
            questions = new object[]
            {
                new { text = "Số tiền" },
                new
                {
                    text = "Hộ cần giúp",
                    kind = "table",
                    items = new[] { "Chủ hộ" },
                    numberColumns = new[] { "Số khẩu" },
                },
            },
            scope = "chosen",
            units = new[] { host.Cell, OtherCell },
            due = "2026-01-30",
        };
        var request = (await officer.PostAsJsonAsync("/api/requests", body).JsonAsync()).Text("id");
        await host.Factory.Services.GetRequiredService<CampaignLauncher>().RunAsync();
        var units = (await officer.GetAsync($"/api/requests/{request}/totals").JsonAsync()).Items("units");
        await AnswerAsync(units[0], 1.5m, "Hộ bà Mẫu");
        await AnswerAsync(units[1], 7777, OtherHousehold);
        return request;
    }

    private async Task AnswerAsync(JsonElement row, decimal amount, string household)
    {
        var unit = row.GetProperty("unit").GetProperty("id").GetInt32();
        var secretary = await host.AsAsync(host.UserWith(Roles.CellSecretary, unit));
        var answer = await secretary.GetAsync($"/api/cases/{row.Text("case")}").JsonAsync();
        var data = new { q1 = amount, q2 = new[] { new { c1 = household, c2 = 3 } } };
        await secretary
            .PostAsJsonAsync(
                $"/api/work-items/{answer.Items("openWorkItems")[0].Text("id")}/complete",
                new { outcome = "send", data }
            )
            .JsonAsync();
    }
}
