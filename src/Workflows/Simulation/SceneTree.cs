using Procedures.Deadlines;
using Procedures.Organisations;
using Procedures.Rules;

namespace Procedures.Simulation;

/// <summary>The tables that hold in every scene.</summary>
/// <param name="Known">the kinds of posts and bodies; null: those that the program ships with</param>
public sealed record SimulationTables(
    CompetenceTable Competence,
    RuleBook Rules,
    WorkingCalendar Calendar,
    PostBook? Known = null
);

/// <summary>
/// Builds a scene from its description: province, commune committee, grassroots organisation and cell, with their types on each day.
/// Every holder of a post has an account, and bodies have the requested size. Ids are the same in every scene.
/// </summary>
public sealed class SceneTree
{
    public static readonly OrganisationId Province = new(1),
        Commune = new(2),
        Grassroots = new(3),
        Sectional = new(4),
        Cell = new(5),
        OtherCell = new(6),
        OtherCommune = new(7),
        OtherGrassroots = new(8),
        OtherCommuneCell = new(9),
        Offices = new(10);

    private const string UnderProvince = "under-province";

    private static readonly DateOnly Founded = new(2011, 1, 19),
        LastDateOfOldTypes = new(2026, 7, 25),
        VotingStart = new(2012, 1, 19);
    private static readonly string[] CommitteePosts =
    [
        Roles.CommitteeSecretary,
        Roles.StandingDeputySecretary,
        Roles.OrganisationHead,
        Roles.OrganisationOfficer,
        Roles.Clerk,
        Roles.Teller,
    ];

    private readonly List<Organisation> organisations = [];
    private readonly List<Position> positions = [];
    private readonly List<BodyMember> seats = [];
    private readonly List<MemberRow> members = [];
    private readonly ScenarioScene scene;
    private readonly PostBook postBook;

    private SceneTree(ScenarioScene scene, PostBook postBook)
    {
        this.scene = scene;
        this.postBook = postBook;
        AddOrganisations();
        AddCell();
        AddOtherCells();
        AddCommittees();
        AddInspection();
        AddCustomPosts();
    }

    /// <summary>Full member number n of the cell, from 1: secretary, deputy, teller, mentor, the others.</summary>
    public static PersonId Official(int number) => new(number);

    public static PersonId Helper(ScenarioScene scene) => new(Math.Min(4, scene.Officials));

    public static PersonId Secretary => new(1);

    /// <summary>The probationary member the scene's recognition is about.</summary>
    public static readonly PersonId Subject = new(900);

    /// <exception cref="FormatException">A kind of cell that the format does not have.</exception>
    public static SimulatedScene Build(ScenarioScene scene, SimulationTables tables, ScenarioSubject? subject = null)
    {
        if (scene.Kind is not ("cell" or "grassroots-cell" or UnderProvince))
            throw new FormatException($"unknown scene kind “{scene.Kind}”");
        var tree = new SceneTree(scene, tables.Known ?? PostBook.Shipped);
        if (subject?.JoinDate is { } joined)
            tree.AddProbationer(subject, joined);
        if (subject is { Official: { } official, Post: { } post })
            tree.AddPostOrSeat(Official(official), post);
        if (subject is { Official: { } former, Expelled: { } since })
        {
            var record = tree.members.First(row => row.Person == Official(former)).Record;
            tree.AddRow(record with { State = MemberStates.Expelled }, since);
        }
        return new SimulatedScene(
            new OrganisationDirectory(1, tree.organisations, tree.positions, [], tree.seats, tree.postBook),
            tables.Competence,
            scene.Answers is { } answers ? tables.Rules.WithFlags(answers) : tables.Rules,
            tables.Calendar,
            [.. tree.members],
            [.. tree.members.Select(row => row.Person).Where(person => person != Subject)]
        )
        {
            // the daily job opens cases only for the scenario's subject
            Daily = subject?.Official is { } about ? [Official(about)] : null,
            Records = scene.TermUntil is { } until
                ?
                [
                    (
                        Cell,
                        new RegisterRecord(
                            0,
                            RecordKinds.Congress,
                            Founded,
                            null,
                            JsonSerializer.SerializeToElement(new { termUntil = until })
                        )
                    ),
                ]
                : [],
        };
    }

