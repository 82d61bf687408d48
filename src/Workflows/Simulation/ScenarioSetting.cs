namespace Procedures.Simulation;

/// <summary>The setting of a scenario: the tree with its people, the cell, and the people and places that the scenario's names refer to.</summary>
public sealed record ScenarioSetting(SimulatedScene Scene, OrganisationId Cell)
{
    /// <summary>The member the case is about; null: an applicant, who becomes a person when the case is opened.</summary>
    public PersonId? Subject { get; init; }

    /// <summary>The member who helps the probationary member in the scene's recognition case.</summary>
    public PersonId? Helper { get; init; }

    /// <summary>Places in addition to those of a procedure: commune, other-cell, other-commune.</summary>
    public ImmutableSortedDictionary<string, OrganisationId> Places { get; init; } =
        ImmutableSortedDictionary<string, OrganisationId>.Empty;

    /// <summary>Full members of the cell in the scenario's order: @official-1 is the first.</summary>
    public ImmutableArray<PersonId> Officials { get; init; } = [];

    /// <summary>The version that <see cref="ScenarioGiven.Version"/> names.</summary>
    public Definitions.Definition? Earlier { get; init; }

    /// <summary>The built-in scene.</summary>
    public static ScenarioSetting Create(ScenarioScene scene, ScenarioSubject subject, SimulationTables tables) =>
        new(SceneTree.Build(scene, tables, subject), SceneTree.Cell)
        {
            Subject =
                subject.Official is { } official ? SceneTree.Official(official)
                : subject.JoinDate is null ? null
                : SceneTree.Subject,
            Helper = SceneTree.Helper(scene),
            Places = new Dictionary<string, OrganisationId>
            {
                ["commune"] = SceneTree.Commune,
                ["other-cell"] = SceneTree.OtherCell,
                ["other-commune"] = SceneTree.OtherCommuneCell,
            }.ToImmutableSortedDictionary(),
            Officials = [.. Enumerable.Range(1, scene.Officials).Select(SceneTree.Official)],
        };
}
