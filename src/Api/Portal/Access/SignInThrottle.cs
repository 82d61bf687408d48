using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.DataProtection;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;

namespace Procedures.Api.Portal.Access;

/// <summary>Where a sign-in comes from: a browser in which the account was signed in before, else an address.</summary>
public readonly record struct SignInPlace(string Name, bool IsKnown);

/// <summary>
/// Limits password guesses. Wrong guesses lock the account only for the place that they come from. The owner has a separate count in every
/// browser used before. All other places also share one limit, so that many addresses do not help an attacker.
/// </summary>
public sealed class SignInThrottle : IDisposable
{
    public const int MaxFromOnePlace = 5,
        MaxFromUnknownPlaces = 300;

    /// <summary>
    /// The limit of wrong codes per hour. Six digits are easier to guess than a password, so all known browsers share
    /// one count, and all other places another.
    /// </summary>
    public const int MaxCodes = 10;

    /// <summary>
    /// The limits of codes sent by email or phone per hour. A whole commune may share one network address.
    /// </summary>
    public const int MaxSentToAccount = 5,
        MaxSentFromNetwork = 60;

    private readonly PartitionedRateLimiter<string> sentToAccount = CreateLimiter<string>(
        MaxSentToAccount,
        TimeSpan.FromHours(1)
    );
    private readonly PartitionedRateLimiter<string> sentFromNetwork = CreateLimiter<string>(
        MaxSentFromNetwork,
        TimeSpan.FromHours(1)
    );
    private readonly PartitionedRateLimiter<string> sentCodeTries = CreateLimiter<string>(
        MaxCodes,
        TimeSpan.FromHours(1)
    );
    private readonly PartitionedRateLimiter<(string Account, string Place)> failuresByPlace = CreateLimiter<(
        string,
        string
    )>(MaxFromOnePlace, TimeSpan.FromMinutes(5));
    private readonly PartitionedRateLimiter<string> failuresFromUnknownPlaces = CreateLimiter<string>(
        MaxFromUnknownPlaces,
        TimeSpan.FromHours(1)
    );
    private readonly PartitionedRateLimiter<(string Account, bool IsKnown)> codeFailures = CreateLimiter<(
        string,
        bool
    )>(MaxCodes, TimeSpan.FromHours(1));

    public bool IsLockedOut(string account, SignInPlace place) =>
        IsLimitReached(failuresByPlace, (account, place.Name))
        || !place.IsKnown && IsLimitReached(failuresFromUnknownPlaces, account);

    /// <summary>Counts a wrong password.</summary>
    public void RecordFailure(string account, SignInPlace place)
    {
        failuresByPlace.AttemptAcquire((account, place.Name)).Dispose();
        if (!place.IsKnown)
            failuresFromUnknownPlaces.AttemptAcquire(account).Dispose();
    }

    public bool AreCodesLockedOut(string account, SignInPlace place) =>
        IsLimitReached(codeFailures, (account, place.IsKnown));

    /// <summary>Counts a wrong second-factor code.</summary>
    public void RecordCodeFailure(string account, SignInPlace place) =>
        codeFailures.AttemptAcquire((account, place.IsKnown)).Dispose();

    /// <summary>Counts a request for a code, whether or not the account exists.</summary>
    public bool MaySendCode(string account, string network) =>
        TryAcquire(sentFromNetwork, network) && TryAcquire(sentToAccount, account);

    /// <summary>Counts an attempt to enter a code that was sent.</summary>
    public bool MayTryCode(string account) => TryAcquire(sentCodeTries, account);

    public void Dispose()
    {
        sentToAccount.Dispose();
        sentFromNetwork.Dispose();
        sentCodeTries.Dispose();
        codeFailures.Dispose();
        failuresByPlace.Dispose();
        failuresFromUnknownPlaces.Dispose();
    }

    private static bool TryAcquire(PartitionedRateLimiter<string> limiter, string key)
    {
        using var lease = limiter.AttemptAcquire(key);
        return lease.IsAcquired;
    }

    private static bool IsLimitReached<T>(PartitionedRateLimiter<T> limiter, T key)
    {
        using var lease = limiter.AttemptAcquire(key, 0);
        return !lease.IsAcquired;
    }

    private static PartitionedRateLimiter<T> CreateLimiter<T>(int limit, TimeSpan window)
        where T : notnull =>
        PartitionedRateLimiter.Create<T, T>(key =>
            RateLimitPartition.GetFixedWindowLimiter(key, _ => new FixedWindowRateLimiterOptions
            {
                PermitLimit = limit,
                Window = window,
            })
        );
}

/// <summary>Browsers remember, in a cookie that only this installation reads, who has signed in with them.</summary>
public sealed class KnownBrowsers(IDataProtectionProvider protection)
{
    private const string Cookie = "browser";
    private const int MaxAccounts = 10;

    private readonly IDataProtector protector = protection.CreateProtector("access.known-browsers");

    public SignInPlace PlaceOf(HttpContext http, string account) =>
        Read(http) is [var id, .. var accounts] && accounts.Contains(account)
            ? new(id, true)
            : new(ClientNetwork.GetKey(http.Connection.RemoteIpAddress), false);

    public void Remember(HttpContext http, string account)
    {
        var known = Read(http) ?? [Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16))];
        string[] cookieLines =
        [
            known[0],
            account,
            .. known.Skip(1).Where(other => other != account).Take(MaxAccounts - 1),
        ];
        http.Response.Cookies.Append(
            Cookie,
            protector.Protect(string.Join('\n', cookieLines)),
            new CookieOptions
            {
                Path = "/sign-in",
                MaxAge = TimeSpan.FromDays(365),
                HttpOnly = true,
                SameSite = SameSiteMode.Lax,
                Secure = http.Request.IsHttps,
                IsEssential = true,
            }
        );
    }

    private string[]? Read(HttpContext http)
    {
        if (http.Request.Cookies[Cookie] is not { Length: > 0 } text)
            return null;
        return protector.UnprotectOrNull(text)?.Split('\n');
    }
}
