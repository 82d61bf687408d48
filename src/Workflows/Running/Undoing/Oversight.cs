using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Which officers are responsible for what organisations have done in a case.</summary>
internal sealed class Oversight(CaseState @case, OrganisationDirectory directory, DateOnly today)
{
    /// <param name="fromAbove">
    /// if true, an officer of one of these organisations does not qualify, except at the highest office in the system
    /// </param>
    public bool IsResponsible(PersonId person, IEnumerable<OrganisationId> organisations, bool fromAbove)
    {
        var handlers = organisations
            .Append(@case.Organisation)
            .Where(organisation => directory.Find(organisation) is not null)
            .ToHashSet();
        return directory.PostsOf(person, today).Any(post => IsOfficer(post.Role) && Reaches(post));

        bool Reaches(Position post)
        {
            var isAtTop = post.Organisation == directory.Root || post.Organisation == directory.OfficeAt(today);
            if (isAtTop || directory.Roles.May(post.Role, PostRight.KeepRegister))
                return true;
            var hasActedItself = handlers.Contains(post.Organisation);
            return !(fromAbove && hasActedItself)
                && handlers.All(organisation => directory.IsWithin(organisation, post.Organisation, today));
        }
    }

    private bool IsOfficer(string role) =>
        @case.IsReview
            ? directory.Roles.IsInspection(role)
            : directory.Roles.May(role, PostRight.KeepMembers) || directory.Roles.May(role, PostRight.KeepRegister);
}
