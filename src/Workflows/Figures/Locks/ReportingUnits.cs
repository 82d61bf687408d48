using Procedures.Organisations;

namespace Procedures.Figures.Locks;

/// <summary>Who reports to whom. Every organisation from the grassroots level upwards reports to the next one above.</summary>
public static class ReportingUnits
{
    public static bool IsReportingUnit(OrganisationId unit, OrganisationDirectory tree, DateOnly on) =>
        tree.Find(unit) is { } organisation
        && organisation.Exists(on)
        && tree.TypeAt(unit, on) is var type
        && (
            OrganisationTypes.IsGrassroots(type)
            || type is OrganisationTypes.Province or OrganisationTypes.DirectSuperior
        );

    /// <summary>
    /// Returns the organisations that report to this one, ordered by code. A grassroots organisation has none, because its cells do not
    /// report.
    /// </summary>
    public static IEnumerable<OrganisationId> Below(OrganisationId unit, OrganisationDirectory tree, DateOnly on) =>
        OrganisationTypes.IsGrassroots(tree.TypeAt(unit, on))
            ? []
            : tree.ChildrenAt(unit, on)
                .Where(organisation => IsReportingUnit(organisation, tree, on))
                .OrderBy(organisation => tree.Get(organisation).Code, StringComparer.Ordinal);

    /// <summary>
    /// Checks whether a person may maintain an organisation's figures: anyone who may edit its members, and the secretary of a grassroots
    /// cell.
    /// </summary>
    public static bool MayMaintainFigures(
        OrganisationId unit,
        PersonId by,
        OrganisationDirectory tree,
        DateOnly today
    ) =>
        RegisterRights.MayEditMembersOf(unit, by, tree, today)
        || tree.PostsOf(by, today).Any(post => post.Organisation == unit && post.Role == Roles.CellSecretary);
}
