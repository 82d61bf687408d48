using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>Tests the unmodified Elsa Studio. Run these tests when you upgrade it.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class StudioJourney(Browser browser, DemoApp app) : IClassFixture<DemoApp>
{
    /// <summary>A workflow whose end is not connected yet.</summary>
    private const string Unfinished = """
        { "id": "", "definitionId": "verified", "name": "Xác minh trước khi xong", "version": 1, "toolVersion": "3.8.0.0", "variables": [], "inputs": [], "outputs": [], "outcomes": [], "options": {},
          "customProperties": { "procedure": { "en": { "name": "Verified" }, "prefix": "XM", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ], "daily": null }, "terms": {}, "dossier": [], "spans": [], "interrupts": [] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "name": "Start1", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu", "designer": { "position": { "x": 0, "y": 0 } } }, "en": { "displayText": "Start" } },
            { "id": "request", "name": "Intake1", "type": "Procedures.Intake", "version": 1, "metadata": { "displayText": "Nhận đơn", "designer": { "position": { "x": 0, "y": 160 } } }, "en": { "displayText": "Take the request" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "fields": [ { "id": "reason", "type": "text", "vi": "Lý do", "en": "Reason", "required": true } ], "outcomes": [ { "id": "pass-on", "vi": "Chuyển", "en": "Pass on" } ] },
            { "id": "finished", "name": "Finish1", "type": "Elsa.Finish", "version": 1, "metadata": { "displayText": "Xong", "designer": { "position": { "x": 700, "y": 0 } } }, "en": { "displayText": "Finished" }, "result": "finished" } ],
          "connections": [ { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "request", "port": "In" } } ] } }
        """;

    [Fact, Trait("group", "browser")]
    public async Task A_step_drawn_in_Elsa_Studio_is_published_and_completed_in_a_case()
    {
        await using var app = await DemoApp.StartAsync();
        var studio = await StudioDriver.CreateAsync(browser, app.Url);
        await studio.ImportAsync(Unfinished);
        var bytes = await CountBytesAsync(studio.Page);
        var clock = Stopwatch.StartNew();
        await studio.Page.GetByRole(AriaRole.Link, new() { Name = "Elsa Studio" }).ClickAsync();
        var search = studio.Page.GetByPlaceholder("Search on Id");
        await search.FillAsync("Xác minh trước");
        await search.PressAsync("Enter");
        await studio.Page.GetByText("Xác minh trước khi xong").ClickAsync();
        await studio.Steps.First.WaitForAsync();
        Console.WriteLine(
            $"Elsa Studio from a cold browser: list and editor drawn after {clock.Elapsed.TotalSeconds:0.0} s, {bytes() / 1e6:0.0} MB"
        );
        await Assertions.Expect(studio.Steps).ToHaveCountAsync(3);

        var step = await studio.DragKindAsync("Thủ tục", "Thực hiện", 560, 140);
        await studio.ConnectAsync("request", "pass-on", step);
        await studio.PublishAsync(refused: true);
        await Assertions
            .Expect(studio.Notifications.Filter(new() { HasText = "Bước “Task1” chưa có người xử lý." }))
            .ToBeVisibleAsync();

        await studio.ConnectAsync(step, "done", "finished");
        await studio.SelectAsync(step);
        await studio.TypeJsonAsync("Ai xử lý", """[{"role": "cell-secretary", "of": "cell"}]""");
        await studio.FillAsync("Hướng dẫn", "Hỏi người giới thiệu trước");
        await studio.Page.GetByRole(AriaRole.Tab, new() { Name = "Common" }).ClickAsync();
        await studio.FillAsync("Display text", "Xác minh thêm");
        await studio.PublishAsync();
        await Assertions.Expect(studio.Notifications.Filter(new() { HasText = "published" })).ToBeVisibleAsync();
        (await studio.LinesOfAsync("verified")).ShouldBe(
            ["start:Done>request", $"request:pass-on>{step}", $"{step}:done>finished"],
            ignoreOrder: true
        );

        var official = await Official.CreateAsync(browser, app.Url);
        await official.SignInAsync(Accounts.CellSecretary);
        var id = await official.StartAsync("Xác minh trước khi xong", "Người xin nghỉ 301");
        await official.ProcessCaseAsync(id, until: step);
        await studio.OpenCaseAsync(id);
        await Assertions
            .Expect(studio.JournalOf("Xác minh thêm"))
            .ToHaveTextAsync(["Xác minh thêm Thực hiện - Started", "Xác minh thêm Thực hiện - Suspended"]);
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        await Assertions.Expect(official.Page.Locator("main")).ToContainTextAsync("Xác minh thêm");
        await Assertions.Expect(official.Page.Locator("main")).ToContainTextAsync("Hỏi người giới thiệu trước");
        await official.ProcessCaseAsync(id);
        // the open page updates automatically
        await Assertions
            .Expect(studio.JournalOf("Xác minh thêm").Filter(new() { HasText = "Completed" }))
            .ToHaveCountAsync(1);
        await Assertions.Expect(studio.Page.Locator("main")).Not.ToContainTextAsync("Người xin nghỉ 301");
        studio.Errors.ShouldBeEmpty();
    }

    [Fact, Trait("group", "browser")]
    public async Task A_procedure_saved_in_Elsa_Studio_loses_nothing_and_is_opened_by_the_designer()
    {
        var studio = await StudioDriver.CreateAsync(browser, await app.UrlAsync());
        var expected = await studio.OpenCopyAsync("recognition", "recognition-in-studio");
        await Assertions.Expect(studio.Steps).ToHaveCountAsync(expected["root"]!["activities"]!.AsArray().Count);
        var step = await studio.SelectVisibleTaskAsync();
        await studio.FillAsync("Hướng dẫn", "Viết tay, có chữ ký");
        Step(expected, step)["instructions"] = "Viết tay, có chữ ký";
        await studio.ShouldHaveStoredAsync(expected);

        await studio.Page.GotoAsync("/designer/recognition-in-studio");
        var designer = new DesignerDriver(studio.Page);
        await designer.Page.Locator(".designer").WaitForAsync();
        await designer.Page.Keyboard.PressAsync("Control+2");
        await designer.Page.Locator($"[data-row={step}]").ClickAsync();
        await Assertions
            .Expect(designer.Inspector.GetByLabel("Hướng dẫn", new() { Exact = true }))
            .ToHaveValueAsync("Viết tay, có chữ ký");
        studio.Errors.ShouldBeEmpty();
    }

    [Fact, Trait("group", "browser")]
    public async Task A_branch_shows_its_condition_and_only_the_edits_are_saved()
    {
        const string Branch = "asks-to-return";
        var studio = await StudioDriver.CreateAsync(browser, await app.UrlAsync());
        var expected = await studio.OpenCopyAsync("exemption", "exemption-in-studio");
        var condition = Step(expected, Branch)["condition"]!["expression"]!;
        await studio.SelectAsync(Branch);
        await Assertions
            .Expect(studio.JsonEditor("Điều kiện"))
            .ToContainTextAsync((string)condition["value"]!["field"]!);
        await studio.SavePictureAsync("condition");

        await studio.JsonEditor("Điều kiện").ClickAsync();
        await studio.Page.Keyboard.PressAsync("Control+End");
        await studio.RunAndWaitForSaveAsync(() => studio.Page.Keyboard.PressAsync("Space"));
        await studio.ShouldHaveStoredAsync(expected);

        const string Edited = """{"field": "request.until", "op": "is-empty"}""";
        await studio.TypeJsonAsync("Điều kiện", Edited);
        condition["value"] = JsonNode.Parse(Edited);
        await studio.ShouldHaveStoredAsync(expected);

        await studio.Page.GetByRole(AriaRole.Tab, new() { Name = "Common" }).ClickAsync();
        await studio.FillAsync("Name", "Không có ngày hết hạn?");
        Step(expected, Branch)["metadata"]!["displayText"] = "Không có ngày hết hạn?";
        await studio.ShouldHaveStoredAsync(expected);
        await Assertions.Expect(studio.Card(Branch)).ToContainTextAsync("Không có ngày hết hạn?");
        await studio.SavePictureAsync("renamed");
        studio.Errors.ShouldBeEmpty();
    }

    [Fact, Trait("group", "browser")]
    public async Task Each_shipped_workflow_is_drawn_without_overlap_and_saved_without_a_change()
    {
        var studio = await StudioDriver.CreateAsync(browser, await app.UrlAsync());
        foreach (var folder in Directory.EnumerateDirectories(Repository.Workflows).Order(StringComparer.Ordinal))
        {
            if (!File.Exists(Path.Combine(folder, "workflow.json")))
                continue;
            var id = Path.GetFileName(folder);
            var before = await studio.DraftAsync(id);
            await studio.OpenAsync(id);
            var steps = before.GetProperty("root").GetProperty("activities").GetArrayLength();
            (await studio.OverlapsAsync(steps)).ShouldBeEmpty(id);
            await studio.SaveAsync();
            (await studio.DraftAsync(id)).GetRawText().ShouldBe(before.GetRawText(), id);
        }
        studio.Errors.ShouldBeEmpty();
    }

    [Fact, Trait("group", "browser")]
    public async Task The_demo_opens_Elsa_Studio_at_the_start_of_the_admission_and_in_English()
    {
        const string Renamed = "readmission-check";
        var studio = await StudioDriver.OpenFromDemoAsync(browser, await app.UrlAsync());
        var before = await studio.DraftAsync("admission");
        var english = Step(before, Renamed).GetProperty("en").GetProperty("displayText").GetString()!;

        await Assertions.Expect(studio.Card(Renamed)).ToContainTextAsync(english);
        await Assertions.Expect(studio.Card("start")).ToBeInViewportAsync();
        await Assertions.Expect(studio.Card(Renamed)).ToBeInViewportAsync();

        await studio.SelectAsync(Renamed);
        await studio.Page.GetByRole(AriaRole.Tab, new() { Name = "Common" }).ClickAsync();
        await studio.FillAsync("Display text", "Check the earlier membership");

        // only the English name has changed
        var after = await studio.DraftAsync("admission");
        NamesIn(after, "metadata").ShouldBe(NamesIn(before, "metadata"), ignoreOrder: true);
        NamesIn(after, "en").Except(NamesIn(before, "en")).ShouldBe(["Check the earlier membership"]);
        after.GetProperty("name").GetString().ShouldBe("Kết nạp đảng viên");
        after.GetRawText().ShouldNotContain("InVietnamese");

        await studio.FillAsync("Name", "Xem lần vào Đảng trước");
        var renamed = await studio.DraftAsync("admission");
        NamesIn(renamed, "metadata").Except(NamesIn(before, "metadata")).ShouldBe(["Xem lần vào Đảng trước"]);
        NamesIn(renamed, "en").ShouldBe(NamesIn(after, "en"));
        await studio.SavePictureAsync("english");
        studio.Errors.ShouldBeEmpty();

        static IEnumerable<string?> NamesIn(JsonElement definition, string property) =>
            from step in definition.GetProperty("root").GetProperty("activities").EnumerateArray()
            select step.GetProperty(property).GetProperty("displayText").GetString();
    }

    [Fact]
    public async Task An_expired_session_prompts_for_a_sign_in_and_the_edit_is_then_saved()
    {
        var studio = await StudioDriver.CreateAsync(browser, await app.UrlAsync());
        await studio.ImportAsync(
            Unfinished.Replace("\"verified\"", "\"signed-out-in-studio\"", StringComparison.Ordinal)
        );
        await studio.OpenAsync("signed-out-in-studio");
        await studio.Page.Context.ClearCookiesAsync();
        var name = studio.Page.GetByLabel("Name", new() { Exact = true }).First;
        await name.FillAsync("Đặt tên khi hết phiên");
        await name.PressAsync("Tab");
        var dialog = studio.Page.GetByRole(AriaRole.Dialog, new() { Name = "Phiên đăng nhập đã hết." });
        await Assertions.Expect(dialog).ToBeVisibleAsync();
        var signInTab = await studio.Page.Context.RunAndWaitForPageAsync(() =>
            dialog.GetByRole(AriaRole.Link).ClickAsync()
        );
        signInTab.Url.ShouldContain("/sign-in");
        await new Official(signInTab, await app.UrlAsync()).SignInOnPageAsync(Accounts.Administrator);
        await studio.RunAndWaitForSaveAsync(() => dialog.GetByRole(AriaRole.Button).ClickAsync());
        (await studio.DraftAsync("signed-out-in-studio"))
            .GetProperty("name")
            .GetString()
            .ShouldBe("Đặt tên khi hết phiên");
    }

    [Fact]
    public async Task The_files_of_Elsa_Studio_are_compressed_and_cacheable()
    {
        var name = Path.GetFileName(
            Directory
                .GetFiles(
                    Path.Combine(
                        Repository.Root,
                        "src",
                        "Designer",
                        "studio",
                        "node_modules",
                        "@elsa-workflows",
                        "elsa-studio-wasm",
                        "_framework"
                    ),
                    "dotnet.native.*.wasm"
                )
                .Single()
        );
        using var http = new HttpClient { BaseAddress = new Uri(await app.UrlAsync()) };
        async Task<HttpResponseMessage> GetAsync(string path, string encoding, string? etag = null)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path);
            request.Headers.AcceptEncoding.ParseAdd(encoding);
            if (etag is not null)
                request.Headers.IfNoneMatch.ParseAdd(etag);
            return await http.SendAsync(request);
        }
        foreach (var coding in new[] { "br", "gzip" })
            (await GetAsync($"/studio/_framework/{name}", coding)).Content.Headers.ContentEncoding.ShouldBe([coding]);
        (await GetAsync($"/studio/_framework/{name}", "identity")).Content.Headers.ContentEncoding.ShouldBeEmpty();
        (await GetAsync($"/studio/_framework/{name}", "br"))
            .Headers.CacheControl!.ToString()
            .ShouldContain("immutable");
        // a file without a fingerprint is revalidated
        var loader = await GetAsync("/studio/_framework/blazor.webassembly.js", "br");
        loader.Headers.CacheControl!.NoCache.ShouldBeTrue();
        (
            await GetAsync("/studio/_framework/blazor.webassembly.js", "br", loader.Headers.ETag!.ToString())
        ).StatusCode.ShouldBe(System.Net.HttpStatusCode.NotModified);
        foreach (var missingPath in new[] { "index.html", "_framework/..%2f..%2f..%2f..%2fpackage.json", "nothing.js" })
            (await GetAsync($"/studio/{missingPath}", "br")).StatusCode.ShouldBe(
                System.Net.HttpStatusCode.NotFound,
                missingPath
            );
    }

    /// <summary>Counts the bytes downloaded from now on.</summary>
    private static async Task<Func<long>> CountBytesAsync(IPage page)
    {
        var cdp = await page.Context.NewCDPSessionAsync(page);
        await cdp.SendAsync("Network.enable");
        long bytes = 0;
        cdp.Event("Network.loadingFinished").OnEvent += (_, done) =>
            Interlocked.Add(ref bytes, done!.Value.GetProperty("encodedDataLength").GetInt64());
        return () => Interlocked.Read(ref bytes);
    }

    private static JsonNode Step(JsonNode definition, string step) =>
        definition["root"]!["activities"]!.AsArray().First(activity => (string?)activity!["id"] == step)!;

    private static JsonElement Step(JsonElement definition, string step) =>
        definition
            .GetProperty("root")
            .GetProperty("activities")
            .EnumerateArray()
            .First(activity => activity.GetProperty("id").GetString() == step);
}
