using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>Who signs a paper, with which post, and in whose name.</summary>
/// <param name="state">the case as it stood when the paper came about</param>
internal sealed class PaperSigner(CasePaper paper, CaseState state, OrganisationDirectory organisations)
{
    /// <summary>Null: nobody held the post on the paper's day.</summary>
    public Holder? Holder =>
        organisations
            .Holders(Role, paper.Issuer, paper.Date)
            .FirstOrDefault(holder => holder.How != Holder.OnBehalf && holder.Organisation == paper.Issuer);

    public string Post =>
        (Holder?.Role ?? Role) switch
        {
            Roles.CellSecretary or Roles.CommitteeSecretary => "BÍ THƯ",
            Roles.CellDeputy or Roles.StandingDeputySecretary => "PHÓ BÍ THƯ",
            Roles.InspectionHead => "CHỦ NHIỆM",
            var other => organisations.Roles.NameOf(other).ToUpperInvariant(),
        };

    /// <summary>T/M for a body, T/L by its order.</summary>
    public string Behalf
    {
        get
        {
            if (IsOfCell)
                return "T/M CHI BỘ";
            var body = Voted switch
            {
                Bodies.InspectionCommission => "ỦY BAN KIỂM TRA",
                Bodies.FullCommittee => paper.Issuer == organisations.Root ? "TỈNH ỦY" : "ĐẢNG ỦY",
                Bodies.PermanentMembers => "THƯỜNG TRỰC",
                _ => "BAN THƯỜNG VỤ",
            };
            return $"{(paper.Drawn.Signs is null ? "T/M" : "T/L")} {body}";
        }
    }

    private string Role
    {
        get
        {
            if (paper.Drawn.Signs is { } drawn)
                return drawn;
            if (IsOfCell)
                return Roles.CellSecretary;
            return Voted == Bodies.InspectionCommission ? Roles.InspectionHead : Roles.CommitteeSecretary;
        }
    }

    /// <summary>The body of the issuer that voted last in the case.</summary>
    private string? Voted =>
        state
            .Visits.Values.OrderBy(visit => visit.Number)
            .Select(visit => visit.Body)
            .LastOrDefault(body => body?.Organisation == paper.Issuer)
            ?.Body;

    private bool IsOfCell =>
        organisations.Find(paper.Issuer) is not null
        && OrganisationTypes.IsCell(organisations.TypeAt(paper.Issuer, paper.Date));
}
