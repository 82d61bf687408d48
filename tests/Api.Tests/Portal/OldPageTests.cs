using System.Net;
using Procedures.Api.Tests.Designer;
using Procedures.Api.Tests.Endpoints;

namespace Procedures.Api.Tests.Portal;

/// <summary>Pages that were opened before somebody signed in, or signed in anew, and are used after it.</summary>
public sealed class OldPageTests(AHost host) : IClassFixture<AHost>
{
    [Fact]
    public async Task A_sign_in_page_left_open_leads_on_after_another_tab_has_signed_in()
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
        PortalSession one = await PortalSession.OpenAsync(host, "/sign-in"),
            two = await PortalSession.OpenAsync(host, "/sign-in?to=%2Fcases");
        two.Client.DefaultRequestHeaders.Add("Origin", "http://localhost");
        (
            await two.PostAsync(
                "/sign-in?to=%2Fcases",
                one.Page,
                "sign-in",
                ("userName", host.Secretary),
                ("password", "demo")
            )
        )
            .Headers.Location!.ToString()
            .ShouldEndWith("/cases");
        two.Client.DefaultRequestHeaders.Remove("Origin");
        two.Client.DefaultRequestHeaders.Add("Origin", "http://elsewhere.example");
        (await two.PostAsync("/sign-in", one.Page, "sign-in", ("userName", host.Secretary), ("password", "demo")))
            .Headers.Location!.ToString()
            .ShouldEndWith("/sign-in?old=1");
    }

    [Fact]
    public async Task A_search_after_the_session_has_ended_leads_over_the_sign_in_back_to_where_it_was_typed()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var old = await browser.GetAsync("/deadlines");
        browser.Client.DefaultRequestHeaders.Referrer = new Uri("http://localhost/deadlines?state=late");
        await browser.PostAsync("/sign-out", old, "sign-out");
        (await browser.PostAsync("/search", old, "", ("q", "mai"))).Headers.Location!.OriginalString.ShouldEndWith(
            "/sign-in?to=%2Fdeadlines%3Fstate%3Dlate&old=1"
        );
        await browser.SignInAsync(host.UserWith("administrator"));
        (await browser.PostAsync("/search", old, "", ("q", "mai"))).Headers.Location!.OriginalString.ShouldEndWith(
            "/sign-in?to=%2Fdeadlines%3Fstate%3Dlate&old=1"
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
    public async Task What_was_ticked_in_a_list_that_has_become_short_since_is_still_answered()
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
    public async Task A_form_goes_on_after_its_person_has_signed_in_anew_in_another_tab()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var old = await browser.GetAsync("/account/absence");
        await browser.PostAsync("/sign-out", old, "sign-out");
        await browser.SignInAsync(host.Secretary);
        (
            await (
                await browser.PostAsync("/account/absence", old, "act", ("from", "31/2"))
            ).Content.ReadAsStringAsync()
        ).ShouldContain("value=\"31/2\"");
    }

    [Fact]
    public async Task A_form_from_before_somebody_else_signed_in_leads_over_the_sign_in_back_to_its_page()
    {
        var browser = await PortalSession.SignInAsync(host, host.Secretary);
        var old = await browser.GetAsync("/account/absence");
        await browser.SignInAsync(host.UserWith("administrator"));
        var answer = await browser.PostAsync("/account/absence", old, "absence");
        answer.StatusCode.ShouldBe(HttpStatusCode.Found);
        answer.Headers.Location!.OriginalString.ShouldBe("/sign-in?to=%2Faccount%2Fabsence&old=1");
        (await browser.GetAsync("/sign-in?to=%2Faccount%2Fabsence&old=1")).ShouldContain("chưa được ghi");
    }
}
