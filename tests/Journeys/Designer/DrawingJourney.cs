using System.Text.Json;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnWorkflows>]
public sealed class DrawingJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task A_procedure_is_drawn_with_the_mouse_from_an_empty_canvas()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await designer.CreateProcedureAsync("Vẽ bằng chuột");
        await designer.DragKindAsync("Tiếp nhận hồ sơ");
        await designer.RenameStepAsync("Nhận đơn");
        await designer.DragKindAsync("Phê duyệt");
        await designer.RenameStepAsync("Duyệt đơn");
        await designer.Card("Duyệt đơn").GetByText("+ Đồng ý").ClickAsync();
        await designer.PickAsync("Kết thúc");
        await designer.RenameStepAsync("Xong");
        await designer.DragOutcomeAsync("Duyệt đơn", "Không đồng ý", "Nhận đơn");
        await designer.Card("Nhận đơn").GetByText("+ Từ chối").ClickAsync();
        await designer.PickAsync("Đến: Xong");
        await designer.WaitUntilSavedAsync();
        var lines = await designer.LinesOfAsync(id);
        lines.ShouldBe(
            [
                "start:Done>tiep-nhan-ho-so",
                "tiep-nhan-ho-so:accept>phe-duyet",
                "tiep-nhan-ho-so:refuse>ket-thuc",
                "phe-duyet:approve>ket-thuc",
                "phe-duyet:refuse>tiep-nhan-ho-so",
            ],
            ignoreOrder: true
        );

        // a step is dropped on an arrow, moved to another, and renamed on its card
        var task = designer.Step("thuc-hien");
        await designer.DragKindAsync("Thực hiện", designer.Step("start").Locator(".plus"));
        await designer.WaitUntilSavedAsync();
        (await designer.LinesOfAsync(id)).ShouldContain("thuc-hien:done>tiep-nhan-ho-so");
        await task.DragToAsync(designer.Card("Duyệt đơn").GetByTitle("Chèn bước sau “Đồng ý”"));
        await task.DblClickAsync();
        await designer.PressKeysAsync("\"Báo lại\"", "Enter");
        await Assertions.Expect(task).ToContainTextAsync("Báo lại");
        await designer.WaitUntilSavedAsync();
        (await designer.LinesOfAsync(id)).ShouldContain("thuc-hien:done>ket-thuc");

        // deleting it closes the gap
        await task.ClickAsync(new() { Button = MouseButton.Right });
        await designer.Page.Locator(".context-menu").GetByText("Xóa bước").ClickAsync();
        await designer.WaitUntilSavedAsync();
        (await designer.LinesOfAsync(id)).ShouldBe(lines, ignoreOrder: true);

        // what was drawn is there when it is opened again
        await designer.OpenAsync(id);
        await Assertions.Expect(designer.Cards).ToHaveCountAsync(4);
        await Assertions.Expect(designer.Card("Duyệt đơn")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_procedure_is_drawn_with_the_keyboard_alone()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var id = await designer.CreateProcedureAsync("Vẽ bằng bàn phím");
        await designer.TabToCanvasAsync();
        await designer.PressKeysAsync("ArrowDown", "a", "\"tiep nhan\"", "Enter", "\"Nhận đơn\"", "Escape");
        await designer.Page.Keyboard.PressAsync("Control+1");
        await PressOnCanvasAsync(designer, "a", "\"phe duyet\"", "Enter", "\"Duyệt đơn\"");
        await PressOnCanvasAsync(designer, "c", "\"dong y\"", "Enter", "\"buoc moi ket thuc\"", "Enter");
        await Assertions.Expect(designer.Cards).ToHaveCountAsync(4);
        await designer.WaitUntilSavedAsync();
        (await designer.LinesOfAsync(id)).ShouldBe(
            ["start:Done>tiep-nhan-ho-so", "tiep-nhan-ho-so:accept>phe-duyet", "phe-duyet:approve>ket-thuc"],
            ignoreOrder: true
        );

        // connect a loose path in the outline
        await designer.Page.Keyboard.PressAsync("Control+2");
        var pathRow = designer.Page.GetByRole(AriaRole.Treeitem).Filter(new() { HasText = "Từ chối" });
        await designer.Page.GetByRole(AriaRole.Treeitem).First.FocusAsync();
        await designer.PressKeysAsync("ArrowDown", "ArrowDown", "ArrowDown");
        await Assertions.Expect(pathRow).ToBeFocusedAsync();
        await designer.PressKeysAsync("Enter", "\"ket thuc\"", "Enter");
        await Assertions.Expect(pathRow).ToContainTextAsync("→ 3. Kết thúc");
        await designer.WaitUntilSavedAsync();
        (await designer.LinesOfAsync(id)).ShouldContain("tiep-nhan-ho-so:refuse>ket-thuc");

        // disconnect it and rename a step, without a mouse
        await pathRow.FocusAsync();
        await designer.PressKeysAsync("Delete");
        await Assertions.Expect(pathRow).ToContainTextAsync("chưa nối");
        await designer.Page.GetByRole(AriaRole.Treeitem).Filter(new() { HasText = "Duyệt đơn" }).FocusAsync();
        await designer.PressKeysAsync("Enter", "\"Duyệt đơn xin vào\"");
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Treeitem).Filter(new() { HasText = "Duyệt đơn xin vào" }))
            .ToBeVisibleAsync();
    }

    /// <summary>Moves the focus to the canvas and presses the keys.</summary>
    private static async Task PressOnCanvasAsync(DesignerDriver designer, params string[] keys)
    {
        await designer.Page.Locator(".canvas-focus").FocusAsync();
        await designer.PressKeysAsync(keys);
    }

    [Fact]
    public async Task Edits_can_be_undone_and_redone_and_typing_counts_as_one_edit()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await designer.CreateProcedureAsync("Hoàn tác");
        await designer.DragKindAsync("Thực hiện");
        var name = designer.Inspector.GetByLabel("Tên bước", new() { Exact = true });
        await name.PressAsync("End");
        await name.PressSequentiallyAsync(" thẩm tra");
        await Assertions.Expect(name).ToHaveValueAsync("Thực hiện thẩm tra");
        await designer.PressKeysAsync("Control+z");
        await Assertions.Expect(name).ToHaveValueAsync("Thực hiện");
        await designer.PressKeysAsync("Control+z");
        await Assertions.Expect(designer.Cards).ToHaveCountAsync(1);
        await designer.PressKeysAsync("Control+y", "Control+y");
        await Assertions.Expect(designer.Card("Thực hiện thẩm tra")).ToBeVisibleAsync();
        await designer.WaitUntilSavedAsync();
    }

    [Fact]
    public async Task The_Delete_key_removes_the_clicked_step_even_after_typing_in_a_field()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await designer.CreateProcedureAsync("Xóa bước");
        await designer.DragKindAsync("Thực hiện");
        await designer.RenameStepAsync("Soạn");
        await designer.DragKindAsync("Phê duyệt");
        await designer.RenameStepAsync("Ký");
        await designer.Card("Soạn").Locator(".card-name").ClickAsync();
        await designer.PressKeysAsync("Delete");
        await Assertions.Expect(designer.Card("Soạn")).ToHaveCountAsync(0);
        await Assertions.Expect(designer.Card("Ký")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Missing_translations_are_summarised_in_one_line_and_listed_on_request()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await designer.CreateProcedureAsync("Chưa dịch");
        await designer.DragKindAsync("Thực hiện");
        await designer.RenameStepAsync("Soạn");
        await designer.Page.Locator(".problems-bar").ClickAsync();
        var line = designer.Page.Locator(".untranslated");
        var warnings = designer.Page.Locator(".problems-list").GetByText("chưa có tiếng Anh");
        await Assertions.Expect(line).ToContainTextAsync("Chưa có tiếng Anh: ");
        await Assertions.Expect(warnings).ToHaveCountAsync(0);
        await line.GetByRole(AriaRole.Button, new() { Name = "Liệt kê từng chỗ" }).ClickAsync();
        await Assertions.Expect(warnings).Not.ToHaveCountAsync(0);
        await Assertions.Expect(designer.Inspector.GetByLabel("Hiện chữ tiếng Anh")).ToBeCheckedAsync();
    }

    [Fact]
    public async Task Steps_copied_to_another_procedure_keep_their_connections()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await designer.Page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await designer.OpenAsync("admission");
        await designer.Page.Keyboard.PressAsync("Control+2");
        await designer.Page.Locator("[data-row=cell-committee-check]").ClickAsync();
        await designer
            .Page.Locator("[data-row=cell-vote]")
            .ClickAsync(new() { Modifiers = [KeyboardModifier.Control] });
        await designer.PressKeysAsync("Control+c");
        var id = await designer.CreateProcedureAsync("Chép từ kết nạp");
        await designer
            .Page.Locator("body")
            .ClickAsync(
                new()
                {
                    Position = new() { X = 640, Y = 20 },
                }
            );
        await designer.PressKeysAsync("Control+v");
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Treeitem).Filter(new() { HasText = "biểu quyết từng người một" }))
            .ToBeVisibleAsync();
        await designer.WaitUntilSavedAsync();
        (await designer.LinesOfAsync(id)).ShouldContain("cell-committee-check:meet>cell-vote");
    }

    [Fact]
    public async Task A_real_procedure_is_opened_edited_and_saved_and_loses_nothing()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var before = await designer.DraftAsync("recognition", "Published");
        await designer.OpenAsync("recognition");
        await designer.Page.Keyboard.PressAsync("Control+2");
        await designer.Page.GetByRole(AriaRole.Treeitem).Nth(1).ClickAsync();
        var step = await designer.Page.GetByRole(AriaRole.Treeitem).Nth(1).GetAttributeAsync("data-row");
        await designer.RenameStepAsync("Tên khác hẳn");
        await designer.WaitUntilSavedAsync();
        var after = await designer.DraftAsync("recognition");
        Normalise(after, step!).ShouldBe(Normalise(before, step!));
    }

    /// <summary>Returns the workflow without one step's name and the properties that the server generates.</summary>
    private static string Normalise(JsonElement definition, string step)
    {
        var root = System.Text.Json.Nodes.JsonNode.Parse(definition.GetRawText())!.AsObject();
        foreach (
            var property in new[]
            {
                "id",
                "version",
                "isLatest",
                "isPublished",
                "createdAt",
                "links",
                "revision",
                "state",
                "savedAt",
                "savedBy",
            }
        )
            root.Remove(property);
        foreach (var activity in root["root"]!["activities"]!.AsArray())
        {
            activity!.AsObject().Remove("nodeId");
            if (activity["id"]!.GetValue<string>() == step)
                activity["metadata"]!.AsObject().Remove("displayText");
        }
        root["root"]!.AsObject().Remove("nodeId");
        return root.ToJsonString();
    }

    [Fact]
    public async Task Markup_in_a_name_is_shown_as_text_and_a_long_name_does_not_overflow()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var hasOpenedAlert = false;
        designer.Page.Dialog += (_, dialog) =>
        {
            hasOpenedAlert = true;
            _ = dialog.DismissAsync();
        };
        var name = "<img src=x onerror=alert(1)>" + new string('ờ', 300);
        await designer.CreateProcedureAsync("<script>alert(1)</script>" + new string('m', 150));
        await designer.DragKindAsync("Thực hiện");
        await designer.RenameStepAsync(name);
        await Assertions.Expect(designer.Step("thuc-hien")).ToContainTextAsync("<img src=x");
        (await designer.Page.OverflowingLabelsAsync()).ShouldBeEmpty();
        await designer.Page.ShouldFitItsWidthAsync();
        await designer.Page.Keyboard.PressAsync("Control+2");
        await Assertions
            .Expect(designer.Page.GetByRole(AriaRole.Treeitem).Filter(new() { HasText = "<img src=x" }))
            .ToBeVisibleAsync();
        await designer.Page.ShouldFitItsWidthAsync();
        await designer.WaitUntilSavedAsync();
        await designer.Page.GotoAsync("/designer");
        await designer.Page.Locator(".procedures").WaitForAsync();
        await designer.Page.ShouldFitItsWidthAsync();
        hasOpenedAlert.ShouldBeFalse();
    }
}
