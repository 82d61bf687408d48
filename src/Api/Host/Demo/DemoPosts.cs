using System.Collections.Frozen;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// The posts, seats and accounts of the demo province. Every holder is a full member of a cell below the organisation and holds only
/// one post. So the person who enters a vote is never the person who confirms it.
/// </summary>
internal sealed class DemoPosts
{
    /// <summary>The first members of each cell are its secretary, deputy, teller and helper. The later ones may sit in a committee.</summary>
    internal const int HelperIndex = 3;
    private const int FirstFreeIndex = 4;

    private static readonly DateOnly From = new(2025, 7, 1);

    private static readonly FrozenDictionary<string, string> UserNamePrefixes = new Dictionary<string, string>
    {
        [Roles.CellSecretary] = "bithu",
        [Roles.CellDeputy] = "phobithu",
        [Roles.Teller] = "kiemphieu",
        [Roles.Helper] = "giupdo",
        [Roles.CommitteeSecretary] = "bithu",
        [Roles.StandingDeputySecretary] = "thuongtruc",
        [Roles.OrganisationOfficer] = "tochuc",
        [Roles.OrganisationHead] = "truongban",
        [Roles.Clerk] = "vanthu",
        [Roles.ProvincialOrganisationOfficer] = "chuyenvien",
        [Roles.ProvincialOrganisationHead] = "truongban",
        [Roles.Administrator] = "quantri",
        [Roles.InspectionHead] = "chunhiem",
        [Roles.InspectionOfficer] = "kiemtra",
        [Roles.PropagandaOfficer] = "tuyengiao",
    }.ToFrozenDictionary();

    private static readonly FrozenDictionary<OrganisationId, string> UserNameSuffixes = new Dictionary<
        OrganisationId,
        string
    >
    {
        [DemoProvince.Province] = "tinh",
        [DemoProvince.Commune] = "xa01",
        [DemoProvince.MainCommittee] = "trungtam",
        [DemoProvince.MainCell] = "thon1",
        [DemoProvince.TinyCell] = "thon2",
        [DemoProvince.OneAccountCell] = "thon3",
        [DemoProvince.AbsentSecretaryCell] = "thon4",
        [DemoProvince.SectionalCommittee] = "truonghoc",
        [DemoProvince.SectionalCell] = "tieuhoc",
        [DemoProvince.DelegatedCommittee] = "congty",
        [DemoProvince.DelegatedCell] = "phanxuong1",
        [DemoProvince.GrassrootsCell] = "thon6",
    }.ToFrozenDictionary();

    private static readonly string[] CommitteePosts =
    [
        Roles.CommitteeSecretary,
        Roles.StandingDeputySecretary,
        Roles.OrganisationHead,
        Roles.OrganisationOfficer,
        Roles.Clerk,
        Roles.Teller,
    ];
    private static readonly string[] ProvincialPosts =
    [
        Roles.CommitteeSecretary,
        Roles.StandingDeputySecretary,
        Roles.ProvincialOrganisationHead,
        Roles.ProvincialOrganisationOfficer,
        Roles.Clerk,
        Roles.Administrator,
    ];

    // held by members of the committee who have no other post
    private static readonly string[] SeatedPosts =
    [
        Roles.InspectionHead,
        Roles.InspectionOfficer,
        Roles.PropagandaOfficer,
    ];

    // The organisations of the main scene, in the order in which a case passes them.
    private static readonly OrganisationId[] SceneOrder =
    [
        DemoProvince.MainCell,
        DemoProvince.MainCommittee,
        DemoProvince.Commune,
        DemoProvince.Province,
    ];

    private readonly List<Position> positions = [];
    private readonly List<BodyMember> bodyMembers = [];
    private readonly List<DemoAccount> accounts = [];
    private readonly Dictionary<OrganisationId, int> nextFreeIndexByCell = [];

    public IReadOnlyList<Position> Positions => positions;
    public IReadOnlyList<BodyMember> BodyMembers => bodyMembers;
    public IReadOnlyList<DemoAccount> Accounts => accounts;

