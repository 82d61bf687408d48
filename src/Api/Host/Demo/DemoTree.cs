using Procedures.Organisations;
using static Procedures.Api.Host.Demo.DemoPlaces;

namespace Procedures.Api.Host.Demo;

/// <summary>A cell of the demo province and its members: persons with consecutive ids, full members first.</summary>
internal sealed record DemoCell(Organisation Organisation, int FirstPerson, int FullMembers, int Probationary)
{
    public OrganisationId Id => Organisation.Id;
    public int Members => FullMembers + Probationary;
}

/// <summary>Lays out the organisations in the order of their ids and gives every cell its members.</summary>
internal sealed class DemoTree
{
    // The full demo has exactly the size of Gia Lai province on 21 January 2026.
    private const int Communes = 135;
    private const int RuralCommunes = 110;
    private const int DirectCommittees = 139;
    private const int GrassrootsCommittees = 313;
    private const int GrassrootsCells = 1_637;
    private const int Members = 147_994;

    internal static readonly DateOnly Founded = new(2025, 7, 1);
    private static readonly DateOnly LastDayOfOldHierarchy = new(2026, 7, 25);
    private static readonly string[] OfficesOfTheProvince =
    [
        $"Đảng bộ Ủy ban nhân dân tỉnh {Province}",
        $"Đảng bộ Công an tỉnh {Province}",
        $"Đảng bộ Quân sự tỉnh {Province}",
    ];

    private readonly List<Organisation> organisations = [];
    private readonly List<DemoCell> cells = [];
    private readonly List<(Organisation Cell, int Weight)> cellsWithoutMembers = [];
    private int memberCount;

    public IReadOnlyList<Organisation> Organisations => organisations;
    public IReadOnlyList<DemoCell> Cells => cells;
    public int MemberCount => memberCount;

    public static DemoTree Small()
    {
        var tree = new DemoTree();
        tree.AddProvinceWithDemoCommune();
        return tree;
    }

    public static DemoTree Full(int times)
    {
        var tree = Small();
        tree.AddOtherOrganisations(times);
        tree.DistributeMembers(times * Members);
        return tree;
    }

    private void AddProvinceWithDemoCommune()
    {
        var province = Add(
            null,
            "52",
            $"Đảng bộ tỉnh {Province}",
            $"Party Organisation of {Province} Province",
            OrganisationTypes.Province
        );

        var commune = AddUnderProvince(
            province,
            1,
            $"Đảng bộ xã {MainCommune}",
            $"Party Organisation of {MainCommune} Commune",
            "rural"
        );
        var main = AddCommittee(
            commune,
            1,
            $"Đảng bộ khu Trung tâm xã {MainCommune}",
            $"Centre Party Organisation, {MainCommune}"
        );
        AddSubordinateCell(main, 1, HamletCell(commune: 1, 1), 20, 2);
        AddSubordinateCell(main, 2, HamletCell(commune: 1, 2), 2, 1);
        AddSubordinateCell(main, 3, HamletCell(commune: 1, 3), 11, 1);
        AddSubordinateCell(main, 4, HamletCell(commune: 1, 4), 16, 1);
        AddSubordinateCell(main, 5, HamletCell(commune: 1, 5), 18, 1);

        var offices = AddCommittee(
            commune,
            2,
            $"Đảng bộ khối Cơ quan xã {MainCommune}",
            $"Offices Party Organisation, {MainCommune}"
        );
        var schools = Add(
            offices,
            $"{offices.Code}.001",
            $"Đảng bộ bộ phận các Trường học xã {MainCommune}",
            $"Schools Sectional Party Organisation, {MainCommune}",
            OrganisationTypes.SectionalCommittee
        );
        AddSubordinateCell(
            schools,
            1,
            new($"Chi bộ Trường Tiểu học {MainCommune}", $"{MainCommune} Primary School Cell"),
            14,
            1
        );
        AddSubordinateCell(
            schools,
            2,
            new($"Chi bộ Trường Mầm non {MainCommune}", $"{MainCommune} Nursery School Cell"),
            12,
            1
        );
        AddSubordinateCell(
            offices,
            3,
            new($"Chi bộ Văn phòng Đảng ủy xã {MainCommune}", $"Party Office Cell, {MainCommune}"),
            15,
            1
        );

        var company = AddCommittee(
            commune,
            3,
            $"Đảng bộ Công ty Chè {MainCommune}",
            $"{MainCommune} Tea Company Party Organisation",
            OrganisationFlags.DelegatedToAdmit
        );
        AddSubordinateCell(company, 1, new("Chi bộ Phân xưởng 1", "Workshop 1 Cell"), 20, 2);
        AddSubordinateCell(company, 2, new("Chi bộ Phân xưởng 2", "Workshop 2 Cell"), 16, 1);

        for (var hamlet = 6; hamlet <= 14; hamlet++)
            AddCell(
                AddGrassrootsCell(commune, hamlet - 2, HamletCell(commune: 1, hamlet)),
                12 + hamlet % 5,
                1 + hamlet % 2
            );

        var agencies = AddUnderProvince(
            province,
            2,
            $"Đảng bộ các cơ quan Đảng tỉnh {Province}",
            "Party Organisation of the Provincial Party Agencies",
            "urban"
        );
        AddCell(
            AddGrassrootsCell(agencies, 1, new("Chi bộ Ban Tổ chức Tỉnh ủy", "Provincial Organisation Board Cell")),
            34,
            1
        );
        AddCell(AddGrassrootsCell(agencies, 2, new("Chi bộ Văn phòng Tỉnh ủy", "Provincial Party Office Cell")), 40, 1);
        var front = AddCommittee(
            agencies,
            3,
            $"Đảng bộ Ủy ban Mặt trận tỉnh {Province}",
            "Provincial Fatherland Front Party Organisation"
        );
        AddSubordinateCell(front, 1, new("Chi bộ Ban Phong trào", "Mass Movements Board Cell"), 24, 1);
        AddSubordinateCell(front, 2, new("Chi bộ Văn phòng Mặt trận", "Fatherland Front Office Cell"), 22, 0);

        // its full committee decides; two of its cells are just below and at the size from which a cell elects a committee
        var small = AddUnderProvince(
            province,
            3,
            $"Đảng bộ xã {SmallCommune}",
            $"Party Organisation of {SmallCommune} Commune",
            "rural",
            OrganisationFlags.NoStandingCommittee
        );
        AddCell(
            AddGrassrootsCell(
                small,
                1,
                new($"Chi bộ Trạm Y tế xã {SmallCommune}", $"Health Station Cell, {SmallCommune}")
            ),
            8,
            0
        );
        AddCell(
            AddGrassrootsCell(
                small,
                2,
                new($"Chi bộ Trường Tiểu học {SmallCommune}", $"{SmallCommune} Primary School Cell")
            ),
            9,
            0
        );
        AddCell(
            AddGrassrootsCell(
                small,
                3,
                new($"Chi bộ Văn phòng Đảng ủy xã {SmallCommune}", $"Party Office Cell, {SmallCommune}")
            ),
            16,
            0
        );
    }

