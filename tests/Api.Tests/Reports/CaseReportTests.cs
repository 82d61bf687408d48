using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reports.Exports;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;

namespace Procedures.Api.Tests.Reports;

[Collection<WithOwnProcedures>]
public sealed class CaseReportTests(AHost host)
{
    private static readonly int OtherCommune = DemoProvince.CellOfNine.Value;

    private async Task<APaymentProcedure> WithThreeCasesAsync(string id)
    {
        var procedure = await APaymentProcedure.PublishAsync(host, id);
        await procedure.RequestAsync(
            new
            {
                amount = 500_000,
                kind = "sick",
                day = "2026-01-02",
                income = 7,
            }
        );
        await procedure.RequestAsync(
            new
            {
                amount = 1_000_000,
                kind = "sick",
                note = "Bà Đào",
            },
            born: "1996-01-06"
        );
        await procedure.RequestAsync(new { amount = 2_000_000 }, OtherCommune, born: "1996-01-05");
        return procedure;
    }

    [Fact]
    public async Task An_own_procedure_is_summed_by_unit_or_choice_and_each_reader_gets_their_own_units()
    {
        var procedure = await WithThreeCasesAsync("pay-sums");

        (await procedure.LinesAsync()).ShouldBe([
            "Đảng bộ xã Sơn Hà: 1, 2000000",
            "Đảng bộ xã An Lạc: 2, 1500000",
            "Tổng: 3, 3500000",
        ]);
        (await procedure.LinesAsync("group=request.kind")).ShouldBe([
            "Ốm đau: 2, 1500000",
            "Chưa ghi: 1, 2000000",
            "Tổng: 3, 3500000",
        ]);
        (await procedure.LinesAsync("group=result", "bithu.xa01")).ShouldBe([
            "Chưa kết thúc: 2, 1500000",
            "Tổng: 2, 1500000",
        ]);
        (await procedure.LinesAsync("filters=request.amount:gt:500000,request.kind:is:sick"))[^1]
            .ShouldBe("Tổng: 1, 1000000");
        // one of them becomes thirty on the day of the case, and the other a day later
        (await procedure.LinesAsync("filters=age:lt:30"))[^1].ShouldBe("Tổng: 1, 1000000");
        (await procedure.LinesAsync("period=last-month")).ShouldBe(["Tổng: 0, "]);
    }

    [Fact]
    public async Task Excel_has_the_rows_of_the_API_with_true_numbers_and_dates()
    {
        var procedure = await WithThreeCasesAsync("pay-excel");
        const string Columns = "request.amount,request.day";

        var rows = (await procedure.ReportAsync($"group=none&columns={Columns}")).Items("rows");
        var filter = new
        {
            procedure = "pay-excel",
            group = "none",
            columns = Columns,
        };
        var workbook = await ExportedWorkbook.ExportAsync(await host.AsAsync("bithu.tinh"), "report", filter);

        workbook.Column("Số").ShouldBe(rows.Select(row => row.Text("number")));
        workbook
            .Column("Số tiền")
            .ShouldBe(rows.Select(row => $"{row.GetProperty("values").GetProperty("request.amount")}"));
        rows.Select(row => $"{row.GetProperty("values").GetProperty("request.day")}").Max().ShouldBe("2026-01-02");
        workbook.Column("Ngày thăm").Max().ShouldBe($"{new DateTime(2026, 1, 2).ToOADate()}");
    }

    [Theory]
    [InlineData("granted", true)]
    [InlineData("stopped", false)]
    public async Task Only_a_case_that_was_not_stopped_has_a_duration(string result, bool hasDuration)
    {
        var procedure = await APaymentProcedure.PublishAsync(host, $"pay-{result}", workflow =>
            workflow.Step("granted")["result"] = result
        );
        var id = await procedure.RequestAsync(new { amount = 100 });
        var @case = await (await host.AsAsync(host.Secretary)).GetAsync($"/api/cases/{id}").JsonAsync();
        var approver = await host.AsAsync(@case.Items("openWorkItems")[0].Items("assignees")[0].Text("userName"));
        var item = await approver.GetAsync($"/api/work-items/{ACase.FirstItem(@case)}").JsonAsync();
        await approver.CompleteAsync(item, [], "agree").JsonAsync();

        var total = (await procedure.ReportAsync()).GetProperty("total");

        $"{total.GetProperty("medianDays")}".ShouldBe(hasDuration ? "0" : "");
    }

