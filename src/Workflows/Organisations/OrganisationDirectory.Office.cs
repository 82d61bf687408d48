namespace Procedures.Organisations;

public sealed partial class OrganisationDirectory
{
    /// <summary>Returns the committee that uses the system without its province; null if the province is in the system.</summary>
    public OrganisationId? StandaloneAt(DateOnly on)
    {
        foreach (var committee in everStandalone)
        {
            var isBelowProvince = committee.Exists(on) && ParentAt(committee.Id, on) == Root;
            var isCommittee = !OrganisationTypes.IsCell(committee.TypeAt(on));
            if (isBelowProvince && isCommittee && committee.HasFlag(OrganisationFlags.Standalone, on))
                return committee.Id;
        }
        return null;
    }

    /// <summary>Returns the highest organisation that works in the system: the province, or a standalone committee.</summary>
    public OrganisationId OfficeAt(DateOnly on) => StandaloneAt(on) ?? Root;

    /// <summary>Whether this is a province that does not use the system. Its posts and bodies are not expected to have anybody.</summary>
    public bool IsProvinceOutsideSystem(OrganisationId? organisation, DateOnly on) =>
        organisation == Root && StandaloneAt(on) is not null;

    /// <summary>Returns the name of a post. A post of the organisation board is named after the board of its committee.</summary>
    /// <param name="at">where the post is held; null: at the office</param>
    public Text LabelOfPost(string role, OrganisationId? at, DateOnly on)
    {
        var label = Roles.LabelOfHolder(role);
        if (!Roles.IsOfBoard(Roles.PostOf(role)))
            return label;
        var isProvincial = Roles.Find(Roles.PostOf(role))?.At is [OrganisationTypes.Province];
        var committee = isProvincial ? Root : at ?? StandaloneAt(on);
        return committee is { } id && Find(id)?.BoardAt(on) is { } board
            ? label with
            {
                Vi = label.Vi.Replace(BoardName.DefaultName, board.Name, StringComparison.OrdinalIgnoreCase),
            }
            : label;
    }
}
