using Procedures.Api.Application.Register;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Api.Application.Operation.Setup;

/// <summary>
/// Reads the rollout table. Units with the same states share a column, so 135 communes need few columns.
/// </summary>
[Singleton]
public sealed class RolloutQueries(ReferenceDataCache referenceData, CaseClock clock)
{
    /// <summary>The committee that uses the system alone; null if the province uses it.</summary>
    public OrganisationId? Standalone => referenceData.Current.Directory.StandaloneAt(clock.Today);

    /// <param name="separateUnits">these units get columns of their own, so that they can be changed alone</param>
    public RolloutView GetTable(IReadOnlyCollection<int> separateUnits, Language language)
    {
        var current = referenceData.Current;
        RolloutGroupView[] groups =
        [
            .. RolloutPlan.GroupsOf(current.Definitions).Select(group => GroupOf(group, current.Definitions, language)),
        ];
        var columns = new RolloutColumns(current, groups, clock.Today, language);
        // a standalone committee gets no campaign from the province, so it needs the rating procedures to launch its
        // own
        if (Standalone is not null)
            groups = Array.ConvertAll(groups, group =>
                group.Id == Topic.Ratings.Id ? group with { IsInFirstSet = true } : group
            );
        return new(current.InUse.IsNewInstallation, groups, columns.Build(Units(language), separateUnits));
    }

    /// <summary>The province's own offices come first.</summary>
    public IReadOnlyList<RolloutUnit> Units(Language language)
    {
        var directory = referenceData.Current.Directory;
        var below = directory
            .ChildrenAt(directory.Root, clock.Today)
            .Order(TreePosition.OrderIn(directory, clock.Today));
        return
        [
            .. below
                .Prepend(directory.Root)
                .Select(unit => new RolloutUnit(unit.Value, NameOf(unit, directory, language))),
        ];
    }

    internal static string NameOf(OrganisationId unit, OrganisationDirectory directory, Language language) =>
        unit == directory.Root
            ? new Text("Cấp tỉnh", "Provincial offices").In(language)
            : directory.LabelOf(unit).In(language);

    private static RolloutGroupView GroupOf(Topic group, DefinitionCatalogue definitions, Language language)
    {
        var procedures =
            from definition in definitions.PublishedOrSwitchedOff
            where definition.Topic == @group
            select new RolloutProcedureView(
                definition.Id,
                definition.Name.In(language),
                definition.Start.OpensByItself,
                definitions.IsOff(definition.Id)
            );
        return new(group.Id, group.Name.In(language), group.IsInFirstSet, [.. procedures]);
    }
}
