using System.Security.Claims;

namespace Procedures.Api.Portal.Shared.Callers;

/// <summary>The claims that every sign-in method produces.</summary>
public static class AccountClaims
{
    /// <summary>
    /// The account's id in this installation. With an identity provider, it holds the provider's subject until the
    /// account is found.
    /// </summary>
    public const string Account = "sub";
    public const string Name = "name";
    public const string Issuer = "iss";

    /// <summary>The account's stamp when the session began.</summary>
    public const string Stamp = "stamp";

    /// <summary>The session was opened with a one-time password: all it can do is choose another.</summary>
    public const string OneTime = "one-time";

    /// <summary>The id of the session on the server.</summary>
    public const string Session = "sid";

    public static IEnumerable<Claim> Build(string account, string name, string stamp, bool oneTime, string session)
    {
        yield return new Claim(Account, account);
        yield return new Claim(Name, name);
        if (stamp.Length > 0)
            yield return new Claim(Stamp, stamp);
        if (oneTime)
            yield return new Claim(OneTime, "true");
        yield return new Claim(Session, session);
    }
}
