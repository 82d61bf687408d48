using System.Net;
using Procedures.Api.Application.Access;
using Procedures.Api.Host.Access;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Tests.Access.Secrecy;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Access;

[Collection<WithOwnAccounts>]
public sealed class SqliteSessionTests(AccountsHost host) : SessionTests(host);

[Trait("needs", "postgres")]
[Collection<WithOwnAccountsOnPostgres>]
public sealed class PostgresSessionTests(PostgresAccountsHost host) : SessionTests(host);

/// <summary>Sessions on the server, and what the audit log says of sign-ins.</summary>
public abstract class SessionTests(AccountsHost host)
{
    private const string OwnSessions = "/api/account/sessions";

    private readonly string user = host.NextUser();

    [Fact]
    public async Task A_copied_cookie_opens_nothing_after_signing_out_and_other_browsers_stay_signed_in()
    {
        var elsewhere = await PortalSession.SignInAsync(host, user);
        var (browser, copy) = await SignInAndCopyCookieAsync();

        await browser.PostAsync("/sign-out", await browser.GetAsync("/sign-out"), "sign-out");

        await ShouldBeSignedOutAsync(copy);
        await ShouldBeSignedInAsync(elsewhere.Client);
    }

    [Fact]
    public async Task Signing_in_again_ends_the_session_that_the_browser_had()
    {
        var (browser, copy) = await SignInAndCopyCookieAsync();
        await browser.SignInAsync(user);
        await ShouldBeSignedOutAsync(copy);
        await ShouldBeSignedInAsync(browser.Client);
    }

    [Fact]
    public async Task A_session_ends_eight_hours_after_its_last_request()
    {
        var browser = (await PortalSession.SignInAsync(host, user)).Client;
        host.AdvanceTime(TimeSpan.FromHours(3));
        await ShouldBeSignedInAsync(browser);
        host.AdvanceTime(new TimeSpan(7, 59, 0));
        await ShouldBeSignedInAsync(browser);
        host.AdvanceTime(TimeSpan.FromHours(8));
        await ShouldBeSignedOutAsync(browser);
    }

