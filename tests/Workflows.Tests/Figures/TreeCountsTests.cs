using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Figures;
using Procedures.Organisations;

namespace Procedures.Workflows.Tests.Figures;

/// <summary>Organisations of a small province, each by what it was on the day.</summary>
public sealed class TreeCountsTests
{
    private static readonly DateOnly Ever = new(2020, 1, 1),
        Changed = new(2026, 7, 26);
    private static readonly OrganisationId Province = new(1),
        Commune = new(2),
        Village = new(3),
        School = new(4);

    private static Organisation Unit(
        OrganisationId id,
        OrganisationId? above,
        string name,
        string? kind,
        params ImmutableArray<Dated<string>> types
    ) => new(id, $"{id}", name, name, Dated.Since(above, Ever), types, [], "rural", Ever) { Kind = kind };

    private static readonly OrganisationDirectory Tree = new(
        1,
        [
            Unit(Province, null, "Đảng bộ tỉnh", null, new Dated<string>(OrganisationTypes.Province, Ever)),
            // the commune was above the grassroots, and is a grassroots committee since the reform of 26-7-2026
            Unit(
                Commune,
                Province,
                "Đảng bộ xã",
                OrganisationKinds.Commune,
                new(OrganisationTypes.DirectSuperior, Ever, Changed.AddDays(-1)),
                new(OrganisationTypes.GrassrootsCommittee, Changed)
            ),
            Unit(
                Village,
                Commune,
                "Chi bộ thôn 1",
                null,
                new(OrganisationTypes.GrassrootsCell, Ever, Changed.AddDays(-1)),
                new(OrganisationTypes.Cell, Changed)
            ),
            Unit(
                School,
                Commune,
                "Chi bộ Trường Tiểu học",
                OrganisationKinds.PublicService,
                new(OrganisationTypes.GrassrootsCell, Ever, Changed.AddDays(-1)),
                new(OrganisationTypes.Cell, Changed)
            ),
        ],
        [],
        [],
        [
            new(Village, Bodies.CellCommittee, new(1), "A", Ever),
            new(Village, Bodies.CellCommittee, new(2), "B", Ever),
            new(School, Bodies.CellCommittee, new(3), "C", Ever),
        ]
    );

    private static Dictionary<string, FigureNumber> On(
        DateOnly day,
        IReadOnlyDictionary<OrganisationId, CellProfile>? profiles = null
    ) => TreeCounts.Count(Province, Tree, day, profiles ?? new Dictionary<OrganisationId, CellProfile>());

    [Fact]
    public void An_organisation_that_changed_its_type_in_mid_year_counts_as_what_it_was_on_the_last_day()
    {
        On(new(2026, 6, 30))[Figure.Grassroots].N.ShouldBe(2, "the two cells");
        On(new(2026, 12, 31))[Figure.Grassroots].N.ShouldBe(1, "the commune");
        On(new(2026, 6, 30))[Figure.Committees].N.ShouldBe(1);
    }

    [Fact]
    public void A_cell_without_a_kind_inherits_the_kind_of_its_parent()
    {
        var counted = On(new(2026, 12, 31));
        counted[Figure.KindPrefix + OrganisationKinds.Commune].ShouldBe(new(1, 2));
        counted[Figure.KindPrefix + OrganisationKinds.PublicService].ShouldBe(new(1, 2));
    }

    [Fact]
    public void Village_cells_are_recognised_by_name_or_by_profile()
    {
        On(new(2026, 12, 31))[Figure.VillageCommittees].ShouldBe(new(1, 1), "the school is no village");
        var profiles = new Dictionary<OrganisationId, CellProfile> { [School] = new(CellProfile.Residential, []) };
        On(new(2026, 12, 31), profiles)[Figure.VillageCommittees].ShouldBe(new(1, 2), "one seat is no committee");
    }

    [Fact]
    public void Village_heads_are_counted_from_profiles_and_unknown_without_any()
    {
        On(new(2026, 12, 31))[Figure.VillageHeads].IsKnown.ShouldBeFalse();
        var profile = CellProfile.Read(
            JsonElement.Parse(
                """{"villages":[{"name":"Thôn 1","headIsMember":true,"headIsSecretary":true},{"name":"Thôn 2","headIsMember":true},{"name":"Thôn 3","headIsMember":false}]}"""
            )
        );
        var counted = On(new(2026, 12, 31), new Dictionary<OrganisationId, CellProfile> { [Village] = profile });
        (counted[Figure.VillageHeads], counted[Figure.VillageSecretaries]).ShouldBe((new(2, 3), new(1, 3)));
    }

    [Fact]
    public void Village_committees_are_unknown_until_a_cell_has_a_seat()
    {
        var tree = new OrganisationDirectory(
            1,
            [
                Unit(Province, null, "Đảng bộ tỉnh", null, new Dated<string>(OrganisationTypes.Province, Ever)),
                Unit(Village, Province, "Chi bộ thôn 1", null, new Dated<string>(OrganisationTypes.Cell, Ever)),
            ],
            [],
            [],
            []
        );

        var counted = TreeCounts.Count(
            Province,
            tree,
            new(2026, 12, 31),
            new Dictionary<OrganisationId, CellProfile>()
        );

        counted[Figure.VillageCommittees].IsKnown.ShouldBeFalse();
    }

    [Fact]
    public void A_province_without_cells_shows_a_dash_for_the_share()
    {
        var empty = new OrganisationDirectory(
            1,
            [Unit(Province, null, "Đảng bộ tỉnh", null, new Dated<string>(OrganisationTypes.Province, Ever))],
            [],
            [],
            []
        );
        TreeCounts
            .Count(Province, empty, new(2026, 12, 31), new Dictionary<OrganisationId, CellProfile>())[
                Figure.VillageCommittees
            ]
            .Words.Vi.ShouldBe("–");
    }

    [Fact]
    public void Malformed_parts_of_a_profile_are_ignored() =>
        CellProfile
            .Read(JsonElement.Parse("""{"cellKind":"office","villages":"Thôn 1"}"""))
            .ShouldBe(new("office", []), new ProfileComparer());

    private sealed class ProfileComparer : IEqualityComparer<CellProfile>
    {
        public bool Equals(CellProfile? left, CellProfile? right) =>
            left?.Kind == right?.Kind && left!.Villages.SequenceEqual(right!.Villages);

        public int GetHashCode(CellProfile profile) => 0;
    }
}
