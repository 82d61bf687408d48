namespace Procedures.Organisations;

/// <summary>
/// Who may edit the register by hand. Provincial organisation officers may edit everything. Organisation officers may edit the members of
/// their organisation and below, and the cells below it.
/// </summary>
public static class RegisterRights
{
    public static bool MayEditMembersOf(
        OrganisationId cell,
        PersonId by,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        directory
            .PostsOf(by, today)
            .Any(post =>
                directory.Roles.May(post.Role, PostRight.KeepRegister)
                || directory.Roles.May(post.Role, PostRight.KeepMembers)
                    && directory.IsWithin(cell, post.Organisation, today)
                // until the province has its officers the administrator stands in for them
                || post.Role == Roles.Administrator
                    && !directory.AllPosts.Any(other =>
                        directory.Roles.May(other.Role, PostRight.KeepRegister) && other.Covers(today)
                    )
            );

    /// <summary>A member's details are shown to those who may edit the record or propose a correction of it.</summary>
    public static bool MaySeeDetailsOf(
        OrganisationId cell,
        PersonId by,
        OrganisationDirectory directory,
        DateOnly today
    ) => MayEditMembersOf(cell, by, directory, today) || MayPropose(cell, by, directory, today);

    /// <param name="type">the organisation's current or intended type</param>
    /// <param name="at">the organisation, or the parent of a new one</param>
    public static bool MayEdit(
        string type,
        OrganisationId at,
        PersonId by,
        OrganisationDirectory directory,
        DateOnly today
    ) =>
        directory
            .PostsOf(by, today)
            .Any(post =>
                directory.Roles.May(post.Role, PostRight.KeepRegister)
                || post.Role == Roles.Administrator
                || directory.Roles.May(post.Role, PostRight.KeepMembers)
                    && OrganisationTypes.IsCell(type)
                    && directory.IsWithin(at, post.Organisation, today)
            );

    /// <summary>
    /// Returns who gets a proposal about a cell: the nearest organisation officers above, else those of the province, else the
    /// administrators.
    /// </summary>
    /// <param name="concerned">the person whom the proposal is about; nobody decides about themselves</param>
    public static IReadOnlySet<PersonId> FindProposalRecipients(
        OrganisationId cell,
        PersonId concerned,
        OrganisationDirectory directory,
        DateOnly today
    )
    {
        HashSet<PersonId> HoldersWhere(Func<Position, bool> matches) =>
            [
                .. directory
                    .AllPosts.Where(post => post.Covers(today) && post.Person != concerned && matches(post))
                    .Select(post => post.Person),
            ];
        for (OrganisationId? at = cell; at is { } here; at = directory.ParentAt(here, today))
            if (
                HoldersWhere(post =>
                    post.Organisation == here
                    && (
                        directory.Roles.May(post.Role, PostRight.KeepMembers)
                        || directory.Roles.May(post.Role, PostRight.KeepRegister)
                    )
                ) is
                { Count: > 0 } officers
            )
                return officers;
        return HoldersWhere(post => directory.Roles.May(post.Role, PostRight.KeepRegister)) is { Count: > 0 } provincial
            ? provincial
            : HoldersWhere(post => post.Role == Roles.Administrator);
    }

    /// <summary>Checks whether a person may propose a correction to those who may make it.</summary>
    public static bool MayPropose(OrganisationId cell, PersonId by, OrganisationDirectory directory, DateOnly today) =>
        directory
            .PostsOf(by, today)
            .Any(post => post.Role is Roles.CellSecretary or Roles.CellDeputy && post.Organisation == cell);
}
