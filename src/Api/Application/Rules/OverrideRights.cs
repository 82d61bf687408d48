using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Rules;

/// <summary>The administrator and the head of the provincial organisation board may override shipped content. Everybody may read it.</summary>
public static class OverrideRights
{
    public static bool MayEditRules(this Viewer viewer) =>
        viewer.Administrator || viewer.HoldsAny([Roles.ProvincialOrganisationHead]);
}