    private bool IsGrassrootsCell => scene.Kind == "grassroots-cell";

    private void AddOrganisations()
    {
        AddOrganisation(Province, null, "Đảng bộ tỉnh Mẫu", "Mẫu Province", Always(OrganisationTypes.Province));
        var communeTypes = Reformed(OrganisationTypes.DirectSuperior, OrganisationTypes.GrassrootsCommittee);
        var grassrootsTypes = Reformed(OrganisationTypes.GrassrootsCommittee, OrganisationTypes.SubGrassrootsCommittee);
        var grassrootsCellTypes = Reformed(OrganisationTypes.GrassrootsCell, OrganisationTypes.Cell);
        var cellTypes = Always(OrganisationTypes.Cell);
        AddOrganisation(Commune, Province, "Đảng bộ xã Mẫu 01", "Mẫu 01 Commune", communeTypes);
        AddOrganisation(OtherCommune, Province, "Đảng bộ xã Mẫu 02", "Mẫu 02 Commune", communeTypes);
        AddOrganisation(
            OtherGrassroots,
            OtherCommune,
            "Đảng bộ cơ sở Mẫu 02",
            "Mẫu 02 Grassroots Committee",
            grassrootsTypes
        );
        AddOrganisation(OtherCommuneCell, OtherGrassroots, "Chi bộ Mẫu 02-1", "Cell 1 of Mẫu 02", cellTypes);
        AddOrganisation(Offices, Commune, "Chi bộ Văn phòng", "Office Cell", grassrootsCellTypes);
        if (IsGrassrootsCell)
        {
            AddOrganisation(Cell, Commune, "Chi bộ Mẫu 01", "Cell 1", grassrootsCellTypes);
            AddOrganisation(OtherCell, Commune, "Chi bộ Mẫu 01-2", "Cell 2", grassrootsCellTypes);
            return;
        }
        var flag = scene.Delegated ? OrganisationFlags.DelegatedToAdmit : null;
        var (parent, types) =
            scene.Kind == UnderProvince
                ? (Province, Always(OrganisationTypes.GrassrootsCommittee))
                : (Commune, grassrootsTypes);
        AddOrganisation(Grassroots, parent, "Đảng bộ cơ sở Mẫu 01", "Grassroots Committee", types, flag);
        var sectionalTypes = Always(OrganisationTypes.SectionalCommittee);
        if (scene.Sectional)
            AddOrganisation(Sectional, Grassroots, "Đảng bộ bộ phận Mẫu 01", "Sectional Committee", sectionalTypes);
        AddOrganisation(Cell, scene.Sectional ? Sectional : Grassroots, "Chi bộ Mẫu 01", "Cell 1", cellTypes);
        AddOrganisation(OtherCell, Grassroots, "Chi bộ Mẫu 01-2", "Cell 2", cellTypes);
    }

    private static ImmutableArray<Dated<string>> Always(string type) => Dated.Since(type, Founded);

    /// <summary>The types before and after communes became the grassroots level.</summary>
    private static ImmutableArray<Dated<string>> Reformed(string before, string after) =>
        [new(before, Founded, LastDateOfOldTypes), new(after, LastDateOfOldTypes.AddDays(1))];

    private void AddOrganisation(
        OrganisationId id,
        OrganisationId? parent,
        string name,
        string english,
        ImmutableArray<Dated<string>> types,
        string? flag = null
    ) =>
        organisations.Add(
            new Organisation(
                id,
                id.ToString(),
                name,
                english,
                Dated.Since(parent, Founded),
                types,
                flag is null ? [] : [new(flag, Founded, LastDateOfOldTypes)],
                "rural",
                Founded
            )
            {
                Kind = id == Cell ? scene.FormedAt : null,
            }
        );

