using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Storage.Rules;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Checking;

/// <summary>An office without a database: the built-in scene, with the rules, calendars and templates of a folder.</summary>
internal sealed class SampleOffice
{
    private readonly ReferenceData data;
    private readonly IReadOnlyList<Definition> procedures;

    /// <param name="procedures">the procedures that the checked procedure may open or ask about</param>
    public SampleOffice(ShippedFiles files, IReadOnlyList<Definition> procedures, DateOnly today)
    {
        var shipped = files.Shipped;
        var tables = new SimulationTables(shipped.Competence, shipped.Rules, files.Calendar);
        data = new(
            Version: 0,
            SceneTree.Build(new(), tables).Organisations,
            new Calendars(files.Calendar, []),
            shipped.Rules,
            shipped.Competence,
            DefinitionCatalogue.Empty,
            Province: null
        )
        {
            Shipped = shipped,
        };
        this.procedures = procedures;
        Catalogue = new(shipped);
        Today = today;
    }

    public TemplateCatalogue Catalogue { get; }
    public DateOnly Today { get; }

    public PendingOverrides OverridesIn(Definition definition) => new(definition, data, Today);

    /// <summary>The reference data as it would be with this procedure published.</summary>
    public ReferenceData ReferenceDataWith(Definition definition)
    {
        var others = procedures.Where(other => other.Id != definition.Id);
        return OverridesIn(definition).Applied with
        {
            Definitions = DefinitionCatalogue.Empty.With([.. others, definition]),
        };
    }
}
