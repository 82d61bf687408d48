using Microsoft.Playwright;

namespace Procedures.Journeys;

/// <summary>Journeys measure what they see, so their fonts must be the same on every machine.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class FontJourney(Browser browser)
{
    [Theory]
    [InlineData("system-ui, 'Noto Sans'", "DejaVu Sans")]
    [InlineData("'Noto Sans'", "Noto Sans")]
    [InlineData("'Times New Roman', 'Liberation Serif'", "Liberation Serif")]
    [InlineData("'Liberation Sans', 'Noto Serif', 'DejaVu Serif', 'Noto Sans'", "Noto Sans")]
    public async Task The_browser_draws_with_the_fonts_of_the_tests(string fontFamily, string expectedFont)
    {
        var page = await browser.NewPageAsync("about:blank");
        await page.SetContentAsync($"""<p style="font-family: {fontFamily}">Đảng ủy</p>""");
        await Assertions.Expect(page.Locator("p")).ToBeVisibleAsync();

        var devTools = await page.Context.NewCDPSessionAsync(page);
        await devTools.SendAsync("DOM.enable");
        await devTools.SendAsync("CSS.enable");
        var document = await devTools.SendAsync("DOM.getDocument");
        var root = document!.Value.GetProperty("root").GetProperty("nodeId").GetInt32();
        var found = await devTools.SendAsync("DOM.querySelector", new() { ["nodeId"] = root, ["selector"] = "p" });
        var paragraph = found!.Value.GetProperty("nodeId").GetInt32();
        var used = await devTools.SendAsync("CSS.getPlatformFontsForNode", new() { ["nodeId"] = paragraph });

        var fonts = used!.Value.GetProperty("fonts").EnumerateArray();
        fonts.Select(font => font.GetProperty("familyName").GetString()).ShouldBe([expectedFont]);
    }
}
