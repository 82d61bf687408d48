using System.Net;
using System.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;
using Procedures.Api.Host.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

public sealed class OpenIdConnectTests(ProviderHost host) : IClassFixture<ProviderHost>
{
    private const string FailurePage = "/sign-in?failed=identity-provider";

    [Fact]
    public async Task Signing_in_at_the_provider_opens_the_linked_local_account()
    {
        using var visitor = new ProviderVisitor(host);
        (await visitor.SignInAsync(OidcPeer.First)).ShouldBe("/cases");
        (await visitor.WhoAmIAsync()).ShouldBe(host.Secretary);

        var challengeQuery = HttpUtility.ParseQueryString(visitor.Challenge.Query);
        challengeQuery["response_type"].ShouldBe("code");
        challengeQuery["code_challenge_method"].ShouldBe("S256");
        challengeQuery["nonce"].ShouldNotBeNullOrEmpty();
    }

    [Fact]
    public async Task A_first_time_user_links_their_account_once()
    {
        var user = host.UserWith("organisation-officer");
        var clerk = host.UserWith("clerk");
        using ProviderVisitor first = new(host),
            again = new(host);
        // a different person who has the first person's email address
        (await first.SignInAsync(OidcPeer.Second)).ShouldBe("/sign-in/link?to=%2Fcases");
        (await first.WhoAmIAsync()).ShouldBeNull();
        const string Page = "/sign-in/link?to=%2Fcases";
        WebUtility
            .HtmlDecode(
                await (
                    await first.PostAsync(Page, "link", ("userName", user), ("password", "sai"))
                ).Content.ReadAsStringAsync()
            )
            .ShouldContain("mật khẩu không đúng");
        // an account that is linked already is not taken over by whoever knew its password
        WebUtility
            .HtmlDecode(
                await (
                    await first.PostAsync(Page, "link", ("userName", host.Secretary), ("password", "demo"))
                ).Content.ReadAsStringAsync()
            )
            .ShouldContain("mật khẩu không đúng");
        (
            await first.PostAsync(Page, "link", ("userName", user), ("password", "demo"))
        ).Headers.Location!.OriginalString.ShouldEndWith("/cases");
        (await first.WhoAmIAsync()).ShouldBe(user);
        (await again.SignInAsync(OidcPeer.Second)).ShouldBe("/cases");

        var person = await host.PersonAsync(user);
        var administrator = await host.AsAsync(host.UserWith("administrator"));
        (await administrator.GetAsync($"/api/users/protocol?person={person}").JsonAsync())
            .Items()[0]
            .Text("act")
            .ShouldBe("subject-linked");
        (await administrator.GetAsync($"/api/users/{person}").JsonAsync()).Text("sub").ShouldBe(OidcPeer.Second);
        await host.LinkAsync(user, null);
        (await again.WhoAmIAsync()).ShouldBeNull();
        (await again.SignInAsync(OidcPeer.Second)).ShouldBe(Page);

        // a one-time password can link an account too, and is then used up
        var oneTimePassword = (
            await administrator
                .PostAsJsonAsync($"/api/users/{await host.PersonAsync(clerk)}/one-time-password", new { })
                .ApprovedAsync(host)
        )[0]
            .Text("oneTimePassword");
        (await again.PostAsync(Page, "link", ("userName", clerk), ("password", oneTimePassword))).StatusCode.ShouldBe(
            HttpStatusCode.Found
        );
        (await again.WhoAmIAsync()).ShouldBe(clerk);
        await host
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = clerk, password = oneTimePassword })
            .ProblemAsync(401, "wrong-password");
        await host.LinkAsync(clerk, null);
    }

    [Fact]
    public async Task An_answer_works_once_and_in_the_browser_that_asked()
    {
        using ProviderVisitor visitor = new(host),
            victim = new(host);
        var callback = await visitor.SignInAtProviderAsync(OidcPeer.First);
        (await victim.RedirectAsync(callback)).PathAndQuery.ShouldBe(FailurePage + "&to=%2Fcases");
        (await victim.WhoAmIAsync()).ShouldBeNull();
        (await visitor.RedirectAsync(callback)).PathAndQuery.ShouldBe("/cases");
        (await visitor.RedirectAsync(callback)).PathAndQuery.ShouldStartWith(FailurePage);
    }

    [Theory]
    [InlineData("state", "x")]
    [InlineData("state", "")]
    [InlineData("code", "x")]
    [InlineData("iss", "http://127.0.0.1:1")]
    [InlineData("iss", "")]
    public async Task An_answer_with_a_changed_part_is_refused(string parameter, string value)
    {
        using var visitor = new ProviderVisitor(host);
        var callback = await visitor.SignInAtProviderAsync(OidcPeer.First);
        (await visitor.RedirectAsync(With(callback, parameter, value))).PathAndQuery.ShouldStartWith(FailurePage);
        (await visitor.WhoAmIAsync()).ShouldBeNull();
        // a response with the wrong issuer does not use up the real one
        if (parameter == "iss")
            (await visitor.RedirectAsync(callback)).PathAndQuery.ShouldBe("/cases");
    }

    [Fact]
    public async Task Tokens_of_another_sign_in_and_unsigned_ones_are_refused()
    {
        using ProviderVisitor first = new(host),
            second = new(host);
        (await first.SignInAsync(OidcPeer.First)).ShouldBe("/cases");
        try
        {
            await host.Provider.RepeatTokensAsync();
            (await second.SignInAsync(OidcPeer.Second)).ShouldStartWith(FailurePage);
            await host.Provider.UnsignTokensAsync();
            (await second.SignInAsync(OidcPeer.First)).ShouldStartWith(FailurePage);
        }
        finally
        {
            await host.Provider.RestoreTokensAsync();
        }
        (await second.WhoAmIAsync()).ShouldBeNull();
    }

    [Fact]
    public async Task A_refusal_of_the_token_endpoint_is_logged_with_its_codes_and_without_its_words()
    {
        var log = await host.LogOfRefusedTokensAsync();

        log.ShouldContain("The token endpoint returned 401: invalid_client (AADSTS7000222)");
        log.ShouldNotContain("chung@");
    }

    [Theory]
    [InlineData("access_denied", "AADSTS50105: chung@example.test has no role.", "access_denied (AADSTS50105)")]
    [InlineData("login_required", "chung@example.test", "login_required")]
    [InlineData("denied\nchung@example.test", "", "no error code")]
    public async Task A_refusal_that_the_browser_brings_is_logged_with_its_codes_and_without_its_words(
        string error,
        string description,
        string logged
    )
    {
        using var visitor = new ProviderVisitor(host);
        var callback = With(await visitor.SignInAtProviderAsync(OidcPeer.First), "code", "");
        var refusal = With(With(callback, "error", error), "error_description", description);
        host.Log.Entries.Clear();

        (await visitor.RedirectAsync(refusal)).PathAndQuery.ShouldBe(FailurePage + "&to=%2Fcases");

        host.Log.Entries.ShouldContain($"The identity provider refused a sign-in: {logged}");
        string.Concat(host.Log.Entries).ShouldNotContain("chung");
    }

    [Fact]
    public async Task New_keys_at_the_provider_do_not_break_sign_in()
    {
        using ProviderVisitor before = new(host),
            after = new(host);
        (await before.SignInAsync(OidcPeer.First)).ShouldBe("/cases");
        await host.Provider.ChangeKeysAsync();
        (await after.SignInAsync(OidcPeer.First)).ShouldBe("/cases");
    }

    [Fact]
    public async Task Signing_out_goes_on_to_the_provider_for_who_came_from_there()
    {
        using var visitor = new ProviderVisitor(host);
        await visitor.SignInAsync(OidcPeer.First);
        var end = await visitor.SignOutAsync();
        end.AbsoluteUri.ShouldStartWith(host.Provider.Issuer);
        var query = HttpUtility.ParseQueryString(end.Query);
        query["id_token_hint"].ShouldNotBeNullOrEmpty();
        query["post_logout_redirect_uri"].ShouldBe("http://localhost/signed-out");
        (await visitor.WhoAmIAsync()).ShouldBeNull();

        var unlinked = host.UserWith("administrator");
        await visitor.PostAsync("/sign-in", "sign-in", ("userName", unlinked), ("password", "demo"));
        (await visitor.WhoAmIAsync()).ShouldBe(unlinked);
        (await visitor.PostAsync("/sign-out", "sign-out")).Headers.Location!.OriginalString.ShouldEndWith("/sign-in");
    }

    [Theory]
    [InlineData("Authority", "id.example")]
    [InlineData("Authority", "http://id.example")]
    [InlineData("ClientId", null)]
    [InlineData("ClientSecret", " ")]
    public void An_incomplete_provider_setting_is_reported_before_the_host_starts(string setting, string? value)
    {
        var settings = new Dictionary<string, string?>
        {
            ["OpenIdConnect:Authority"] = "https://id.example",
            ["OpenIdConnect:ClientId"] = "procedures",
            ["OpenIdConnect:ClientSecret"] = "x",
        };
        settings["OpenIdConnect:" + setting] = value;
        Should
            .Throw<ConfigurationFaultException>(() => Schemes(settings))
            .Message.ShouldContain($"OpenIdConnect:{setting}");
        Schemes([]).ShouldBeEmpty();
    }

    private static string[] Schemes(Dictionary<string, string?> settings)
    {
        var services = new ServiceCollection().AddLogging();
        services
            .AddAuthentication()
            .AddProceduresOpenIdConnect(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());
        using var provider = services.BuildServiceProvider();
        return
        [
            .. provider
                .GetRequiredService<IOptions<AuthenticationOptions>>()
                .Value.Schemes.Select(scheme => scheme.Name),
        ];
    }

    private static Uri With(Uri address, string parameter, string value)
    {
        var query = HttpUtility.ParseQueryString(address.Query);
        if (value.Length == 0)
            query.Remove(parameter);
        else
            query[parameter] = value;
        return new UriBuilder(address) { Query = query.ToString() }.Uri;
    }
}
