using System.Buffers.Text;
using System.Net;
using System.Text;
using Procedures.Api.Application.Access;
using Procedures.Api.Host.Operation;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

/// <summary>An account that is linked to the identity provider has no way round it.</summary>
public sealed class LinkedAccountTests(ProviderHost host) : IClassFixture<ProviderHost>
{
    [Fact]
    public async Task An_account_that_was_linked_with_its_password_kept_gets_in_only_through_the_provider()
    {
        var user = host.UserWith("clerk");
        var browser = await PortalSession.SignInAsync(host, user);
        var passkey = await SoftwarePasskey.AddAsync(browser);

        await LinkAsEarlierReleasesDidAsync(user);

        await browser.Client.GetAsync("/api/me").ProblemAsync(401, "signed-out");
        await SignInAsync(user, "demo").ProblemAsync(401, "uses-provider");
        (await passkey.UseAsync(browser, "/sign-in").PageAsync()).Errors().ShouldContain("tài khoản cơ quan");
    }

    [Fact]
    public async Task Linking_deletes_the_password()
    {
        (await AccountAsync(host.Secretary)).PasswordHash.ShouldBeNull();
        await SignInAsync(host.Secretary, "demo").ProblemAsync(401, "wrong-password");
    }

    [Fact]
    public async Task The_servers_command_lets_a_linked_administrator_in_without_the_provider()
    {
        var administrator = await AccountAsync(host.UserWith("administrator"));
        await LinkAsEarlierReleasesDidAsync(administrator.UserName);
        using var line = CommandLine.Read([CommandList.ResetAdministrator]);
        using var output = new StringWriter();

        (await host.Factory.Services.RunAsync(line, output, output)).ShouldBe(0);

        await SignInAsync(administrator.UserName, output.ToString().Trim().Split(' ')[^1]).JsonAsync();
        await host.Get<AccountStore>().SaveAsync(administrator);
    }

    [Fact]
    public async Task A_session_of_the_provider_never_becomes_ones_own_device()
    {
        using var visitor = new ProviderVisitor(host);
        await visitor.SignInAsync(OidcPeer.First);

        await visitor.PostAsync("/account", "own-device");

        var sessions = await host.Get<SessionStore>().ListForAccountAsync(host.Secretary);
        sessions.ShouldNotBeEmpty();
        sessions.ShouldAllBe(session => !session.IsOwnDevice && !session.HasSecondFactor);
    }

    [Fact]
    public async Task An_account_with_a_passkey_is_linked_with_it_and_not_with_the_password_alone()
    {
        const string LinkPage = "/sign-in/link";
        var user = host.UserWith("organisation-officer");
        var passkey = await SoftwarePasskey.AddAsync(await PortalSession.SignInAsync(host, user));
        using var visitor = new ProviderVisitor(host);
        await visitor.SignInAsync(OidcPeer.Second);

        var page = await visitor.PostAsync(LinkPage, "link", ("userName", user), ("password", "demo")).PageAsync();
        page.Errors().ShouldContain("có khóa truy cập");
        var challenge = page.QuerySelector("[name=challenge]")!.GetAttribute("value")!;
        var linked = await visitor.PostAsync(
            LinkPage,
            "link",
            ("challenge", challenge),
            ("passkey", passkey.Sign(page))
        );

        linked.StatusCode.ShouldBe(HttpStatusCode.Found);
        (await visitor.WhoAmIAsync()).ShouldBe(user);
    }

    [Fact]
    public async Task A_session_of_the_provider_adds_an_app_and_the_next_one_shows_its_code()
    {
        var user = host.UserWith("inspection-officer");
        await host.LinkAsync(user, OidcPeer.InManyGroups);
        using ProviderVisitor first = new(host),
            next = new(host);
        await first.SignInAsync(OidcPeer.InManyGroups);
        var phone = await Phone.SetUpAsync(first.Browser, TimeProvider.System.GetUtcNow());
        await next.SignInAsync(OidcPeer.InManyGroups);

        (await Phone.PostAsync(next.Browser, ("code", "12345"))).Errors().ShouldContain("không đúng");
        (await host.Get<SessionStore>().ListForAccountAsync(user))[0].HasSecondFactor.ShouldBeFalse();
        await Phone.PostAsync(next.Browser, ("code", phone.RecoveryCodes[0]));

        (await host.Get<SessionStore>().ListForAccountAsync(user))[0].HasSecondFactor.ShouldBeTrue();
    }

    [Theory]
    [InlineData("{}", false, false)]
    [InlineData("{}", true, true)]
    [InlineData("""{"amr":["pwd"]}""", false, false)]
    [InlineData("""{"amr":["otp"]}""", false, false)]
    [InlineData("""{"amr":"mfa"}""", false, false)]
    [InlineData("""{"amr":["pwd","otp"]}""", false, true)]
    [InlineData("""{"amr":["mfa"]}""", false, true)]
    public void The_providers_sign_in_is_a_second_factor_if_its_token_or_the_operator_says_so(
        string claims,
        bool isVouchedFor,
        bool expected
    )
    {
        var idToken = $"header.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(claims))}.signature";
        var settings = new ConfigurationBuilder()
            .AddInMemoryCollection([new("OpenIdConnect:RequiresSecondFactor", $"{isVouchedFor}")])
            .Build();

        ProviderSignIn.MethodOf(idToken, settings).HasSecondFactor.ShouldBe(expected);
    }

    private async Task LinkAsEarlierReleasesDidAsync(string user) =>
        await host.Get<AccountStore>()
            .SaveAsync(await AccountAsync(user) with { Issuer = host.Provider.Issuer, Sub = user });

    private async Task<Account> AccountAsync(string user) => (await host.Get<Logins>().FindAsync(user, default))!;

    private Task<HttpResponseMessage> SignInAsync(string userName, string password) =>
        host.Anonymous.PostAsJsonAsync("/api/sign-in", new { userName, password });
}
