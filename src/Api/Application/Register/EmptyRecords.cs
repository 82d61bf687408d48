using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>The initial values of the forms for a new member or organisation.</summary>
public static class EmptyRecords
{
    public static readonly MemberRecord Member = new(default, "", null, "", "", MemberStates.Official, default);
    public static readonly OrganisationProfile Organisation = new("", "", "", "");
}
