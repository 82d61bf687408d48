using System.Net;
using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Portal;
using Procedures.Api.Tests.Designer;
using Procedures.Api.Tests.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Portal;

/// <summary>While it is developed the program answers some mistakes in words of the framework.</summary>
public sealed class ADeliveredHost : AHost
{
    protected override IReadOnlyDictionary<string, string?> Settings =>
        new Dictionary<string, string?> { ["environment"] = "Production" };
}

/// <summary>Whatever goes wrong is answered by a page of ours: what happened, what to do, and with what was typed.</summary>
public sealed partial class ErrorPageTests(ADeliveredHost host) : IClassFixture<ADeliveredHost>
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
            select $"{Place().Replace(route.Template, Filled)}?{(filter.Name ?? property.Name).ToLowerInvariant()}=abc",
        ];

    [Theory, MemberData(nameof(WordsForNumbers))]
    public async Task A_filter_that_is_no_number_is_answered_by_a_page_that_leads_on(string address)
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
    public async Task A_form_that_the_page_does_not_know_is_answered_in_words()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        using var answer = await browser.PostAsync(
            "/account/absence",
            await browser.GetAsync("/account/absence"),
            "of-last-year",
            ("reason", "x")
        );
        answer.StatusCode.ShouldBe(HttpStatusCode.BadRequest);
        var page = WebUtility.HtmlDecode(await answer.Content.ReadAsStringAsync());
        page.ShouldContain("Trang này mở đã lâu");
        page.ShouldContain("href=\"/account/absence\"");
    }

    [Fact, Trait("needs", "postgres")]
    public async Task While_the_database_is_away_a_page_says_so_and_sends_again_what_was_typed()
    {
        await using var server = new PostgresServer();
        await using var office = new APostgresHost(server);
        await office.InitializeAsync();
        var item = "/work-items/" + ACase.FirstItem(await office.OpenAdmissionAsync());
        var browser = await PortalSession.SignInAsync(office, office.Secretary);
        var form = await browser.GetAsync(item);
        var seen = "";
        var kept = "";
        await server.WhileStoppedAsync(async () =>
        {
            seen = await AwayAsync(browser.Client.GetAsync(item));
            kept = await AwayAsync(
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
        seen.ShouldContain($"href=\"{item}\"");
        kept.ShouldContain("Nội dung đã nhập được giữ ở trang này");

        // "Gửi lại" sends all of it
        var typed = Hidden()
            .Matches(kept)
            .Select(match =>
                (
                    Name: WebUtility.HtmlDecode(match.Groups[1].Value),
                    Value: WebUtility.HtmlDecode(match.Groups[2].Value)
                )
            )
            .Where(pair => pair.Name is not ("_handler" or "__RequestVerificationToken"));
        using var sent = await browser.PostAsync(item, kept, "step", [.. typed]);
        sent.StatusCode.ShouldBe(HttpStatusCode.Found);
        WebUtility.HtmlDecode(await browser.GetAsync(item)).ShouldContain("Thôn \"Bình An\"");
    }

    private static async Task<string> AwayAsync(Task<HttpResponseMessage> asked)
    {
        using var answer = await asked;
        answer.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        var page = await answer.Content.ReadAsStringAsync();
        WebUtility.HtmlDecode(page).ShouldContain("Hệ thống tạm thời chưa dùng được");
        return page;
    }

    private static string Filled(Match place) =>
        place.Value.Contains(":guid", StringComparison.Ordinal) ? Guid.Empty.ToString() : "1";

    [GeneratedRegex("\\{[^}]+\\}")]
    private static partial Regex Place();

    [GeneratedRegex("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"")]
    private static partial Regex Hidden();
}
