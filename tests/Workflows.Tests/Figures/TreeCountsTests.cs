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

    private static Organisation One(
        OrganisationId id,
        OrganisationId? above,
        string name,
        string? kind,
        params ImmutableArray<Dated<string>> types
    ) => new(id, $"{id}", name, name, Dated.Since(above, Ever), types, [], "rural", Ever) { Kind = kind };

    private static readonly OrganisationDirectory Tree = new(
        1,
        [
            One(Province, null, "Đảng bộ tỉnh", null, new Dated<string>(OrganisationTypes.Province, Ever)),
            // the commune was above the grassroots, and is a grassroots committee since the ladder of 26-7-2026
            One(
                Commune,
                Province,
                "Đảng bộ xã",
                OrganisationKinds.Commune,
                new(OrganisationTypes.DirectSuperior, Ever, Changed.AddDays(-1)),
                new(OrganisationTypes.GrassrootsCommittee, Changed)
            ),
            One(
                Village,
                Commune,
                "Chi bộ thôn 1",
                null,
                new(OrganisationTypes.GrassrootsCell, Ever, Changed.AddDays(-1)),
                new(OrganisationTypes.Cell, Changed)
            ),
            One(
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
    ) => TreeCounts.Of(Province, Tree, day, profiles ?? new Dictionary<OrganisationId, CellProfile>());

    [Fact]
    public void An_organisation_that_changed_its_type_in_mid_year_counts_as_what_it_was_on_the_last_day()
    {
        On(new(2026, 6, 30))[Figure.Grassroots].N.ShouldBe(2, "the two cells");
        On(new(2026, 12, 31))[Figure.Grassroots].N.ShouldBe(1, "the commune");
        On(new(2026, 6, 30))[Figure.Committees].N.ShouldBe(1);
    }

    [Fact]
    public void A_cell_has_the_kind_of_the_organisation_above_where_nobody_has_said_its_own()
    {
        var counted = On(new(2026, 12, 31));
        counted[Figure.Kinds + OrganisationKinds.Commune].ShouldBe(new(1, 2));
        counted[Figure.Kinds + OrganisationKinds.PublicService].ShouldBe(new(1, 2));
    }

    [Fact]
    public void Cells_of_villages_are_known_by_their_name_or_by_what_they_say_of_themselves()
    {
        On(new(2026, 12, 31))[Figure.VillageCommittees].ShouldBe(new(1, 1), "the school is no village");
        var profiles = new Dictionary<OrganisationId, CellProfile> { [School] = new(CellProfile.Residential, []) };
        On(new(2026, 12, 31), profiles)[Figure.VillageCommittees].ShouldBe(new(1, 2), "one seat is no committee");
    }

    [Fact]
    public void Heads_of_villages_are_counted_from_profiles_and_are_no_zero_where_there_is_none()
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
    public void A_province_without_cells_has_nothing_to_measure_by()
    {
        var empty = new OrganisationDirectory(
            1,
            [One(Province, null, "Đảng bộ tỉnh", null, new Dated<string>(OrganisationTypes.Province, Ever))],
            [],
            [],
            []
        );
        TreeCounts
            .Of(Province, empty, new(2026, 12, 31), new Dictionary<OrganisationId, CellProfile>())[
                Figure.VillageCommittees
            ]
            .Words.Vi.ShouldBe("–");
    }

    [Fact]
    public void A_profile_that_says_something_else_is_read_as_far_as_it_can_be() =>
        CellProfile
            .Read(JsonElement.Parse("""{"cellKind":"office","villages":"Thôn 1"}"""))
            .ShouldBe(new("office", []), new ProfileComparer());

    private sealed class ProfileComparer : IEqualityComparer<CellProfile>
    {
        public bool Equals(CellProfile? one, CellProfile? other) =>
            one?.Kind == other?.Kind && one!.Villages.SequenceEqual(other!.Villages);

        public int GetHashCode(CellProfile profile) => 0;
    }
}
