using System.Net.Http.Headers;
using System.Text.Json;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys.Designer;

/// <summary>Two administrators open the same procedure. Only one can edit it at a time.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
public sealed class TwoPeopleJourney(Browser browser)
{
    private const string Officer = "tochuc.xa01";

    [Fact]
    public async Task A_second_editor_can_only_read_until_they_take_over_and_lock_out_the_first()
    {
        await using var app = await DemoApp.StartAsync();
        await MakeAdministratorAsync(app.Url);
        var first = await DesignerDriver.CreateAsync(browser, app.Url);
        await first.Page.Clock.InstallAsync();
        var id = await first.CreateProcedureAsync("Hai người một bản vẽ");
        await first.DragKindAsync("Thực hiện");
        await first.RenameStepAsync("Việc của người thứ nhất");
        await first.WaitUntilSavedAsync();

        var officer = await (await Official.CreateAsync(browser, app.Url)).SignInAsync(Officer);
        var second = new DesignerDriver(officer.Page);
        await second.OpenAsync(id);
        var banner = second.Page.GetByRole(AriaRole.Alert);
        await Assertions.Expect(banner).ToContainTextAsync("đang sửa quy trình này. Đồng chí chỉ xem được.");
        await second.Page.Locator(".toggle-palette").ClickAsync();
        await second.Card("Việc của người thứ nhất").ClickAsync();
        await Assertions
            .Expect(second.Inspector.GetByLabel("Tên bước", new() { Exact = true }))
            .Not.ToBeEditableAsync();
        await Assertions
            .Expect(
                second.Page.Locator(".palette").GetByRole(AriaRole.Button, new() { Name = "Thực hiện", Exact = true })
            )
            .ToBeDisabledAsync();
        foreach (var width in (int[])[360, 1280])
        {
            await second.Page.SetViewportSizeAsync(width, 800);
            await second.Page.ShouldBeAccessibleAsync();
            await second.Page.ShouldFitItsWidthAsync();
        }

        await banner.GetByRole(AriaRole.Button, new() { Name = "Sửa thay" }).ClickAsync();
        await Assertions.Expect(banner).ToHaveCountAsync(0);
        await second.RenameStepAsync("Việc của người thứ hai");
        await second.WaitUntilSavedAsync();

        // the first editor finds out when their lock is due for renewal
        await first.Page.Clock.FastForwardAsync(31_000);
        await Assertions.Expect(first.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("đang sửa quy trình này");
        await Assertions.Expect(first.Inspector.GetByLabel("Tên bước", new() { Exact = true })).Not.ToBeEditableAsync();
        (await second.DraftAsync(id))
            .GetProperty("root")
            .GetProperty("activities")
            .EnumerateArray()
            .Select(step => step.GetProperty("metadata").GetProperty("displayText").GetString())
            .ShouldContain("Việc của người thứ hai");
    }

    /// <summary>Makes the commune's organisation officer a second administrator.</summary>
    private static async Task MakeAdministratorAsync(string url)
    {
        using var http = new HttpClient { BaseAddress = new Uri(url) };
        var token = (
            await ReadAsync(
                await http.PostAsJsonAsync("/api/sign-in", new { userName = Accounts.Administrator, password = "demo" })
            )
        )
            .GetProperty("accessToken")
            .GetString();
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        var province = (await http.GetFromJsonAsync<JsonElement>("/api/me"))
            .GetProperty("posts")[0]
            .GetProperty("organisation")
            .GetProperty("id")
            .GetInt32();
        var person = (await ReadAsync(await http.PostAsJsonAsync("/api/users/search", new { q = Officer })))
            .GetProperty("items")[0]
            .GetProperty("person")
            .GetInt32();
        await ReadAsync(
            await http.PostAsJsonAsync(
                $"/api/users/{person}/posts",
                new
                {
                    role = "administrator",
                    organisation = province,
                    from = "2026-01-05",
                }
            )
        );
    }

    private static async Task<JsonElement> ReadAsync(HttpResponseMessage response)
    {
        response.IsSuccessStatusCode.ShouldBeTrue(await response.Content.ReadAsStringAsync());
        return await response.Content.ReadFromJsonAsync<JsonElement>();
    }
}