    private void AddOtherOrganisations(int times)
    {
        var province = organisations[0];
        var direct = times * DirectCommittees - CountOf(OrganisationTypes.DirectSuperior);
        var committees = times * GrassrootsCommittees - CountOf(OrganisationTypes.GrassrootsCommittee);
        var grassrootsCells = times * GrassrootsCells - CountOf(OrganisationTypes.GrassrootsCell);
        for (var i = 0; i < direct; i++)
        {
            var number = i + 3; // 1 and 2 are the small province's communes; three later numbers are provincial offices
            var parent = number is > Communes and < DirectCommittees
                ? AddUnderProvince(
                    province,
                    number + 1,
                    OfficesOfTheProvince[number - Communes - 1],
                    $"Provincial Office Party Organisation {number - Communes + 1}",
                    "urban"
                )
                : AddCommune(province, number);
            var childNumber = 0;
            var cellNumber = 0;
            for (var remaining = Share(committees, i, direct); remaining > 0; remaining--)
            {
                var committee = AddCommittee(
                    parent,
                    ++childNumber,
                    $"Đảng bộ cơ sở {childNumber:00} {ShortName(parent)}",
                    $"Grassroots Party Organisation {childNumber:00} of {parent.NameEn}"
                );
                for (var cell = 1; cell <= 6 + Hash(committee.Id.Value) % 13; cell++)
                    SizeLater(AddCellWithoutMembers(committee, cell, CellName(number, ++cellNumber)));
            }
            for (var remaining = Share(grassrootsCells, i, direct); remaining > 0; remaining--)
                SizeLater(AddGrassrootsCell(parent, ++childNumber, CellName(number, ++cellNumber)));
        }
    }

    /// <summary>A commune's cells are named after its hamlets. Those of a ward or an office are numbered.</summary>
    private static Text CellName(int commune, int number) =>
        commune switch
        {
            <= RuralCommunes => HamletCell(commune, number),
            > Communes and < DirectCommittees => new($"Chi bộ số {number}", $"Cell {number}"),
            _ => new($"Chi bộ tổ dân phố {number}", $"Neighbourhood {number} Cell"),
        };

    private static Text HamletCell(int commune, int number)
    {
        var hamlet = Hamlet(commune, number);
        return new($"Chi bộ thôn {hamlet}", $"{hamlet} Hamlet Cell");
    }

    private Organisation AddCommune(Organisation province, int number)
    {
        var isWard = number > RuralCommunes;
        var countryArea = number % 3 == 0 ? "mountain" : "rural";
        var flags = new List<string>();
        if (number % 3 == 0)
            flags.Add(OrganisationFlags.EthnicMinority);
        if (number % 17 == 0)
            flags.Add(OrganisationFlags.Border);
        return AddUnderProvince(
            province,
            number + 1,
            $"Đảng bộ {(isWard ? "phường" : "xã")} {Commune(number)}",
            $"Party Organisation of {Commune(number)} {(isWard ? "Ward" : "Commune")}",
            isWard ? "urban" : countryArea,
            [.. flags]
        );
    }

