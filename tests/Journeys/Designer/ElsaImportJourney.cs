using System.Text;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnWorkflows>]
public sealed class ElsaImportJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task An_imported_Elsa_file_becomes_a_draft_with_a_list_of_steps_to_fix()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await designer.Page.GotoAsync("/designer");
        await designer.Page.Locator(".procedures").WaitForAsync();
        await designer
            .Page.Locator("[data-import]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "mua-sam.json",
                    MimeType = "application/json",
                    Buffer = [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(File)],
                }
            );
        var previewDialog = designer.Page.GetByRole(AriaRole.Dialog, new() { Name = "Nhập quy trình" });
        await Assertions.Expect(previewDialog).ToContainTextAsync("3 bước cần quyết định thêm");
        await previewDialog.GetByLabel("Bỏ 1 bước chỉ máy tính làm").CheckAsync();
        await previewDialog.GetByRole(AriaRole.Button, new() { Name = "Nhập thành bản nháp" }).ClickAsync();

        var resultDialog = designer.Page.GetByRole(AriaRole.Dialog, new() { Name = "Đã nhập quy trình" });
        await Assertions.Expect(resultDialog).ToContainTextAsync("Cần chọn ai làm bước này");
        await Assertions.Expect(resultDialog).ToContainTextAsync("Chờ: Ba ngày");
        await resultDialog.GetByRole(AriaRole.Link, new() { Name = "Mở quy trình" }).ClickAsync();
        await designer.Page.Locator(".designer").WaitForAsync();
        await Assertions.Expect(designer.Card("Xét đề nghị")).ToBeVisibleAsync();
        (await designer.LinesOfAsync("de-nghi-mua-sam")).ShouldBe(
            [
                "nhan-de-nghi:Done>xet-de-nghi",
                "xet-de-nghi:done>duoc-khong",
                "duoc-khong:True>ba-ngay",
                "ba-ngay:due>bao-tin",
                "bao-tin:Done>ket-thuc",
                "duoc-khong:False>ket-thuc",
            ],
            ignoreOrder: true
        );
        // a scripted condition is an error until somebody replaces it
        await Assertions.Expect(designer.Page.Locator(".problems-bar")).ToContainTextAsync("phải sửa");
    }

    private const string File = """
        { "$schema": "https://elsaworkflows.io/schemas/workflow-definition/v3.0.0/schema.json", "id": "1f3b5c7d9e0a2b4c", "definitionId": "9c8b7a6f5e4d3c2b", "name": "Đề nghị mua sắm", "version": 4, "toolVersion": "3.2.0.0", "isLatest": true, "isPublished": true,
          "root": { "id": "a1b2c3d4e5f60718", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "11aa22bb33cc44dd", "name": "HttpEndpoint1", "type": "Elsa.HttpEndpoint", "path": { "typeName": "String", "expression": { "type": "Literal", "value": "/mua-sam" } }, "customProperties": { "canStartWorkflow": true }, "metadata": { "displayText": "Nhận đề nghị", "designer": { "position": { "x": 0, "y": 0 } } } },
            { "id": "22aa22bb33cc44dd", "name": "SetVariable1", "type": "Elsa.SetVariable", "variable": { "id": "v", "name": "DeNghi" }, "value": { "typeName": "Object", "expression": { "type": "JavaScript", "value": "getInput('Body')" } }, "metadata": { "displayText": "Ghi lại", "designer": { "position": { "x": 220, "y": 0 } } } },
            { "id": "33aa22bb33cc44dd", "name": "RunTask1", "type": "Elsa.RunTask", "taskName": { "typeName": "String", "expression": { "type": "Literal", "value": "Xet" } }, "metadata": { "displayText": "Xét đề nghị", "designer": { "position": { "x": 440, "y": 0 } } } },
            { "id": "44aa22bb33cc44dd", "name": "FlowDecision1", "type": "Elsa.FlowDecision", "condition": { "typeName": "Boolean", "expression": { "type": "JavaScript", "value": "getXet() == 'duoc'" } }, "metadata": { "displayText": "Được không", "designer": { "position": { "x": 660, "y": 0 } } } },
            { "id": "55aa22bb33cc44dd", "name": "Delay1", "type": "Elsa.Delay", "timeSpan": { "typeName": "TimeSpan", "expression": { "type": "Literal", "value": "3.00:00:00" } }, "metadata": { "displayText": "Ba ngày", "designer": { "position": { "x": 880, "y": 0 } } } },
            { "id": "66aa22bb33cc44dd", "name": "SendEmail1", "type": "Elsa.SendEmail", "subject": { "typeName": "String", "expression": { "type": "Literal", "value": "Được mua" } }, "metadata": { "displayText": "Báo tin", "designer": { "position": { "x": 1100, "y": 0 } } } } ],
          "connections": [
            { "source": { "activity": "11aa22bb33cc44dd", "port": "Done" }, "target": { "activity": "22aa22bb33cc44dd", "port": "In" } }, { "source": { "activity": "22aa22bb33cc44dd", "port": "Done" }, "target": { "activity": "33aa22bb33cc44dd", "port": "In" } },
            { "source": { "activity": "33aa22bb33cc44dd", "port": "Done" }, "target": { "activity": "44aa22bb33cc44dd", "port": "In" } }, { "source": { "activity": "44aa22bb33cc44dd", "port": "True" }, "target": { "activity": "55aa22bb33cc44dd", "port": "In" } },
            { "source": { "activity": "55aa22bb33cc44dd", "port": "Done" }, "target": { "activity": "66aa22bb33cc44dd", "port": "In" } } ] } }
        """;
}
