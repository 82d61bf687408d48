using System.Buffers.Text;
using System.Net;
using System.Text.Json;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Access;

/// <summary>The provider ends sessions here.</summary>
[Collection<WithSecretInFormHost>]
public sealed class BackChannelLogoutTests(SecretInFormHost host, PostgresServer postgres)
{
    private const string Unsigned = "it is not signed with any of the provider's known keys";

    private static long Now => BackChannel.Now;

    [Fact]
    public async Task Signing_out_at_the_provider_ends_that_session_here_and_no_other()
    {
        using var office = await SignInAsync();
        using var phone = await SignInAsync();

        var token = await office.SignOutAtProviderAsync(host.Provider);
        var answer = await host.DeliverLogoutAsync(token);

        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
        answer.Headers.CacheControl!.NoStore.ShouldBeTrue();
        (await office.WhoAmIAsync()).ShouldBeNull();
        (await phone.WhoAmIAsync()).ShouldBe(host.Secretary);

        await office.SignInAsync(OidcPeer.First);
        await host.LogOutAsync(token);
        (await office.WhoAmIAsync()).ShouldBe(host.Secretary);
    }

    [Fact]
    public async Task A_token_without_sid_ends_the_earlier_sessions_of_its_person_that_began_at_the_provider()
    {
        using var office = await SignInAsync();
        using var phone = await SignInAsync();
        using var withPassword = new ProviderVisitor(host);
        var colleague = host.UserWith("clerk");
        await withPassword.PostAsync("/sign-in", "sign-in", ("userName", colleague), ("password", "demo"));

        await host.LogOutAsync(await TokenAsync(("sub", OidcPeer.Second)));
        await host.LogOutAsync(await TokenAsync(("iat", Now - 3600)));
        (await office.WhoAmIAsync()).ShouldBe(host.Secretary);

        await host.LogOutAsync(await TokenAsync());

        (await office.WhoAmIAsync()).ShouldBeNull();
        (await phone.WhoAmIAsync()).ShouldBeNull();
        (await withPassword.WhoAmIAsync()).ShouldBe(colleague);
    }

    [Fact]
    public async Task A_token_without_sub_ends_the_session_of_its_sid()
    {
        using var office = await SignInAsync();
        using var phone = await SignInAsync();
        var whole = await office.SignOutAtProviderAsync(host.Provider);
        var sid = JsonDocument.Parse(Base64Url.DecodeFromChars(whole.Split('.')[1])).RootElement.Text("sid");

        await host.LogOutAsync(await TokenAsync(("sub", null), ("sid", sid)));

        (await office.WhoAmIAsync()).ShouldBeNull();
        (await phone.WhoAmIAsync()).ShouldBe(host.Secretary);
    }

    [Fact]
    public async Task A_newcomer_who_has_signed_out_at_the_provider_cannot_link_an_account()
    {
        using var newcomer = new ProviderVisitor(host);
        var linkPage = new Uri($"http://localhost{await newcomer.SignInAsync(OidcPeer.Second)}");
        (await newcomer.GetAsync(linkPage).PageAsync()).QuerySelector("[name=password]").ShouldNotBeNull();

        await host.LogOutAsync(await newcomer.SignOutAtProviderAsync(host.Provider));

        (await newcomer.GetAsync(linkPage).PageAsync()).QuerySelector("[name=password]").ShouldBeNull();
    }

    [Fact]
    public async Task A_token_that_breaks_a_rule_ends_nothing_and_the_log_names_the_rule()
    {
        using var visitor = await SignInAsync();
        var claims = BackChannel.Claims(host.Provider);
        var valid = (await TokenAsync()).Split('.');
        var ofAnother = (await TokenAsync(("sub", OidcPeer.Second))).Split('.');
        var withoutAlgorithm = Base64Url.EncodeToString("""{"alg":"none"}"""u8);
        (string Token, string Fault)[] invalid =
        [
            ("", "it is not a valid token"),
            ("a.b.c", "it is not a valid token"),
            ($"{withoutAlgorithm}.{valid[1]}.", Unsigned),
            ($"{valid[0]}.{valid[1]}.{ofAnother[2]}", Unsigned),
            (await host.Provider.SignAsync(new { alg = "HS256" }, claims), Unsigned),
            (await host.Provider.SignAsync(new { alg = "RS256", typ = "at+jwt" }, claims), "it has the wrong type"),
            (await TokenAsync(("iss", "https://id.example")), "it has the wrong issuer"),
            (await TokenAsync(("aud", "another-client")), "it is meant for another client"),
            (await TokenAsync(("exp", Now - 600)), "it has expired"),
            (await TokenAsync(("exp", null)), "it has no exp"),
            (await TokenAsync(("iat", Now + 3600)), "it is dated in the future"),
            (await TokenAsync(("iat", null)), "it has no iat"),
            (await TokenAsync(("jti", null)), "it has no jti"),
            (await TokenAsync(("sub", null)), "it has neither sub nor sid"),
            (await TokenAsync(("nonce", "1")), "it has a nonce"),
            (await TokenAsync(("events", null)), "it has no logout event"),
            (await TokenAsync(("events", BackChannel.Event)), "it has no logout event"),
            (await TokenAsync(("events", new { another = new { } })), "it has no logout event"),
            (await TokenAsync(("events", BackChannel.Events("no object"))), "it has no logout event"),
        ];

        foreach (var (token, fault) in invalid)
        {
            host.Log.Entries.Clear();

            var answer = await host.DeliverLogoutAsync(token);

            answer.StatusCode.ShouldBe(HttpStatusCode.BadRequest, fault);
            (await answer.Content.ReadFromJsonAsync<JsonElement>()).Text("error").ShouldBe("invalid_request");
            host.Log.Entries.ShouldContain($"A logout token was refused: {fault}.");
        }
        (await host.Anonymous.PostAsJsonAsync(BackChannel.Address, new { })).StatusCode.ShouldBe(
            HttpStatusCode.BadRequest
        );
        (await visitor.WhoAmIAsync()).ShouldBe(host.Secretary);
    }

    [Fact, Trait("needs", "postgres")]
    public async Task A_logout_that_reaches_one_host_ends_the_session_on_another()
    {
        var settings = new Dictionary<string, string?>(host.Provider.Settings)
        {
            ["Database:Postgres"] = await postgres.NewDatabaseAsync(),
        };
        await using var first = new AHostWith(settings);
        await using var second = new AHostWith(settings);
        await first.InitializeAsync();
        await second.InitializeAsync();
        using var visitor = new ProviderVisitor(first);
        var linkPage = await visitor.SignInAsync(OidcPeer.First);
        await visitor.PostAsync(linkPage, "link", ("userName", first.Secretary), ("password", "demo"));
        (await visitor.WhoAmIAsync()).ShouldBe(first.Secretary);

        await second.LogOutAsync(await visitor.SignOutAtProviderAsync(host.Provider));

        (await visitor.WhoAmIAsync()).ShouldBeNull();
    }

    private async Task<ProviderVisitor> SignInAsync()
    {
        var visitor = new ProviderVisitor(host);
        (await visitor.SignInAsync(OidcPeer.First)).ShouldBe("/cases");
        return visitor;
    }

    private Task<string> TokenAsync(params (string Claim, object? Value)[] changes) =>
        host.Provider.SignAsync(new { alg = "RS256" }, BackChannel.Claims(host.Provider, changes));
}