    [Fact]
    public async Task A_session_ends_after_a_day_however_it_is_used_and_its_row_is_deleted()
    {
        var browser = await PortalSession.SignInAsync(host, user);
        for (var visit = 0; visit < 3; visit++)
        {
            host.AdvanceTime(TimeSpan.FromHours(7));
            await browser.PostAsync("/account", await browser.GetAsync("/account"), "sign-out-everywhere");
            await ShouldBeSignedInAsync(browser.Client);
        }
        host.AdvanceTime(TimeSpan.FromHours(3));
        await ShouldBeSignedOutAsync(browser.Client);

        await host.ApiClientAsync(host.UserWith("administrator"));
        (await host.Factory.Services.GetRequiredService<SessionStore>().ListForAccountAsync(user)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Ones_own_device_stays_signed_in_until_it_is_unused_for_75_days_and_a_stolen_session_cannot_become_one()
    {
        var own = await host.SignInOnOwnDeviceAsync(user);
        var other = await PortalSession.SignInAsync(host, user);
        var offer = await other.GetAsync("/account");
        host.AdvanceTime(TimeSpan.FromMinutes(10));
        await other.PostAsync("/account", offer, "own-device");

        host.AdvanceTime(TimeSpan.FromDays(74));
        await ShouldBeSignedInAsync(own.Client);
        await ShouldBeSignedOutAsync(other.Client);

        host.AdvanceTime(TimeSpan.FromDays(75));
        await ShouldBeSignedOutAsync(own.Client);
    }

    [Fact]
    public async Task A_device_is_marked_as_ones_own_just_after_signing_in()
    {
        var browser = await PortalSession.SignInAsync(host, user);

        await browser.PostAsync("/account", await browser.GetAsync("/account"), "own-device");

        host.AdvanceTime(TimeSpan.FromDays(29));
        await ShouldBeSignedInAsync(browser.Client);
    }

    [Fact]
    public async Task Signing_out_everywhere_ends_ones_own_devices()
    {
        var own = await host.SignInOnOwnDeviceAsync(user);

        await (await host.ApiClientAsync(user)).PostAsync("/api/account/sign-out-everywhere", null).JsonAsync();

        await ShouldBeSignedOutAsync(own.Client);
    }

    [Fact]
    public async Task Administration_on_ones_own_device_needs_a_fresh_sign_in()
    {
        var administrator = host.UserWith("administrator");
        var own = await host.SignInOnOwnDeviceAsync(administrator);
        await own.Client.GetAsync("/api/users").JsonAsync();

        host.AdvanceTime(TimeSpan.FromHours(8));

        await own.Client.GetAsync("/api/users").ProblemAsync(403, "sign-in-again");
        (await own.Client.GetAsync("/administration/posts")).Headers.Location!.OriginalString.ShouldStartWith(
            "/sign-in?to="
        );
        await own.SignInAsync(administrator);
        await own.Client.GetAsync("/api/users").JsonAsync();
    }

    [Fact]
    public async Task Restricted_work_on_ones_own_device_needs_a_fresh_sign_in()
    {
        await host
            .Factory.Services.GetRequiredService<DefinitionStore>()
            .ImportAsync(RestrictedProcedure.Json, publish: true);
        var report = new
        {
            procedure = RestrictedProcedure.Id,
            organisation = host.Cell,
            subject = new { kind = "member", id = 18 },
        };
        var opened = await (await host.ApiClientAsync(AccessAttempts.Insider))
            .PostAsJsonAsync("/api/cases", report)
            .JsonAsync();
        var restricted = $"/api/cases/{opened.Text("id")}";
        var own = await host.SignInOnOwnDeviceAsync(AccessAttempts.Insider);
        await own.Client.GetAsync(restricted).JsonAsync();

        host.AdvanceTime(TimeSpan.FromHours(8));

        await own.Client.GetAsync(restricted).ProblemAsync(404, "not-found");
        (await own.GetAsync("/work")).ShouldNotContain(opened.Text("number"));
        await own.SignInAsync(AccessAttempts.Insider);
        await own.Client.GetAsync(restricted).JsonAsync();
    }

    [Fact]
    public async Task A_token_cannot_prolong_itself()
    {
        var program = await host.ApiClientAsync(user);
        host.AdvanceTime(TimeSpan.FromHours(7));
        var answer = await program.PostAsync("/api/account/sign-out-everywhere", null).JsonAsync();
        answer.GetProperty("expiresIn").GetInt32().ShouldBe(3600);
        var renewed = host.ApiClientWith(answer.Text("accessToken"));
        await ShouldBeSignedInAsync(renewed);
        await ShouldBeSignedOutAsync(program);
        host.AdvanceTime(TimeSpan.FromHours(1));
        await ShouldBeSignedOutAsync(renewed);
    }

    [Fact]
    public async Task A_session_cannot_guess_the_password_by_trying_to_change_it()
    {
        var program = await host.ApiClientAsync(user);
        for (var guess = 0; guess < SignInThrottle.MaxFromOnePlace; guess++)
            await ChangeAsync("wrong").ProblemAsync(422, "invalid");
        await ChangeAsync("demo").ProblemAsync(429, "locked");

        Task<HttpResponseMessage> ChangeAsync(string old) =>
            program.PostAsJsonAsync("/api/account/password", new { old, @new = "Sáng sớm tưới vườn cải 24" });
    }

    [Fact]
    public async Task People_see_and_end_their_own_sessions_only()
    {
        var phone = await PortalSession.OpenAsync(host, "/sign-in");
        phone.Client.DefaultRequestHeaders.Add(
            "User-Agent",
            "Mozilla/5.0 (Linux; Android 14) Chrome/130.0 Safari/537.36"
        );
        await phone.SignInAsync(user);
        var program = await host.ApiClientAsync(user);

        var sessions = await program.GetAsync(OwnSessions).JsonAsync();
        sessions.Items().Select(session => session.Text("kind")).ShouldBe(["token", "password"]);
        sessions.GetProperty("lastSignIn").Text("origin").ShouldBe("Chrome, Android");

        var endPhone = $"{OwnSessions}/{sessions.Items()[1].Text("id")}/end";
        var administrator = await host.ApiClientAsync(host.UserWith("administrator"));
        await administrator.PostAsync(endPhone, null).ProblemAsync(404, "not-found");
        await ShouldBeSignedInAsync(phone.Client);
        (await program.PostAsync(endPhone, null)).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        await ShouldBeSignedOutAsync(phone.Client);

        await program.PostAsync($"{OwnSessions}/{sessions.Items()[0].Text("id")}/end", null);
        await ShouldBeSignedOutAsync(program);
    }

    [Fact]
    public async Task A_token_lasts_eight_hours()
    {
        var answer = await host
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = user, password = "demo" })
            .JsonAsync();
        answer.GetProperty("expiresIn").GetInt32().ShouldBe(28800);
        host.AdvanceTime(new TimeSpan(7, 59, 0));
        await ShouldBeSignedInAsync(host.ApiClientWith(answer.Text("accessToken")));
    }

