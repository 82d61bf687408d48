using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>Who signs a paper, with which post, and in whose name. The letters after its number say which body issues it.</summary>
/// <param name="state">the case as it was when the paper was made</param>
internal sealed class PaperSigner(CasePaper paper, CaseState state, OrganisationDirectory organisations)
{
    private const string Commission = "Ủy ban Kiểm tra";
    private const string StandingCommittee = "Ban thường vụ";
    private const string PermanentMembers = "Thường trực";

    /// <summary>The row of the competence table that fits the case. It names the body of a paper that comes before the vote.</summary>
    public Competence? Competence { get; init; }

    /// <summary>True for a paper of <see cref="MergeFieldRevision.First"/>, which keeps the words that it had.</summary>
    public bool IsOfFirstRevision { get; init; }

    /// <summary>False for a paper that is older than <see cref="MergeFieldRevision.OneIdentity"/>.</summary>
    public bool HasOneIdentity { get; init; } = true;

    /// <summary>The people whom the paper is about. They do not sign it.</summary>
    public IReadOnlySet<PersonId> Concerned { get; init; } = PaperIdentity.ConcernedBy(paper.Definition, state, []);

    /// <summary>Null: nobody who may sign held the post on the paper's day.</summary>
    public Holder? Holder =>
        IsOfFirstRevision
            ? FirstRevisionHolder
            : PaperIdentity.SignerOf(Role, paper.Issuer, Concerned, organisations, paper.Date);

    /// <summary>The holder of the post is the person concerned, and has no deputy. The office decides who signs.</summary>
    public bool IsLeftOpen =>
        Holder is null
        && organisations.PostAt(paper.Issuer, Role, paper.Date).Any(post => Concerned.Contains(post.Person));

    /// <summary><see cref="Holder"/> in the first revision, where a substitute signed. Never change its output.</summary>
    private Holder? FirstRevisionHolder =>
        organisations
            .Holders(Role, paper.Issuer, paper.Date)
            .FirstOrDefault(holder => holder.How != Holder.OnBehalf && holder.Organisation == paper.Issuer);

    /// <summary>
    /// Whether the author held the signing post when the paper was made, but has since lost it with effect from an
    /// earlier date. This happens when a congress is entered late, or a sanction takes effect on the same day. The
    /// author remains the signer.
    /// </summary>
    public bool WasReplacedAfter(CaseEntry entry) =>
        entry is { Person: { } author }
        && !Concerned.Contains(author)
        && entry.At.Day == paper.Date
        && (entry.Role == (Holder?.Role ?? Role) || HasOneIdentity && entry.Role == Role)
        && entry.Organisation == paper.Issuer
        && organisations.LostPostsOf(author, paper.Date).Contains((entry.Role, paper.Issuer));

    public string Post => TitleOf(Holder?.Role ?? Role);

    public string TitleOf(string role) =>
        role switch
        {
            Roles.CellSecretary or Roles.CommitteeSecretary => "BÍ THƯ",
            Roles.CellDeputy or Roles.StandingDeputySecretary => "PHÓ BÍ THƯ",
            Roles.InspectionHead => Body == Commission ? "CHỦ NHIỆM" : "CHỦ NHIỆM ỦY BAN KIỂM TRA",
            Roles.OrganisationHead or Roles.ProvincialOrganisationHead when IsOfBoard => "TRƯỞNG BAN",
            var other => NameOf(other).ToUpperInvariant(),
        };

    /// <summary>
    /// The board or commission that issues the paper. Null if the committee or the cell issues it itself.
    /// </summary>
    public string? Organ
    {
        get
        {
            if (IsOfCell)
                return null;
            if (IsOfBoard)
                return organisations.Find(paper.Issuer)?.BoardAt(paper.Date)?.Name ?? BoardName.DefaultName;
            return PaperSeries.IsOfCommission(paper.Definition.Series) || IsByCommission ? Commission : null;
        }
    }

    /// <summary>The body in whose name it is signed. Null: the cell, or the whole committee.</summary>
    public string? Body
    {
        get
        {
            if (IsOfCell || Organ is not null)
                return Organ;
            if (IsOfFirstRevision)
                return FirstRevisionBody;
            return (state.LastBodyOf(paper.Issuer) ?? OrderingBody) switch
            {
                Bodies.StandingCommittee => StandingCommittee,
                Bodies.PermanentMembers => PermanentMembers,
                _ => null,
            };
        }
    }

