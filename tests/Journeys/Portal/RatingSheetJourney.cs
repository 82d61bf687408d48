using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>
/// A cell enters points and votes for everybody on shared sheets, and a second person confirms them. The decision is
/// made on one list, within the quota.
/// </summary>
[Trait("needs", "chromium")]
public sealed class RatingSheetJourney(Browser browser)
{
    private static readonly string[] Names = ["Vũ Thị An", "Vũ Thị Bình", "Vũ Thị Chi", "Vũ Thị Dung", "Vũ Thị Giang"];

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task A_cell_is_rated_on_one_sheet_and_decided_on_one_list(int width)
    {
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Workflows"] = SmallRating.Folder }
        );
        using var api = new DemoApi(app.Url);
        foreach (var name in Names)
            await api.StartApplicantCaseAsync(SmallRating.Id, name);
        var official = await (await Official.CreateAsync(browser, app.Url, width)).SignInAsync(Accounts.CellSecretary);
        var page = official.Page;

        await OpenAsync("small-papers");
        await page.RunAndWaitForLoadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Tất cả xong đúng hạn" }).ClickAsync()
        );
        // a column from a spreadsheet, and the next row with Enter
        await Input(0, "points").FocusAsync();
        await page.EvaluateAsync(
            """
            () => { const copied = new DataTransfer(); copied.setData('text/plain', '95\n89,5\n95\n92\n90\n'); document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData: copied, bubbles: true, cancelable: true })); }
            """
        );
        await Assertions.Expect(Input(4, "points")).ToHaveValueAsync("90");
        await Assertions.Expect(Row(1)).ToContainTextAsync("Cao nhất được xếp Tốt, vì tổng điểm là 89,5");
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(Input(1, "points")).ToBeFocusedAsync();
        await ShouldSurviveLostResponseAsync();
        // on the reloaded page too, the grade follows a correction of the points
        await Input(4, "points").FillAsync("75");
        await Assertions.Expect(Input(4, "grade")).ToHaveValueAsync("good");
        await ShouldShowDraftSavedWhileLoadingAsync();
        await ShouldKeepOfflineEditAsync(page);
        await HideStorageFromNextPageAsync(page);
        await official.PressAsync("Ghi kết quả");
        await Assertions.Expect(page.GetByText("Đã ghi 5 hồ sơ.")).ToBeVisibleAsync();

        await OpenAsync("small-sitting");
        await Assertions.Expect(page.Locator(".unsent")).ToBeEmptyAsync();
        await FillHeaderAsync("present", "issued", "collected");
        await VoteAsync(0, "12", "4", "1");
        await Assertions.Expect(Row(0).Locator("[data-result]")).ToHaveTextAsync("Xuất sắc");
        await VoteAsync(2, "12", "4", "1");
        await VoteAsync(3, "5", "7", "5");
        await Assertions.Expect(Row(3).Locator("[data-result]")).ToContainTextAsync("cộng dồn 12");
        await VoteAsync(4, "0", "17", "0");
        await VoteAsync(1, null, "16", "0");
        await Assertions.Expect(Row(1).Locator("[data-result]")).ToHaveTextAsync("Cộng được 16, phải bằng 17");
        await Input(1, "votes.good").FillAsync("17");
        await page.ShouldSuitAllWidthsAsync();
        await SendAsync("Chờ xác nhận");

        await official.SignInAsync(Accounts.CellDeputy);
        await OpenAsync("small-sitting");
        var sheetAddress = page.Url;
        await page.GetByText("Có dòng không khớp biên bản?").ClickAsync();
        await page.Locator("[value=dispute]").Last.CheckAsync();
        await page.Locator("[name^='comment.']").Last.FillAsync("Biên bản ghi khác");
        await SendAsync("Đã trả lại đồng chí");

        await official.SignInAsync(Accounts.CellSecretary);
        await page.GotoAsync(sheetAddress);
        await SendAsync("Chờ xác nhận");
        await official.SignInAsync(Accounts.CellDeputy);
        await page.GotoAsync(sheetAddress);
        await SendAsync("Đã ghi 1 hồ sơ.");

        // two people tie for the only place
        await official.SignInAsync(Accounts.CellSecretary);
        await OpenAsync("small-list");
        await Assertions
            .Expect(page.Locator("#f-quota"))
            .ToContainTextAsync("Nhóm thôn: 2/1 chỉ tiêu xuất sắc (5 đồng chí từ Tốt trở lên)");
        await page.RunAndWaitForLoadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Bằng nhau ở chỉ tiêu cuối" }).ClickAsync()
        );
        await Assertions.Expect(Row(1)).ToBeHiddenAsync();
        await page.ShouldSuitAllWidthsAsync();
        await FillHeaderAsync("present");
        await page.Locator("[name='f.listFor']").FillAsync("17");
        await Input(0, "tieFor").FillAsync("12");
        await Input(2, "tieFor").FillAsync("5");
        await official.PressAsync("Ghi kết quả");
        await Assertions.Expect(page.Locator(".errors")).ToContainTextAsync("đồng chí đưa 1 đồng chí xuống mức dưới");
        await Assertions.Expect(page.Locator("select[name^='f.tellers']")).ToHaveCountAsync(2);
        await ShouldStillSaveDraftsAsync();
        await page.RunAndWaitForLoadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Đưa 1 đồng chí xuống mức dưới" }).ClickAsync()
        );
        await SendAsync("Chờ xác nhận");
        await Assertions.Expect(page.Locator(".unsent")).ToBeEmptyAsync();
        await Assertions.Expect(page.Locator(".conflicts")).ToBeEmptyAsync();

        ILocator Row(int index) => page.Locator("tr:not(.below)", new() { HasText = Names[index] });
        ILocator Input(int index, string field) => Row(index).Locator($"[name$='.{field}']");

        async Task OpenAsync(string sheet)
        {
            await page.GotoAsync("/work");
            await page.RunAndWaitForLoadAsync(() => page.Locator($"a[href^='/work/sheets/{sheet}.']").ClickAsync());
            await page.ShouldSuitAllWidthsAsync();
        }

        async Task FillHeaderAsync(params string[] counts)
        {
            await official.UnfoldAsync();
            await page.GetByLabel("Ngày họp", new() { Exact = true }).First.FillAsync("05/01/2026");
            foreach (
                var (part, index) in new[] { "chair", "minutesTaker", "tellers[0].member" }.Select(
                    (part, index) => (part, index)
                )
            )
                await page.Locator($"[name='f.{part}']").SelectOptionAsync(new SelectOptionValue { Index = index + 1 });
            await page.Locator("[name='f.secondPerson']").SelectOptionAsync(Accounts.CellDeputyId);
            foreach (var count in counts)
                await page.Locator($"[name='f.{count}']").FillAsync("17");
        }

        async Task VoteAsync(int index, string? excellent, string good, string completed)
        {
            await official.OpenRowAsync(Row(index));
            if (excellent is null)
                await Assertions.Expect(Row(index).Locator("[data-grade=excellent]")).ToBeDisabledAsync();
            else
                await Input(index, "votes.excellent").FillAsync(excellent);
            await Input(index, "votes.good").FillAsync(good);
            await Input(index, "votes.completed").FillAsync(completed);
        }

        async Task SendAsync(string expectedText)
        {
            await official.SubmitAsync();
            (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty();
            await Assertions.Expect(page.Locator("main")).ToContainTextAsync(expectedText);
        }

        // a rejected submission saves a draft, which must not conflict with later edits
        async Task ShouldStillSaveDraftsAsync()
        {
            await official.UnfoldAsync();
            var saveResponse = await page.RunAndWaitForResponseAsync(
                () => page.Locator("#f-comment").FillAsync("Hai đồng chí bằng nhau."),
                response => response.Url.Contains("/draft", StringComparison.Ordinal)
            );
            saveResponse.Status.ShouldBe(200);
        }

        async Task ShouldKeepOfflineEditAsync(IPage sheetPage)
        {
            await sheetPage.Context.SetOfflineAsync(true);
            await Input(4, "points").FillAsync("91");
            // the message does not prove that this edit is stored: it may be there already, from the earlier draft
            await sheetPage.WaitUntilStoredAsync("91");
            await Assertions.Expect(sheetPage.GetByText("Chưa kết nối được.")).ToBeVisibleAsync();
            // the new page must take the edit from the device, however soon the connection is back
            await sheetPage.RouteAsync("**/draft*", route => route.AbortAsync());
            await sheetPage.Context.SetOfflineAsync(false);
            await sheetPage.ReloadAsync();
            await Assertions.Expect(Input(4, "points")).ToHaveValueAsync("91");
            await sheetPage.UnrouteAllAsync();
        }

        // a second tab gets its page before a draft is saved, and shows it afterwards
        async Task ShouldShowDraftSavedWhileLoadingAsync()
        {
            var rendered = new TaskCompletionSource();
            var saved = new TaskCompletionSource();
            var tab = await page.Context.NewPageAsync();
            // a route does not see the requests of a service worker
            var devTools = await page.Context.NewCDPSessionAsync(tab);
            await devTools.SendAsync("Network.enable");
            await devTools.SendAsync("Network.setBypassServiceWorker", new() { ["bypass"] = true });
            await tab.RouteAsync("**/work/sheets/**", HoldAsync, new() { Times = 1 });
            var loading = tab.GotoAsync(page.Url, new() { WaitUntil = WaitUntilState.Commit });
            await rendered.Task.WaitAsync(TimeSpan.FromMinutes(1));

            await Input(4, "points").FillAsync("93");
            await page.WaitUntilStoredAsync("93", isSaved: true);
            saved.SetResult();
            await loading;

            var name = await Input(4, "points").GetAttributeAsync("name");
            await Assertions.Expect(tab.Locator($"[name='{name}']")).ToHaveValueAsync("93");
            await tab.CloseAsync();

            async Task HoldAsync(IRoute route)
            {
                var response = await route.FetchAsync();
                rendered.SetResult();
                await saved.Task;
                await route.FulfillAsync(new() { Response = response });
            }
        }

        // the server saves the draft, but the response is lost
        async Task ShouldSurviveLostResponseAsync()
        {
            await page.RouteAsync("**/draft*", async route =>
            {
                await route.FetchAsync();
                await route.AbortAsync();
            });
            await Input(4, "points").FillAsync("92");
            await Assertions.Expect(page.GetByText("Chưa kết nối được.")).ToBeVisibleAsync();
            await page.GetByRole(AriaRole.Button, new() { Name = "Ghi kết quả" }).ClickAsync(new() { Trial = true });
            await page.UnrouteAllAsync();
            await page.ReloadAsync();
            await Assertions.Expect(Input(4, "points")).ToHaveValueAsync("92");
            await Assertions.Expect(page.GetByText("Máy này còn nội dung")).ToBeHiddenAsync();
        }
    }

    /// <summary>As if the user left the next page before its script had read the outbox.</summary>
    private static async Task HideStorageFromNextPageAsync(IPage page)
    {
        await page.AddInitScriptAsync(
            "if (sessionStorage.hide) { delete sessionStorage.hide; Object.defineProperty(window, 'indexedDB', { value: undefined }); }"
        );
        await page.EvaluateAsync("sessionStorage.hide = 'true'");
    }
}
