using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Api.Host.Demo;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Manual;

/// <summary>
/// Follows each guide in the demo. Every label that a guide prints in bold must be on one of the visited pages.
/// With SCREENSHOTS=1, it takes the guides' pictures, in src/Api/Host/wwwroot/guide.
/// </summary>
[Trait("needs", "browser")]
[Trait("part", "journeys")]
public sealed partial class GuideJourney(Browser browser)
{
    private readonly StringBuilder _seen = new();

    [Fact]
    public async Task Each_guide_names_what_its_reader_finds_and_prints_on_two_pages()
    {
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Demo:LivedIn"] = "true" }
        );
        var official = await Official.AtAsync(browser, app.Url, width: 1000);
        var page = official.Page;

        await official.SignInAsync(Accounts.CellSecretary);
        await SeeAsync(page, "/work", "cell-work", to: ".tasks");
        await SeeAsync(page, "/my-cell");
        await SeeAsync(page, "/cases/start");
        await SeeAsync(page, "/work?box=returned");
        await PressAsync(page, "Bổ sung hồ sơ theo yêu cầu");
        await SeeAsync(page, "/work?box=queue");
        await PressAsync(page, "Chi bộ xét, biểu quyết từng người một");
        await official.PressAsync("Điền mẫu");
        await PictureAsync(page, "cell-vote", from: ".counts", to: ".counts");
        await PressAsync(page, "KN 2025/");
        await SeeAsync(page, "/account");
        await ReadAsync(page, "Bí thư chi bộ");

        await official.SignInAsync("tochuc.xa01");
        await SeeAsync(page, "/deadlines?state=late");
        await SeeAsync(page, "/work", "officer-work", to: ".tasks");
        await PressAsync(page, "Ban tổ chức thẩm định hồ sơ");
        await PictureAsync(page, "officer-appraisal", from: "main h1", to: "ul.key");
        await ReadAsync(page, "Cán bộ tổ chức");

        await official.SignInAsync("thuongtruc.xa01");
        await SeeAsync(page, "/work");
        await PressAsync(page, "Cấp có thẩm quyền xét, quyết định");
        await official.PressAsync("Điền mẫu");
        await PictureAsync(page, "leader-vote", from: ".tellers aside", to: "[data-result]");
        await official.SignInAsync("bithu.trungtam");
        await SeeAsync(page, "/work");
        await PressAsync(page, "Cấp ủy cơ sở chứng nhận lý lịch");
        await PictureAsync(page, "leader-question", from: "main h1", to: ".opinions li");
        await SeeAsync(page, "/account");
        await SeeAsync(page, "/brief");
        await PressAsync(page, "Đôn đốc");
        await PressAsync(page, "Đôn đốc");
        // only a leader with units that are behind gets headlines about them
        await official.SignInAsync("bithu.tinh");
        await SeeAsync(page, "/");
        await ReadAsync(page, "Lãnh đạo cấp ủy");

        await official.SignInAsync("vanthu.xa01");
        await SeeAsync(page, "/work", "clerk-work", to: ".tasks");
        await PressAsync(page, "Quyết định kết nạp đảng viên");
        await official.PressAsync("Điền mẫu");
        await SeeAsync(page);
        await official.PressAsync("Xem trước văn bản");
        await PictureAsync(page, "clerk-paper", from: ".paper", to: ".paper .act");
        await SeeAsync(page);
        var ownCase = await page.Locator(".trail a[href^='/cases/']").GetAttributeAsync("href");
        await SeeAsync(page, $"{ownCase}?tab=papers");
        await SeeAsync(page, "/cases?state=finished");
        await PressAsync(page, "KN 2025/");
        await ReadAsync(page, "Văn thư");

        await official.SignInAsync(Accounts.Administrator);
        await SeeAsync(page, "/administration/begin");
        await SeeAsync(page, "/administration/users", "administrator-users", to: "main table tbody tr >> nth=4");
        await page.GotoAsync("/designer");
        var running = DemoAdmission.All.Count(one => one.Waits is not null);
        await Assertions
            .Expect(
                page.GetByRole(AriaRole.Row)
                    .Filter(
                        new()
                        {
                            Has = page.GetByRole(AriaRole.Link, new() { Name = "Kết nạp đảng viên", Exact = true }),
                        }
                    )
                    .Locator("td.number")
            )
            .ToHaveTextAsync($"{running}");
        await PictureAsync(page, "administrator-procedures", from: "main", to: "main");
        await ReadAsync(page, "Quản trị");
    }

    /// <summary>Looks at a page: an address, or the one that is open.</summary>
    private async Task SeeAsync(IPage page, string? path = null, string? picture = null, string? to = null)
    {
        if (path is not null)
            await page.GotoAsync(path);
        _seen
            .Append(Spaces().Replace(await page.Locator("body").EvaluateAsync<string>("body => body.textContent"), " "))
            .Append('\n');
        if (picture is not null)
            await PictureAsync(page, picture, from: "main h1", to!);
    }

    private async Task PressAsync(IPage page, string link)
    {
        await page.Locator("main").GetByRole(AriaRole.Link, new() { Name = link }).First.ClickAsync();
        await page.LoadedAsync();
        await SeeAsync(page);
    }

    /// <summary>The menu leads to the guide of the reader's own post; it tells the truth and fits on two sheets.</summary>
    private async Task ReadAsync(IPage page, string post)
    {
        await page.GotoAsync("/work");
        await page.GetByRole(AriaRole.Link, new() { Name = "Hướng dẫn" }).First.ClickAsync();
        await Assertions.Expect(page.Locator("main .tabs [aria-current=page]")).ToHaveTextAsync(post);
        var seen = _seen.ToString();
        foreach (var name in await page.Locator(".guide b").AllTextContentsAsync())
            seen.ShouldContain(name, customMessage: post);
        await page.ShouldBeAccessibleAsync();
        await page.ShouldFitItsWidthAsync();
        if (!Screenshots.AreWanted)
            (
                await page.Locator(".guide img").EvaluateAllAsync<int[]>("all => all.map(one => one.naturalWidth)")
            ).ShouldAllBe(width => width > 0, post);
        PdfPage()
            .Count(Encoding.Latin1.GetString(await page.PdfAsync(new() { PreferCSSPageSize = true })))
            .ShouldBeLessThanOrEqualTo(2, post);
    }

    /// <summary>From the top of one element to the foot of another, as wide as the page's content.</summary>
    private static async Task PictureAsync(IPage page, string name, string from, string to)
    {
        await Assertions.Expect(page.Locator(to).First).ToBeVisibleAsync();
        if (!Screenshots.AreWanted)
            return;
        var main = (await page.Locator("main").BoundingBoxAsync())!;
        var first = (await page.Locator(from).First.BoundingBoxAsync())!;
        var last = (await page.Locator(to).First.BoundingBoxAsync())!;
        var scrolled = await page.EvaluateAsync<float>("() => scrollY");
        const int Over = 4,
            Under = 12;
        await page.ScreenshotAsync(
            new()
            {
                Path = Path.Combine(Repository.Root, "src", "Api", "Host", "wwwroot", "guide", name + ".jpg"),
                Type = ScreenshotType.Jpeg,
                Quality = 60,
                FullPage = true,
                Animations = ScreenshotAnimations.Disabled,
                Clip = new()
                {
                    X = main.X,
                    Y = first.Y + scrolled - Over,
                    Width = main.Width,
                    Height = last.Y + last.Height - first.Y + Over + Under,
                },
            }
        );
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"/Type\s*/Page\b")]
    private static partial Regex PdfPage();
}
