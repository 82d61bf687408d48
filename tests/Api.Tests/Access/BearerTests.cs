using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.Time.Testing;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Procedures.Api.Host.Access;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Tests.Access;

/// <summary>One route that asks for a token. Each test issues its tokens at the time that it finds.</summary>
public sealed class BearerHost : IAsyncLifetime
{
    private WebApplication _host = null!;

    public byte[] Key { get; } = RandomNumberGenerator.GetBytes(AccessTokenKey.MinBytes);
    public FakeTimeProvider Clock { get; } = new(new DateTimeOffset(2026, 1, 5, 1, 0, 0, 400, TimeSpan.Zero));
    public HttpClient Http { get; private set; } = null!;

    internal AccessTokens Tokens => _host.Services.GetRequiredService<AccessTokens>();

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseTestServer();
        builder.Logging.ClearProviders();
        builder
            .Services.AddAuthentication(BearerRegistration.Scheme)
            .AddProceduresBearer(_ => new AccessTokenKey(Key), Clock);
        builder.Services.AddAuthorization();
        _host = builder.Build();
        _host.UseAuthentication();
        _host.UseAuthorization();
        _host
            .MapGet("/", (HttpContext context) =>
                $"{context.User.FindFirst(AccountClaims.Account)!.Value} {context.User.Identity!.Name}"
            )
            .RequireAuthorization();
        await _host.StartAsync();
        Http = _host.GetTestClient();
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _host.DisposeAsync();
    }
}

public sealed class BearerTests(BearerHost host) : IClassFixture<BearerHost>
{
    private AccessTokens Tokens => host.Tokens;

    [Fact]
    public async Task An_issued_token_authenticates_its_account()
    {
        using var answer = await GetAsync(Tokens.Issue("17", "Đảng viên 0123", "session"));
        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
        (await answer.Content.ReadAsStringAsync()).ShouldBe("17 Đảng viên 0123");
    }

    [Fact]
    public async Task A_token_lasts_eight_hours_and_not_a_second_longer()
    {
        var token = Tokens.Issue("17", "Đảng viên 0123", "session");
        host.Clock.Advance(AccessTokens.Lifetime - TimeSpan.FromSeconds(1));
        (await StatusAsync(token)).ShouldBe(HttpStatusCode.OK);
        host.Clock.Advance(TimeSpan.FromSeconds(1));
        (await StatusAsync(token)).ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_token_signed_with_another_key_is_refused() =>
        (
            await StatusAsync(
                new AccessTokens(new AccessTokenKey(RandomNumberGenerator.GetBytes(32)), host.Clock).Issue(
                    "17",
                    "x",
                    "session"
                )
            )
        ).ShouldBe(HttpStatusCode.Unauthorized);

    [Theory]
    [InlineData("procedures", "elsewhere")]
    [InlineData("elsewhere", "procedures-api")]
    public async Task A_correctly_signed_token_with_another_issuer_or_audience_is_refused(
        string issuer,
        string audience
    ) =>
        (await StatusAsync(Forge(issuer, audience, SecurityAlgorithms.HmacSha256))).ShouldBe(
            HttpStatusCode.Unauthorized
        );

    [Fact]
    public async Task A_token_signed_with_another_algorithm_is_refused() =>
        (await StatusAsync(Forge("procedures", "procedures-api", SecurityAlgorithms.HmacSha384))).ShouldBe(
            HttpStatusCode.Unauthorized
        );

    [Fact]
    public async Task A_token_without_signature_is_refused()
    {
        var parts = Tokens.Issue("17", "x", "session").Split('.');
        (await StatusAsync($"{Base64UrlEncoder.Encode("""{"alg":"none","typ":"JWT"}""")}.{parts[1]}.")).ShouldBe(
            HttpStatusCode.Unauthorized
        );
    }

    [Fact]
    public async Task A_changed_token_is_refused()
    {
        var parts = Tokens.Issue("17", "x", "session").Split('.');
        var changed = Base64UrlEncoder.Encode(
            Base64UrlEncoder.Decode(parts[1]).Replace("\"17\"", "\"18\"", StringComparison.Ordinal)
        );
        changed.ShouldNotBe(parts[1]);
        (await StatusAsync($"{parts[0]}.{changed}.{parts[2]}")).ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Theory]
    [InlineData("")]
    [InlineData("nonsense")]
    [InlineData("a.b.c")]
    public async Task A_malformed_token_is_refused(string token)
    {
        using var answer = await GetAsync(token);
        answer.StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task The_challenge_names_the_scheme_but_not_why_a_token_is_invalid()
    {
        using var without = await host.Http.GetAsync(new Uri("/", UriKind.Relative));
        without.Headers.WwwAuthenticate.ToString().ShouldBe("Bearer");
        using var bad = await GetAsync("nonsense");
        bad.Headers.WwwAuthenticate.ToString().ShouldBe("Bearer error=\"invalid_token\"");
    }

    [Fact]
    public void A_short_key_is_refused() => Should.Throw<ArgumentException>(() => new AccessTokenKey(new byte[31]));

    private string Forge(string issuer, string audience, string algorithm)
    {
        var key = algorithm == SecurityAlgorithms.HmacSha256 ? host.Key : [.. host.Key, .. host.Key];
        return new JsonWebTokenHandler().CreateToken(
            new SecurityTokenDescriptor
            {
                Issuer = issuer,
                Audience = audience,
                Claims = new Dictionary<string, object> { [AccountClaims.Account] = "17" },
                NotBefore = host.Clock.GetUtcNow().UtcDateTime.AddMinutes(-1),
                Expires = host.Clock.GetUtcNow().UtcDateTime.AddHours(1),
                SigningCredentials = new SigningCredentials(new SymmetricSecurityKey(key), algorithm),
            }
        );
    }

    private async Task<HttpStatusCode> StatusAsync(string token)
    {
        using var answer = await GetAsync(token);
        return answer.StatusCode;
    }

    private async Task<HttpResponseMessage> GetAsync(string token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/");
        request.Headers.TryAddWithoutValidation("Authorization", "Bearer " + token);
        return await host.Http.SendAsync(request);
    }
}
