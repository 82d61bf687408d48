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
[Trait("needs", "chromium")]
[Trait("group", "browser")]
public sealed partial class GuideJourney(Browser browser)
{
    private const int MaxPictureHeight = 800;

    private readonly StringBuilder _visitedText = new();

    [Fact]
    public async Task Each_guide_uses_the_labels_on_screen_and_prints_on_two_pages()
    {
        await using var app = await AppHost.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Demo:LivedIn"] = "true" }
        );
        var official = await Official.CreateAsync(browser, app.Url, width: 1000);
        var page = official.Page;
        // tall enough that the buttons pinned to the bottom cover no picture
        await page.SetViewportSizeAsync(page.ViewportSize!.Width, height: 1600);

        await official.SignInAsync(Accounts.CellSecretary);
        await VisitAsync(page, "/work", "cell-work", to: ".tasks");
        await VisitAsync(page, "/");
        await VisitAsync(page, "/cases/start");
        await VisitAsync(page, "/work?only=returned");
        await FollowLinkAsync(page, "Bổ sung hồ sơ theo yêu cầu");
        await VisitAsync(page, "/work");
        await FollowLinkAsync(page, "Chi bộ xét, biểu quyết từng người một");
        await official.PressAsync("Điền mẫu");
        await SaveScreenshotAsync(page, "cell-vote", from: ".counts", to: "[data-result]");
        await FollowLinkAsync(page, "KN 2025/");
        await VisitAsync(page, "/account");
        await CheckGuideAsync(page, "Bí thư chi bộ");

        await official.SignInAsync("tochuc.xa01");
        await VisitAsync(page, "/cases?due=late");
        await VisitAsync(page, "/work", "officer-work", to: ".tasks");
        await FollowLinkAsync(page, "Ban tổ chức thẩm định hồ sơ");
        await SaveScreenshotAsync(page, "officer-appraisal", from: "main h1", to: "ul.key");
        await CheckGuideAsync(page, "Cán bộ tổ chức");

        await official.SignInAsync("thuongtruc.xa01");
        await VisitAsync(page, "/work");
        await FollowLinkAsync(page, "Cấp có thẩm quyền xét, quyết định");
        await official.PressAsync("Điền mẫu");
        await SaveScreenshotAsync(page, "leader-vote", from: ".counts", to: "[data-result]");
        await official.SignInAsync("bithu.trungtam");
        await VisitAsync(page, "/work");
        await FollowLinkAsync(page, "Cấp ủy cơ sở chứng nhận lý lịch");
        await SaveScreenshotAsync(page, "leader-question", from: "main h1", to: ".opinions li");
        await VisitAsync(page, "/account");
        await VisitAsync(page, "/");
        await FollowLinkAsync(page, "việc tất cả");
        await FollowLinkAsync(page, "Đôn đốc");
        // only a leader with units that are behind gets headlines about them
        await official.SignInAsync("bithu.tinh");
        await VisitAsync(page, "/");
        await CheckGuideAsync(page, "Lãnh đạo cấp ủy");

        await official.SignInAsync("vanthu.xa01");
        await VisitAsync(page, "/work", "clerk-work", to: ".tasks");
        await FollowLinkAsync(page, "Quyết định kết nạp đảng viên");
        await official.PressAsync("Điền mẫu");
        await VisitAsync(page);
        await official.PressAsync("Xem trước văn bản");
        await SaveScreenshotAsync(page, "clerk-paper", from: ".paper", to: ".paper .act");
        await VisitAsync(page);
        var caseUrl = await page.Locator(".trail a[href^='/cases/']").GetAttributeAsync("href");
        await VisitAsync(page, $"{caseUrl}?tab=papers");
        await VisitAsync(page, "/cases?state=finished");
        await FollowLinkAsync(page, "KN 2025/");
        await CheckGuideAsync(page, "Văn thư");

        await official.SignInAsync(Accounts.Administrator);
        await VisitAsync(page, "/administration/begin");
        await VisitAsync(page, "/administration/posts", "administrator-users", to: "main table tbody tr >> nth=4");
        await page.GotoAsync("/designer");
        var running = DemoAdmission.All.Count(admission => admission.WaitingStep is not null);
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
        await SaveScreenshotAsync(page, "administrator-procedures", from: "main h1", to: ".row-acts >> nth=1");
        await CheckGuideAsync(page, "Quản trị");
    }

    /// <summary>Collects the text of the page at a path, or of the current page.</summary>
    private async Task VisitAsync(IPage page, string? path = null, string? picture = null, string? to = null)
    {
        if (path is not null)
            await page.GotoAsync(path);
        _visitedText
            .Append(Spaces().Replace(await page.Locator("body").EvaluateAsync<string>("body => body.textContent"), " "))
            .Append('\n');
        if (picture is not null)
            await SaveScreenshotAsync(page, picture, from: "main h1", to!);
    }

    private async Task FollowLinkAsync(IPage page, string link)
    {
        await page.Locator("main").GetByRole(AriaRole.Link, new() { Name = link }).First.ClickAsync();
        await page.WaitUntilLoadedAsync();
        await VisitAsync(page);
    }

    /// <summary>
    /// Checks that the menu opens this post's guide, that its labels exist and that it prints on two pages.
    /// </summary>
    private async Task CheckGuideAsync(IPage page, string post)
    {
        await page.GotoAsync("/work");
        await page.Locator(".who > summary").ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Hướng dẫn" }).First.ClickAsync();
        await Assertions.Expect(page.Locator("main .tabs [aria-current=page]")).ToHaveTextAsync(post);
        var visitedText = _visitedText.ToString();
        foreach (var name in await page.Locator(".guide b").AllTextContentsAsync())
            visitedText.ShouldContain(name, customMessage: post);
        await page.ShouldBeAccessibleAsync();
        await page.ShouldFitItsWidthAsync();
        if (!Screenshots.AreEnabled)
        {
            var pictures = page.Locator(".guide img");
            var heights = await pictures.EvaluateAllAsync<int[]>("all => all.map(image => image.naturalHeight)");
            heights.ShouldAllBe(height => height > 0 && height <= MaxPictureHeight, post);
        }
        PdfPage()
            .Count(Encoding.Latin1.GetString(await page.PdfAsync(new() { PreferCSSPageSize = true })))
            .ShouldBeLessThanOrEqualTo(2, post);
    }

    /// <summary>From the top of one element to the foot of another, as wide as the page's content.</summary>
    private static async Task SaveScreenshotAsync(IPage page, string name, string from, string to)
    {
        await Assertions.Expect(page.Locator(to).First).ToBeVisibleAsync();
        if (!Screenshots.AreEnabled)
            return;
        var main = (await page.Locator("main").BoundingBoxAsync())!;
        var first = (await page.Locator(from).First.BoundingBoxAsync())!;
        var last = (await page.Locator(to).First.BoundingBoxAsync())!;
        var scrolled = await page.EvaluateAsync<float>("() => scrollY");
        const int TopMargin = 8,
            BottomMargin = 12;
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
                    Y = first.Y + scrolled - TopMargin,
                    Width = main.Width,
                    Height = last.Y + last.Height - first.Y + TopMargin + BottomMargin,
                },
            }
        );
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"/Type\s*/Page\b")]
    private static partial Regex PdfPage();
}
