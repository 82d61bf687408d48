using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnDrafts>]
public sealed class DraftJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task Conflicting_edits_of_a_draft_are_reported_and_neither_is_lost()
    {
        var first = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var second = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await first.CreateProcedureAsync("Hai người cùng sửa");
        await second.OpenAsync(id);
        await TakeOverAsync(second);
        await Name(first).FillAsync("Của người thứ nhất");
        await first.WaitUntilSavedAsync();
        await Name(second).FillAsync("Của người thứ hai");
        await second.WaitForSaveStateAsync("stale");
        var conflictDialog = second.Page.GetByRole(AriaRole.Dialog, new() { Name = "Có người đã lưu bản nháp khác" });
        await Assertions.Expect(conflictDialog).ToContainTextAsync("Đổi tên của quy trình");
        await conflictDialog.GetByRole(AriaRole.Button, new() { Name = "Lấy bản trên máy chủ" }).ClickAsync();
        await Assertions.Expect(Name(second)).ToHaveValueAsync("Của người thứ nhất");
        // undo restores the discarded draft
        await second.PressKeysAsync("Control+z");
        await Assertions.Expect(Name(second)).ToHaveValueAsync("Của người thứ hai");
        await second.WaitUntilSavedAsync();
        (await second.DraftAsync(id)).GetProperty("name").GetString().ShouldBe("Của người thứ hai");
    }

    [Fact]
    public async Task Edits_to_different_parts_of_a_draft_are_merged_without_a_prompt()
    {
        var first = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var second = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await first.CreateProcedureAsync("Hai người sửa hai chỗ");
        await second.OpenAsync(id);
        await TakeOverAsync(second);
        await Name(first).FillAsync("Tên mới");
        await first.WaitUntilSavedAsync();
        await second.DragKindAsync("Thực hiện");
        await Assertions
            .Expect(second.Page.Locator(".banner").GetByText("đã gộp vào đây"))
            .ToContainTextAsync("Đổi tên của quy trình");
        await second.WaitUntilSavedAsync();
        await Assertions.Expect(second.Page.Locator("dialog")).ToHaveCountAsync(0);
        var draft = await second.DraftAsync(id);
        (
            draft.GetProperty("name").GetString(),
            draft
                .GetProperty("root")
                .GetProperty("activities")
                .EnumerateArray()
                .Count(step => step.GetProperty("type").GetString() == "Procedures.Task")
        ).ShouldBe(("Tên mới", 1));
        // undo removes this editor's step and keeps the first editor's rename
        await second.PressKeysAsync("Control+z");
        await Assertions.Expect(second.Card("Thực hiện")).ToHaveCountAsync(0);
        await second.WaitUntilSavedAsync();
        (await second.DraftAsync(id)).GetProperty("name").GetString().ShouldBe("Tên mới");
    }

    [Fact]
    public async Task Offline_edits_are_saved_when_the_connection_returns()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await designer.CreateProcedureAsync("Mất mạng một lúc");
        await designer.Page.Context.SetOfflineAsync(true);
        await Name(designer).FillAsync("Sửa khi mất mạng");
        await designer.WaitForSaveStateAsync("offline");
        await Assertions.Expect(designer.SaveState).ToContainTextAsync("Mất kết nối, thay đổi giữ trên máy này");
        await Name(designer).FillAsync("Sửa tiếp khi mất mạng");
        await designer.Page.Context.SetOfflineAsync(false);
        await designer.WaitUntilSavedAsync();
        (await designer.DraftAsync(id)).GetProperty("name").GetString().ShouldBe("Sửa tiếp khi mất mạng");
    }

    [Fact]
    public async Task Edits_that_could_not_be_sent_are_there_when_the_page_is_opened_again()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await designer.CreateProcedureAsync("Đóng trang khi mất mạng");
        await designer.Page.RouteAsync("**/elsa/api/workflow-definitions", route =>
            route.Request.Method == "POST" ? route.AbortAsync() : route.ContinueAsync()
        );
        await Name(designer).FillAsync("Chưa gửi được");
        await designer.WaitForSaveStateAsync("offline");
        await designer.Page.UnrouteAllAsync();
        await designer.OpenAsync(id);
        await Assertions.Expect(Name(designer)).ToHaveValueAsync("Chưa gửi được");
        await designer.WaitUntilSavedAsync();
    }

    [Fact]
    public async Task Edits_after_the_session_expires_are_saved_after_signing_in_on_another_tab()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await designer.CreateProcedureAsync("Hết phiên đăng nhập");
        await designer.Page.Context.ClearCookiesAsync();
        await Name(designer).FillAsync("Sửa khi hết phiên");
        await designer.WaitForSaveStateAsync("signed-out");
        await Assertions.Expect(designer.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Phiên đăng nhập đã hết");
        var signInTab = await designer.Page.Context.NewPageAsync();
        await new Official(signInTab, await app.UrlAsync()).SignInAsync(Accounts.Administrator);
        // saving is retried automatically
        await Assertions
            .Expect(designer.SaveState)
            .ToHaveAttributeAsync("data-state", "saved", new() { Timeout = 40_000 });
        (await designer.DraftAsync(id)).GetProperty("name").GetString().ShouldBe("Sửa khi hết phiên");
    }

    [Fact]
    public async Task Import_rejects_an_invalid_file_and_shows_the_changes_before_overwriting_a_draft()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await designer.CreateProcedureAsync("Nhập đè");
        await designer.WaitUntilSavedAsync();
        var file = await designer.DraftAsync(id);
        await designer.Page.GotoAsync("/designer");
        await designer.Page.Locator(".procedures").WaitForAsync();
        await ImportAsync(designer, "đây không phải JSON");
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Alert))
            .ToContainTextAsync("không đọc được theo định dạng JSON");
        await ImportAsync(designer, file.GetRawText().Replace("\"Nhập đè\"", "\"Tên mới\"", StringComparison.Ordinal));
        var dialog = designer.Page.GetByRole(AriaRole.Dialog, new() { Name = "Nhập quy trình" });
        await Assertions.Expect(dialog).ToContainTextAsync("Đổi tên của quy trình");
        (await designer.DraftAsync(id)).GetProperty("name").GetString().ShouldBe("Nhập đè");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Ghi đè bản nháp" }).ClickAsync();
        await Assertions.Expect(designer.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã nhập");
        (await designer.DraftAsync(id)).GetProperty("name").GetString().ShouldBe("Tên mới");
    }

    private static Task ImportAsync(DesignerDriver designer, string content) =>
        designer
            .Page.Locator("[data-import]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "quy-trinh.json",
                    MimeType = "application/json",
                    Buffer = System.Text.Encoding.UTF8.GetBytes(content),
                }
            );

    private static ILocator Name(DesignerDriver designer) =>
        designer.Inspector.GetByLabel("Tên quy trình", new() { Exact = true });

    /// <summary>Takes over editing if another user has locked the procedure.</summary>
    internal static async Task TakeOverAsync(DesignerDriver designer)
    {
        var button = designer.Page.GetByRole(AriaRole.Button, new() { Name = "Sửa thay" });
        if (await button.CountAsync() > 0)
            await button.ClickAsync();
    }
}
