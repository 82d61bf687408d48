using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Tests absences and substitutes, and how an administrator creates accounts and assigns posts.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class AbsenceJourney(Browser browser)
{
    private const string Substitute = "phobithu.thon1";

    [Theory, MemberData(nameof(Widths.ForJourney), MemberType = typeof(Widths))]
    public async Task During_an_absence_tasks_go_to_the_substitute_and_unfinished_ones_return_afterwards(int width)
    {
        await using var demo = await DemoApp.StartAsync();
        var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(Accounts.CellSecretary);
        var page = official.Page;
        var first = await official.StartAdmissionAsync("Người xin vào Đảng 801");
        var second = await official.StartAdmissionAsync("Người xin vào Đảng 802");

        await page.GotoAsync("/account");
        await page.ShouldSuitAllWidthsAsync();
        await page.Locator("#absence > summary").ClickAsync();
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Vắng từ ngày").FillAsync("12/01/2026");
        await page.GetByLabel("Đến hết ngày").FillAsync("16/01/2026");
        await page.GetByLabel("Tìm đồng chí có tài khoản theo tên").FillAsync(Substitute);
        await SearchAsync(page);
        (await page.GetByLabel("Vắng từ ngày").InputValueAsync()).ShouldBe("12/01/2026");
        await page.Locator("input[name=substitute]").First.CheckAsync();
        await official.PressAsync("Tiếp tục");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Ghi vắng mặt");
        await Assertions.Expect(page.GetByText("Đã ghi vắng mặt.")).ToBeVisibleAsync();
        await page.ShouldSuitAllWidthsAsync();

        await MoveClockAsync(official, "12/01/2026");
        await official.SignInAsync(Substitute);
        await page.GotoAsync("/work");
        await Assertions.Expect(page.Locator(".task").GetByText("thay bí thư chi bộ").First).ToBeVisibleAsync();
        using (var api = new DemoApi(demo.Url))
        {
            var item = (await api.NextTaskAsync(first))!.Value;
            item.User.ShouldBe(Substitute);
            await official.CompleteAsync(item.Item);
        }
        await page.GotoAsync($"/cases/{first}?tab=history");
        await Assertions.Expect(page.GetByText("làm thay.").First).ToBeVisibleAsync();

        await MoveClockAsync(official, "17/01/2026");
        using (var api = new DemoApi(demo.Url))
            (await api.NextTaskAsync(second))!.Value.User.ShouldBe(Accounts.CellSecretary);
        await official.SignInAsync(Accounts.CellSecretary);
        await page.GotoAsync("/work");
        await Assertions.Expect(page.GetByText("Người xin vào Đảng 802").First).ToBeVisibleAsync();
    }

    [Theory, MemberData(nameof(Widths.ForLongJourney), MemberType = typeof(Widths))]
    public async Task An_administrator_gives_an_account_and_a_post_and_the_new_user_chooses_a_password(int width)
    {
        await using var demo = await DemoApp.StartAsync();
        var official = await (await Official.CreateAsync(browser, demo.Url, width)).SignInAsync(Accounts.Administrator);
        var page = official.Page;
        await page.GotoAsync("/administration/posts");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Tìm người để tạo tài khoản").FillAsync("vo van tung");
        await official.PressAsync("Lọc");
        await page.ShouldSuitAllWidthsAsync();
        await page.Locator("main tr", new() { HasText = "Chưa có tài khoản" }).Locator("a").First.ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Tạo tài khoản" }).ClickAsync();
        await page.ShouldSuitAllWidthsAsync();
        var user = new Uri(page.Url).Segments[3].TrimEnd('/');
        await official.PressAsync("Tiếp tục");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Tạo tài khoản");
        await official.ApproveAsAsync();
        await page.ShouldSuitAllWidthsAsync();
        var name = await page.Locator("main dl dd strong").InnerTextAsync();
        var password = await page.Locator("code.secret").InnerTextAsync();

        await official.SignInAsync(Accounts.Administrator);
        await page.GotoAsync($"/administration/users/{user}/post");
        await page.GetByLabel("Tên tổ chức và tên xã").FillAsync("thon binh minh");
        await SearchAsync(page);
        await page.Locator("input[name=organisation]").First.CheckAsync();
        await page.GetByLabel("Chức danh", new() { Exact = true }).SelectOptionAsync("cell-deputy");
        await official.PressAsync("Tiếp tục");
        await page.ShouldSuitAllWidthsAsync();
        await official.PressAsync("Giao chức danh");
        await official.ApproveAsAsync();
        await official.SignInAsync(Accounts.Administrator);
        await page.GotoAsync($"/administration/users/{user}");
        await page.ShouldSuitAllWidthsAsync();
        foreach (var action in new[] { "disable", "password", "subject", "absence" })
        {
            await page.GotoAsync($"/administration/users/{user}/{action}");
            await page.ShouldSuitAllWidthsAsync();
        }
        await page.GotoAsync("/administration/protocol");
        await page.ShouldSuitAllWidthsAsync();

        await page.Context.ClearCookiesAsync();
        await page.GotoAsync("/sign-in");
        await page.GetByLabel("Tên đăng nhập").FillAsync(name);
        await page.GetByLabel("Mật khẩu").FillAsync(password);
        await official.PressAsync("Đăng nhập");
        page.Url.ShouldEndWith("/account/password");
        await page.GetByLabel("Mật khẩu mới", new() { Exact = true }).FillAsync("123456789012");
        await page.GetByLabel("Nhập lại mật khẩu mới").FillAsync("123456789012");
        await official.PressAsync("Đặt mật khẩu");
        await page.ShouldSuitAllWidthsAsync();
        await page.GetByLabel("Mật khẩu mới", new() { Exact = true }).FillAsync("Sông Hồng nước lũ");
        await page.GetByLabel("Nhập lại mật khẩu mới").FillAsync("Sông Hồng nước lũ");
        await official.PressAsync("Đặt mật khẩu");
        await Assertions.Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Cần làm trước" })).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("Phó bí thư chi bộ").First).ToBeAttachedAsync();
    }

    private static async Task MoveClockAsync(Official official, string date)
    {
        await official.Page.GotoAsync("/clock");
        await official.Page.GetByLabel("Đến ngày").FillAsync(date);
        await official.PressAsync("Chuyển đến ngày này");
    }

    private static async Task SearchAsync(IPage page)
    {
        await page.Locator("main").GetByRole(AriaRole.Button, new() { Name = "Tìm", Exact = true }).ClickAsync();
        await page.WaitUntilLoadedAsync();
    }
}