    private void AddCell()
    {
        for (var number = 1; number <= scene.Officials; number++)
        {
            var isElsewhere = number > scene.Officials - scene.Elsewhere;
            var mark = isElsewhere ? "temporary-elsewhere" : scene.Marks?.GetValueOrDefault(number);
            AddOfficial(Official(number), Cell, mark);
        }
        for (var number = 1; number <= scene.Probationers; number++)
        {
            // The scene's other probationary members have dates far from the scenario's days, so that their own cases do not open during it.
            var person = new PersonId(800 + number);
            var record = NewMemberRecord(person, Cell) with
            {
                JoinDate = new(2040, 1, 2),
                ProbationEnd = new(2041, 1, 2),
            };
            AddRow(record with { State = MemberStates.Probationary }, Founded);
        }
        AddPost(Official(1), Cell, Roles.CellSecretary);
        if (scene.Officials >= 2)
            AddPost(Official(2), Cell, Roles.CellDeputy);
        if (scene.Officials >= 3)
            AddPost(Official(3), Cell, Roles.Teller);
        if (scene.CellCommittee > 0)
            AddSeats(Cell, Bodies.CellCommittee, Enumerable.Range(1, scene.CellCommittee).Select(Official));
        if (!IsGrassrootsCell)
            return;
        foreach (var role in (string[])[Roles.CommitteeSecretary, Roles.OrganisationOfficer, Roles.Clerk])
            AddPost(Official(1), Cell, role);
    }

    private void AddOtherCells()
    {
        foreach (var (cell, first) in new[] { (OtherCell, 1000), (OtherCommuneCell, 1100) })
        {
            for (var number = 1; number <= 8; number++)
                AddOfficial(new PersonId(first + number), cell);
            AddPost(new PersonId(first + 1), cell, Roles.CellSecretary);
            AddPost(new PersonId(first + 2), cell, Roles.CellDeputy);
            AddPost(new PersonId(first + 3), cell, Roles.Teller);
            if (IsGrassrootsCell && cell == OtherCell)
                foreach (var role in (string[])[Roles.CommitteeSecretary, Roles.OrganisationOfficer, Roles.Clerk])
                    AddPost(new PersonId(first + 1), cell, role);
        }
    }

    private void AddCommittees()
    {
        foreach (
            var organisation in organisations
                .Where(organisation => !OrganisationTypes.IsCell(organisation.Types[0].Value))
                .ToArray()
        )
        {
            var id = organisation.Id;
            var next = 2000 + 100 * id.Value;
            var holders = new List<PersonId>();
            foreach (
                var role in id == Province
                    ?
                    [
                        .. CommitteePosts,
                        Roles.ProvincialOrganisationHead,
                        Roles.ProvincialOrganisationOfficer,
                        Roles.Administrator,
                    ]
                    : CommitteePosts
            )
            {
                var person = new PersonId(++next);
                AddOfficial(person, Offices, scene.CommitteeMarks?.GetValueOrDefault(holders.Count + 1));
                AddPost(person, id, role);
                holders.Add(person);
            }
            var standingSize = id == Sectional ? 0 : scene.Standing;
            var committeeSize = Math.Max(scene.Committee, standingSize);
            while (holders.Count < committeeSize)
            {
                var person = new PersonId(++next);
                AddOfficial(person, Offices, scene.CommitteeMarks?.GetValueOrDefault(holders.Count + 1));
                holders.Add(person);
            }
            AddSeats(id, Bodies.FullCommittee, holders.Take(id == Grassroots ? scene.Committee : committeeSize));
            AddSeats(id, Bodies.StandingCommittee, holders.Take(standingSize));
            if (id == Province)
                AddSeats(id, Bodies.PermanentMembers, holders.Take(standingSize));
        }
    }

    /// <summary>Adds a commission of nine to every committee from the grassroots level up: its head, an officer and seven others.</summary>
    private void AddInspection()
    {
        foreach (
            var id in organisations
                .Where(organisation =>
                    !OrganisationTypes.IsCell(organisation.Types[0].Value)
                    && !OrganisationTypes.IsSectional(organisation.Types[0].Value)
                )
                .Select(organisation => organisation.Id)
                .ToArray()
        )
        {
            PersonId[] commission =
            [
                .. Enumerable.Range(2081 + 100 * id.Value, 9).Select(number => new PersonId(number)),
            ];
            foreach (var person in commission)
                AddOfficial(person, Offices);
            AddPost(commission[0], id, Roles.InspectionHead);
            AddPost(commission[1], id, Roles.InspectionOfficer);
            AddSeats(id, Bodies.InspectionCommission, commission);
        }
    }

