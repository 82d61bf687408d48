using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "chromium")]
public sealed class KeyboardJourney(Browser browser, DemoApp sharedDemo) : IClassFixture<DemoApp>
{
    private const string Name = "Vẽ bằng bàn phím";

    [Fact, Trait("group", "browser")]
    public async Task A_procedure_is_drawn_published_and_begun_with_the_keyboard_alone()
    {
        var url = await sharedDemo.UrlAsync();
        var administrator = await SignInAsync(url, Accounts.Administrator);
        await CreateProcedureAsync(administrator);
        await DrawAsync(administrator);
        await PublishAsync(administrator);

        var secretary = await SignInAsync(url, Accounts.CellSecretary);
        await StartCaseAsync(secretary);
        await Assertions.Expect(secretary.Page.Locator("main")).ToContainTextAsync("Ghi ý kiến");
    }

    private async Task<KeyboardUser> SignInAsync(string url, string user)
    {
        var keyboard = new KeyboardUser(await browser.NewPageAsync(url));
        await keyboard.Page.GotoAsync("/sign-in");
        await keyboard.TabToAsync("Tên đăng nhập");
        await keyboard.TypeAsync(user);
        await keyboard.TabToAsync("Mật khẩu");
        await keyboard.TypeAsync("demo");
        await keyboard.PressAsync("Enter");
        await Assertions.Expect(keyboard.Page).ToHaveURLAsync(new Regex("/(work|my-cell)$"));
        return keyboard;
    }

    private static async Task CreateProcedureAsync(KeyboardUser keyboard)
    {
        await keyboard.Page.GotoAsync("/designer");
        await keyboard.Page.Locator(".procedures").WaitForAsync();
        await keyboard.TabToAsync("Quy trình mới");
        await keyboard.PressAsync("Enter");
        await keyboard.TypeAsync(Name);
        await keyboard.PressAsync("Enter");
        await keyboard.Page.Locator(".designer").WaitForAsync();
    }

    private static async Task DrawAsync(KeyboardUser keyboard)
    {
        await keyboard.PressAsync("Control+2");
        await AddStepAsync(keyboard, after: "start", "Thực hiện", "Ghi ý kiến");
        await AddStepAsync(keyboard, after: "Ghi ý kiến", "Kết thúc", "Đã ghi");
        await new DesignerDriver(keyboard.Page).WaitUntilSavedAsync();
    }

    private static async Task AddStepAsync(KeyboardUser keyboard, string after, string kind, string name)
    {
        await keyboard.PressAsync("Control+f");
        await keyboard.PickAsync(after);
        await keyboard.PressAsync("c");
        await keyboard.PickAsync($"Bước mới: {kind}");
        await Assertions
            .Expect(keyboard.Page.Locator(".designer > [aria-live]"))
            .ToContainTextAsync($"Đã thêm bước {kind}");
        await keyboard.TypeAsync(name);
        await keyboard.PressAsync("Escape");
    }

    private static async Task PublishAsync(KeyboardUser keyboard)
    {
        await keyboard.PressAsync("Control+k");
        await keyboard.PickAsync("Công bố");
        await Assertions.Expect(keyboard.Page.GetByLabel("Lý do")).ToBeVisibleAsync();
        await keyboard.TabToAsync("Lý do");
        await keyboard.TypeAsync("Vẽ bằng bàn phím");
        await keyboard.PressAsync("Tab", "Space", "Tab", "Enter");
        await Assertions.Expect(keyboard.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");
    }

    private static async Task StartCaseAsync(KeyboardUser keyboard)
    {
        await FollowAsync(keyboard, "Có việc gì xảy ra?");
        await keyboard.TabToAsync("Xem cả");
        await keyboard.PressAsync("Enter");
        await FollowAsync(keyboard, Name);
        await keyboard.TabToAsync("Họ và tên người xin vào Đảng");
        await keyboard.TypeAsync("Người xin vào Đảng 118");
        await keyboard.TabToAsync("Ngày sinh");
        await keyboard.TypeAsync("10/03/1998");
        await FollowAsync(keyboard, "Lập hồ sơ");
    }

    /// <summary>Presses a link or a button and waits for the page it leads to.</summary>
    private static async Task FollowAsync(KeyboardUser keyboard, string name)
    {
        await keyboard.TabToAsync(name);
        var arrived = new TaskCompletionSource();
        void Arrive(object? _, IFrame frame)
        {
            if (frame == keyboard.Page.MainFrame)
                arrived.TrySetResult();
        }
        keyboard.Page.FrameNavigated += Arrive;
        await keyboard.PressAsync("Enter");
        await arrived.Task.WaitAsync(TimeSpan.FromMinutes(1));
        keyboard.Page.FrameNavigated -= Arrive;
        await keyboard.Page.WaitUntilLoadedAsync();
    }
}