    /// <summary>The secretary of one cell is away on a course for the whole demo, without a named substitute.</summary>
    public IReadOnlyList<Absence> Absences { get; private set; } = [];

    public static DemoPosts Build(DemoTree tree)
    {
        var posts = new DemoPosts();
        var cellsBelow = CellsBelow(tree);
        foreach (var organisation in BottomUp(tree))
            posts.Fill(organisation, cellsBelow[organisation.Id]);
        var absentee = posts.positions.Single(post =>
            post.Organisation == DemoProvince.AbsentSecretaryCell && post.Role == Roles.CellSecretary
        );
        posts.Absences = [new(absentee.Person, new DateOnly(2025, 12, 15), new DateOnly(2027, 12, 31))];
        posts.OrderAccounts();
        return posts;
    }

    private void Fill(Organisation organisation, List<DemoCell> cellsBelow)
    {
        switch (organisation.Types[0].Value)
        {
            case OrganisationTypes.Cell or OrganisationTypes.GrassrootsCell:
                FillCell(cellsBelow[0]);
                break;
            case OrganisationTypes.Province:
                // Officers of the province are members of its agencies' cells, which are below its second committee.
                FillCommittee(organisation, ProvincialPosts, cellsBelow, full: 45, standing: 15, permanent: 9);
                break;
            case OrganisationTypes.DirectSuperior:
                var standing = organisation.Flags.Any(flag => flag.Value == OrganisationFlags.NoStandingCommittee)
                    ? 0
                    : 9;
                FillCommittee(organisation, CommitteePosts, cellsBelow, full: standing == 0 ? 8 : 27, standing);
                break;
            case OrganisationTypes.SectionalCommittee:
                FillCommittee(
                    organisation,
                    [Roles.CommitteeSecretary, Roles.StandingDeputySecretary],
                    cellsBelow,
                    full: 5
                );
                break;
            default:
                FillCommittee(organisation, CommitteePosts, cellsBelow, full: 15);
                break;
        }
    }

    private void FillCell(DemoCell cell)
    {
        string[] roles =
            cell.Id == DemoProvince.OneAccountCell
                ? [Roles.CellSecretary]
                : [Roles.CellSecretary, Roles.CellDeputy, Roles.Teller];
        for (var i = 0; i < Math.Min(roles.Length, cell.FullMembers); i++)
            AssignPost(cell.FirstPerson + i, roles[i], cell.Id);
        if (cell.Id == DemoProvince.MainCell)
            AddAccount(cell.FirstPerson + HelperIndex, Roles.Helper, cell.Id);
    }

    private void FillCommittee(
        Organisation committee,
        string[] roles,
        List<DemoCell> cellsBelow,
        int full,
        int standing = 0,
        int permanent = 0
    )
    {
        var next = FreeMembers(cellsBelow).GetEnumerator();
        int NextMember() =>
            next.MoveNext()
                ? next.Current
                : throw new InvalidOperationException($"{committee.Name} has too few members for its committee.");
        var seats = new List<int>();
        foreach (var role in roles)
        {
            var person = NextMember();
            AssignPost(person, role, committee.Id);
            if (
                role
                is Roles.CommitteeSecretary
                    or Roles.StandingDeputySecretary
                    or Roles.OrganisationHead
                    or Roles.ProvincialOrganisationHead
            )
                seats.Add(person);
        }
        var officerSeats = seats.Count;
        while (seats.Count < full)
            seats.Add(NextMember());
        // An inspection commission is made up of members of the committee; a sectional one has none.
        if (roles.Contains(Roles.Clerk))
            foreach (var (role, person) in SeatedPosts.Zip(seats.Skip(officerSeats)))
                AssignPost(person, role, committee.Id);
        AddSeats(committee.Id, Bodies.FullCommittee, seats);
        AddSeats(committee.Id, Bodies.StandingCommittee, seats.Take(standing));
        AddSeats(committee.Id, Bodies.PermanentMembers, seats.Take(permanent));
        if (roles.Contains(Roles.Clerk))
            AddSeats(committee.Id, Bodies.InspectionCommission, seats.Skip(officerSeats).Take(5));
    }

