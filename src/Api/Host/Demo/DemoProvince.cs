using Procedures.Api.Application.Access;
using Procedures.Organisations;

namespace Procedures.Api.Host.Demo;

/// <summary>
/// A generated province with fictional people and places, and the same rows on every machine. The full one has the size of a real province in
/// January 2026. The small one (a commune with all its cells, the offices of the province, a very small commune) is a prefix of the full
/// one with the same ids, so whatever is written about it holds for both.
/// </summary>
internal sealed class DemoProvince
{
    /// <summary>The day on which the demo clock starts.</summary>
    public static readonly DateOnly Start = new(2026, 1, 5);

    public static readonly OrganisationId Province = DemoScene.Province;

    /// <summary>
    /// A committee directly above the grassroots, with a standing committee of nine.
    /// From 26-7-2026 it is the grassroots committee of all its cells.
    /// </summary>
    public static readonly OrganisationId Commune = DemoScene.Commune;

    /// <summary>A grassroots committee of fifteen.</summary>
    public static readonly OrganisationId MainCommittee = DemoScene.MainCommittee;

    /// <summary>22 members: 20 full, 2 probationary. Visitors of the demo start here.</summary>
    public static readonly OrganisationId MainCell = DemoScene.MainCell;

    /// <summary>2 full members and 1 probationary member: too few for a meeting.</summary>
    public static readonly OrganisationId TinyCell = new(5);

    /// <summary>Only its secretary has an account; it has no deputy.</summary>
    public static readonly OrganisationId OneAccountCell = new(6);

    /// <summary>Its secretary is away; the deputy acts.</summary>
    public static readonly OrganisationId AbsentSecretaryCell = new(7);

    public static readonly OrganisationId SectionalCommittee = new(10);

    /// <summary>Below a sectional committee, which appraises before the grassroots committee.</summary>
    public static readonly OrganisationId SectionalCell = new(11);

    /// <summary>A committee of fifteen with the delegated authority to admit members.</summary>
    public static readonly OrganisationId DelegatedCommittee = new(14);
    public static readonly OrganisationId DelegatedCell = new(15);

    /// <summary>A cell that is itself a grassroots organisation, directly below the commune.</summary>
    public static readonly OrganisationId GrassrootsCell = new(17);

    /// <summary>Where the people of the provincial organisation board are members.</summary>
    public static readonly OrganisationId ProvincialOfficesCell = new(27);

    /// <summary>A commune whose committee elects no standing committee.</summary>
    public static readonly OrganisationId CommuneWithoutStandingCommittee = new(32);

    /// <summary>8 full members: its congress elects no committee.</summary>
    public static readonly OrganisationId CellOfEight = new(33);

    /// <summary>9 full members, one of them in temporary activity elsewhere: it elects a committee all the same.</summary>
    public static readonly OrganisationId CellOfNine = new(34);

    private readonly DemoTree tree;
    private readonly DemoPosts posts;

    private DemoProvince(DemoTree tree)
    {
        this.tree = tree;
        posts = DemoPosts.Build(tree);
    }

    /// <summary>
    /// Builds one commune with all its cells, the offices of the province and a very small commune.
    /// These are about thirty organisations, and take milliseconds.
    /// </summary>
    public static DemoProvince Small() => new(DemoTree.Small());

    /// <summary>139 committees directly under the province, 1,950 grassroots organisations, 147,994 members.</summary>
    /// <param name="times">multiplies these numbers, for benchmarks</param>
    public static DemoProvince Full(int times = 1) => new(DemoTree.Full(times));

    public IReadOnlyList<Organisation> Organisations => tree.Organisations;
    public IReadOnlyList<Position> Positions => posts.Positions;
    public IReadOnlyList<Absence> Absences => posts.Absences;
    public IReadOnlyList<BodyMember> BodyMembers => posts.BodyMembers;

    /// <summary>The accounts of the main cell and the committees above it come first.</summary>
    public IReadOnlyList<DemoAccount> Accounts => posts.Accounts;

    public int MemberCount => tree.MemberCount;

    /// <summary>
    /// The number of cells that hold their next congress in 2027. The tiny cell cannot hold one, but its term also ends then.
    /// The terms of the other cells end later.
    /// </summary>
    public const int CongressesIn2027 = 3_494;

    /// <summary>The last congress of every cell.</summary>
    public IEnumerable<(OrganisationId Organisation, RegisterRecord Record)> Congresses() =>
        tree.Cells.Select(
            (cell, index) =>
            {
                var (until, name) =
                    index <= CongressesIn2027
                        ? (new DateOnly(2027, 6, 20), "2025–2027")
                        : (new DateOnly(2030, 6, 20), "2025–2030");
                return (
                    cell.Id,
                    new RegisterRecord(
                        0,
                        RecordKinds.Congress,
                        DemoTree.Founded,
                        null,
                        JsonSerializer.SerializeToElement(new { termName = name, termUntil = until })
                    )
                );
            }
        );

    /// <summary>The register, person by person in the order of their ids, generated lazily.</summary>
    public IEnumerable<MemberRow> Members() => tree.Cells.SelectMany(DemoPeople.Build);

    public OrganisationDirectory Directory(long version = 1) =>
        new(version, Organisations, Positions, Absences, BodyMembers);
}
