using System.Net;
using Procedures.Api.Portal.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

[Collection<WithOwnAccounts>]
public sealed class SqliteSecondFactorTests(AccountsHost host) : SecondFactorTests(host);

[Trait("needs", "postgres")]
[Collection<WithOwnAccountsOnPostgres>]
public sealed class PostgresSecondFactorTests(PostgresAccountsHost host) : SecondFactorTests(host);

/// <summary>Every right code here comes from oathtool.</summary>
public abstract class SecondFactorTests(AccountsHost host)
{
    private readonly string user = host.NextUser();

    [Fact]
    public async Task A_code_works_once_and_only_within_half_a_minute_of_its_time()
    {
        var earlier = await host.ApiClientAsync(user);
        var phone = await SetUpAsync();
        await earlier.GetAsync("/api/me").ProblemAsync(401, "signed-out");
        await host.TrySignInAsync(user).ProblemAsync(401, "code-needed");
        host.AdvanceTime(TimeSpan.FromMinutes(5));
        await host.TrySignInAsync(user, "wrong", await phone.CodeAsync(host.Now)).ProblemAsync(401, "wrong-password");

        foreach (var seconds in new[] { -60, 60 })
            await ShouldRefuseAsync(await phone.CodeAsync(host.Now.AddSeconds(seconds)));
        foreach (var seconds in new[] { -30, 0, 30 })
        {
            var code = await phone.CodeAsync(host.Now.AddSeconds(seconds));
            await host.ApiClientAsync(user, code: code.Insert(3, " "));
            await ShouldRefuseAsync(code);
        }
    }

