using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>The province of the published reports: a register with as many organisations and members as they name.</summary>
internal static class ReportedProvince
{
    public const int Cells = 4_558,
        Listed = 147_255,
        Admitted = 787,
        StruckOff = 32;
    private const int Communes = 135,
        OtherCommittees = 4,
        GrassrootsCommittees = 313,
        GrassrootsCells = 1_637,
        Villages = 1_576,
        WithCommittee = 1_465,
        HeadedByMembers = 1_233,
        HeadedBySecretaries = 506;

    /// <summary>How many of the half-year's admissions took place by 21-1-2026.</summary>
    private const int AdmittedByJanuary = 739;

    public static readonly DateOnly FirstList = new(2025, 11, 20);
    public static readonly OrganisationId Root = new(1);
    private static readonly DateOnly Founded = new(2025, 7, 1);

    public static RegisterFigures Register()
    {
        var organisations = new List<Organisation>();
        Add(null, OrganisationTypes.Province, "Đảng bộ tỉnh");
        OrganisationId[] committees =
        [
            .. Enumerable
                .Range(1, Communes + OtherCommittees)
                .Select(number => Add(Root, OrganisationTypes.DirectSuperior, $"Đảng bộ {number}")),
        ];
        OrganisationId[] grassroots =
        [
            .. Enumerable
                .Range(1, GrassrootsCommittees)
                .Select(number =>
                    Add(
                        committees[number % committees.Length],
                        OrganisationTypes.GrassrootsCommittee,
                        $"Đảng bộ cơ sở {number}"
                    )
                ),
        ];
        OrganisationId[] cells =
        [
            .. Enumerable
                .Range(0, Cells)
                .Select(at =>
                    at < GrassrootsCells
                        ? Add(
                            committees[at % committees.Length],
                            OrganisationTypes.GrassrootsCell,
                            NameOf(at),
                            KindOf(at)
                        )
                        : Add(grassroots[at % grassroots.Length], OrganisationTypes.Cell, NameOf(at), KindOf(at))
                ),
        ];
        var seats = cells
            .Take(WithCommittee)
            .SelectMany(cell =>
                new[] { 1, 2 }.Select(person => new BodyMember(cell, Bodies.CellCommittee, new(person), "Mẫu", Founded))
            );
        var profiles = cells
            .Take(Villages)
            .Index()
            .ToDictionary(
                cell => cell.Item,
                cell => new CellProfile(
                    CellProfile.Residential,
                    [new(cell.Index < HeadedByMembers, cell.Index < HeadedBySecretaries)]
                )
            );
        return new(
            MemberBook.From(People(cells)),
            new OrganisationDirectory(1, organisations, [], [], seats),
            profiles
        );

        OrganisationId Add(OrganisationId? above, string type, string name, string? kind = null)
        {
            var id = new OrganisationId(organisations.Count + 1);
            organisations.Add(
                new(
                    id,
                    $"{id}",
                    name,
                    name,
                    Dated.Since(above, Founded),
                    Dated.Since(type, Founded),
                    [],
                    "rural",
                    Founded
                )
                {
                    Kind = kind,
                }
            );
            return id;
        }
    }

    private static string NameOf(int cell) => cell < Villages ? $"Chi bộ thôn {cell + 1}" : $"Chi bộ đơn vị {cell + 1}";

    /// <summary>Ten kinds, of which the reports name two numbers.</summary>
    private static string KindOf(int cell) =>
        OrganisationKinds
            .All[
                cell < 275 ? 0
                : cell < 275 + 660 ? 1
                : 2 + cell % 8
            ]
            .Id;

    private static IEnumerable<CountedMember> People(OrganisationId[] cells)
    {
        var decided = new DateOnly(2026, 3, 3);
        for (var person = 1; person <= Listed; person++)
        {
            var member = new CountedMember(
                new(person),
                FirstList,
                DateOnly.MaxValue,
                MemberStates.Official,
                cells[person % cells.Length]
            )
            {
                JoinDate = new(2000, 2, 3),
            };
            if (person > StruckOff)
            {
                yield return member;
                continue;
            }
            yield return member with
            {
                To = decided.AddDays(-1),
            };
            yield return member with
            {
                From = decided,
                State = MemberStates.StruckOff,
            };
        }
        for (var number = 1; number <= Admitted; number++)
        {
            DateOnly joined = number <= AdmittedByJanuary ? new(2026, 1, 1 + number % 21) : new(2026, 5, 19);
            yield return new(
                new(Listed + number),
                joined,
                DateOnly.MaxValue,
                MemberStates.Probationary,
                cells[number % cells.Length]
            )
            {
                JoinDate = joined,
            };
        }
    }
}
