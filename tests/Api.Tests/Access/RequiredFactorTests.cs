using System.Net;
using Procedures.Api.Application.Access;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

/// <summary>What a password alone opens where a second factor is required, as in every office.</summary>
[Trait("group", "slow")]
public sealed class RequiredFactorTests(RequiredFactorTests.StrictDemo host)
    : IClassFixture<RequiredFactorTests.StrictDemo>
{
    private static readonly Uri Site = new("http://localhost:8443");

    public sealed class StrictDemo : AccountsHost
    {
        protected override IReadOnlyDictionary<string, string?> Settings =>
            new Dictionary<string, string?> { ["Access:RequireSecondFactor"] = "true", ["Public:Url"] = $"{Site}" };
    }

    [Fact]
    public async Task A_restricted_case_needs_a_second_factor_which_one_post_adds_and_each_session_must_show()
    {
        const string StartPage = $"/cases/start/{RestrictedProcedure.Id}";
        await host.Get<DefinitionStore>().ImportAsync(RestrictedProcedure.Json, publish: true);
        await host.VouchForAsync(AccessAttempts.Insider);
        var browser = await PortalSession.SignInAsync(host, AccessAttempts.Insider);
        var program = await host.ApiClientAsync(AccessAttempts.Insider);
        await OpenCaseAsync(program).ProblemAsync(403, "second-factor-to-set-up");

        var setUp = (await browser.Client.GetAsync(StartPage)).Headers.Location!.PathAndQuery;
        var page = await browser.Client.GetAsync(setUp).PageAsync();
        var passkey = new SoftwarePasskey { Site = Site };
        var added = await browser.PostAsync(setUp, page, ("passkey", passkey.Create(page)));
        added.Headers.Location!.PathAndQuery.ShouldBe(StartPage);
        (await browser.Client.GetAsync(StartPage)).StatusCode.ShouldBe(HttpStatusCode.OK);

        await host.Factory.Services.ShowSecondFactorAsync(AccessAttempts.Insider);
        var @case = $"/cases/{(await OpenCaseAsync(program).JsonAsync()).Text("id")}";
        host.AdvanceTime(TimeSpan.FromSeconds(1));
        var later = await PortalSession.SignInAsync(host, AccessAttempts.Insider);
        await later.Client.GetAsync($"/api{@case}").ProblemAsync(404, "not-found");
        var hidden = await later.Client.GetAsync(@case).PageAsync();
        var prompt = hidden.QuerySelector($"main a[href^='{Phone.Page}']").ShouldNotBeNull().GetAttribute("href")!;
        (await passkey.UseAsync(later, prompt)).Headers.Location!.PathAndQuery.ShouldBe(@case);
        await later.Client.GetAsync($"/api{@case}").JsonAsync();
    }

    [Fact]
    public async Task The_rules_offer_no_upload_to_an_editor_who_has_shown_no_second_factor()
    {
        var editor = await PortalSession.SignInAsync(host, host.UserWith("provincial-organisation-head"));

        var page = await editor.Client.GetAsync("/rules").PageAsync();

        page.QuerySelector("#regulations").ShouldBeNull();
        page.QuerySelector($"main a[href^='{Phone.Page}']").ShouldNotBeNull();
    }

    [Fact]
    public async Task A_factor_that_the_password_alone_adds_opens_nothing_until_its_holder_is_confirmed()
    {
        var user = host.UserWith("administrator");
        var withPassword = await PortalSession.SignInAsync(host, user);
        var holder = await PortalSession.SignInAsync(host, user);
        var page = await holder.Client.GetAsync(Phone.Page).PageAsync();

        await holder.PostAsync(Phone.Page, page, ("passkey", new SoftwarePasskey { Site = Site }.Create(page)));

        await holder.Client.GetAsync("/api/users").ProblemAsync(403, Refusals.Unconfirmed.Code);
        var asked = await holder.Client.GetAsync("/administration/posts");
        asked.Headers.Location!.OriginalString.ShouldBe("/account?open=confirmation");
        (await CodeInAsync(withPassword)).ShouldBeNull();
        var operatorOfServer = new ActingUser(null, "", Administrator: true);
        var confirmations = host.Get<AccountConfirmations>();
        (await confirmations.ConfirmAsync(operatorOfServer, user, await CodeInAsync(holder))).ShouldBeNull();
        await holder.Client.GetAsync("/api/users").JsonAsync();

        static async Task<string?> CodeInAsync(PortalSession session) =>
            (await session.Client.GetAsync("/account?open=confirmation").PageAsync())
                .QuerySelector("#confirmation-code")
                ?.TextContent;
    }

    [Fact]
    public async Task An_app_that_a_script_adds_with_the_password_alone_must_be_confirmed_too()
    {
        const string User = "kiemphieu.xa01";
        var program = await host.ApiClientAsync(User);

        await program.PostAsJsonAsync("/api/account/second-factor", new { password = "demo" }).JsonAsync();

        (await host.AccountAsync(User)).Unconfirmed.ShouldNotBeNull().FactorAddedAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task A_link_to_the_provider_that_the_password_alone_makes_must_be_confirmed_too()
    {
        var account = await host.AccountAsync("kiemphieu.trungtam");
        var link = new LinkAtSignIn(account.Person, "https://sign-in.example", "colleague") { IsFirstFactor = true };

        var linked = await host.Get<UserCommands>().DoAsync(new(account.Person, account.Name, false), link);

        linked.Account!.Unconfirmed.ShouldNotBeNull().FactorAddedAt.ShouldNotBeNull();
    }

    [Theory]
    [InlineData("quantri", "/administration/begin", "/api/users")]
    [InlineData(SecondPerson.OfProvince, "/approvals/confirm-account", "/api/approvals")]
    public async Task Administration_and_approvals_lead_to_the_second_factor(string user, string page, string route)
    {
        var browser = await PortalSession.SignInAsync(host, user);

        await browser.Client.GetAsync(route).ProblemAsync(403, "second-factor-to-set-up");
        var asked = (await browser.Client.GetAsync(page)).Headers.Location!.OriginalString;
        asked.ShouldBe($"{Phone.Page}?to={Uri.EscapeDataString(page)}");
        (await browser.GetAsync("/account")).ShouldContain($"href=\"{page}\"");
    }

    [Fact]
    public async Task A_cell_secretary_works_with_the_password_and_is_not_asked_for_a_factor_that_would_not_help()
    {
        var program = await host.ApiClientAsync(host.Secretary);
        var subject = new { name = "Người xin vào Đảng 77", birthDate = "1996-03-10" };
        var admission = new
        {
            procedure = "admission",
            organisation = host.Cell,
            subject,
        };

        await program.PostAsJsonAsync("/api/cases", admission).JsonAsync();
        await program.GetAsync("/api/users").ProblemAsync(403, "not-allowed");
    }

    [Fact]
    public async Task A_colleagues_passkey_is_no_second_factor()
    {
        var ofColleague = await AddPasskeyAsync(host.NextUser());
        var user = host.NextUser();
        await AddPasskeyAsync(user);
        host.AdvanceTime(TimeSpan.FromSeconds(1));

        var answer = ofColleague.UseAsync(await PortalSession.SignInAsync(host, user), Phone.Page);

        (await answer.PageAsync()).Errors().ShouldContain("không dùng được");
    }

    [Fact]
    public async Task A_passkey_works_only_at_the_public_address()
    {
        var browser = await PortalSession.SignInAsync(host, host.NextUser());
        var page = await browser.Client.GetAsync(Phone.Page).PageAsync();

        var atHostOfRequest = browser.PostAsync(Phone.Page, page, ("passkey", new SoftwarePasskey().Create(page)));

        (await atHostOfRequest.PageAsync()).Errors().ShouldContain("không dùng được");
    }

    [Fact]
    public async Task The_owner_gets_an_email_about_a_new_factor()
    {
        var user = host.UserWith("clerk");
        var account = await host.AccountAsync(user);
        await host.Get<AccountStore>().SaveAsync(account with { Email = "chu@example.org" });

        await AddPasskeyAsync(user);

        var administrator = (await PortalSession.SignInAsync(host, "quantri")).Client;
        await host.Factory.Services.ShowSecondFactorAsync("quantri");
        var mails = (await administrator.GetAsync("/api/outbox?kind=account").JsonAsync()).Items();
        var mail = mails.Where(mail => mail.Id("person") == account.Person.Value).ShouldHaveSingleItem();
        var sent = await administrator.GetStringAsync($"/administration/outbox/{mail.GetProperty("id")}");
        WebUtility.HtmlDecode(sent).ShouldContain("thêm một khóa truy cập");
    }

    private async Task<SoftwarePasskey> AddPasskeyAsync(string user)
    {
        var browser = await PortalSession.SignInAsync(host, user);
        var page = await browser.Client.GetAsync(Phone.Page).PageAsync();
        var passkey = new SoftwarePasskey { Site = Site };
        (await browser.PostAsync(Phone.Page, page, ("passkey", passkey.Create(page)))).StatusCode.ShouldBe(
            HttpStatusCode.Found
        );
        return passkey;
    }

    private Task<HttpResponseMessage> OpenCaseAsync(HttpClient keeper) =>
        keeper.PostAsJsonAsync(
            "/api/cases",
            new
            {
                procedure = RestrictedProcedure.Id,
                organisation = host.Cell,
                subject = new { kind = "member", id = 18 },
                data = new { reason = "Nội dung kín" },
            }
        );
}
