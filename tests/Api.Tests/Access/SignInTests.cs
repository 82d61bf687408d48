using System.Net;
using System.Text;
using Microsoft.AspNetCore.Identity;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Database;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Register.Records;
using Procedures.Api.Tests.Shared.Endpoints;

namespace Procedures.Api.Tests.Access;

[Collection<WithOwnProcedures>]
public sealed class SignInTests(AHost host)
{
    [Fact]
    public async Task A_wrong_name_and_a_wrong_password_get_the_same_answer()
    {
        var name = await host
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = "nobody", password = "demo" })
            .ProblemAsync(401, "wrong-password");
        var password = await host
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = host.Secretary, password = "wrong" })
            .ProblemAsync(401, "wrong-password");
        password.Text("title").ShouldBe(name.Text("title"));
    }

    [Fact]
    public async Task Repeated_failures_lock_the_account_where_they_were_made_even_for_the_right_password()
    {
        var name = TheRecords.SecretaryOf(24);
        var knownBrowser = await PortalSession.SignInAsync(host, name);
        for (var i = 0; i < SignInThrottle.MaxFromOnePlace; i++)
            await host
                .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = name, password = "guess" })
                .ProblemAsync(401, "wrong-password");
        await host
            .Anonymous.PostAsJsonAsync("/api/sign-in", new { userName = name, password = "demo" })
            .ProblemAsync(429, "locked");
        // a browser in which the owner signed in before is not locked out, and has its own limit
        await knownBrowser.SignInAsync(name);
        for (var i = 0; i < SignInThrottle.MaxFromOnePlace; i++)
            await knownBrowser.PostAsync(
                "/sign-in",
                await knownBrowser.GetAsync("/sign-in"),
                "sign-in",
                ("userName", name),
                ("password", "guess")
            );
        WebUtility
            .HtmlDecode(
                await (
                    await knownBrowser.PostAsync(
                        "/sign-in",
                        await knownBrowser.GetAsync("/sign-in"),
                        "sign-in",
                        ("userName", name),
                        ("password", "demo")
                    )
                ).Content.ReadAsStringAsync()
            )
            .ShouldContain("Ở đây đã nhập sai nhiều lần");
    }

    [Fact]
    public void Guesses_from_many_addresses_lock_the_account_except_in_a_known_browser()
    {
        using var throttle = new SignInThrottle();
        for (var i = 0; i < SignInThrottle.MaxFromUnknownPlaces; i++)
            throttle.RecordFailure("thuy", new SignInPlace($"10.0.{i / 250}.{i % 250}", false));
        throttle.IsLockedOut("thuy", new SignInPlace("10.9.9.9", false)).ShouldBeTrue();
        throttle.IsLockedOut("thuy", new SignInPlace("her own", true)).ShouldBeFalse();
        throttle.IsLockedOut("huy", new SignInPlace("10.9.9.9", false)).ShouldBeFalse();
    }

    [Fact]
    public async Task A_password_matches_with_composed_decomposed_and_mixed_accents()
    {
        const string Sentence = "Sáng sớm tưới vườn cải 24";
        // composed, decomposed, and with a separate tone mark as the Vietnamese keyboard of Windows types it
        string[] keyboards =
        [
            Sentence,
            Sentence.Normalize(NormalizationForm.FormD),
            Sentence.Replace("ớ", "ơ\u0301", StringComparison.Ordinal),
        ];
        var name = TheRecords.SecretaryOf(25);
        var accounts = host.Factory.Services.GetRequiredService<AccountStore>();
        var account = (await accounts.FindAsync(name)).ShouldNotBeNull();

        // set by an earlier version, which took the letters as they came
        await accounts.SaveAsync(
            account with
            {
                PasswordHash = new PasswordHasher<string>().HashPassword("", keyboards[1]),
            }
        );
        await SignInAsync(keyboards[1]);
        foreach (var typed in keyboards)
            await SignInAsync(typed);
        await host
            .Anonymous.PostAsJsonAsync(
                "/api/sign-in",
                new { userName = name, password = Sentence.Replace("ớ", "ở", StringComparison.Ordinal) }
            )
            .ProblemAsync(401, "wrong-password");
        await accounts.SaveAsync(account);

        async Task SignInAsync(string typed) =>
            await host
                .Anonymous.PostAsJsonAsync(
                    "/api/sign-in",
                    new { userName = $" {name.ToUpperInvariant()}", password = typed }
                )
                .JsonAsync();
    }

    [Theory]
    [InlineData("https", "max-age=31536000")]
    [InlineData("http", "")]
    public async Task Behind_a_proxy_with_https_browsers_get_the_HSTS_header(string scheme, string header)
    {
        var http = await host.Factory.Server.SendAsync(http =>
        {
            http.Connection.RemoteIpAddress = IPAddress.Loopback;
            http.Request.Host = new("thutuc.example");
            http.Request.Path = "/health/live";
            http.Request.Headers["X-Forwarded-Proto"] = scheme;
        });
        http.Response.Headers.StrictTransportSecurity.ToString().ShouldBe(header);
    }

    [Fact]
    public async Task A_forged_token_is_no_sign_in()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/me")
        {
            Headers = { Authorization = new("Bearer", "eyJhbGciOiJub25lIn0.eyJzdWIiOiJ4In0.") },
        };
        await host.Anonymous.SendAsync(request).ProblemAsync(401, "signed-out");
    }
}

public sealed class DemoModeTests
{
    [Theory]
    [InlineData("http://localhost:5080", false)]
    [InlineData("http://127.0.0.1:5080", false)]
    [InlineData("http://[::1]:5080", false)]
    [InlineData("http://10.2.3.4", false)]
    [InlineData("http://172.20.0.1", false)]
    [InlineData("http://192.168.1.9:8080", false)]
    [InlineData("https://thutuc.example.vn", true)]
    [InlineData("http://172.32.0.1", true)]
    [InlineData("http://8.8.8.8", true)]
    [InlineData("thutuc", true)]
    public void An_address_is_public_unless_it_is_this_machine_or_a_private_network(string address, bool isPublic) =>
        DemoMode.IsPublic(address).ShouldBe(isPublic);

    [Fact]
    public void A_demo_refuses_a_public_address_and_production_a_movable_clock()
    {
        Should
            .Throw<ConfigurationFaultException>(() =>
                DemoMode.Read(Configuration(("Demo:Enabled", "true"), ("Public:Url", "https://thutuc.example.vn")))
            )
            .Message.ShouldContain("https://thutuc.example.vn");
        Should.Throw<ConfigurationFaultException>(() =>
            DemoMode.Read(Configuration(("Clock:Start", "2026-01-05T08:00")))
        );
        DemoMode.Read(Configuration(("Demo:Enabled", "true"))).On.ShouldBeTrue();
        DemoMode.Read(Configuration()).On.ShouldBeFalse();
    }

    private static IConfiguration Configuration(params (string Key, string Value)[] settings) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(settings.ToDictionary(pair => pair.Key, pair => (string?)pair.Value))
            .Build();
}
