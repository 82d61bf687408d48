namespace Procedures.Api.Application.Access;

/// <summary>The organisations of the demo whose officials the sign-in page offers.</summary>
public static class DemoScene
{
    public static readonly OrganisationId Province = new(1);
    public static readonly OrganisationId Commune = new(2);
    public static readonly OrganisationId MainCommittee = new(3);
    public static readonly OrganisationId MainCell = new(4);
}
