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
            { "id": "request", "name": "Intake1", "type": "Procedures.Intake", "version": 1, "metadata": { "displayText": "Nhận đơn", "designer": { "position": { "x": 220, "y": 0 } } }, "en": { "displayText": "Take the request" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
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
        var copy = JsonNode.Parse((await studio.DraftAsync("recognition")).GetRawText())!;
        copy["definitionId"] = "recognition-in-studio";
        await studio.ImportAsync(copy.ToJsonString());
        var before = await studio.DraftAsync("recognition-in-studio");
        await studio.OpenAsync("recognition-in-studio");
        await Assertions
            .Expect(studio.Steps)
            .ToHaveCountAsync(before.GetProperty("root").GetProperty("activities").GetArrayLength());
        var step = await studio.SelectVisibleTaskAsync();
        await studio.FillAsync("Hướng dẫn", "Viết tay, có chữ ký");
        var after = await studio.DraftAsync("recognition-in-studio");
        Normalise(after, step).ShouldBe(Normalise(before, step));
        Step(after, step).GetProperty("instructions").GetString().ShouldBe("Viết tay, có chữ ký");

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

    private static JsonElement Step(JsonElement definition, string step) =>
        definition
            .GetProperty("root")
            .GetProperty("activities")
            .EnumerateArray()
            .First(activity => activity.GetProperty("id").GetString() == step);

    /// <summary>
    /// Returns the workflow for comparison, ignoring one step's instructions, generated properties, order, sizes and
    /// default values.
    /// </summary>
    private static string Normalise(JsonElement definition, string step)
    {
        var root = JsonNode.Parse(definition.GetRawText())!.AsObject();
        foreach (var property in new[] { "links", "revision", "state", "savedAt", "savedBy", "isReadonly" })
            root.Remove(property);
        (root["options"] as JsonObject)?.Remove("autoUpdateConsumingWorkflows");
        var flowchart = root["root"]!.AsObject();
        foreach (var activity in flowchart["activities"]!.AsArray().OfType<JsonObject>())
        {
            (activity["metadata"]?["designer"] as JsonObject)?.Remove("size");
            if ((string?)activity["id"] == step)
                activity.Remove("instructions");
        }
        foreach (
            var line in flowchart["connections"]!.AsArray().OfType<JsonObject>().Where(line => line["vertices"] is null)
        )
            line["vertices"] = new JsonArray();
        foreach (var list in new[] { "activities", "connections" })
            flowchart[list] = new JsonArray([
                .. flowchart[list]!
                    .AsArray()
                    .Select(Ordered)
                    .OrderBy(item => item!.ToJsonString(), StringComparer.Ordinal),
            ]);
        return Ordered(root)!.ToJsonString();
    }

    private static JsonNode? Ordered(JsonNode? node) =>
        node switch
        {
            JsonObject json => new JsonObject(
                json.Where(pair => pair.Value is not null)
                    .OrderBy(pair => pair.Key, StringComparer.Ordinal)
                    .Select(pair => KeyValuePair.Create(pair.Key, Ordered(pair.Value)))
            ),
            JsonArray list => new JsonArray([.. list.Select(Ordered)]),
            _ => node?.DeepClone(),
        };
}
