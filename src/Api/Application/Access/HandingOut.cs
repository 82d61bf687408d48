using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Access;

/// <summary>How people receive their accounts. The API calls such a method a "way".</summary>
public static class HandOutMethods
{
    /// <summary>Printed: user name and one-time password on a slip of paper.</summary>
    public const string Slip = "slip";

    /// <summary>The password is emailed to the address in the register. The user name is delivered separately.</summary>
    public const string Mail = "mail";

    /// <summary>With the account of the office's identity provider; no password here.</summary>
    public const string Provider = "provider";

    /// <summary>No account: the person works on paper, and others enter the work.</summary>
    public const string Paper = "paper";

    public static ImmutableArray<string> All { get; } = [Slip, Mail, Provider, Paper];
}

/// <summary>A person and a post. A person who does not hold the post yet gets it.</summary>
/// <param name="Email">the person's new address; null keeps the present one</param>
/// <param name="From">the first day of a post that began earlier; null: today</param>
public sealed record PostHolder(
    PersonId Person,
    string Role,
    OrganisationId Organisation,
    string? Email = null,
    DateOnly? From = null
)
{
    /// <summary>The post's start date: the requested date, or the organisation's founding date if it was founded since.</summary>
    internal DateOnly FirstDay(OrganisationDirectory directory, DateOnly today)
    {
        var wanted = From ?? today;
        var founded = directory.Find(Organisation)?.Founded;
        return founded > wanted && founded <= today ? founded.Value : wanted;
    }
}

/// <summary>An account that was handed out.</summary>
/// <param name="Password">shown only once; null if there is no password, or if it was sent by email</param>
public sealed record HandedOut(
    PersonId Person,
    string Name,
    string Role,
    OrganisationId Organisation,
    string? UserName,
    string? Password,
    string? Email = null
);

/// <param name="Kept">the people who already had their own password; their accounts were not changed</param>
/// <param name="On">the date of the hand-out, by <c>CaseClock</c></param>
/// <param name="LastDay">the last day on which the one-time passwords are valid</param>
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
    /// <summary>The names of the people in an approved request who got nothing, because they had changed since it was made.</summary>
    public ImmutableArray<string> Skipped { get; init; } = [];

    public static HandingOutResult Refused(Refusal refusal) => new(refusal, "", [], [], default, default);
}
