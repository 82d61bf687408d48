using System.Buffers.Binary;
using System.Text;
using System.Xml.Linq;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>Exports a diagram as an image, and a procedure's description as a Word or PDF file.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnWorkflows>]
public sealed class PictureJourney(Browser browser, DemoApp app)
{
    private static readonly XNamespace Svg = "http://www.w3.org/2000/svg";

    [Fact]
    public async Task The_flowchart_is_saved_as_svg_with_every_step_and_as_png()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        await designer.OpenAsync("admission");
        var steps = (await designer.DraftAsync("admission", "Published"))
            .GetProperty("root")
            .GetProperty("activities")
            .EnumerateArray()
            .Select(step => step.GetProperty("id").GetString()!)
            .ToArray();

        var svg = XDocument.Parse(
            Encoding.UTF8.GetString(await DownloadAsync(designer, "Lưu sơ đồ thành ảnh SVG", "svg"))
        );
        svg.Root!.Name.ShouldBe(Svg + "svg");
        svg.Root.Element(Svg + "title")!.Value.ShouldBe("Kết nạp đảng viên");
        svg.Descendants(Svg + "g")
            .Select(group => (string?)group.Attribute("data-step"))
            .OfType<string>()
            .ShouldBe(steps, ignoreOrder: true);
        var vote = svg.Descendants(Svg + "g").Single(group => (string?)group.Attribute("data-step") == "cell-vote");
        string.Join(' ', vote.Descendants(Svg + "text").Select(text => text.Value))
            .ShouldContain("biểu quyết từng người một");
        svg.Descendants().Where(element => element.Name.LocalName is "script" or "foreignObject").ShouldBeEmpty();

        var png = await DownloadAsync(designer, "Lưu sơ đồ thành ảnh PNG", "png");
        png[..8].ShouldBe([0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A]);
        BinaryPrimitives
            .ReadInt32BigEndian(png.AsSpan(20))
            .ShouldBeGreaterThan(
                BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(16)),
                "a procedure is higher than wide"
            );
        png.Length.ShouldBeGreaterThan(100_000, "there is something on it");
    }

    [Fact]
    public async Task Printing_leads_to_the_description_and_its_files()
    {
        var designer = await DesignerDriver.CreateAsync(browser, await app.UrlAsync());
        var page = designer.Page;
        await designer.OpenAsync("recognition");
        await page.GetByRole(AriaRole.Button, new() { Name = "Bản in", Exact = true }).ClickAsync();
        await Assertions.Expect(page.Locator("#by-phase")).ToContainTextAsync("II. Chi bộ xem xét");
        foreach (var (link, extension) in new[] { ("Tải về Word", "docx"), ("Tải về PDF", "pdf") })
        {
            var file = await page.RunAndWaitForDownloadAsync(() => page.GetByText(link).ClickAsync());
            file.SuggestedFilename.ShouldBe($"quy-trinh-cong-nhan-dang-vien-chinh-thuc.{extension}");
        }
    }

    private static async Task CommandAsync(DesignerDriver designer, string command)
    {
        await designer.Page.Keyboard.PressAsync("Control+k");
        await designer.Page.GetByRole(AriaRole.Combobox, new() { Name = "Lệnh" }).FillAsync(command);
        await designer.Page.Keyboard.PressAsync("Enter");
    }

    private static async Task<byte[]> DownloadAsync(DesignerDriver designer, string command, string extension)
    {
        var download = await designer.Page.RunAndWaitForDownloadAsync(() => CommandAsync(designer, command));
        download.SuggestedFilename.ShouldStartWith("admission-");
        download.SuggestedFilename.ShouldEndWith($".{extension}");
        return await File.ReadAllBytesAsync((await download.PathAsync()).ShouldNotBeNull());
    }
}