    /// <summary>The posts that an office has added, each with a holder wherever there is such a post.</summary>
    private void AddCustomPosts()
    {
        var customPosts = postBook
            .Roles.Kinds.Where(kind => !kind.Retired && !Roles.Shipped.IsKnown(kind.Id))
            .ToArray();
        foreach (var organisation in customPosts.Length == 0 ? [] : organisations.ToArray())
        foreach (
            var (index, kind) in customPosts
                .Index()
                .Where(indexed => indexed.Item.At.Contains(organisation.Types[0].Value))
        )
        {
            var person = new PersonId(100_000 + 1000 * organisation.Id.Value + index);
            AddOfficial(person, Offices);
            AddPost(person, organisation.Id, kind.Id);
        }
    }

    /// <summary>A post, or a seat in a body: "organisation-head@commune", "full-committee@commune".</summary>
    private void AddPostOrSeat(PersonId person, string post)
    {
        var at = post.Split('@') switch
        {
            [_, "commune"] => Commune,
            [_, "grassroots"] => IsGrassrootsCell ? Cell : Grassroots,
            [_, "cell"] => Cell,
            [_, "province"] => Province,
            _ => throw new FormatException(
                $"a post in a scenario must be @cell, @grassroots, @commune or @province, not “{post}”"
            ),
        };
        if (postBook.Bodies.IsKnown(post.Split('@')[0]))
            AddSeats(at, post.Split('@')[0], [person]);
        else
            AddPost(person, at, post.Split('@')[0]);
    }

    private void AddProbationer(ScenarioSubject subject, DateOnly joined)
    {
        var decided = subject.DecisionDate ?? joined.AddMonths(-1);
        var record = NewMemberRecord(Subject, Cell, subject.Name ?? "Đảng viên dự bị 001") with
        {
            State = MemberStates.Probationary,
            BirthDate = subject.BirthDate ?? joined.AddYears(-30),
            JoinDate = joined,
            DecisionDate = decided,
            ProbationEnd = subject.ProbationEnd ?? DeadlineArithmetic.AddMonths(joined, 12),
            Helper = Helper(scene),
        };
        AddRow(record, joined);
    }

    private void AddRow(MemberRecord record, DateOnly from) =>
        members.Add(new MemberRow(record, from, null, Instant.StartOf(from), "scene"));

    private void AddOfficial(PersonId person, OrganisationId cell, string? mark = null)
    {
        var row = OfficialRow(person, cell, Founded, Instant.StartOf(Founded));
        var record = row.Record;
        if (mark is not null)
        {
            var known = MemberMark.Find(mark) ?? throw new FormatException($"unknown mark “{mark}” in a scenario");
            record = known.Set(record, true);
        }
        if (scene.Women?.Contains(person.Value) == true)
            record = record with { Sex = "female" };
        if (scene.Born?.TryGetValue(person.Value, out var born) == true)
            record = record with { BirthDate = born };
        members.Add(row with { Record = record });
        if (scene.Died?.TryGetValue(person.Value, out var died) == true)
            AddRow(record with { State = MemberStates.Deceased }, died);
    }

    /// <summary>A full member with the right to vote, counted in a cell from a day.</summary>
    public static MemberRow OfficialRow(PersonId person, OrganisationId cell, DateOnly from, Instant recorded) =>
        new(
            NewMemberRecord(person, cell) with
            {
                State = MemberStates.Official,
                JoinDate = Founded,
                OfficialDate = VotingStart,
                VotingFrom = VotingStart,
            },
            from,
            null,
            recorded,
            "scene"
        );

    private static MemberRecord NewMemberRecord(PersonId person, OrganisationId cell, string? name = null) =>
        new(
            person,
            name ?? string.Create(CultureInfo.InvariantCulture, $"Đảng viên {person.Value:0000}"),
            new DateOnly(1980, 1, 1),
            "male",
            "kinh",
            MemberStates.Official,
            cell
        );

    private void AddPost(PersonId person, OrganisationId organisation, string role) =>
        positions.Add(new Position(positions.Count + 1, person, NameOf(person), organisation, role, Founded));

    private void AddSeats(OrganisationId organisation, string body, IEnumerable<PersonId> people) =>
        seats.AddRange(people.Select(person => new BodyMember(organisation, body, person, NameOf(person), Founded)));

    private string NameOf(PersonId person) => members.First(row => row.Person == person).Record.Name;
}
