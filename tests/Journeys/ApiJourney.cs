using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Procedures.Journeys.Portal;

namespace Procedures.Journeys;

/// <summary>Tests the API's reference page, the manual's script and a generated client.</summary>
[Collection<WithOwnWorkflows>]
[Trait("group", "slow")]
public sealed partial class ApiJourney(Browser browser, DemoApp app)
{
    [Fact]
    [Trait("needs", "chromium")]
    public async Task The_reference_page_sends_requests_with_no_console_error_and_no_external_site()
    {
        var url = await app.UrlAsync();
        var page = await browser.NewPageAsync(url, locale: "en-GB");
        await page.GotoAsync("/demo");
        var requests = new ConcurrentBag<string>();
        var errors = new ConcurrentBag<string>();
        page.Request += (_, request) => requests.Add(request.Url);
        page.PageError += (_, error) => errors.Add(error);
        // the browser reports here whatever the policy has blocked
        page.Console += (_, message) =>
        {
            if (message.Type == "error")
                errors.Add(message.Text);
        };

        await page.GetByRole(AriaRole.Link, new() { Name = "API reference" }).ClickAsync();
        await page.Locator("[data-tag='Signing in']").ClickAsync();
        var signIn = await OpenAsync(page, "SignIn");
        await signIn.Locator("textarea").FillAsync("""{ "userName": "quantri", "password": "demo" }""");
        (await ExecuteAsync(signIn)).ShouldContain("accessToken");
        (await ExecuteAsync(await OpenAsync(page, "GetMe"))).ShouldContain("quantri");

        errors.ShouldBeEmpty();
        requests.ShouldAllBe(request => request.StartsWith(url, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_script_of_the_manual_publishes_a_procedure_file_and_finishes_a_case()
    {
        MachineTools.SkipWithout("curl", "jq");
        var manual = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "reference", "api.md"));

        var output = await RunAsync(FirstScript().Match(manual).Groups[1].Value);

        output.ShouldContain("finished: Answered");
    }

    [Fact]
    public async Task A_generated_client_compiles_opens_a_case_completes_a_step_and_reads_a_refusal()
    {
        var output = await RunAsync(
            """
            node tools/npm-install.mjs examples/typescript-client
            npm start --prefix examples/typescript-client
            """
        );

        output.ShouldContain("Completed \"");
        output.ShouldContain("Refused with 409 already-done: Someone has already completed this task.");
    }

    private async Task<string> RunAsync(string script) =>
        await Bash.RunAsync(script, environment: new Dictionary<string, string?> { ["base"] = await app.UrlAsync() });

    private static async Task<ILocator> OpenAsync(IPage page, string operationId)
    {
        var operation = page.Locator($".opblock[id$='-{operationId}']");
        await operation.Locator(".opblock-summary-control").ClickAsync();
        return operation;
    }

    private static async Task<string> ExecuteAsync(ILocator operation)
    {
        await operation.GetByRole(AriaRole.Button, new() { Name = "Execute" }).ClickAsync();
        return await operation.Locator(".live-responses-table .highlight-code").InnerTextAsync();
    }

    [GeneratedRegex("```bash\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex FirstScript();
}
