using Procedures.Api.Application.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Rules;

/// <summary>Who may write over what comes with the program: the administrator, and the head of the provincial organisation board. Everybody may read it.</summary>
public static class OverrideRights
{
    public static bool KeepsRules(this Viewer viewer) =>
        viewer.Administrator || viewer.HoldsAny([Roles.ProvincialOrganisationHead]);
}
