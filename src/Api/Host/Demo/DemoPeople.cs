using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>The members of the demo province: name, dates and state follow from the person's number and cell.</summary>
internal static class DemoPeople
{
    public const string Kinh = "kinh";

    /// <summary>One member in so many belongs to a minority.</summary>
    private const int MinorityOneIn = 6;

    /// <summary>The first Kinh names are for applicants, so that no applicant has the name of a member.</summary>
    private const int ApplicantNames = 100;

    /// <summary>The members whom visitors see first. Their names are chosen so that no two share a given name.</summary>
    private static readonly string[] MainCell =
    [
        "Nguyễn Xuân Cảnh",
        "Đặng Đình Chiến",
        "Phạm Văn Tuấn",
        "Đinh Văn Khit",
        "Lê Văn Bách",
        "Đỗ Quốc Hải",
        "H’Rin Êban",
        "Dương Hữu Lộc",
        "Trần Đình Vinh",
        "Trần Thị Kim Hiền",
        "Phan Thị Hương",
        "Huỳnh Thị Sen",
        "Nguyễn Công Danh",
        "Hoàng Thị Thảo",
        "Võ Thị Uyên",
        "Ngô Thị Mỹ Lan",
        "Đinh Grin",
        "Hoàng Văn Quân",
        "Đinh Xuân Dôl",
        "Siu Thị Oanh",
        "Bùi Xuân Nam",
        "Phạm Thị Mai",
    ];

    private static readonly string[] Minorities =
    [
        "jrai",
        "jrai",
        "jrai",
        "bahnar",
        "bahnar",
        "ede",
        "ede",
        "xedang",
        "tay",
        "hmong",
        DemoNames.Khmer,
    ];

    /// <summary>
    /// The members who have the name of an earlier member. Two of the pairs share a cell.
    /// Nobody else in the small province has a namesake.
    /// </summary>
    private static readonly Dictionary<int, int> Namesakes = new()
    {
        [262] = 261,
        [276] = 247,
        [372] = 348,
    };

    private static readonly DateOnly RegisterFrom = new(2025, 7, 1);

    // Main scene: one probation ends on 5-3-2026, within the time in which recognitions open at the start of the demo; the other ends on 12-11-2026.
    private static readonly DateOnly[] JoinDatesOfTheMainScene = [new(2025, 3, 5), new(2025, 11, 12)];

    /// <summary>The members of a cell have consecutive numbers, so they get different names.</summary>
    public static string NameOf(int person)
    {
        if (person <= MainCell.Length)
            return MainCell[person - 1];
        if (Namesakes.TryGetValue(person, out var namesake))
            return NameOf(namesake);
        var ethnicity = EthnicityOf(person);
        var names = DemoNames.Build(ethnicity, IsFemale(person));
        if (ethnicity == Kinh)
            names = names[ApplicantNames..];
        return names[person % names.Length];
    }

    public static string NameOfApplicant(int number) =>
        DemoNames.Build(Kinh, IsFemale(number))[..ApplicantNames][number];

    public static string SexOfApplicant(string name) =>
        DemoNames.Build(Kinh, isFemale: true).Contains(name) ? "female" : "male";

    /// <summary>A father has the family name of his child.</summary>
    public static string NameOfParent(string child, bool isMother)
    {
        var names = DemoNames.Build(Kinh, isMother);
        var name = names[DemoTree.Hash(child.Sum(letter => letter)) % names.Length];
        return isMother ? name : $"{child.Split(' ')[0]} {name.Split(' ', 2)[1]}";
    }

    public static IEnumerable<MemberRow> Build(DemoCell cell)
    {
        for (var i = 0; i < cell.Members; i++)
        {
            var record =
                i < cell.FullMembers
                    ? FullMember(cell, cell.FirstPerson + i)
                    : ProbationaryMember(cell, i - cell.FullMembers);
            var from = record.JoinDate > RegisterFrom ? record.JoinDate.Value : RegisterFrom;
            yield return new MemberRow(record, from, null, Instant.StartOf(from), "import");
        }
    }

    private static MemberRecord FullMember(DemoCell cell, int person)
    {
        var birth = new DateOnly(1956, 1, 1).AddDays(DemoTree.Hash(person * 5) % 15_000);
        var joinDate = birth.AddYears(20 + DemoTree.Hash(person * 7) % 16).AddDays(DemoTree.Hash(person * 11) % 300);
        var latest = new DateOnly(2022, 1, 15).AddDays(DemoTree.Hash(person * 13) % 700);
        if (joinDate > latest)
            joinDate = latest;
        var fullMemberFrom = joinDate.AddYears(1);
        return Person(cell, person, birth, joinDate) with
        {
            OfficialDate = fullMemberFrom,
            VotingFrom = fullMemberFrom.AddDays(25),
            TemporaryElsewhere =
                cell.Id == DemoProvince.CellOfNine && person == cell.FirstPerson + cell.FullMembers - 1,
        };
    }

    private static MemberRecord ProbationaryMember(DemoCell cell, int index)
    {
        var person = cell.FirstPerson + cell.FullMembers + index;
        // Ceremonies of the year before the demo: some probations have just ended, some end within weeks, the last at the turn of the next year.
        var joinDate =
            cell.Id == DemoProvince.MainCell
                ? JoinDatesOfTheMainScene[index]
                : new DateOnly(2024, 12, 20).AddDays(DemoTree.Hash(person * 17) % 377);
        var helper = cell.FirstPerson + Math.Min(DemoPosts.HelperIndex, cell.FullMembers - 1);
        var birth = new DateOnly(1985, 1, 1).AddDays(DemoTree.Hash(person * 5) % 7_300);
        return Person(cell, person, birth, joinDate) with
        {
            State = MemberStates.Probationary,
            Helper = new PersonId(helper),
        };
    }

    private static MemberRecord Person(DemoCell cell, int person, DateOnly birth, DateOnly joinDate) =>
        new(
            new PersonId(person),
            NameOf(person),
            birth,
            IsFemale(person) ? "female" : "male",
            EthnicityOf(person),
            MemberStates.Official,
            cell.Id
        )
        {
            MemberNumber = string.Create(CultureInfo.InvariantCulture, $"{person:000000}-MAU"),
            DecisionDate = joinDate.AddDays(-20),
            JoinDate = joinDate,
            ProbationEnd = joinDate.AddYears(1),
            Details = DemoDetails.Build(person, birth),
        };

    private static string EthnicityOf(int person) =>
        DemoTree.Hash(person * 19) % MinorityOneIn == 0
            ? Minorities[DemoTree.Hash(person * 23) % Minorities.Length]
            : Kinh;

    private static bool IsFemale(int person) => DemoTree.Hash(person * 3) % 2 == 0;
}
