using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Tests.Designing;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

/// <summary>What somebody holds after setting up a second factor on its page.</summary>
internal sealed record Phone(string Key, string[] RecoveryCodes)
{
    public const string Page = "/account/second-factor";

    /// <summary>The browser has just signed in, so the page asks for no password.</summary>
    public static async Task<Phone> SetUpAsync(PortalSession browser, DateTimeOffset now)
    {
        var page = await browser.Client.GetAsync(Page).PageAsync();
        var phone = ShownOn(page);
        var answer = await browser.PostAsync(Page, page, ("code", await phone.CodeAsync(now)));
        answer.Headers.Location.ShouldNotBeNull().OriginalString.ShouldEndWith("done=app-added");
        return phone;
    }

    public static Phone ShownOn(IDocument page)
    {
        string[] recoveryCodes = [.. page.QuerySelectorAll("#recovery-codes code").Select(code => code.TextContent)];
        recoveryCodes.Distinct().Count().ShouldBe(10);
        return new(page.QuerySelector("#authenticator-key").ShouldNotBeNull().TextContent, recoveryCodes);
    }

    public static async Task<IDocument> PostAsync(PortalSession browser, params (string Name, string Value)[] typed) =>
        await browser.PostAsync(Page, await browser.Client.GetAsync(Page).PageAsync(), typed).PageAsync();

    public Task<string> CodeAsync(DateTimeOffset at) => Oathtool.CodeAsync(Key, at);
}

internal static class SignInPages
{
    public static async Task<IDocument> PageAsync(this Task<HttpResponseMessage> answer)
    {
        using var response = await answer;
        return await new HtmlParser().ParseDocumentAsync(await response.Content.ReadAsStringAsync());
    }

    /// <summary>Posts the last form of a page, with its hidden fields.</summary>
    public static async Task<HttpResponseMessage> PostAsync(
        this PortalSession browser,
        string address,
        IDocument page,
        params (string Name, string Value)[] typed
    )
    {
        var fields = page.QuerySelectorAll("main form")[^1]
            .QuerySelectorAll("input[type=hidden]")
            .ToDictionary(input => input.GetAttribute("name")!, input => input.GetAttribute("value") ?? "");
        foreach (var (name, value) in typed)
            fields[name] = value;
        using var form = new FormUrlEncodedContent(fields);
        return await browser.Client.PostAsync(address, form);
    }

    /// <summary>The hidden field of a form that asks for a code.</summary>
    public static (string Name, string Value) Proof(this IDocument page) =>
        ("proof", page.QuerySelector("[name=proof]").ShouldNotBeNull().GetAttribute("value")!);

    public static string Errors(this IDocument page) => page.QuerySelector(".errors").ShouldNotBeNull().TextContent;
}
