using System.Net;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Shared.Portal;

/// <summary>Pages that were opened before somebody signed in, signed in anew or sent their form, and are used after it.</summary>
[Collection<WithShippedProcedures>]
public sealed class OldPageTests(AHost host)
{
    private const string Clerk = "vanthu.trungtam";
    private const string Hold = "/papers?organisation=3&series=QĐ/ĐU";

    [Fact]
    public async Task A_form_acts_once_from_two_clicks_and_a_second_tab_and_all_land_at_the_same_page()
    {
        var browser = await PortalSession.SignInAsync(host, Clerk);
        var tab = await browser.GetAsync(Hold);
        var secondTab = await browser.GetAsync(Hold);
        var before = await HeldAsync();

        var clicks = await Task.WhenAll(HoldAsync(browser, tab, "Để dành"), HoldAsync(browser, tab, "Để dành"));
        var later = await HoldAsync(browser, secondTab, "Để dành");

        (await HeldAsync()).ShouldBe(before + 1);
        later.ShouldContain("done=true");
        clicks.ShouldBe([later, later]);
    }

    [Fact]
    public async Task A_form_acts_again_after_a_refusal_with_other_values_and_from_a_page_that_is_opened_anew()
    {
        var browser = await PortalSession.SignInAsync(host, Clerk);
        var tab = await browser.GetAsync(Hold);
        var before = await HeldAsync();

        var refused = await browser.PostAsync(Hold, tab, "hold", ("reason", ""));
        var refusedAgain = await browser.PostAsync(Hold, tab, "hold", ("reason", ""));
        await HoldAsync(browser, tab, "Cho quyết định một");
        await HoldAsync(browser, tab, "Cho quyết định hai");
        await HoldAsync(browser, await browser.GetAsync(Hold), "Cho quyết định hai");

        refused.Headers.Location!.Query.ShouldContain("again");
        refusedAgain.Headers.Contains("Set-Cookie").ShouldBeTrue("the errors travel in a cookie");
        (await HeldAsync()).ShouldBe(before + 3);
    }

    [Fact]
    public async Task Reloading_a_page_with_a_secret_makes_no_second_one_and_says_so()
    {
        const string Address = "/administration/systems";
        var browser = await PortalSession.SignInAsync(host, "quantri");
        var page = await browser.GetAsync(Address);
        (string, string)[] typed =
        [
            ("organisation", "3"),
            ("name", "Hệ thống mẫu"),
            ("rights", "answer"),
            ("lastDay", "30/06/2026"),
        ];

        var first = await browser.PostAsync(Address, page, "account", typed);
        var second = await browser.PostAsync(Address, page, "account", typed);

        (first.StatusCode, second.StatusCode).ShouldBe((HttpStatusCode.OK, HttpStatusCode.Conflict));
        (await second.Content.ReadAsStringAsync()).ShouldContain("Nội dung này đã gửi rồi");
    }

    [Fact]
    public void Portal_forms_are_guarded_against_repeats_apart_from_the_listed_exceptions()
    {
        string[] signingIn =
        [
            "/sign-in",
            "/sign-in/forgotten",
            "/sign-in/link",
            "/sign-out",
            "/demo/enter",
            "/demo/continue",
        ];
        string[] withoutForm = ["/signed-out", "/demo", "/not-found", "/status/{Code:int}"];
        string[] reading =
        [
            "/language",
            "/search",
            "/work-items/{id}/rows",
            "/figures/forms/file",
            "/lists/{list}/excel/file",
            "/rules/template/word",
            "/rules/template/pdf",
        ];
        string[] ofPrograms = ["/api/", "/elsa/"];

        var unguarded =
            from route in ServedRoute.Of(host.Factory.Services)
            where route.Methods.Contains("POST") && !RepeatedForms.IsGuarded(route.Endpoint)
            where !ofPrograms.Any(prefix => route.Pattern.StartsWith(prefix, StringComparison.Ordinal))
            select route.Pattern;

        unguarded.ShouldBe([.. signingIn, .. withoutForm, .. reading], ignoreOrder: true);
    }

    private static async Task<string> HoldAsync(PortalSession browser, string page, string reason) =>
        (await browser.PostAsync(Hold, page, "hold", ("reason", reason))).Headers.Location!.OriginalString;

    private Task<long> HeldAsync() => host.CountAsync("select count(*) from papers where state = 'held'");

    [Fact]
    public async Task A_sign_in_page_left_open_redirects_after_another_tab_has_signed_in()
    {
        var browser = await PortalSession.OpenAsync(host, "/sign-in?to=%2Fcases");
        var old = browser.Page;
        await browser.SignInAsync(host.Secretary);
        var answer = await browser.PostAsync(
            "/sign-in?to=%2Fcases",
            old,
            "sign-in",
            ("userName", host.Secretary),
            ("password", "demo")
        );
        answer.StatusCode.ShouldBe(HttpStatusCode.Found);
        answer.Headers.Location!.ToString().ShouldEndWith("/cases");
        (await browser.PostAsync("/language", old, "", ("language", "vi"), ("back", "/cases"))).StatusCode.ShouldBe(
            HttpStatusCode.Found
        );
    }

