using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

[Trait("needs", "browser")]
[StartsFirst]
public sealed class KeyboardJourney(Browser browser, DemoApp sharedDemo) : IClassFixture<DemoApp>
{
    [Fact, Trait("part", "designer")]
    public async Task Every_kind_of_step_is_drawn_published_and_begun_with_the_keyboard_alone()
    {
        var url = await sharedDemo.UrlAsync();
        var blueprint = Blueprint.OfEveryKind() with { Name = "Đủ loại bước, vẽ bằng bàn phím" };
        await DrawAsync(url, blueprint);
        await StartCaseAsync(url, blueprint, "request", "opinion");
    }

    /// <summary>Creates, draws and publishes the procedure.</summary>
    private async Task DrawAsync(string url, Blueprint blueprint)
    {
        var keyboard = await SignInAsync(url, Accounts.Administrator);
        var designer = new DesignerDriver(keyboard.Page);
        var builder = new KeyboardBuilder(keyboard, blueprint);

        var id = await CreateProcedureAsync(keyboard, blueprint);
        await keyboard.PressAsync("Control+2");
        await builder.BeginProcedureAsync();
        var drawnLines = await DrawStepsAsync(keyboard, builder, blueprint);
        foreach (var step in blueprint.Steps)
        {
            var missingLines = blueprint
                .Lines.Where(line => line.From == step.Id && !drawnLines.Contains(line))
                .ToList();
            if (missingLines.Count == 0)
                continue;
            await builder.FocusStepAsync(step);
            foreach (var line in missingLines)
            {
                await builder.ConnectAsync(line, line.To);
                await ShouldAnnounceAsync(designer.Page, $"Đã nối {step.Name} đến {blueprint.Step(line.To).Name}");
            }
        }
        await builder.FinishProcedureAsync();
        await builder.ReturnToOutlineAsync();
        await builder.RunCommandAsync("Xếp lại vị trí cho Elsa Studio và BPMN");
        await Assertions.Expect(designer.Page.Locator(".designer > [aria-live]")).ToHaveTextAsync("Đã xếp lại vị trí");
        await designer.WaitUntilSavedAsync();
        blueprint.Differences(await designer.DraftAsync(id)).ShouldBeEmpty();
        await keyboard.PressAsync("Control+m");
        await Assertions.Expect(designer.Page.Locator(".problems-bar")).Not.ToContainTextAsync("phải sửa");
        await Assertions.Expect(designer.Page.Locator(".problems-bar")).Not.ToContainTextAsync("Đang kiểm tra");

        await builder.RunCommandAsync("Công bố");
        await Assertions.Expect(designer.Page).ToHaveURLAsync(new Regex("/publish$"));
        await Assertions.Expect(designer.Page.GetByLabel("Lý do")).ToBeVisibleAsync();
        await keyboard.TabToAsync("Lý do");
        await keyboard.TypeAsync("Vẽ lại bằng bàn phím");
        await keyboard.PressAsync("Tab", "Space", "Tab");
        (await keyboard.ReadFocusAsync()).Name.ShouldBe("Công bố");
        await keyboard.PressAsync("Enter");
        await Assertions.Expect(designer.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("Đã công bố phiên bản 1");
        var published = await designer.DraftAsync(id, "Published");
        published.GetProperty("isPublished").GetBoolean().ShouldBeTrue();
        blueprint.Differences(published).ShouldBeEmpty();
    }

    private async Task<KeyboardUser> SignInAsync(string url, string user)
    {
        var keyboard = new KeyboardUser(await browser.NewPageAsync(url));
        await keyboard.Page.GotoAsync("/sign-in");
        await keyboard.TypeAsync(user, await keyboard.TabToAsync("Tên đăng nhập"));
        await keyboard.TypeAsync("demo", await keyboard.TabToAsync("Mật khẩu"));
        await keyboard.PressAsync("Enter");
        await Assertions.Expect(keyboard.Page).ToHaveURLAsync(new Regex("/(work|my-cell)$"));
        return keyboard;
    }

    /// <summary>A cell secretary starts a case and completes its first step, also without a mouse.</summary>
    private async Task StartCaseAsync(string url, Blueprint blueprint, string first, string next)
    {
        var keyboard = await SignInAsync(url, Accounts.CellSecretary);
        await FollowAsync(keyboard, "Có việc gì xảy ra?");
        await keyboard.TabToAsync("Xem cả");
        await keyboard.PressAsync("Enter");
        await FollowAsync(keyboard, blueprint.Name);
        await keyboard.TypeAsync("Người xin vào Đảng 118", await keyboard.TabToAsync("Họ và tên người xin vào Đảng"));
        await keyboard.TypeAsync("10/03/1998", await keyboard.TabToAsync("Ngày sinh"));
        await FollowAsync(keyboard, "Lập hồ sơ");
        await FollowAsync(keyboard, "Điền mẫu");
        await FollowAsync(keyboard, blueprint.Step(first).PortLabel("accept"));
        await Assertions
            .Expect(keyboard.Page.GetByRole(AriaRole.Heading, new() { Name = blueprint.Step(next).Name }))
            .ToBeVisibleAsync();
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

    /// <summary>Creates an empty procedure and returns its id.</summary>
    private static async Task<string> CreateProcedureAsync(KeyboardUser keyboard, Blueprint blueprint)
    {
        await keyboard.Page.GotoAsync("/designer");
        await keyboard.Page.Locator(".procedures").WaitForAsync();
        await keyboard.TabToAsync("Quy trình mới");
        await keyboard.PressAsync("Enter");
        await keyboard.TypeAsync(blueprint.Name);
        await keyboard.PressAsync("Enter");
        await keyboard.Page.Locator(".designer").WaitForAsync();
        return new Uri(keyboard.Page.Url).Segments[^1];
    }

    /// <summary>Adds each step through its first incoming line, and returns those lines.</summary>
    private static async Task<HashSet<BlueprintLine>> DrawStepsAsync(
        KeyboardUser keyboard,
        KeyboardBuilder builder,
        Blueprint blueprint
    )
    {
        var drawnLines = new HashSet<BlueprintLine>();
        var drawnSteps = new HashSet<string> { blueprint.Steps[0].Id };
        foreach (var step in blueprint.Steps.Skip(1))
        {
            var laterSteps = StepIdsAfter(blueprint, step);
            var line = blueprint.Lines.First(incoming => incoming.To == step.Id && drawnSteps.Contains(incoming.From));
            await builder.FocusStepAsync(blueprint.Step(line.From));
            await builder.ConnectAsync(line, $"Bước mới: {step.Kind.Name.Vi}");
            await ShouldAnnounceAsync(keyboard.Page, $"Đã thêm bước {step.Kind.Name.Vi}");
            await builder.FillStepAsync(step, laterSteps);
            await builder.ReturnToOutlineAsync();
            drawnLines.Add(line);
            drawnSteps.Add(step.Id);
        }
        foreach (var step in blueprint.Steps)
            await builder.FillDeferredInputsAsync(step, StepIdsAfter(blueprint, step));
        return drawnLines;
    }

    private static HashSet<string> StepIdsAfter(Blueprint blueprint, BlueprintStep step) =>
        [.. blueprint.Steps.SkipWhile(candidate => candidate != step).Skip(1).Select(candidate => candidate.Id)];

    /// <summary>Checks the latest announcement for screen readers.</summary>
    private static async Task ShouldAnnounceAsync(IPage page, string words) =>
        (await page.Locator(".designer > [aria-live]").TextContentAsync())!.TrimEnd('\u200b').ShouldBe(words);
}
