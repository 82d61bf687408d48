using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Tests the behaviour of step forms that the HTTP tests cannot see without a browser.</summary>
[Trait("needs", "chromium"), Trait("group", "slow")]
[Collection<WithOwnCases>]
public sealed class StepFormJourney(Browser browser, DemoApp app)
{
    [Fact]
    public async Task On_a_phone_a_step_asks_for_what_is_missing_and_leads_to_the_next_own_step()
    {
        var official = await OpenFirstStepAsync("Người xin vào Đảng 733");
        var page = official.Page;
        await Assertions.Expect(page.Locator(".known")).ToContainTextAsync("Người xin vào Đảng 733");
        await Assertions.Expect(page.Locator("[name='f.fullName']")).ToBeHiddenAsync();
        await Assertions.Expect(page.Locator("[name='f.religion']")).ToBeHiddenAsync();
        await Assertions.Expect(page.Locator(".dossier-lines :checked")).ToHaveCountAsync(0);
        await page.ShouldSuitAllWidthsAsync();

        await official.SubmitOutcomeAsync("refuse");
        await page.Locator(".errors a[href='#f-comment']").ClickAsync();
        await Assertions.Expect(page.Locator(".ending[open] #f-comment")).ToBeVisibleAsync();
        await page.ShouldSuitAllWidthsAsync();

        await official.PressAsync("Điền mẫu");
        await official.SubmitAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Status).First).ToContainTextAsync("Tiếp nhận");
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("Nhận đơn xin vào Đảng");
        await page.GetByRole(AriaRole.Button, new() { Name = "Hôm qua" }).ClickAsync();
        await Assertions.Expect(page.Locator("[name='f.applicationDate']")).ToHaveValueAsync("04/01/2026");
    }

    [Fact]
    public async Task A_form_submitted_offline_is_sent_on_reconnection_with_its_photo_resized()
    {
        var official = await OpenFirstStepAsync("Người xin vào Đảng 734");
        var page = official.Page;
        await official.PressAsync("Điền mẫu");
        await official.UnfoldAsync();
        var stepUrl = page.Url;
        var photo = Convert.FromBase64String(await page.EvaluateAsync<string>(LargePhoto));
        await page.Context.SetOfflineAsync(true);

        var chooser = await page.RunAndWaitForFileChooserAsync(() =>
            page.Locator(".camera:visible").First.ClickAsync()
        );
        await chooser.SetFilesAsync(
            new FilePayload
            {
                Name = "trang-1.jpg",
                MimeType = "image/jpeg",
                Buffer = photo,
            }
        );
        await page.GetByLabel("Nơi cư trú", new() { Exact = true }).FillAsync("Thôn gõ khi mất sóng");
        await page.Locator("main button[value=send]").ClickAsync();
        await Assertions.Expect(page.GetByText("Chưa kết nối được.")).ToBeVisibleAsync();
        page.Url.ShouldBe(stepUrl);
        await page.Context.SetOfflineAsync(false);

        await page.GetByRole(AriaRole.Link, new() { Name = "Xem hồ sơ", Exact = true }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Nội dung", Exact = true }).ClickAsync();
        await Assertions.Expect(page.Locator("main")).ToContainTextAsync("Thôn gõ khi mất sóng");
        await page.GotoAsync(page.Url.Replace("tab=content", "tab=papers", StringComparison.Ordinal));
        var scan = await page.Locator(".scanned a").GetAttributeAsync("href");
        (await page.EvaluateAsync<int>(WidthOfPhoto, scan)).ShouldBe(2000);
    }

    [Fact]
    public async Task A_conditional_field_appears_with_its_answer_and_other_values_are_kept()
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), Widths.Phone);
        using var api = new DemoApi(await app.UrlAsync());
        var id = await api.StartCaseAsync(Accounts.CellSecretary, "exemption", Accounts.MainCell, member: 9);
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(id));
        var page = official.Page;
        var until = page.Locator("[name='f.until']");

        await page.Locator("[name='f.ground'][value=old-age]").CheckAsync();
        await official.UnfoldAsync();
        await page.Locator("[name=comment]").FillAsync("Gõ trong lúc chờ");
        await Assertions.Expect(until).ToHaveCountAsync(0);
        await page.Locator("[name='f.ground']:not([value=old-age])").First.CheckAsync();

        await Assertions.Expect(until).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("[name=comment]")).ToHaveValueAsync("Gõ trong lúc chờ");
    }

    private const string LargePhoto = """
        () => {
          const canvas = Object.assign(document.createElement('canvas'), { width: 4000, height: 3000 });
          canvas.getContext('2d').fillText('Mẫu', 100, 100);
          return canvas.toDataURL('image/jpeg').split(',')[1];
        }
        """;

    private const string WidthOfPhoto =
        "async address => (await createImageBitmap(await (await fetch(address)).blob())).width";

    private async Task<Official> OpenFirstStepAsync(string applicant)
    {
        var official = await Official.CreateAsync(browser, await app.UrlAsync(), Widths.Phone);
        await official.SwitchUserAsync(Accounts.CellSecretary);
        await official.OpenTaskAsync(await official.TakeNextTaskAsync(await official.StartAdmissionAsync(applicant)));
        return official;
    }

    [Fact, Trait("group", "browser")]
    public async Task A_cell_holds_its_congress_from_the_date_to_the_ratification()
    {
        await using var demo = await DemoApp.StartAsync();
        var official = await (await Official.CreateAsync(browser, demo.Url)).SignInAsync("tochuc.trungtam");
        var congress = await official.StartAsync("branch-congress", cell: 4);

        // the secretary has access to the restricted steps
        await official.ProcessCaseAsync(congress);

        await official.Page.GotoAsync($"/cases/{congress}?tab=papers");
        await Assertions.Expect(official.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("Quyết định chuẩn y");
    }
}
