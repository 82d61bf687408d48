using System.Net;
using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Portal;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Shared.Portal;

/// <summary>A host in production mode. In development the framework shows its own error pages.</summary>
public sealed class ProductionHost : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["environment"] = "Production" };
}

/// <summary>An error page says what happened and what to do, and keeps what was typed.</summary>
[Trait("group", "slow")]
public sealed partial class ErrorPageTests(ProductionHost host) : IClassFixture<ProductionHost>
{
    /// <summary>Every page with a filter that is no text, and a word where its number belongs.</summary>
    public static TheoryData<string> WordsForNumbers =>
        [
            .. from page in typeof(PortalPage).Assembly.GetTypes()
            from route in page.GetCustomAttributes<RouteAttribute>()
            from property in page.GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            let filter = property.GetCustomAttribute<SupplyParameterFromQueryAttribute>()
            where
                filter is not null
                && (Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType) is { IsValueType: true }
            select $"{RouteParameter().Replace(route.Template, SampleValue)}?{(filter.Name ?? property.Name).ToLowerInvariant()}=abc",
        ];

    [Theory, MemberData(nameof(WordsForNumbers))]
    public async Task A_malformed_filter_shows_an_error_page_with_a_link_back(string address)
    {
        using var answer = await (
            await PortalSession.SignInAsync(host, host.UserWith("administrator"))
        ).Client.GetAsync(address);
        answer.StatusCode.ShouldBe(HttpStatusCode.BadRequest);
        var page = WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync());
        page.ShouldContain("Bộ lọc trong địa chỉ không đọc được");
        page.ShouldContain($"href=\"{address.Split('?')[0]}\"");
    }

    [Fact]
    public async Task An_unknown_form_shows_that_the_page_is_out_of_date()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        using var answer = await browser.PostAsync(
            "/account",
            await browser.GetAsync("/account"),
            "of-last-year",
            ("reason", "x")
        );
        answer.StatusCode.ShouldBe(HttpStatusCode.BadRequest);
        var page = WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync());
        page.ShouldContain("Trang này mở đã lâu");
        page.ShouldContain("href=\"/account\"");
    }

    [Fact, Trait("needs", "postgres")]
    public async Task During_a_database_outage_the_error_page_keeps_the_input_and_can_resend_it()
    {
        await using var server = new PostgresServer();
        await using var office = new APostgresHost(server);
        await office.InitializeAsync();
        var item = "/work-items/" + ACase.FirstItem(await office.OpenAdmissionAsync());
        var browser = await PortalSession.SignInAsync(office, office.Secretary);
        var form = await browser.GetAsync(item);
        var pageAfterGet = "";
        var pageAfterPost = "";
        await server.WhileStoppedAsync(async () =>
        {
            pageAfterGet = await OutagePageAsync(browser.Client.GetAsync(item));
            pageAfterPost = await OutagePageAsync(
                browser.PostAsync(
                    item,
                    form,
                    "step",
                    ("act", "draft"),
                    ("draft", "0"),
                    ("f.residence", "Thôn \"Bình An\"")
                )
            );
        });
        pageAfterGet.ShouldContain($"href=\"{item}\"");
        pageAfterPost.ShouldContain("Nội dung đã nhập được giữ ở trang này");

        // "Gửi lại" sends all of it
        var typed = Hidden()
            .Matches(pageAfterPost)
            .Select(match =>
                (
                    Name: WebUtility.HtmlDecode(match.Groups[1].Value),
                    Value: WebUtility.HtmlDecode(match.Groups[2].Value)
                )
            )
            .Where(pair => pair.Name is not ("_handler" or "__RequestVerificationToken"));
        using var sent = await browser.PostAsync(item, pageAfterPost, "step", [.. typed]);
        sent.StatusCode.ShouldBe(HttpStatusCode.Found);
        WebUtility.HtmlDecode(await browser.GetAsync(item)).ShouldContain("Thôn \"Bình An\"");
    }

    private static async Task<string> OutagePageAsync(Task<HttpResponseMessage> request)
    {
        using var answer = await request;
        answer.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        var page = await answer.Content.ReadAsStringAsync();
        WebUtility.HtmlDecode(page).ShouldContain("Hệ thống tạm thời chưa dùng được");
        return page;
    }

    private static string SampleValue(Match parameter) =>
        parameter.Value.Contains(":guid", StringComparison.Ordinal) ? Guid.Empty.ToString() : "1";

    [GeneratedRegex("\\{[^}]+\\}")]
    private static partial Regex RouteParameter();

    [GeneratedRegex("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"")]
    private static partial Regex Hidden();
}
