using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Procedures.Journeys.Portal;

/// <summary>Operates the portal in a browser, as one user at a time.</summary>
internal sealed class Official(IPage page, string url)
{
    public IPage Page => page;

    /// <summary>The account that reads a case over the API to find its next task.</summary>
    public string CaseReader { get; set; } = Accounts.CellSecretary;
    private string? _user;

    public static async Task<Official> CreateAsync(
        Browser browser,
        string url,
        int width = 1280,
        bool javaScript = true
    ) => new(await browser.NewPageAsync(url, width, javaScript), url);

    /// <summary>Signs in with a direct request and opens the user's home page.</summary>
    public async Task<Official> SignInAsync(string user)
    {
        if (_user != user)
            await page.GotoAsync(await PostSignInAsync(user));
        return this;
    }

    /// <summary>Signs in through the sign-in page, for journeys that depend on it.</summary>
    public async Task<Official> SignInOnPageAsync(string user)
    {
        await page.Context.ClearCookiesAsync();
        await page.GotoAsync("/sign-in");
        await page.GetByLabel("Tên đăng nhập").FillAsync(user);
        await page.GetByLabel("Mật khẩu").FillAsync("demo");
        await page.GetByRole(AriaRole.Button, new() { Name = "Đăng nhập", Exact = true }).ClickAsync();
        // wait for the URL, because a fast page can fire its load event before the test listens
        await Assertions.Expect(page).ToHaveURLAsync(new Regex(@"/(work|organisations/\d+)?$"));
        _user = user;
        return this;
    }

    /// <summary>Signs in as this user without leaving the current page.</summary>
    public async Task SwitchUserAsync(string user)
    {
        if (_user != user)
            await PostSignInAsync(user);
    }

    /// <returns>the address of the user's home page</returns>
    private async Task<string> PostSignInAsync(string user)
    {
        await page.Context.ClearCookiesAsync();
        var form = page.APIRequest.CreateFormData();
        form.Set("_handler", "sign-in").Set("userName", user).Set("password", "demo");
        var response = await page.APIRequest.PostAsync(
            $"{url}/sign-in",
            new()
            {
                Form = form,
                Headers = new Dictionary<string, string> { ["Origin"] = url },
                MaxRedirects = 0,
            }
        );
        response.Status.ShouldBe(302, $"{user} signs in");
        _user = user;
        return response.Headers["location"];
    }

    /// <summary>Starts an admission in the user's cell over the API, opens its page and returns its id.</summary>
    public async Task<string> StartAdmissionAsync(string applicant)
    {
        using var api = new DemoApi(url);
        var id = await api.StartApplicantCaseAsync("admission", applicant, _user!);
        await page.GotoAsync($"/cases/{id}");
        return id;
    }

    /// <summary>Starts a case about an applicant from the start list, and returns its id.</summary>
    public async Task<string> StartAsync(string procedure, string applicant)
    {
        await page.GotoAsync("/work");
        await page.Locator("main").GetByRole(AriaRole.Link, new() { Name = "Lập hồ sơ", Exact = true }).ClickAsync();
        await page.GetByText("quy trình theo tên").WaitForAsync();
        var link = page.GetByRole(AriaRole.Link, new() { Name = procedure });
        // a procedure that has situations shows its own name only in the folded list
        if (await link.CountAsync() == 0)
            await page.GetByText("quy trình theo tên").ClickAsync();
        await link.ClickAsync();
        await page.GetByLabel("Họ và tên người xin vào Đảng").FillAsync(applicant);
        await page.GetByLabel("Ngày sinh").FillAsync("10/03/1998");
        await page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ" }).ClickAsync();
        return await ShowStartedAsync();
    }

    /// <summary>Starts a case about a cell and returns its id.</summary>
    public async Task<string> StartAsync(string procedure, int cell)
    {
        await page.GotoAsync($"/cases/start/{procedure}");
        await page.Locator($".chooser input[value='{cell}']").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Lập hồ sơ" }).ClickAsync();
        return await ShowStartedAsync();
    }

    /// <summary>Goes on from the first form to the page of the new case.</summary>
    private async Task<string> ShowStartedAsync()
    {
        var id = await page.StartedCaseAsync();
        await page.GotoAsync($"/cases/{id}");
        return id;
    }

    /// <summary>Signs in as a second person, who approves the newest request.</summary>
    public async Task ApproveAsAsync(string user = "bithu.tinh")
    {
        await SignInAsync(user);
        await page.GotoAsync("/work?box=waiting");
        await page.Locator("main .requests a").First.ClickAsync();
        await PressAsync("Đồng ý");
    }

    public Task OpenTaskAsync(string item) => page.GotoAsync($"/work-items/{item}");

