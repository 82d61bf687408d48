using Procedures.Organisations;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>Names the committees to which a paper goes. It uses the tree of the paper's day, and the names known when the paper was made.</summary>
/// <param name="caseOrganisation">the organisation of the case</param>
internal sealed class PaperAddressees(
    CasePaper paper,
    OrganisationId caseOrganisation,
    OrganisationDirectory tree,
    Instant madeAt
)
{
    public AddresseeNames Names(Competence? competence) =>
        new(Grassroots, Between, Decider(competence)) { AboveDecider = AboveDecider(competence) };

    /// <summary>The grassroots committee above the case's organisation. Without one, the committee directly above.</summary>
    private string? Grassroots => Ancestors.Where(IsGrassroots).Concat(Ancestors).Select(Committee).FirstOrDefault();

    /// <summary>The committees above the case's organisation and below the issuer. Empty if there are none.</summary>
    private string Between =>
        Ancestors.Contains(paper.Issuer)
            ? string.Join(", ", Ancestors.TakeWhile(above => above != paper.Issuer).Select(Committee))
            : "";

    /// <summary>The body that decides the case: "Ban thường vụ Đảng ủy xã Mẫu".</summary>
    private string? Decider(Competence? competence) =>
        competence switch
        {
            null => null,
            { DeciderBody: Bodies.FullCommittee or Bodies.CellMeeting } => Committee(competence.Decider),
            _ => $"{tree.Bodies.NameOf(competence.DeciderBody)} {Committee(competence.Decider)}",
        };

    /// <summary>
    /// The committee that hears complaints about the decision. Null if the tree has none above the decider.
    /// </summary>
    private string? AboveDecider(Competence? competence) =>
        competence is null ? null : tree.AncestorsAt(competence.Decider, paper.Date).Select(Committee).FirstOrDefault();

    private OrganisationId[] Ancestors =>
        field ??= tree.Find(caseOrganisation) is null ? [] : [.. tree.AncestorsAt(caseOrganisation, paper.Date)];

    private bool IsGrassroots(OrganisationId id) => OrganisationTypes.IsGrassroots(tree.TypeAt(id, paper.Date));

    private string Committee(OrganisationId id) => CommitteeNames.GetName(tree.Get(id).WithNameAt(madeAt).Name);
}
