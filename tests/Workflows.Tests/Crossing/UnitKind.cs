using Procedures.Organisations;
using Procedures.Simulation;
using Procedures.Workflows.Tests.Scenarios;

namespace Procedures.Workflows.Tests.Crossing;

/// <summary>A kind of cell, with the committees above it.</summary>
/// <param name="StaysGrassrootsUnder">the parent of a cell that is a grassroots cell on every day</param>
internal sealed record UnitKind(string Name, ScenarioScene Scene, OrganisationId? StaysGrassrootsUnder = null)
{
    private static readonly ScenarioScene Usual = new(Officials: 12, Probationers: 0, CellCommittee: 3);
    private static readonly ScenarioScene Grassroots = Usual with { Kind = OrganisationTypes.GrassrootsCell };

    public static readonly UnitKind[] All =
    [
        new("under a committee", Usual),
        new("under a sectional committee", Usual with { Sectional = true }),
        new("under a delegated committee", Usual with { Delegated = true, FormedAt = "state-agency" }),
        new("small, without standing committees", Usual with { Officials = 6, CellCommittee = 0, Standing = 0 }),
        new("directly under a commune", Grassroots),
        new("grassroots under a commune", Grassroots, SceneTree.Commune),
        new("grassroots under the province", Grassroots, SceneTree.Province),
    ];

    public SimulatedScene Built => field ??= Build();

    private SimulatedScene Build()
    {
        var scene = SceneTree.Build(Scene, Shipped.Tables);
        if (StaysGrassrootsUnder is not { } parent)
            return scene;
        var tree = scene.Organisations;
        var cell = tree.Get(SceneTree.Cell);
        cell = cell with
        {
            Parents = Dated.Since<OrganisationId?>(parent, cell.Founded),
            Types = Dated.Since(OrganisationTypes.GrassrootsCell, cell.Founded),
        };
        var organisations = tree.All.Select(unit => unit.Id == cell.Id ? cell : unit);
        // like a real cell, it has no officer and no clerk of its own
        var posts = tree.AllPosts.Where(post =>
            post.Organisation != cell.Id || post.Role is Roles.CellSecretary or Roles.CellDeputy or Roles.Teller
        );
        return scene with { Organisations = new(1, organisations, posts, [], tree.AllSeats) };
    }

    public override string ToString() => Name;
}