    // Takes one full member from each cell in turn, nobody twice. Skips the cell with one account and the cell of two.
    private IEnumerable<int> FreeMembers(List<DemoCell> cellsBelow)
    {
        for (var found = true; found; )
        {
            found = false;
            foreach (var cell in cellsBelow)
            {
                var free = nextFreeIndexByCell.GetValueOrDefault(cell.Id, FirstFreeIndex);
                if (free >= cell.FullMembers || cell.Id == DemoProvince.OneAccountCell)
                    continue;
                nextFreeIndexByCell[cell.Id] = free + 1;
                found = true;
                yield return cell.FirstPerson + free;
            }
        }
    }

    private void AssignPost(int person, string role, OrganisationId organisation)
    {
        positions.Add(
            new Position(positions.Count + 1, new PersonId(person), DemoPeople.NameOf(person), organisation, role, From)
        );
        AddAccount(person, role, organisation);
    }

    private void AddAccount(int person, string role, OrganisationId organisation)
    {
        var place = UserNameSuffixes.TryGetValue(organisation, out var suffix) ? suffix : $"o{organisation}";
        var userName = role == Roles.Administrator ? UserNamePrefixes[role] : $"{UserNamePrefixes[role]}.{place}";
        accounts.Add(new DemoAccount(userName, new PersonId(person), DemoPeople.NameOf(person), role, organisation));
    }

    private void AddSeats(OrganisationId organisation, string body, IEnumerable<int> persons) =>
        bodyMembers.AddRange(
            persons.Select(person => new BodyMember(
                organisation,
                body,
                new PersonId(person),
                DemoPeople.NameOf(person),
                From
            ))
        );

    private void OrderAccounts()
    {
        int RankOf(DemoAccount account) =>
            !SeatedPosts.Contains(account.Role) && Array.IndexOf(SceneOrder, account.Organisation) is >= 0 and var at
                ? at
                : SceneOrder.Length;
        var ordered = accounts.OrderBy(RankOf).ToList(); // stable: within a place the posts keep the order in which they were filled
        accounts.Clear();
        accounts.AddRange(ordered);
    }

    // Handles the committees directly under the province one by one, lowest level first, so that a large committee does not take a small
    // one's people. The province follows its second committee, which supplies its officers.
    // This keeps the small province a prefix of the full one.
    private static IEnumerable<Organisation> BottomUp(DemoTree tree)
    {
        var branches = tree
            .Organisations.Skip(1)
            .GroupBy(organisation => organisation.Code.Split('.')[1])
            .Select(branch => branch.Reverse())
            .ToList();
        return branches
            .Take(2)
            .SelectMany(branch => branch)
            .Append(tree.Organisations[0])
            .Concat(branches.Skip(2).SelectMany(branch => branch));
    }

    private static Dictionary<OrganisationId, List<DemoCell>> CellsBelow(DemoTree tree)
    {
        var parents = tree.Organisations.ToDictionary(
            organisation => organisation.Id,
            organisation => organisation.Parents[0].Value
        );
        var cellsBelow = tree.Organisations.ToDictionary(organisation => organisation.Id, _ => new List<DemoCell>());
        var agencies = tree
            .Cells.Single(candidate => candidate.Id == DemoProvince.ProvincialOfficesCell)
            .Organisation.Parents[0]
            .Value!.Value;
        foreach (var cell in tree.Cells)
            for (
                OrganisationId? at = cell.Id;
                at is { } ancestor && ancestor != DemoProvince.Province;
                at = parents[ancestor]
            )
                cellsBelow[ancestor].Add(cell);
        cellsBelow[DemoProvince.Province] = cellsBelow[agencies];
        return cellsBelow;
    }
}
