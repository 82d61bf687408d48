using System.Net;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.WholeSystem.Walkers;

namespace Procedures.Api.Tests.Access;

/// <summary>The QR code on an account slip, where a second factor is required, as in every office.</summary>
[Trait("group", "slow")]
public sealed class SlipTests(RequiredFactorTests.StrictDemo host) : IClassFixture<RequiredFactorTests.StrictDemo>
{
    private const string DoesNotWork = "Không dùng được phiếu này";

    private static int usedCells;

    private readonly string secretary = host
        .Accounts.Where(account => account.Text("role") == "cell-secretary")
        .ElementAt(Interlocked.Increment(ref usedCells))
        .Text("userName");

    [Fact]
    public async Task Opening_the_link_names_the_owner_and_changes_nothing()
    {
        var link = await NewSlipAsync(secretary);
        var before = await host.AccountAsync(secretary);
        var preview = Phone();

        var answer = await preview.GetAsync(link);

        (await answer.Content.ReadAsStringAsync()).ShouldContain(before.Name);
        answer.Headers.GetValues("Referrer-Policy").ShouldBe(["strict-origin"]);
        answer.Headers.CacheControl.ShouldNotBeNull().NoStore.ShouldBeTrue();
        (await IsSignedInAsync(preview)).ShouldBeFalse();
        (await host.AccountAsync(secretary)).ShouldBe(before);
    }

    [Fact]
    public async Task A_slip_works_once_and_its_password_is_used_up_with_it()
    {
        var link = await NewSlipAsync(secretary);
        var (owner, other) = (Phone(), Phone());
        var otherPage = await OpenAsync(other, link);

        await ScanAsync(owner, link);
        await otherPage.SendAsync();

        (await IsSignedInAsync(owner)).ShouldBeTrue();
        (await IsSignedInAsync(other)).ShouldBeFalse();
        otherPage.TextOf("h1").ShouldBe(DoesNotWork);
        await host.TrySignInAsync(secretary, link.Split('-', 2)[1]).ProblemAsync(401, "wrong-password");
        (await LoggedActsAsync()).Count(act => act == "slip-used").ShouldBe(1);
        (await LoggedActsAsync("&act=sign-ins")).ShouldBe(["signed-in", "sign-in-failed", "sign-in-failed"]);
    }

    [Fact]
    public async Task A_second_tap_on_the_same_page_signs_in_too_but_only_for_a_minute()
    {
        var phone = Phone();
        var page = await OpenAsync(phone, await NewSlipAsync(secretary));

        (await page.PostAsync(page.MainButton!)).StatusCode.ShouldBe(HttpStatusCode.Found);
        (await page.PostAsync(page.MainButton!)).StatusCode.ShouldBe(HttpStatusCode.Found);
        (await IsSignedInAsync(phone)).ShouldBeTrue();

        host.AdvanceTime(TimeSpan.FromMinutes(1));
        await page.SendAsync();
        page.TextOf("h1").ShouldBe(DoesNotWork);
    }

    [Fact]
    public async Task Scanning_the_slip_again_on_the_same_phone_opens_the_work()
    {
        var link = await NewSlipAsync(secretary);
        var phone = await ScanAsync(Phone(), link);

        (await OpenAsync(phone, link)).Address.ShouldNotStartWith("/sign-in");
    }

    [Fact]
    public async Task A_replaced_an_expired_and_an_invented_slip_get_the_same_page()
    {
        var replaced = await NewSlipAsync(secretary);
        var expired = await NewSlipAsync(secretary);
        var expected = await OpenAsync(Phone(), replaced);
        host.AdvanceTime(TimeSpan.FromDays(15));

        expected.TextOf("h1").ShouldBe(DoesNotWork);
        foreach (var link in (string[])[expired, "/sign-in?slip=99999999-abcd", "/sign-in?slip=-"])
            Screen.Words((await OpenAsync(Phone(), link)).Main).ShouldBe(Screen.Words(expected.Main));
    }

    [Fact]
    public async Task A_chosen_password_does_not_work_in_a_link()
    {
        var link = SlipLinks.PathOf((await host.AccountAsync(secretary)).Person, "demo");

        (await OpenAsync(Phone(), link)).TextOf("h1").ShouldBe(DoesNotWork);
    }

    [Fact]
    public async Task After_five_wrong_links_the_right_one_must_wait()
    {
        var link = await NewSlipAsync(secretary);

        for (var tries = 0; tries < SignInThrottle.MaxFromOnePlace; tries++)
            await OpenAsync(Phone(), link + "x");

        Screen.Words((await OpenAsync(Phone(), link)).Main).ShouldContain("thử lại sau 5 phút");
    }

    [Fact]
    public async Task Whoever_comes_once_a_month_stays_signed_in_and_is_never_asked_for_a_password()
    {
        var phone = await ScanAsync(Phone(), await NewSlipAsync(secretary));

        foreach (var days in (int[])[31, 35, 70, 31, 31])
        {
            host.AdvanceTime(TimeSpan.FromDays(days));
            (await IsSignedInAsync(phone)).ShouldBeTrue();
        }
        foreach (var address in (string[])["/", "/work", "/cases/start", "/account"])
            (await OpenAsync(phone, address)).Find("input[type=password], a[href^='/sign-in']").ShouldBeNull(address);

        host.AdvanceTime(TimeSpan.FromDays(75));
        (await IsSignedInAsync(phone)).ShouldBeFalse();
    }

    [Fact]
    public async Task Signing_out_comes_with_a_warning()
    {
        var phone = await ScanAsync(Phone(), await NewSlipAsync(secretary));

        (await phone.GetStringAsync("/work")).ShouldNotContain("action=\"/sign-out\"");
        Screen.Words((await OpenAsync(phone, "/sign-out")).Main).ShouldContain("phải xin phiếu mới");
    }