    [Fact]
    public async Task A_case_that_is_withdrawn_to_an_ordinary_end_has_no_duration()
    {
        var procedure = await APaymentProcedure.PublishAsync(host, "pay-withdrawn", workflow => workflow[
                "customProperties"
            ]!["procedure"]!["interrupts"] = JsonNode.Parse(
                """
                [{ "id": "taken-back", "command": "withdraw", "vi": "Rút", "en": "Withdraw", "goTo": "refused",
                   "who": [{ "role": "cell-secretary", "of": "cell" }] }]
                """
            ));
        var id = await procedure.RequestAsync(new { amount = 100 });
        await host.DoAsync(host.Secretary, $"/api/cases/{id}/withdraw", new { reason = "Không cần nữa" });

        var ended = (await procedure.ReportAsync("filters=result:is:refused")).GetProperty("total");

        ended.GetProperty("cases").GetInt32().ShouldBe(1);
        $"{ended.GetProperty("medianDays")}".ShouldBeEmpty();
    }

    [Fact]
    public async Task A_report_follows_a_correction()
    {
        var procedure = await APaymentProcedure.PublishAsync(host, "pay-corrected");
        var id = await procedure.RequestAsync(new { amount = 5_000_000 });
        (await procedure.LinesAsync())[^1].ShouldBe("Tổng: 1, 5000000");

        var correction = new { data = new { amount = 500_000 }, reason = "Thừa một số không" };
        await host.DoAsync(host.Secretary, $"/api/cases/{id}/correct/request", correction);

        (await procedure.LinesAsync())[^1].ShouldBe("Tổng: 1, 500000");
    }

    [Fact]
    public async Task A_field_counts_across_versions_until_a_version_makes_it_private()
    {
        var procedure = await APaymentProcedure.PublishAsync(host, "pay-versions");
        await procedure.RequestAsync(new { amount = 100, income = 7 });
        await procedure.PublishAsync(workflow => workflow.Step("request")["fields"]![4]!["private"] = false);
        await procedure.RequestAsync(new { amount = 200, income = 20 });

        // the first income was entered while the field was private
        (await procedure.LinesAsync())[^1].ShouldBe("Tổng: 2, 300, 20");

        await procedure.PublishAsync(workflow => workflow.Step("request")["fields"]![0]!["private"] = true);
        (await procedure.LinesAsync())[^1].ShouldBe("Tổng: 2");
    }

    [Fact]
    public async Task A_choice_that_becomes_a_multiple_choice_keeps_its_cases()
    {
        var procedure = await APaymentProcedure.PublishAsync(host, "pay-choices");
        await procedure.RequestAsync(new { amount = 100, kind = "sick" });
        await procedure.RequestAsync(new { amount = 200, kind = "wedding" });

        await procedure.PublishAsync(workflow => workflow.Step("request")["fields"]![1]!["type"] = "multiChoice");

        (await procedure.LinesAsync("filters=request.kind:is:sick"))[^1].ShouldBe("Tổng: 1, 100");
    }

    [Theory]
    [InlineData("columns=request.income")]
    [InlineData("filters=request.income:gt:1")]
    [InlineData("columns=decide.ground")]
    [InlineData("group=decide.ground")]
    [InlineData("filters=decide.ground:filled")]
    [InlineData("filters=request.amount:gt:much")]
    [InlineData("filters=request.note:contains")]
    [InlineData("group=request.amount")]
    public async Task A_private_field_a_restricted_step_and_a_filter_that_does_not_fit_are_refused(string query)
    {
        if (host.Get<ReferenceDataCache>().Current.Definitions.Latest("pay-secret") is null)
            await APaymentProcedure.PublishAsync(host, "pay-secret", workflow =>
            {
                workflow.Step("decide")["class"] = "C";
                workflow.Step("decide")["fields"] = JsonNode.Parse(
                    """[{ "id": "ground", "type": "yesNo", "vi": "Lý do", "en": "Ground" }]"""
                );
            });

        var administrator = await host.AdministratorAsync();

        await administrator
            .GetAsync($"/api/statistics/cases?procedure=pay-secret&{query}")
            .ProblemAsync(422, "invalid");
    }

