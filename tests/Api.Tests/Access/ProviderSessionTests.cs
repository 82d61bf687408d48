using System.Web;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Options;
using Procedures.Api.Portal.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

public sealed class ProviderSessionTests(ProviderHost host) : IClassFixture<ProviderHost>
{
    [Fact]
    public async Task The_id_token_is_in_no_cookie_and_linking_an_account_asks_for_its_second_factor()
    {
        var user = host.UserWith("clerk");
        var phone = await Phone.SetUpAsync(
            await PortalSession.SignInAsync(host, user),
            TimeProvider.System.GetUtcNow()
        );
        using var visitor = new ProviderVisitor(host);
        var arrival = await visitor.GetAsync(await visitor.SignInAtProviderAsync(OidcPeer.Second));
        ShouldHoldNoToken(arrival, "linking", ProviderSignIn.LinkingScheme);

        var codePage = await visitor
            .PostAsync("/sign-in/link", "link", ("userName", user), ("password", "demo"))
            .PageAsync();
        (await visitor.WhoAmIAsync()).ShouldBeNull();
        await visitor.PostAsync("/sign-in/link", "link", codePage.Proof(), ("code", phone.RecoveryCodes[0]));
        (await visitor.WhoAmIAsync()).ShouldBe(user);
        var end = await visitor.SignOutAsync();
        HttpUtility.ParseQueryString(end.Query)["id_token_hint"].ShouldStartWith("eyJ");

        using var later = new ProviderVisitor(host);
        var signedIn = await later.GetAsync(await later.SignInAtProviderAsync(OidcPeer.Second));
        ShouldHoldNoToken(signedIn, "session", CookieAuthenticationDefaults.AuthenticationScheme);
        (await later.WhoAmIAsync()).ShouldBe(user);
    }

    [Fact]
    public async Task New_keys_at_the_provider_do_not_break_logout()
    {
        using var visitor = new ProviderVisitor(host);
        (await visitor.SignInAsync(OidcPeer.First)).ShouldBe("/cases");
        await host.Provider.ChangeKeysAsync();

        await host.LogOutAsync(await host.Provider.SignAsync(new { alg = "RS256" }, BackChannel.Claims(host.Provider)));

        (await visitor.WhoAmIAsync()).ShouldBeNull();
    }

    private void ShouldHoldNoToken(HttpResponseMessage answer, string cookie, string scheme)
    {
        var header = answer
            .Headers.GetValues("Set-Cookie")
            .Single(line => line.StartsWith($"{cookie}=", StringComparison.Ordinal));
        var options = host
            .Factory.Services.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>()
            .Get(scheme);
        var ticket = options.TicketDataFormat.Unprotect(header.Split('=', ';')[1]).ShouldNotBeNull();
        ticket.Properties.Items.Keys.ShouldBe([".issued", ".expires"], ignoreOrder: true);
        header.Length.ShouldBeLessThan(800);
    }
}
