using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>What a form begins with where there is nothing yet.</summary>
public static class Blank
{
    public static readonly MemberRecord Member = new(default, "", null, "", "", MemberStates.Official, default);
    public static readonly OrganisationProfile Organisation = new("", "", "", "");
}