    public async Task PressAsync(string button)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();
        await page.WaitUntilLoadedAsync();
    }

    /// <summary>Presses a button in the menu below a step's form.</summary>
    public async Task PressInMenuAsync(string button)
    {
        await page.Locator(".other-acts > summary").ClickAsync();
        await PressAsync(button);
    }

    /// <summary>Opens the fold of an outcome that is not the main button.</summary>
    public async Task<ILocator> OpenOutcomeAsync(string outcome)
    {
        var fold = page.Locator($".ending:has([name=outcome][value='{outcome}'])");
        if (await fold.GetAttributeAsync("open") is null)
            await fold.Locator("> summary").ClickAsync();
        return fold;
    }

    /// <summary>Takes an outcome that is not the main button, and confirms it on the check-answers page.</summary>
    public async Task SubmitOutcomeAsync(string outcome, string? reason = null)
    {
        var fold = await OpenOutcomeAsync(outcome);
        if (reason is not null)
            await fold.Locator("textarea[name^=comment]").FillAsync(reason);
        await SubmitWithAsync(fold.Locator("[name=outcome]"));
    }

    /// <summary>Opens what the form has folded: known values, optional fields, checked papers and the comment.</summary>
    public async Task UnfoldAsync()
    {
        var closed = page.Locator("main details.folded:not([open]) > summary:visible");
        while (await closed.CountAsync() > 0)
            await closed.First.ClickAsync();
    }

    /// <summary>A phone shows all inputs of a sheet's row only while that row is open.</summary>
    public async Task OpenRowAsync(ILocator row)
    {
        var closed = row.Locator("+ .below details:not([open]) > summary");
        if (page.ViewportSize!.Width == Widths.Phone && await closed.CountAsync() > 0)
            await closed.ClickAsync(
                new()
                {
                    Position = new() { X = 20, Y = 20 },
                }
            );
    }

    /// <summary>A meeting's form has two screens, and the submit button is on the second.</summary>
    public async Task GoToLastScreenAsync()
    {
        if (await page.Locator("a[href='#agenda']").IsVisibleAsync())
        {
            await page.Locator("a[href='#agenda']").ClickAsync();
            await page.Locator("#agenda").WaitForAsync();
        }
    }

    /// <summary>Fills in a task with the demo's examples and submits it with its main outcome.</summary>
    public async Task CompleteAsync(string item)
    {
        await OpenTaskAsync(item);
        await GoToLastScreenAsync();
        if (await page.GetByRole(AriaRole.Button, new() { Name = "Điền mẫu" }).CountAsync() > 0)
            await PressAsync("Điền mẫu");
        await SubmitAsync();
        (await page.Locator(".errors").AllInnerTextsAsync()).ShouldBeEmpty(await page.TitleAsync());
    }

    /// <summary>Clicks the step's main button, and confirms if a review page follows.</summary>
    public async Task SubmitAsync()
    {
        await GoToLastScreenAsync();
        await SubmitWithAsync(page.Locator("main button[value=send]:visible"));
    }

    private async Task SubmitWithAsync(ILocator button)
    {
        await page.RunAndWaitForLoadAsync(() => button.ClickAsync());
        if (!page.Url.Contains("/check", StringComparison.Ordinal))
            return;
        await page.LeaveBlanksAsync();
        await page.RunAndWaitForLoadAsync(() => page.Locator("main form button.main").ClickAsync());
    }

    /// <summary>
    /// Completes each task in the browser as its assignee, until the given step or until no task is left.
    /// </summary>
    public async Task ProcessCaseAsync(string id, string? until = null)
    {
        using var api = new DemoApi(url, CaseReader);
        for (var steps = 0; steps < 60; steps++)
        {
            if (await api.NextTaskAsync(id) is not { } next || next.Step == until)
                return;
            await SwitchUserAsync(next.User);
            await CompleteAsync(next.Item);
        }
        throw new InvalidOperationException($"case {id} does not come to {until ?? "its end"}");
    }

    /// <summary>Completes the tasks before the given step over the API.</summary>
    public async Task AdvanceToAsync(string id, string until)
    {
        using var api = new DemoApi(url, CaseReader);
        for (var steps = 0; steps < 60; steps++)
        {
            var next = (await api.NextTaskAsync(id)).ShouldNotBeNull($"case {id} does not come to {until}");
            if (next.Step == until)
                return;
            await api.CompleteAsync(next.Item, next.User);
        }
        throw new InvalidOperationException($"case {id} does not come to {until}");
    }

    /// <summary>Signs in as the assignee of the case's next task, and returns the task's id.</summary>
    public async Task<string> TakeNextTaskAsync(string id)
    {
        using var api = new DemoApi(url, CaseReader);
        var next = (await api.NextTaskAsync(id)).ShouldNotBeNull();
        await SwitchUserAsync(next.User);
        return next.Item;
    }
}
