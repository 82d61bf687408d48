namespace Procedures.Api.Host.Demo;

/// <summary>A person of the demo province who can sign in. Every demo account has the same password; production refuses demo mode.</summary>
internal sealed record DemoAccount(
    string UserName,
    PersonId Person,
    string Name,
    string Role,
    OrganisationId Organisation
)
{
    public string Email => $"{UserName}@demo.example";
}
