using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>Who signs a paper, with which post, and in whose name. The letters after its number say which body issues it.</summary>
/// <param name="state">the case as it was when the paper was made</param>
internal sealed class PaperSigner(CasePaper paper, CaseState state, OrganisationDirectory organisations)
{
    private const string Board = "Ban Tổ chức";
    private const string Commission = "Ủy ban Kiểm tra";

    /// <summary>Null: nobody held the post on the paper's day.</summary>
    public Holder? Holder =>
        organisations
            .Holders(Role, paper.Issuer, paper.Date)
            .FirstOrDefault(holder => holder.How != Holder.OnBehalf && holder.Organisation == paper.Issuer);

    /// <summary>
    /// Whether the holder of the post made the paper on its day, and the register has since ended that post before the day. A congress
    /// that is entered later does this. The paper keeps its author as its signer.
    /// </summary>
    public bool WasReplacedAfter(CaseEntry made) =>
        made is { Person: { } author }
        && made.At.Day == paper.Date
        && made.Role == (Holder?.Role ?? Role)
        && made.Organisation == paper.Issuer
        && organisations.LostPostsOf(author, paper.Date).Contains((made.Role, paper.Issuer));

    public string Post =>
        (Holder?.Role ?? Role) switch
        {
            Roles.CellSecretary or Roles.CommitteeSecretary => "BÍ THƯ",
            Roles.CellDeputy or Roles.StandingDeputySecretary => "PHÓ BÍ THƯ",
            Roles.InspectionHead => Body == Commission ? "CHỦ NHIỆM" : "CHỦ NHIỆM ỦY BAN KIỂM TRA",
            Roles.OrganisationHead or Roles.ProvincialOrganisationHead when Organ == Board => "TRƯỞNG BAN",
            var other => organisations.Roles.NameOf(other).ToUpperInvariant(),
        };

    /// <summary>The organ of the committee that the series names. Null: the committee or the cell issues the paper itself.</summary>
    public string? Organ =>
        Symbol switch
        {
            _ when IsOfCell => null,
            "BTC" or "BTCTU" => Board,
            "UBKT" or "UBKTTU" => Commission,
            _ => null,
        };

    /// <summary>The body in whose name it is signed. Null: the cell, or the whole committee.</summary>
    public string? Body =>
        Organ
        ?? Voted switch
        {
            _ when IsOfCell => null,
            Bodies.FullCommittee => null,
            Bodies.InspectionCommission => Commission,
            Bodies.PermanentMembers => "Thường trực",
            _ => "Ban thường vụ",
        };

    /// <summary>T/M (on behalf of a body) or T/L (by order). Empty for the head of a board, because a board is not a collective body.</summary>
    public string Behalf
    {
        get
        {
            if (IsOfCell)
                return "T/M CHI BỘ";
            if (Organ == Board)
                return (Holder?.Role ?? Role) == Head ? "" : "T/L TRƯỞNG BAN";
            var body = Body?.ToUpperInvariant() ?? (IsOfProvince ? "TỈNH ỦY" : "ĐẢNG ỦY");
            return $"{(Role == Head ? "T/M" : "T/L")} {body}";
        }
    }

    /// <summary>
    /// The letters after a handwritten number. They are computed here because a drawing cannot know which level will issue the paper.
    /// </summary>
    public string Series
    {
        get
        {
            if (Symbol is not ("CB" or "ĐU" or "TU"))
                return paper.Drawn.Series;
            var kind = paper.Drawn.Series.Split('/')[0];
            if (IsOfCell)
                return $"{kind}/CB";
            return IsOfProvince ? $"{kind}/TU" : $"{kind}/ĐU";
        }
    }

    /// <summary>A congress issues its papers in its own name, not in that of the committee.</summary>
    public bool IsOfCongress => Symbol == "ĐH";

    private string? Symbol => paper.Drawn.Series.Split('/').ElementAtOrDefault(1);

    private string Role => paper.Drawn.Signs ?? Head;

    private string Head =>
        Body switch
        {
            Board => IsOfProvince ? Roles.ProvincialOrganisationHead : Roles.OrganisationHead,
            Commission => Roles.InspectionHead,
            _ => IsOfCell ? Roles.CellSecretary : Roles.CommitteeSecretary,
        };

    /// <summary>The body of the issuer that voted last in the case.</summary>
    private string? Voted =>
        state
            .Visits.Values.OrderBy(visit => visit.Number)
            .Select(visit => visit.Body)
            .LastOrDefault(body => body?.Organisation == paper.Issuer)
            ?.Body;

    private bool IsOfProvince => paper.Issuer == organisations.Root;

    private bool IsOfCell =>
        organisations.Find(paper.Issuer) is not null
        && OrganisationTypes.IsCell(organisations.TypeAt(paper.Issuer, paper.Date));
}