    // Distributes the remaining members by weight. The running sum makes the total exact.
    private void DistributeMembers(int members)
    {
        long rest = members - memberCount,
            weights = cellsWithoutMembers.Sum(entry => (long)entry.Weight),
            sum = 0;
        foreach (var (organisation, weight) in cellsWithoutMembers)
        {
            var size = (int)((sum + weight) * rest / weights - sum * rest / weights);
            sum += weight;
            var usualProbationary = size > 35 ? 2 : 1;
            var probationary = Hash(organisation.Id.Value * 3) % 3 == 0 ? 0 : usualProbationary;
            AddCell(organisation, size - probationary, probationary);
        }
    }

    private void SizeLater(Organisation cell) =>
        cellsWithoutMembers.Add((cell, Weight: 12 + Hash(organisations.Count) % 32));

    private int CountOf(string type) => organisations.Count(organisation => HasType(organisation, type));

    private Organisation AddUnderProvince(
        Organisation province,
        int number,
        string name,
        string nameEn,
        string area,
        params string[] flags
    ) =>
        Add(
            province,
            $"{province.Code}.{number:000}",
            name,
            nameEn,
            OrganisationTypes.DirectSuperior,
            OrganisationTypes.GrassrootsCommittee,
            area,
            flags
        );

    /// <summary>Adds a committee that is too small for a standing committee, so its full committee decides.</summary>
    private Organisation AddCommittee(
        Organisation parent,
        int number,
        string name,
        string nameEn,
        params string[] flags
    ) =>
        Add(
            parent,
            $"{parent.Code}.{number:000}",
            name,
            nameEn,
            OrganisationTypes.GrassrootsCommittee,
            OrganisationTypes.SubGrassrootsCommittee,
            parent.Area,
            [OrganisationFlags.NoStandingCommittee, .. flags]
        );

    private Organisation AddGrassrootsCell(Organisation parent, int number, Text name) =>
        Add(
            parent,
            $"{parent.Code}.{number:000}",
            name.Vi,
            name.En,
            OrganisationTypes.GrassrootsCell,
            OrganisationTypes.Cell
        );

    private Organisation AddCellWithoutMembers(Organisation parent, int number, Text name) =>
        Add(
            parent,
            HasType(parent, OrganisationTypes.SectionalCommittee)
                ? $"{parent.Code}.{number:000}"
                : $"{parent.Code}.000.{number:000}",
            name.Vi,
            name.En,
            OrganisationTypes.Cell
        );

    private void AddSubordinateCell(Organisation parent, int number, Text name, int official, int probationary) =>
        AddCell(AddCellWithoutMembers(parent, number, name), official, probationary);

    private void AddCell(Organisation organisation, int official, int probationary)
    {
        cells.Add(new DemoCell(organisation, memberCount + 1, official, probationary));
        memberCount += official + probationary;
    }

    private Organisation Add(
        Organisation? parent,
        string code,
        string name,
        string nameEn,
        string type,
        string? typeInNewHierarchy = null,
        string? area = null,
        params string[] flags
    )
    {
        var organisation = new Organisation(
            new OrganisationId(organisations.Count + 1),
            code,
            name,
            nameEn,
            Dated.Since<OrganisationId?>(parent?.Id, Founded),
            typeInNewHierarchy is null
                ? Dated.Since(type, Founded)
                :
                [
                    new(type, Founded, LastDayOfOldHierarchy),
                    new(typeInNewHierarchy, LastDayOfOldHierarchy.AddDays(1)),
                ],
            [.. flags.Select(flag => new Dated<string>(flag, Founded))],
            area ?? parent?.Area,
            Founded
        )
        {
            Kind = KindOf(name) ?? parent?.Kind,
            Term = type is OrganisationTypes.Cell or OrganisationTypes.GrassrootsCell ? null : Term,
        };
        organisations.Add(organisation);
        return organisation;
    }

    private static readonly CommitteeTerm Term = new(Founded, "2025–2030");

    private static string? KindOf(string name)
    {
        if (name.Contains(" xã ", StringComparison.Ordinal))
            return OrganisationKinds.Commune;
        return name.Contains(" phường ", StringComparison.Ordinal) ? OrganisationKinds.Ward : null;
    }

    private static bool HasType(Organisation organisation, string type) => organisation.Types[0].Value == type;

    private static string ShortName(Organisation parent) =>
        parent.Name.Replace("Đảng bộ ", "", StringComparison.Ordinal);

    private static int Share(int total, int i, int parts) => (i + 1) * total / parts - i * total / parts;

    /// <summary>A deterministic hash that is the same on every machine and never negative.</summary>
    internal static int Hash(int value)
    {
        var x = unchecked((uint)value * 2_654_435_769u);
        x ^= x >> 15;
        x = unchecked(x * 2_246_822_519u);
        return (int)((x ^ (x >> 13)) & 0x7FFF_FFFF);
    }
}
