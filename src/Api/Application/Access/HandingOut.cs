using System.Collections.Immutable;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>How people get into the system.</summary>
public static class Ways
{
    /// <summary>Printed: user name and one-time password on a slip of paper.</summary>
    public const string Slip = "slip";

    /// <summary>By mail, to the address in the register; the user name goes another way.</summary>
    public const string Mail = "mail";

    /// <summary>With the account of the office's identity provider; no password here.</summary>
    public const string Provider = "provider";

    /// <summary>Not at all: works on paper, others enter it.</summary>
    public const string Paper = "paper";

    public static ImmutableArray<string> All { get; } = [Slip, Mail, Provider, Paper];
}

/// <summary>A person for a post. Who does not hold it yet gets it from today on.</summary>
public sealed record PostHolder(PersonId Person, string Role, OrganisationId Organisation);

/// <summary>An account that was handed out.</summary>
/// <param name="Password">to be shown once; nobody can read it again. Null where there is none, and where it went by mail</param>
/// <param name="Fault">why the mail did not go out</param>
public sealed record HandedOut(
    PersonId Person,
    string Name,
    string Role,
    OrganisationId Organisation,
    string? UserName,
    string? Password,
    string? Email = null,
    string? Fault = null
);

/// <param name="Kept">who had an account with a password of his own: nothing was changed about it</param>
/// <param name="On">the case clock's day</param>
/// <param name="LastDay">until when the one-time passwords are good</param>
/// <param name="Repeated">the same request was answered before; nothing was done again</param>
public sealed record HandingOutResult(
    Refusal? Refusal,
    string Way,
    ImmutableArray<HandedOut> People,
    ImmutableArray<string> Kept,
    DateOnly On,
    DateOnly LastDay,
    bool Repeated = false
)
{
    public static HandingOutResult No(Refusal refusal) => new(refusal, "", [], [], default, default);
}