    [Fact]
    public async Task Of_requests_that_bring_one_recovery_code_at_once_only_one_gets_in()
    {
        var code = (await SetUpAsync()).RecoveryCodes[0].ToUpperInvariant();
        var answers = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => host.TrySignInAsync(user, code: code)));
        answers.Count(answer => answer.IsSuccessStatusCode).ShouldBe(1);
        (await host.SignInActsAsync(user)).Count(act => act == "recovery-code-used").ShouldBe(1);
    }

    [Fact]
    public async Task Ten_wrong_codes_lock_strangers_out_but_not_the_owners_browser()
    {
        var browser = await PortalSession.SignInAsync(host, user);
        var phone = await Phone.SetUpAsync(browser, host.Now);
        for (var guess = 0; guess < SignInThrottle.MaxCodes; guess++)
            await ShouldRefuseAsync("12345");

        await host.TrySignInAsync(user, code: phone.RecoveryCodes[0]).ProblemAsync(429, "locked");
        (await host.SignInActsAsync(user))[^2..].ShouldBe(["second-factor-failed", "sign-in-locked"]);
        var answer = await PostSignInAsync(browser, await GivePasswordAsync(browser), ("code", phone.RecoveryCodes[0]));
        answer.StatusCode.ShouldBe(HttpStatusCode.Found);
    }

    [Fact]
    public async Task The_form_takes_a_code_only_soon_after_the_password()
    {
        var code = ("code", (await SetUpAsync()).RecoveryCodes[0]);
        var browser = await PortalSession.OpenAsync(host, "/sign-in");
        var proof = await GivePasswordAsync(browser);
        host.AdvanceTime(PasswordProofs.Lifetime);

        (await PostSignInAsync(browser, proof, code).PageAsync()).Errors().ShouldContain("hết hạn");
        (await PostSignInAsync(browser, ("proof", "no proof!"), code).PageAsync()).Errors().ShouldContain("hết hạn");
        await browser.Client.GetAsync("/api/me").ProblemAsync(401, "signed-out");
    }

    [Fact]
    public async Task Nothing_is_set_up_without_the_password_and_a_right_code_of_the_same_person()
    {
        var browser = await PortalSession.SignInAsync(host, user);
        host.AdvanceTime(TimeSpan.FromMinutes(10));
        var offer = await browser.Client.GetAsync(Phone.Page).PageAsync();
        var key = Phone.ShownOn(offer).Key;
        var link = offer.QuerySelector("a[href^='otpauth://totp/']")!.GetAttribute("href")!;
        link.ShouldContain($"secret={key.Replace(" ", "", StringComparison.Ordinal)}&");
        var code = await Oathtool.CodeAsync(key, host.Now);

        foreach (var (password, typedCode) in new[] { ("", code), ("wrong", code), ("demo", "12345") })
        {
            var refused = await browser
                .PostAsync(Phone.Page, offer, ("password", password), ("code", typedCode))
                .PageAsync();
            Phone.ShownOn(refused).Key.ShouldBe(key);
        }
        var colleague = await PortalSession.SignInAsync(host, host.NextUser());
        var stolen = offer.QuerySelector("[name=offer]")!.GetAttribute("value")!;
        (await Phone.PostAsync(colleague, ("offer", stolen), ("code", code))).Errors().ShouldContain("không đúng");

        (await host.AccountAsync(user)).SecondFactor.ShouldBeNull();
    }

    [Fact]
    public async Task A_new_phone_replaces_the_old_one_and_the_owner_can_turn_it_off()
    {
        var browser = await PortalSession.SignInAsync(host, user);
        var lost = await Phone.SetUpAsync(browser, host.Now);
        await Phone.SetUpAsync(browser, host.Now);
        await ShouldRefuseAsync(lost.RecoveryCodes[0]);
        await ShouldRefuseAsync(await lost.CodeAsync(host.Now.AddSeconds(30)));

        host.AdvanceTime(TimeSpan.FromMinutes(10));
        await Phone.PostAsync(browser, ("password", "wrong"), ("act", "remove"));
        await host.TrySignInAsync(user).ProblemAsync(401, "code-needed");
        await Phone.PostAsync(browser, ("password", "demo"), ("act", "remove"));
        await host.ApiClientAsync(user);
        var changes = (await host.SignInActsAsync(user)).Where(act =>
            act is "second-factor-set" or "second-factor-removed"
        );
        changes.ShouldBe(["second-factor-set", "second-factor-set", "second-factor-removed"]);
    }

    [Fact]
    public async Task A_one_time_password_removes_the_factor_and_a_new_own_password_does_not()
    {
        const string NewPassword = "Sáng sớm tưới vườn cải 24";
        var clerk = host.UserWith("clerk");
        var phone = await Phone.SetUpAsync(await PortalSession.SignInAsync(host, clerk), host.Now);
        var owner = await host.ApiClientAsync(clerk, code: phone.RecoveryCodes[0]);
        await owner.PostAsJsonAsync("/api/account/password", new { old = "demo", @new = NewPassword }).JsonAsync();
        await host.TrySignInAsync(clerk, NewPassword).ProblemAsync(401, "code-needed");

        var administrator = await host.ApiClientAsync(host.UserWith("administrator"));
        var person = (await host.AccountAsync(clerk)).Person.Value;
        var given = (
            await administrator.PostAsJsonAsync($"/api/users/{person}/one-time-password", new { }).ApprovedAsync(host)
        ).Single();

        await host.ApiClientAsync(clerk, given.Text("oneTimePassword"));
        (await host.SignInActsAsync(clerk))[^2..].ShouldBe(["second-factor-removed", "signed-in"]);
    }

    private async Task<Phone> SetUpAsync() =>
        await Phone.SetUpAsync(await PortalSession.SignInAsync(host, user), host.Now);

    private async Task ShouldRefuseAsync(string code) =>
        await host.TrySignInAsync(user, code: code).ProblemAsync(401, "wrong-code");

    private async Task<(string, string)> GivePasswordAsync(PortalSession browser) =>
        (await PostSignInAsync(browser, ("userName", user), ("password", "demo")).PageAsync()).Proof();

    private static async Task<HttpResponseMessage> PostSignInAsync(
        PortalSession browser,
        params (string, string)[] typed
    ) => await browser.PostAsync("/sign-in", await browser.GetAsync("/sign-in"), "sign-in", typed);
}
