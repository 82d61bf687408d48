using Procedures.Organisations;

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
    private const int DirectCommittees = 139;
    private const int GrassrootsCommittees = 313;
    private const int GrassrootsCells = 1_637;
    private const int Members = 147_994;

    internal static readonly DateOnly Founded = new(2025, 7, 1);
    private static readonly DateOnly LastDayOfOldHierarchy = new(2026, 7, 25);
    private static readonly string[] OfficesOfTheProvince =
    [
        "Đảng bộ Ủy ban nhân dân tỉnh Mẫu",
        "Đảng bộ Công an tỉnh Mẫu",
        "Đảng bộ Quân sự tỉnh Mẫu",
    ];

    private readonly List<Organisation> organisations = [];
    private readonly List<DemoCell> cells = [];
    private readonly List<(Organisation Cell, int Weight)> unsized = [];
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
        tree.ShareOutMembers(times * Members);
        return tree;
    }

    private void AddProvinceWithDemoCommune()
    {
        var province = Add(
            null,
            "52",
            "Đảng bộ tỉnh Mẫu",
            "Party Organisation of Mẫu Province",
            OrganisationTypes.Province
        );

        var commune = AddUnderProvince(
            province,
            1,
            "Đảng bộ xã Mẫu 01",
            "Party Organisation of Mẫu 01 Commune",
            "rural"
        );
        var main = AddCommittee(commune, 1, "Đảng bộ khu Trung tâm xã Mẫu 01", "Centre Party Organisation, Mẫu 01");
        AddSubordinateCell(main, 1, "Chi bộ thôn 1", "Hamlet 1 Cell", 20, 2);
        AddSubordinateCell(main, 2, "Chi bộ thôn 2", "Hamlet 2 Cell", 2, 1);
        AddSubordinateCell(main, 3, "Chi bộ thôn 3", "Hamlet 3 Cell", 11, 1);
        AddSubordinateCell(main, 4, "Chi bộ thôn 4", "Hamlet 4 Cell", 16, 1);
        AddSubordinateCell(main, 5, "Chi bộ thôn 5", "Hamlet 5 Cell", 18, 1);

        var offices = AddCommittee(commune, 2, "Đảng bộ khối Cơ quan xã Mẫu 01", "Offices Party Organisation, Mẫu 01");
        var schools = Add(
            offices,
            $"{offices.Code}.001",
            "Đảng bộ bộ phận các Trường học xã Mẫu 01",
            "Schools Sectional Party Organisation, Mẫu 01",
            OrganisationTypes.SectionalCommittee
        );
        AddSubordinateCell(schools, 1, "Chi bộ Trường Tiểu học Mẫu 01", "Mẫu 01 Primary School Cell", 14, 1);
        AddSubordinateCell(schools, 2, "Chi bộ Trường Mầm non Mẫu 01", "Mẫu 01 Nursery School Cell", 12, 1);
        AddSubordinateCell(offices, 3, "Chi bộ Văn phòng Đảng ủy xã Mẫu 01", "Party Office Cell, Mẫu 01", 15, 1);

        var company = AddCommittee(
            commune,
            3,
            "Đảng bộ Công ty Chè Mẫu 01",
            "Mẫu 01 Tea Company Party Organisation",
            OrganisationFlags.DelegatedToAdmit
        );
        AddSubordinateCell(company, 1, "Chi bộ Phân xưởng 1", "Workshop 1 Cell", 20, 2);
        AddSubordinateCell(company, 2, "Chi bộ Phân xưởng 2", "Workshop 2 Cell", 16, 1);

        for (var hamlet = 6; hamlet <= 14; hamlet++)
            AddCell(
                AddGrassrootsCell(commune, hamlet - 2, $"Chi bộ thôn {hamlet}", $"Hamlet {hamlet} Cell"),
                12 + hamlet % 5,
                1 + hamlet % 2
            );

        var agencies = AddUnderProvince(
            province,
            2,
            "Đảng bộ các cơ quan Đảng tỉnh Mẫu",
            "Party Organisation of the Provincial Party Agencies",
            "urban"
        );
        AddCell(
            AddGrassrootsCell(agencies, 1, "Chi bộ Ban Tổ chức Tỉnh ủy", "Provincial Organisation Board Cell"),
            34,
            1
        );
        AddCell(AddGrassrootsCell(agencies, 2, "Chi bộ Văn phòng Tỉnh ủy", "Provincial Party Office Cell"), 40, 1);
        var front = AddCommittee(
            agencies,
            3,
            "Đảng bộ Ủy ban Mặt trận tỉnh Mẫu",
            "Provincial Fatherland Front Party Organisation"
        );
        AddSubordinateCell(front, 1, "Chi bộ Ban Phong trào", "Mass Movements Board Cell", 24, 1);
        AddSubordinateCell(front, 2, "Chi bộ Văn phòng Mặt trận", "Fatherland Front Office Cell", 22, 0);

        // its full committee decides; two of its cells are just below and at the size from which a cell elects a committee
        var small = AddUnderProvince(
            province,
            3,
            "Đảng bộ xã Mẫu 02",
            "Party Organisation of Mẫu 02 Commune",
            "rural",
            OrganisationFlags.NoStandingCommittee
        );
        AddCell(AddGrassrootsCell(small, 1, "Chi bộ Trạm Y tế xã Mẫu 02", "Health Station Cell, Mẫu 02"), 8, 0);
        AddCell(AddGrassrootsCell(small, 2, "Chi bộ Trường Tiểu học Mẫu 02", "Mẫu 02 Primary School Cell"), 9, 0);
        AddCell(AddGrassrootsCell(small, 3, "Chi bộ Văn phòng Đảng ủy xã Mẫu 02", "Party Office Cell, Mẫu 02"), 16, 0);
    }

    private void AddOtherOrganisations(int times)
    {
        var province = organisations[0];
        var direct = times * DirectCommittees - CountOf(OrganisationTypes.DirectSuperior);
        var committees = times * GrassrootsCommittees - CountOf(OrganisationTypes.GrassrootsCommittee);
        var grassrootsCells = times * GrassrootsCells - CountOf(OrganisationTypes.GrassrootsCell);
        for (var i = 0; i < direct; i++)
        {
            var number = i + 3; // communes go on after the two of the small province, and three are the other offices of the province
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
            for (var remaining = Share(committees, i, direct); remaining > 0; remaining--)
            {
                var committee = AddCommittee(
                    parent,
                    ++childNumber,
                    $"Đảng bộ cơ sở {childNumber:00} {ShortName(parent)}",
                    $"Grassroots Party Organisation {childNumber:00} of {parent.NameEn}"
                );
                for (var hamlet = 1; hamlet <= 6 + Hash(committee.Id.Value) % 13; hamlet++)
                    SizeLater(AddUnsized(committee, hamlet, $"Chi bộ thôn {hamlet}", $"Hamlet {hamlet} Cell"));
            }
            for (var remaining = Share(grassrootsCells, i, direct); remaining > 0; remaining--)
            {
                ++childNumber;
                SizeLater(
                    AddGrassrootsCell(parent, childNumber, $"Chi bộ thôn {childNumber}", $"Hamlet {childNumber} Cell")
                );
            }
        }
    }

    private Organisation AddCommune(Organisation province, int number)
    {
        var isWard = number > 110;
        var countryArea = number % 3 == 0 ? "mountain" : "rural";
        var flags = new List<string>();
        if (number % 3 == 0)
            flags.Add(OrganisationFlags.EthnicMinority);
        if (number % 17 == 0)
            flags.Add(OrganisationFlags.Border);
        return AddUnderProvince(
            province,
            number + 1,
            $"Đảng bộ {(isWard ? "phường" : "xã")} Mẫu {number:00}",
            $"Party Organisation of Mẫu {number:00} {(isWard ? "Ward" : "Commune")}",
            isWard ? "urban" : countryArea,
            [.. flags]
        );
    }

    // The members that are left, shared out by weight; the running sum makes the total exact.
    private void ShareOutMembers(int members)
    {
        long rest = members - memberCount,
            weights = unsized.Sum(entry => (long)entry.Weight),
            sum = 0;
        foreach (var (organisation, weight) in unsized)
        {
            var size = (int)((sum + weight) * rest / weights - sum * rest / weights);
            sum += weight;
            var usualProbationary = size > 35 ? 2 : 1;
            var probationary = Hash(organisation.Id.Value * 3) % 3 == 0 ? 0 : usualProbationary;
            AddCell(organisation, size - probationary, probationary);
        }
    }

    private void SizeLater(Organisation cell) => unsized.Add((cell, Weight: 12 + Hash(organisations.Count) % 32));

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

    /// <summary>Too small for a standing committee: its full committee decides.</summary>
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

    private Organisation AddGrassrootsCell(Organisation parent, int number, string name, string nameEn) =>
        Add(
            parent,
            $"{parent.Code}.{number:000}",
            name,
            nameEn,
            OrganisationTypes.GrassrootsCell,
            OrganisationTypes.Cell
        );

    private Organisation AddUnsized(Organisation parent, int number, string name, string nameEn) =>
        Add(
            parent,
            HasType(parent, OrganisationTypes.SectionalCommittee)
                ? $"{parent.Code}.{number:000}"
                : $"{parent.Code}.000.{number:000}",
            name,
            nameEn,
            OrganisationTypes.Cell
        );

    private void AddSubordinateCell(
        Organisation parent,
        int number,
        string name,
        string nameEn,
        int official,
        int probationary
    ) => AddCell(AddUnsized(parent, number, name, nameEn), official, probationary);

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

    /// <summary>The same scattered number for the same input on every machine; never negative.</summary>
    internal static int Hash(int value)
    {
        var x = unchecked((uint)value * 2_654_435_769u);
        x ^= x >> 15;
        x = unchecked(x * 2_246_822_519u);
        return (int)((x ^ (x >> 13)) & 0x7FFF_FFFF);
    }
}