    /// <summary>T/M (on behalf of a body) or T/L (by order). Empty for the head of a board, because a board is not a collective body.</summary>
    public string Behalf
    {
        get
        {
            if (IsOfCell)
                return "T/M CHI BỘ";
            if (IsOfBoard)
                return (Holder?.Role ?? Role) == HeadRole ? "" : "T/L TRƯỞNG BAN";
            var body = Body?.ToUpperInvariant() ?? (IsOfProvince ? "TỈNH ỦY" : "ĐẢNG ỦY");
            return $"{(Role == HeadRole ? "T/M" : "T/L")} {body}";
        }
    }

    /// <summary>The letters after the number. A number from the register comes with them.</summary>
    public string Series
    {
        get
        {
            if (IsOfFirstRevision)
                return FirstRevisionSeries;
            var series = paper.Definition.Series;
            if (paper.Number is not null || series.Length == 0)
                return series;
            var whole = HasSymbol || IsNumberedByRegister ? series : $"{series}/{PaperSeries.Committee}";
            return PaperIdentity.SeriesOf(whole, ActingBody, paper.Issuer, organisations, paper.Date);
        }
    }

    /// <summary>A congress issues its papers in its own name, not in that of the committee.</summary>
    public bool IsOfCongress => PaperSeries.SymbolOf(paper.Definition.Series) == PaperSeries.Congress;

    private bool HasSymbol => PaperSeries.SymbolOf(paper.Definition.Series) is not null;

    private bool IsNumberedByRegister => paper.Definition.Outcomes.Contains(DocumentStep.Issued);

    /// <summary>Whether the commission acts for the committee. The engine has decided that already if a committee's book gave the number.</summary>
    private bool IsByCommission
    {
        get
        {
            if (IsOfFirstRevision || IsOfCongress)
                return false;
            if (paper.Number is not null)
                return !PaperSeries.FollowsIssuer(paper.Definition.Series)
                    && state.LastBodyOf(paper.Issuer) == Bodies.InspectionCommission;
            return ActingBody == Bodies.InspectionCommission;
        }
    }

    private string? ActingBody => PaperIdentity.BodyOf(paper.Definition.Issuer, paper.Issuer, state, Competence);

    /// <summary>The body by whose order somebody other than the secretary signs; null if the secretary signs.</summary>
    private string? OrderingBody =>
        paper.Definition.Signs is null or Roles.CommitteeSecretary
            ? null
            : organisations.ActingBody(paper.Issuer, Bodies.StandingCommittee, paper.Date);

    private string Role => paper.Definition.Signs is { } role && !IsMissingInCell(role) ? role : HeadRole;

    /// <summary>
    /// Whether the issuer is a cell that has no such post, such as head of a board. Its secretary then signs.
    /// </summary>
    private bool IsMissingInCell(string role) =>
        !IsOfFirstRevision
        && IsOfCell
        && organisations.Roles.Find(role) is { } post
        && !post.At.Contains(organisations.TypeAt(paper.Issuer, paper.Date));

    private string HeadRole =>
        Body switch
        {
            _ when IsOfBoard => IsOfProvince ? Roles.ProvincialOrganisationHead : Roles.OrganisationHead,
            Commission => Roles.InspectionHead,
            _ => IsOfCell ? Roles.CellSecretary : Roles.CommitteeSecretary,
        };

    /// <summary><see cref="Body"/> in the first revision. Never change its output.</summary>
    private string? FirstRevisionBody =>
        state
            .Visits.Values.OrderBy(visit => visit.Number)
            .Select(visit => visit.Body)
            .LastOrDefault(body => body?.Organisation == paper.Issuer)
            ?.Body switch
        {
            Bodies.FullCommittee => null,
            Bodies.InspectionCommission => Commission,
            Bodies.PermanentMembers => PermanentMembers,
            _ => StandingCommittee,
        };

    /// <summary><see cref="Series"/> in the first revision. Never change its output.</summary>
    private string FirstRevisionSeries
    {
        get
        {
            if (!PaperSeries.IsOfOrganisation(paper.Definition.Series))
                return paper.Definition.Series;
            var kind = paper.Definition.Series.Split('/')[0];
            if (IsOfCell)
                return $"{kind}/CB";
            return IsOfProvince ? $"{kind}/TU" : $"{kind}/ĐU";
        }
    }

    private string NameOf(string role) =>
        Roles.IsOfBoard(role)
            ? organisations.LabelOfPost(role, paper.Issuer, paper.Date).Vi
            : organisations.Roles.NameOf(role);

    private bool IsOfBoard =>
        !IsOfCell && PaperSeries.IsOfBoard(paper.Definition.Series, organisations.Find(paper.Issuer));

    private bool IsOfProvince => paper.Issuer == organisations.Root;

    private bool IsOfCell =>
        organisations.Find(paper.Issuer) is not null
        && OrganisationTypes.IsCell(organisations.TypeAt(paper.Issuer, paper.Date));
}
