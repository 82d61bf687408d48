using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Requests;

/// <summary>Says who asks for a committee, and who returns an answer.</summary>
public static class RequestRights
{
    /// <summary>Returns the committees in which a person is a leader, an officer or the clerk, highest first.</summary>
    public static OrganisationId[] CommitteesOf(PersonId person, OrganisationDirectory tree, DateOnly day) =>
        [
            .. tree.PostsOf(person, day)
                .Where(post => MayAsk(post.Role, tree.Roles))
                .Select(post => post.Organisation)
                .Where(unit => !OrganisationTypes.IsCell(tree.TypeAt(unit, day)))
                .Distinct()
                .OrderBy(unit => tree.AncestorsAt(unit, day).Count),
        ];

    private static bool MayAsk(string role, Roles roles) =>
        roles.May(role, PostRight.Lead) || roles.IsInspection(role) || role is Roles.Clerk or Roles.PropagandaOfficer;

    /// <summary>Whether the person works for a committee above the unit that answers, up to the one whose request it is.</summary>
    public static bool MayReturn(PersonId person, CaseState answer, OrganisationDirectory tree, DateOnly day) =>
        AskedValues.GetValue(answer, AskedValues.FirstAsker).Whole is { } asker
        && MayReturn(person, answer.Organisation, new(asker), tree, day);

    /// <summary>
    /// Whether the person may return a unit's answer to the request of <paramref name="firstAsker"/>.
    /// </summary>
    public static bool MayReturn(
        PersonId person,
        OrganisationId unit,
        OrganisationId firstAsker,
        OrganisationDirectory tree,
        DateOnly day
    ) =>
        CommitteesOf(person, tree, day)
            .Any(committee =>
                committee != unit && tree.IsWithin(unit, committee, day) && tree.IsWithin(committee, firstAsker, day)
            );
}