    [Fact]
    public async Task A_new_slip_shuts_the_old_phone_out()
    {
        var old = await ScanAsync(Phone(), await NewSlipAsync(secretary));

        await NewSlipAsync(secretary);

        (await IsSignedInAsync(old)).ShouldBeFalse();
    }

    [Fact]
    public async Task Slips_in_bulk_skip_a_phone_that_is_signed_in_until_it_is_reported_as_lost()
    {
        var phone = await ScanAsync(Phone(), await NewSlipAsync(secretary));
        var person = (await host.AccountAsync(secretary)).Person;
        var administrator = await PortalSession.SignInAsync(host, host.UserWith("administrator"));
        var api = await WithSecondFactorAsync(host.UserWith("administrator"));
        var cell = host.Get<ReferenceDataCache>().Current.Directory.AllPostsOf(person).First();
        var row = new
        {
            person = person.Value,
            role = cell.Role,
            organisation = cell.Organisation.Value,
        };
        object slips = new { way = "slip", rows = new[] { row } };
        (await api.PostAsJsonAsync("/api/posts/accounts", slips).JsonAsync()).Items().ShouldBeEmpty();
        (await IsSignedInAsync(phone)).ShouldBeTrue();

        var page = await OpenAsync(administrator.Client, $"/administration/users/{person}?open=lost");
        await page.PressAsync(page.All("button[name=device]").ShouldHaveSingleItem());

        (await IsSignedInAsync(phone)).ShouldBeFalse();
        await api.PostAsJsonAsync("/api/posts/accounts", slips).ProblemAsync(409, "awaits-approval");
    }

    [Fact]
    public async Task Restricted_work_needs_a_password_a_second_factor_and_a_confirmation()
    {
        var phone = await ScanAsync(Phone(), await NewSlipAsync(secretary));
        (await OpenAsync(phone, "/account?open=confirmation")).Find("#confirmation-code").ShouldBeNull();

        var page = await OpenAsync(phone, "/account/second-factor");
        page.Address.ShouldBe("/account/password");
        await page.ChooseFirstPasswordAsync();

        page.Find("#confirmation-code").ShouldNotBeNull();
        (await OpenAsync(phone, "/approvals/access-log")).Address.ShouldStartWith("/account/second-factor");
        (await host.AccountAsync(secretary)).Unconfirmed.ShouldNotBeNull().SeenBy.ShouldNotBeNull();
    }

    [Fact]
    public async Task Whoever_picks_up_the_phone_later_cannot_set_a_password()
    {
        var phone = await ScanAsync(Phone(), await NewSlipAsync(secretary));
        var page = await OpenAsync(phone, "/account/password");
        host.AdvanceTime(TimeSpan.FromMinutes(10));

        await page.ChooseFirstPasswordAsync();

        Screen.Words(page.Main).ShouldContain("ngay sau khi đăng nhập");
        (await host.AccountAsync(secretary)).PasswordHash.ShouldBeNull();
    }

    [Theory]
    [InlineData(AccessAttempts.Insider)]
    [InlineData("tochuc.xa01")]
    public async Task A_post_that_needs_a_second_factor_leads_from_the_slip_to_choosing_a_password(string userName)
    {
        var phone = await ScanAsync(Phone(), await NewSlipAsync(userName));

        (await OpenAsync(phone, "/work")).Address.ShouldBe("/account/password");
    }

    private HttpClient Phone() => host.Factory.CreateClient(new() { AllowAutoRedirect = false });

    /// <summary>The administrator asks, and the approver gets the slip. Returns the link in its QR code.</summary>
    private async Task<string> NewSlipAsync(string userName)
    {
        var person = (await host.AccountAsync(userName)).Person;
        var administrator = await WithSecondFactorAsync(host.UserWith("administrator"));
        await administrator
            .PostAsync($"/api/users/{person}/one-time-password", null)
            .ProblemAsync(409, "awaits-approval");
        var request = (await administrator.GetAsync("/api/approvals").JsonAsync()).Items()[0].GetProperty("number");
        var approver = await WithSecondFactorAsync(SecondPerson.OfProvince);
        var answer = await approver.PostAsync($"/api/approvals/{request}/approve", null).JsonAsync();
        return SlipLinks.PathOf(person, answer.Items("accounts").Single().Text("oneTimePassword"));
    }

    private async Task<HttpClient> WithSecondFactorAsync(string userName)
    {
        var client = await host.ApiClientAsync(userName);
        await host.Factory.Services.ShowSecondFactorAsync(userName);
        return client;
    }

    private async Task<string[]> LoggedActsAsync(string filter = "")
    {
        var administrator = await WithSecondFactorAsync(host.UserWith("administrator"));
        var person = (await host.AccountAsync(secretary)).Person;
        var entries = await administrator.GetAsync($"/api/users/protocol?person={person}{filter}").JsonAsync();
        return [.. entries.Items().Select(entry => entry.Text("act")).Reverse()];
    }

    private static async Task<bool> IsSignedInAsync(HttpClient phone) =>
        (await phone.GetAsync("/api/me")).IsSuccessStatusCode;

    private static async Task<Screen> OpenAsync(HttpClient phone, string address)
    {
        var page = new Screen(phone, _ => { });
        await page.OpenAsync(address);
        return page;
    }

    private static async Task<HttpClient> ScanAsync(HttpClient phone, string link)
    {
        await (await OpenAsync(phone, link)).SendAsync();
        return phone;
    }
}