    [Fact]
    public async Task Sign_ins_failures_and_lock_outs_are_in_the_audit_log_only_under_the_sign_in_filter()
    {
        await host.ApiClientAsync(user);
        for (var guess = 0; guess < 20; guess++)
            await host.TrySignInAsync(user, "wrong");

        var failures = Enumerable.Repeat("sign-in-failed", SignInThrottle.MaxFromOnePlace);
        (await host.SignInActsAsync(user)).ShouldBe(["signed-in", .. failures, "sign-in-locked"]);
        (await host.AuditLogAsync($"person={(await host.AccountAsync(user)).Person.Value}")).ShouldBeEmpty();
        (await host.AuditLogAsync("")).Select(entry => entry.Text("act")).Intersect(SignInActs.All).ShouldBeEmpty();
    }

    [Fact]
    public async Task Failures_from_many_addresses_stop_being_recorded_until_the_owner_signs_in()
    {
        var log = host.Factory.Services.GetRequiredService<SignInLog>();
        var account = await host.AccountAsync(user);
        await Task.WhenAll(
            Enumerable
                .Range(1, 20)
                .Select(number => log.RecordFailureAsync(SignInAudit.Failed, account, new("", $"192.0.2.{number}")))
        );
        await host.ApiClientAsync(user);
        await host.TrySignInAsync(user, "wrong");

        var failures = Enumerable.Repeat("sign-in-failed", SignInLog.MaxFailuresOfAccount);
        (await host.SignInActsAsync(user)).ShouldBe([.. failures, "signed-in", "sign-in-failed"]);
    }

    [Fact]
    public async Task Unknown_names_make_one_entry_and_are_not_stored()
    {
        for (var number = 0; number < 3; number++)
            await host.TrySignInAsync($"a password by mistake {number}").ProblemAsync(401, "wrong-password");

        var entries = await host
            .Factory.Services.GetRequiredService<UserStore>()
            .AuditLogAsync(new PersonId(0), act: SignInActs.Filter);
        entries.Items.ShouldHaveSingleItem().ToString().ShouldNotContain("mistake");
    }

    private async Task<(PortalSession Browser, HttpClient Copy)> SignInAndCopyCookieAsync()
    {
        var browser = await PortalSession.OpenAsync(host, "/sign-in");
        var answer = await browser.PostAsync(
            "/sign-in",
            browser.Page,
            "sign-in",
            ("userName", user),
            ("password", "demo")
        );
        var cookie = answer
            .Headers.GetValues("Set-Cookie")
            .Single(header => header.StartsWith("session=", StringComparison.Ordinal));
        var copy = host.Factory.CreateDefaultClient();
        copy.DefaultRequestHeaders.Add("Cookie", cookie.Split(';')[0]);
        await ShouldBeSignedInAsync(copy);
        return (browser, copy);
    }

    private async Task ShouldBeSignedInAsync(HttpClient client) =>
        (await client.GetAsync("/api/me").JsonAsync()).Text("userName").ShouldBe(user);

    private static async Task ShouldBeSignedOutAsync(HttpClient client) =>
        await client.GetAsync("/api/me").ProblemAsync(401, "signed-out");
}
