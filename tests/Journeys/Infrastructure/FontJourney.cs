using Microsoft.Playwright;

namespace Procedures.Journeys;

/// <summary>Journeys measure what they see, so their fonts must be the same on every machine.</summary>
[Trait("needs", "browser")]
public sealed class FontJourney(Browser browser)
{
    [Theory]
    [InlineData("system-ui, 'Noto Sans'", "DejaVu Sans")]
    [InlineData("'Noto Sans'", "Noto Sans")]
    [InlineData("'Times New Roman', 'Liberation Serif'", "Liberation Serif")]
    [InlineData("'Liberation Sans', 'Noto Serif', 'DejaVu Serif', 'Noto Sans'", "Noto Sans")]
    public async Task The_browser_draws_with_the_fonts_of_the_tests(string asked, string drawn)
    {
        var page = await browser.NewPageAsync("about:blank");
        await page.SetContentAsync($"""<p style="font-family: {asked}">Đảng ủy</p>""");
        await Assertions.Expect(page.Locator("p")).ToBeVisibleAsync();

        var tools = await page.Context.NewCDPSessionAsync(page);
        await tools.SendAsync("DOM.enable");
        await tools.SendAsync("CSS.enable");
        var document = await tools.SendAsync("DOM.getDocument");
        var root = document!.Value.GetProperty("root").GetProperty("nodeId").GetInt32();
        var found = await tools.SendAsync("DOM.querySelector", new() { ["nodeId"] = root, ["selector"] = "p" });
        var paragraph = found!.Value.GetProperty("nodeId").GetInt32();
        var used = await tools.SendAsync("CSS.getPlatformFontsForNode", new() { ["nodeId"] = paragraph });

        var fonts = used!.Value.GetProperty("fonts").EnumerateArray();
        fonts.Select(font => font.GetProperty("familyName").GetString()).ShouldBe([drawn]);
    }
}
