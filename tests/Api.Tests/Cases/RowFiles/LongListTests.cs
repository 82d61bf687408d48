using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Reports.Exports;
using Procedures.Api.Tests.WholeSystem.Walkers;
using Procedures.Tests;

namespace Procedures.Api.Tests.Cases.RowFiles;

/// <summary>The lists of an examination go through the pages, without script.</summary>
[Trait("group", "slow")]
public sealed class LongListTests(WalkedOffice office) : IClassFixture<WalkedOffice>
{
    private const string Header =
        "Số báo danh;Họ và tên;Ngày sinh;Số định danh;Vị trí dự tuyển;Ngày nộp phiếu;Điểm ưu tiên";

    private static readonly StartingPoint Province = StartingPoint.OfDemo(
        new(new DateOnly(2027, 3, 1), Subject: new(Organisation: "province"))
    );

    private readonly Walker walker = new(office, new WalkLog());
    private CaseId id;

    private static string Applicant(int number, string priority = "", string position = "chuyen vien van phong") =>
        $"TS{number:0000};Thí Sinh {number};10.3.98;064098{number:000000};{position};1/3/2027;{priority}";

    private static byte[] Csv(string header, params IEnumerable<string> rows) =>
        Encoding.UTF8.GetBytes(string.Join("\r\n", rows.Prepend(header)));

    [Fact, Trait("group", "stress")]
    public async Task Two_thousand_candidates_with_duplicates_and_decimal_commas_are_ranked()
    {
        var numbers = Enumerable.Range(1, 2000).ToArray();
        var page = await BeginAsync();
        await page.ReadRowsAsync(
            Csv(Header, numbers.Concat([17, 1500]).Select(number => Applicant(number, number == 1234 ? "2.5" : "")))
        );
        page.Errors!.ShouldContain("Dòng 2001 (dòng 2002 của tệp) – Số định danh: trùng với dòng 17.");
        await page.ActAsync("leave-out:rows:2000");
        page.Errors!.ShouldContain("trùng với dòng 1500.");
        await page.ActAsync("leave-out:rows:2000");
        page.All("input, select").Count().ShouldBeLessThan(300);
        await SendAsync(page, "admitted");

        page = await OpenAsync("round-one");
        await page.ActAsync("send");
        page.Errors!.ShouldContain("Còn 1980 dòng khác");
        page.Type("f.keptElsewhere", "true");
        page.Type("f.generalQuestions", "60");
        page.Type("f.languageQuestions", "30");
        page.Type("f.computingQuestions", "0");
        await page.ReadRowsAsync(
            Csv("Số báo danh,Kiến thức chung,Ngoại ngữ", numbers.Reverse().Select(number => $"ts{number:0000},30,15"))
        );
        await SendAsync(page, "done");

        page = await OpenAsync("round-two");
        await page.ReadRowsAsync(
            Csv(
                "Số báo danh;Điểm viết",
                numbers.Select(number => $"TS{number:0000};{(number == 7 ? "75,25" : "49,5")}")
            )
        );
        await SendAsync(page, "done");

        page = await OpenAsync("remark");
        page.Type("find.rows", "thi sinh 1234");
        await page.ActAsync("recheck");
        page.Type("f.rows[1233].requestedOn", "05/04/2027");
        page.Type("f.rows[1233].remarked", "72,8");
        await page.ActAsync("show-rows:rows:0");
        await page.PressAsync(page.Find("button[name=outcome][value=changed]").ShouldNotBeNull());
        page.Address.ShouldEndWith("?done=completed", customMessage: page.Errors);

        page = await OpenAsync("ranking");
        page.TextOf(".need").ShouldBe("Xét 2000 người: 2 đủ điểm, 1 được chọn");
        page.TextOf(".sheet li").ShouldBe("TS1234. Thí Sinh 1234 – Chuyên viên Văn phòng: 72,8 + 2,5 = 75,3");
        (await walker.ProcessAsync(id)).ShouldBeTrue();
    }

    [Fact]
    public async Task A_file_names_its_unused_columns_and_can_be_undone()
    {
        var page = await BeginAsync();
        await page.ReadRowsAsync(Csv(Header, Applicant(1), Applicant(2)));
        var before = page.Filled().ToArray();

        page.Type("rows-replace.rows", "yes");
        await page.ReadRowsAsync(Csv($"{Header};Quê quán", $"{Applicant(3)};Xã Mẫu"));
        page.TextOf(".said")!.ShouldContain("Không dùng các cột: Quê quán.");
        page.ValueOf("f.rows[0].name").ShouldBe("Thí Sinh 3");

        (await page.ActAsync("undo-rows:rows")).ShouldBeTrue();
        page.Filled().ShouldBe(before);
    }