    [Fact]
    public async Task Two_tabs_that_open_the_sign_in_page_at_once_both_sign_in()
    {
        // each got the page without knowing of the other, and one form's cookie has replaced the other's
        PortalSession firstTab = await PortalSession.OpenAsync(host, "/sign-in"),
            otherTab = await PortalSession.OpenAsync(host, "/sign-in?to=%2Fcases");
        otherTab.Client.DefaultRequestHeaders.Add("Origin", "http://localhost");
        (
            await otherTab.PostAsync(
                "/sign-in?to=%2Fcases",
                firstTab.Page,
                "sign-in",
                ("userName", host.Secretary),
                ("password", "demo")
            )
        )
            .Headers.Location!.ToString()
            .ShouldEndWith("/cases");
        otherTab.Client.DefaultRequestHeaders.Remove("Origin");
        otherTab.Client.DefaultRequestHeaders.Add("Origin", "http://elsewhere.example");
        (
            await otherTab.PostAsync(
                "/sign-in",
                firstTab.Page,
                "sign-in",
                ("userName", host.Secretary),
                ("password", "demo")
            )
        )
            .Headers.Location!.ToString()
            .ShouldEndWith("/sign-in?old=1");
    }

    [Fact]
    public async Task A_search_from_an_expired_session_redirects_to_sign_in_and_back()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var old = await browser.GetAsync("/cases");
        browser.Client.DefaultRequestHeaders.Referrer = new Uri("http://localhost/cases?due=late");
        await browser.PostAsync("/sign-out", old, "sign-out");
        (await browser.PostAsync("/search", old, "", ("q", "mai"))).Headers.Location!.OriginalString.ShouldEndWith(
            "/sign-in?to=%2Fcases%3Fdue%3Dlate&old=1"
        );
        await browser.SignInAsync(host.UserWith("administrator"));
        (await browser.PostAsync("/search", old, "", ("q", "mai"))).Headers.Location!.OriginalString.ShouldEndWith(
            "/sign-in?to=%2Fcases%3Fdue%3Dlate&old=1"
        );
    }

    [Fact]
    public async Task Signing_out_on_an_old_page_signs_out_whoever_is_signed_in()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var old = await browser.GetAsync("/work");
        await browser.SignInAsync(host.UserWith("administrator"));
        (await browser.PostAsync("/sign-out", old, "sign-out")).Headers.Location!.OriginalString.ShouldEndWith(
            "/sign-out"
        );
        (await browser.Client.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.OK);
        // the browser says that the page is ours
        browser.Client.DefaultRequestHeaders.Add("Sec-Fetch-Site", "same-origin");
        (await browser.PostAsync("/sign-out", old, "sign-out")).Headers.Location!.OriginalString.ShouldEndWith(
            "/sign-in"
        );
        (await browser.Client.GetAsync("/api/me")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_bulk_form_still_gets_a_response_after_its_list_has_shrunk()
    {
        var browser = await PortalSession.SignInAsync(host, host.UserWith("teller"));
        var page = await browser.GetAsync("/work");
        var answer = await browser.PostAsync(
            "/work",
            page,
            "ticked",
            ("act", "claim"),
            ("pick", "00000000000000000000000000000000-1")
        );
        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
        (await answer.Content.ReadAsStringAsync()).ShouldContain("1 việc không nhận được");
        (await browser.PostAsync("/work", page, "filter", ("q", "mai"))).StatusCode.ShouldBe(HttpStatusCode.Found);
        (await browser.PostAsync("/work/together", page, "together", ("outcome", "accept"))).StatusCode.ShouldBe(
            HttpStatusCode.OK
        );
        (await browser.PostAsync("/work/hand-over", page, "hand-over", ("reason", "x"))).StatusCode.ShouldBe(
            HttpStatusCode.OK
        );
    }

    [Fact]
    public async Task A_form_still_works_after_its_user_signs_in_again_in_another_tab()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var old = await browser.GetAsync("/account");
        await browser.PostAsync("/sign-out", old, "sign-out");
        await browser.SignInAsync(host.Secretary);
        (
            await (await browser.PostAsync("/account", old, "act", ("from", "31/2"))).Content.ReadAsStringAsync()
        ).ShouldContain("value=\"31/2\"");
    }

    [Fact]
    public async Task A_form_of_the_previous_user_redirects_to_sign_in_and_back()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var old = await browser.GetAsync("/account");
        await browser.SignInAsync(host.UserWith("administrator"));
        var answer = await browser.PostAsync("/account", old, "absence");
        answer.StatusCode.ShouldBe(HttpStatusCode.Found);
        answer.Headers.Location!.OriginalString.ShouldBe("/sign-in?to=%2Faccount&old=1");
        (await browser.GetAsync("/sign-in?to=%2Faccount&old=1")).ShouldContain("chưa được ghi");
    }
}