    [Fact]
    public async Task A_leader_filters_by_a_mistyped_amount_and_by_a_name_that_no_address_shows()
    {
        await WithThreeCasesAsync("pay-page");
        var page = await Visitor.AtAsync(host, "bithu.tinh", "/statistics?procedure=pay-page&view=cases");

        await ChooseFilterAsync("Số tiền");
        await page.PostAsync("filter", ("test", "ge"), ("value", "một triệu"));
        page.Text.ShouldContain("cần một số");
        page.Values("#f-value").ShouldBe(["một triệu"]);
        await page.PostAsync("filter", ("test", "ge"), ("value", "1.000.000"));
        page.Texts(".report-groups tfoot a").ShouldBe(["2", "3.000.000 đồng"]);

        await ChooseFilterAsync("Ghi chú");
        await page.PostAsync("filter", ("value", "ba dao"));
        await page.OpenAsync(page.Values(".report-groups tfoot a", "href")[0]);

        page.Texts("tbody td[data-label='Ghi chú']").ShouldBe(["Bà Đào"]);
        Uri.UnescapeDataString(page.Address).ShouldNotContain("ba dao");

        Task ChooseFilterAsync(string label)
        {
            var column = page.Page.QuerySelectorAll("#column option").First(option => option.TextContent == label);
            return page.OpenAsync($"{page.Address}&column={column.GetAttribute("value")}");
        }
    }

    [Fact]
    public async Task A_shared_view_shows_each_holder_their_own_units_until_they_remove_it()
    {
        await WithThreeCasesAsync("pay-shared");
        var owner = await Visitor.AtAsync(
            host,
            "chuyenvien.tinh",
            "/statistics?procedure=pay-shared&view=cases&organisation=1"
        );
        await owner.PostAsync(
            "view",
            ("name", "Tiền <thăm>"),
            ("sharedWith", "committee-secretary"),
            ("dashboard", "on"),
            ("brief", "on")
        );
        owner.Texts("h1").ShouldBe(["Tiền <thăm>"]);

        (await PinnedAsync("bithu.tinh")).ShouldBe(["Tổng: 3 hồ sơ, số tiền 3.500.000 đồng"]);
        (await InBriefAsync("bithu.xa01")).ShouldBe(["Tổng: 2 hồ sơ, số tiền 1.500.000 đồng"]);
        (await InBriefAsync("thuongtruc.xa01")).ShouldBeEmpty();

        var reader = await host.AsAsync("bithu.xa01");
        var address =
            $"/api/statistics/views/{(await reader.GetAsync("/api/statistics/views").JsonAsync()).Items("items")[0].Text("id")}";
        await reader.DeleteAsync(address).ProblemAsync(403, "not-allowed");
        await (await host.AsAsync(host.Secretary))
            .PutAsJsonAsync(address, new { inBrief = true })
            .ProblemAsync(404, "not-found");
        await reader.PutAsJsonAsync(address, new { name = "Tên khác", onDashboard = true }).JsonAsync();
        (await InBriefAsync("bithu.xa01")).ShouldBeEmpty();
        (await InBriefAsync("bithu.tinh")).ShouldHaveSingleItem();

        await owner.PostAsync("delete");
        (await PinnedAsync("bithu.tinh")).ShouldBeEmpty();

        async Task<string?[]> InBriefAsync(string user)
        {
            var reports = (await host.GetAsync(user, "/api/brief")).GetProperty("reports");
            var lines = reports.ValueKind == JsonValueKind.Null ? [] : reports.Items("lines");
            return [.. lines.Where(line => line.Text("title") == "Tiền <thăm>").Select(line => line.Text("state"))];
        }

        async Task<string[]> PinnedAsync(string user)
        {
            var lines = (await Visitor.AtAsync(host, user, "/")).Page.QuerySelectorAll(".brief-lines li");
            var ofView = lines.Where(line => line.QuerySelector("strong")!.TextContent == "Tiền <thăm>");
            return [.. ofView.Select(line => line.QuerySelector(".state")!.TextContent)];
        }
    }

    [Fact]
    public async Task A_view_is_not_shared_upwards()
    {
        var view = new
        {
            name = "Của xã",
            query = new { procedure = "admission" },
            sharedWith = "committee-secretary",
        };
        var officer = await host.AsAsync("tochuc.xa01");
        var id = (await officer.PostAsJsonAsync("/api/statistics/views", view).JsonAsync()).Text("id");

        (await Visitor.AtAsync(host, "bithu.xa01", $"/statistics?saved={id}")).Texts("h1").ShouldBe(["Của xã"]);
        (await Visitor.AtAsync(host, "bithu.tinh", $"/statistics?saved={id}")).Status.ShouldBe(HttpStatusCode.NotFound);
        (await officer.DeleteAsync($"/api/statistics/views/{id}")).EnsureSuccessStatusCode();
    }
}