    [Fact]
    public async Task A_saved_table_is_read_again_as_it_was()
    {
        var page = await BeginAsync();
        await page.ReadRowsAsync(Csv(Header, Applicant(1, "7,5 + 5"), Applicant(2)));
        page.TextOf(".said")!.ShouldContain("Tệp không có cột: Lý do không được dự thi.");
        page.Type("f.rows[1].name", "=Vừa gõ");
        var before = page.Filled().ToArray();

        using var saved = await page.PostAsync(page.Find("button[formaction]")!);
        page.Type("rows-replace.rows", "yes");
        await page.ReadRowsAsync(await saved.Content.ReadAsByteArrayAsync());

        page.Errors.ShouldBeNull();
        page.Filled().ShouldBe(before);
    }

    [Fact]
    public async Task Neither_a_bad_file_nor_a_bad_cell_loses_what_was_typed()
    {
        var page = await BeginAsync();
        await page.ActAsync("add-row:rows");
        page.Type("f.rows[0].name", "Gõ tay");
        await page.ReadRowsAsync("%PDF-1.7"u8.ToArray());
        page.Errors!.ShouldContain("không có bảng dữ liệu");

        await page.ReadRowsAsync(Csv(Header, Applicant(1, "con thương binh")));
        await page.ActAsync("send");

        page.ValueOf("f.rows[0].name").ShouldBe("Gõ tay");
        page.Errors!.ShouldContain("Dòng 2 – Điểm ưu tiên: không có lựa chọn “con thương binh”.");
    }

    [Fact]
    public async Task The_page_names_a_row_that_was_left_out_and_a_mark_beside_another_name()
    {
        var page = await BeginAsync();
        await page.ReadRowsAsync(Csv(Header, "1;2;3;4;5;6;7", Applicant(1), Applicant(2)));
        page.TextOf(".said")!.ShouldContain("Không lấy dòng đánh số cột, dòng tổng cộng: 2.");
        await SendAsync(page, "admitted");
        page = await OpenAsync("round-one");

        await page.ReadRowsAsync(Csv("Số báo danh;Họ và tên;Kiến thức chung", "TS0001;Thí Sinh 2;41"));

        page.Errors!.ShouldContain("Dòng 2 của tệp: “Họ và tên” không khớp với “Số báo danh”.");
        page.ValueOf("f.rows[0].general").ShouldNotBe("41");
    }

    [Fact]
    public async Task A_long_list_is_corrected_until_a_later_step_has_copied_it()
    {
        var page = await BeginAsync();
        await page.ReadRowsAsync(Csv(Header, Enumerable.Range(1, 60).Select(number => Applicant(number))));
        await SendAsync(page, "admitted");

        await CorrectAsync("Tên Đúng");
        (await page.ActAsync("confirm")).ShouldBeTrue(page.Errors);
        // nobody has acted since, so the step was taken back with the right name
        await SendAsync(page, "admitted");
        await OpenAsync("round-two");
        (await office.ReadAsync(id))
            .State.Visits["round-one"]
            .Data.GetProperty("rows")[54]
            .GetProperty("name")
            .GetString()
            .ShouldBe("Tên Đúng");
        await CorrectAsync("Tên Khác");
        page.TextOf(".note.soon").ShouldNotBeNull(page.Errors).ShouldMatch("làm lại");

        async Task CorrectAsync(string name)
        {
            await page.OpenAsync($"/cases/{id}/correct/applications?field=rows");
            page.Type("find.rows", "TS0055");
            await page.ActAsync("show-rows:rows");
            page.Type("f.rows[54].name", name).ShouldBeTrue();
            page.Type("reason", "Gõ nhầm");
            await page.ActAsync("check");
        }
    }

    [Fact]
    public async Task Whoever_has_no_work_in_the_case_does_not_read_its_private_rows()
    {
        var page = await BeginAsync();
        await page.ReadRowsAsync(Csv(Header, Applicant(1)));
        await SendAsync(page, "admitted");
        var clerk = await office.BrowserOfAsync((await office.ReadAsync(id)).State.Visits["announcement"].By);

        await page.OpenAsync($"/cases/{id}?tab=content");

        page.Main.TextContent.ShouldContain("064098000001");
        (await clerk.GetStringAsync(page.Address)).ShouldNotContain("064098000001");
        (await clerk.GetStringAsync($"/api/cases/{id}/events")).ShouldNotContain("064098000001");
    }

