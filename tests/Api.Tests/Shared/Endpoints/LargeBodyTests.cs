using System.Net;
using System.Text.RegularExpressions;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Operation.Faults;
using Procedures.Tests;

namespace Procedures.Api.Tests.Shared.Endpoints;

/// <summary>Large or concurrent request bodies get a clear response and use limited memory.</summary>
[Trait("group", "slow")]
public sealed partial class LargeBodyTests
{
    [Fact]
    public async Task Four_scans_that_are_too_large_together_are_answered_by_a_page_that_says_what_to_do()
    {
        await using var app = await AppProcess.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true", ["Clock:Start"] = "2026-01-05T08:00" }
        );
        using var browser = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false })
        {
            BaseAddress = new Uri(app.Url),
        };
        var officials = new Officials(browser);
        var account = (await officials.AccountsAsync())[0];
        var user = account.Text("userName");
        var opened = await (
            await officials.SendAsync(
                Officials.Opening(
                    user,
                    "admission",
                    account.GetProperty("organisation").GetProperty("id").GetInt32(),
                    "Người xin vào Đảng 072"
                )
            )
        ).JsonAsync();
        var item = "/work-items/" + ACase.FirstItem(opened);
        var session = new PortalSession(browser);
        await session.SignInAsync(user);
        var scan = new byte[18 * 1024 * 1024];
        using var form = new MultipartFormDataContent
        {
            { new StringContent("step"), "_handler" },
            {
                new StringContent(Token().Match(await session.GetAsync(item)).Groups[1].Value),
                "__RequestVerificationToken"
            },
            { new StringContent("draft"), "act" },
        };
        for (var i = 1; i <= 4; i++)
            form.Add(new ByteArrayContent(scan), "upload.papers", $"scan-{i}.pdf");
        using var answer = await browser.PostAsync(item, form);
        answer.StatusCode.ShouldBe(HttpStatusCode.RequestEntityTooLarge);
        var page = WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync());
        page.ShouldContain("Các tệp gửi cùng lúc quá lớn");
        page.ShouldContain($"href=\"{item}\"");
        page.ShouldContain("tối đa 64 MB");

        var refused = await officials
            .SendAsync(HttpMethod.Post, user, "/api/cases", new string(' ', 3_000_000))
            .ProblemAsync(413, "too-large");
        refused.Text("title").ShouldContain("tối đa 2 MB");
    }

    /// <summary>If read all at once, the forty bodies would exceed the heap limit and end the process.</summary>
    [Fact, Trait("group", "server")]
    public async Task Forty_bodies_of_a_megabyte_at_once_are_answered_within_little_memory()
    {
        await using var app = await AppProcess.StartAsync(
            new Dictionary<string, string?> { ["Demo:Enabled"] = "true" },
            environment: new Dictionary<string, string?> { ["DOTNET_GCHeapHardLimit"] = "0x18000000" }
        );
        using var http = app.Client();
        var officials = new Officials(http);
        var account = (await officials.AccountsAsync())[0];
        var typed = string.Join(',', Enumerable.Repeat("{}", 400_000));
        var body =
            $$$"""{"procedure":"admission","organisation":{{{account.GetProperty("organisation").GetProperty("id")}}},"subject":{"kind":"applicant","name":"Người xin vào Đảng 040"},"data":{"residence":[{{{typed}}}]}}""";
        await officials.TokenAsync(account.Text("userName"));
        var answers = await Task.WhenAll(
            Enumerable
                .Range(0, 40)
                .Select(_ =>
                    officials.SendAsync(
                        HttpMethod.Post,
                        account.Text("userName"),
                        "/api/cases",
                        body,
                        Guid.NewGuid().ToString()
                    )
                )
        );
        foreach (var answer in answers)
            ((int)answer.StatusCode).ShouldBeLessThan(500, await answer.Content.ReadAsStringAsync());
        (await http.GetAsync("/health/ready")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [GeneratedRegex("name=\"__RequestVerificationToken\" value=\"([^\"]+)\"")]
    private static partial Regex Token();
}
