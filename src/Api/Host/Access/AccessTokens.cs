using System.Security.Claims;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Procedures.Api.Application.Access;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Access;

/// <summary>The secret that signs the access tokens of local accounts; every node of an installation has the same one.</summary>
public sealed class AccessTokenKey
{
    public const int MinBytes = 32;

    public AccessTokenKey(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < MinBytes)
            throw new ArgumentException(
                $"The key has {bytes.Length} bytes, but needs at least {MinBytes}.",
                nameof(bytes)
            );
        Signing = new SymmetricSecurityKey(bytes.ToArray());
    }

    internal SymmetricSecurityKey Signing { get; }
}

/// <summary>Issues and checks the bearer tokens of local accounts. It always uses the real clock, because the case clock can be moved.</summary>
public sealed class AccessTokens
{
    public static readonly TimeSpan Lifetime = Sessions.TokenLifetime;

    private const string Issuer = "procedures",
        Audience = "procedures-api";
    private static readonly JsonWebTokenHandler Handler = new()
    {
        MapInboundClaims = false,
        SetDefaultTimesOnTokenCreation = false,
    };

    private readonly AccessTokenKey _key;
    private readonly TimeProvider _clock;
    private readonly TokenValidationParameters _validation;

    public AccessTokens(AccessTokenKey key, TimeProvider realClock)
    {
        _key = key;
        _clock = realClock;
        _validation = new TokenValidationParameters
        {
            ValidIssuer = Issuer,
            ValidAudience = Audience,
            IssuerSigningKey = key.Signing,
            ValidAlgorithms = [SecurityAlgorithms.HmacSha256],
            RequireSignedTokens = true,
            RequireExpirationTime = true,
            LifetimeValidator = (from, until, _, _) => from <= Now && Now < until,
            NameClaimType = AccountClaims.Name,
        };
    }

    private DateTime Now => _clock.GetUtcNow().UtcDateTime;

    /// <param name="account">The account's permanent id, not its user name.</param>
    /// <param name="session">the token ends with this session</param>
    /// <param name="stamp">the account's stamp; the token becomes invalid when the stamp changes</param>
    /// <param name="oneTime">true after a sign-in with a one-time password, which only allows choosing a new password</param>
    public string Issue(string account, string name, string session, string stamp = "", bool oneTime = false)
    {
        // a token's times are whole seconds, so round down to make it valid at once
        var now = new DateTime(Now.Ticks / TimeSpan.TicksPerSecond * TimeSpan.TicksPerSecond, DateTimeKind.Utc);
        return Handler.CreateToken(
            new SecurityTokenDescriptor
            {
                Issuer = Issuer,
                Audience = Audience,
                Subject = new ClaimsIdentity(AccountClaims.Build(account, name, stamp, oneTime, session)),
                IssuedAt = now,
                NotBefore = now,
                Expires = now + Lifetime,
                SigningCredentials = new SigningCredentials(_key.Signing, SecurityAlgorithms.HmacSha256),
            }
        );
    }

    internal Task<TokenValidationResult> CheckAsync(string token) => Handler.ValidateTokenAsync(token, _validation);
}