    [Fact]
    public async Task Damaged_hidden_rows_are_a_bad_request()
    {
        var page = await BeginAsync();
        await page.ReadRowsAsync(Csv(Header, Enumerable.Range(1, 60).Select(number => Applicant(number))));
        page.Type("packed.rows", page.ValueOf("packed.rows")[..100]);

        await page.ActAsync("draft");

        page.Status.ShouldBe(HttpStatusCode.BadRequest);
    }

    [Theory, InlineData("B", 1), InlineData("C", 0)]
    public async Task Exported_rows_are_logged_and_those_of_a_restricted_case_are_not_exported(string @class, int rows)
    {
        await StartAsync();
        var json = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "workflows", "recruitment", "workflow.json")
        );
        var copy = JsonNode.Parse(json)!;
        copy["id"] = "copy-1";
        copy["definitionId"] = "copy";
        copy["customProperties"]!["procedure"]!["matter"] = "recruitment";
        copy["customProperties"]!["procedure"]!["class"] = @class;
        copy["customProperties"]!["procedure"]!.AsObject().Remove("title");
        await office
            .Factory.Services.GetRequiredService<DefinitionStore>()
            .ImportAsync(copy.ToJsonString(), publish: true);
        id = (
            await walker.StartAsync(office.Reference.Definitions.LatestEvenIfOff("copy")!, Province)
        ).ShouldNotBeNull();
        var page = await OpenAsync("plan");
        await page.ActAsync("example");

        using var saved = await page.PostAsync(page.Find("button[formaction]")!);

        (await ExportedWorkbook.OfAsync(saved, "positions")).Rows.Count.ShouldBe(rows);
        (
            await office.CountAsync($"select count(*) from administration_acts where act = '{ListExporter.Act.Code}'")
        ).ShouldBe(rows);
    }

    [Fact]
    public async Task The_figures_count_57_of_70_and_8_of_10_places()
    {
        await StartAsync();
        var page = await OpenAsync("plan");
        await page.ActAsync("example");
        page.Type("rows-replace.positions", "yes");
        await page.ReadRowsAsync(
            Csv("Vị trí, cơ quan;Loại;Chỉ tiêu", "Chuyên viên Văn phòng;công chức;70", "Giảng viên;viên chức;10")
        );
        await SendAsync(page, "accept");
        page = await ApplicationsAsync();
        await page.ReadRowsAsync(Csv(Header, Enumerable.Range(1, 57).Select(number => Applicant(number))));
        await page.ReadRowsAsync(
            Csv(Header, Enumerable.Range(58, 8).Select(number => Applicant(number, position: "Giảng viên")))
        );
        await SendAsync(page, "admitted");
        page = await OpenAsync("hiring");

        await page.OpenAsync("/units/1/records/examination");
        await page.OpenAsync(page.Find("a[aria-label^='Trúng tuyển so với']")!.GetAttribute("href")!);

        foreach (var figure in (string[])["57/70 (81,42", "8/10 (80,00", "65/80 (81,25"])
            Screen.Words(page.Main).ShouldContain(figure);
    }

    private async Task<Screen> BeginAsync()
    {
        await StartAsync();
        return await ApplicationsAsync();
    }

    private async Task StartAsync()
    {
        var definition = office.Reference.Definitions.LatestEvenIfOff("recruitment")!;
        await office.BeginAsync(Province, definition);
        id = (await walker.StartAsync(definition, Province)).ShouldNotBeNull();
    }

    private async Task<Screen> ApplicationsAsync()
    {
        await OpenAsync("applications");
        await office.WaitUntilAsync(new(2027, 4, 1));
        return await OpenAsync("applications");
    }

    private async Task<Screen> OpenAsync(string step)
    {
        (await walker.ProcessAsync(id, state => state.WorkItems.Values.Any(item => item.Step == step))).ShouldBeTrue();
        var work = (await walker.WorkInAsync(id)).Single();
        var page = new Screen(await office.BrowserOfAsync(work.Item.Assignees[0].Person), _ => { });
        await page.OpenAsync(work.Address);
        return page;
    }

    private static async Task SendAsync(Screen page, string outcome)
    {
        page.Outcomes[0].ShouldBe(outcome);
        await page.ActAsync("send");
        page.Address.ShouldEndWith("?done=completed", customMessage: page.Errors);
    }
}
