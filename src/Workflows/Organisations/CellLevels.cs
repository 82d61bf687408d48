namespace Procedures.Organisations;

/// <summary>
/// Keeps the type of a cell in step with its place in the tree. A cell that has no grassroots committee above it is a grassroots cell.
/// Otherwise the competence table would name nobody for its cases.
/// </summary>
internal static class CellLevels
{
    /// <summary>
    /// Changes the type of each cell that is founded or moved across the grassroots level, and describes this in the
    /// decision's detail.
    /// </summary>
    public static OrganisationDecision Adjust(OrganisationDecision decision, OrganisationFacts facts)
    {
        ImmutableArray<Organisation> adjusted =
        [
            .. decision.Organisations.Select(unit => Adjust(unit, facts.Directory)),
        ];
        var changes =
            from pair in decision.Organisations.Zip(adjusted)
            let before = TypeName(pair.First, facts.Today)
            let after = TypeName(pair.Second, facts.Today)
            where before != after
            select Changes.Describe(new(pair.First.Name, pair.First.NameEn), before, after);
        return decision with { Organisations = adjusted, Detail = Changes.Join(changes.Prepend(decision.Detail)) };
    }

    /// <param name="tree">the tree as it was before the change</param>
    private static Organisation Adjust(Organisation unit, OrganisationDirectory tree)
    {
        var earlierParents = tree.Find(unit.Id)?.Parents ?? [];
        var days = DaysOfChange(unit, earlierParents, tree);
        if (days.All(day => AdjustedType(day) == unit.TypeAt(day)))
            return unit;

        var types = new List<Dated<string>> { new(AdjustedType(days[0]), days[0]) };
        foreach (var day in days)
        {
            if (AdjustedType(day) == types[^1].Value)
                continue;
            types[^1] = types[^1] with { To = day.AddDays(-1) };
            types.Add(new(AdjustedType(day), day));
        }
        return unit with { Types = [.. types] };

        string AdjustedType(DateOnly day)
        {
            var type = unit.TypeAt(day);
            var isGrassroots = IsParentAboveGrassroots(unit.Parents, day);
            if (!OrganisationTypes.IsCell(type) || isGrassroots == IsParentAboveGrassroots(earlierParents, day))
                return type;
            return isGrassroots ? OrganisationTypes.GrassrootsCell : OrganisationTypes.Cell;
        }

        bool IsParentAboveGrassroots(ImmutableArray<Dated<OrganisationId?>> parents, DateOnly day) =>
            parents.RowAt(day)?.Value is { } parent
            && tree.TypeAt(parent, day) is OrganisationTypes.Province or OrganisationTypes.DirectSuperior;
    }

    /// <summary>The day of the founding, and each later day on which the unit's type, its parent or a parent's type changes.</summary>
    private static DateOnly[] DaysOfChange(
        Organisation unit,
        ImmutableArray<Dated<OrganisationId?>> earlierParents,
        OrganisationDirectory tree
    )
    {
        var parents = unit.Parents.AddRange(earlierParents);
        var typesOfParents = parents
            .Select(row => row.Value)
            .OfType<OrganisationId>()
            .SelectMany(id => tree.Get(id).Types);
        var days = unit.Types.Concat(typesOfParents).Select(row => row.From).Union(parents.Select(row => row.From));
        return [unit.Founded, .. days.Where(day => day > unit.Founded).Order()];
    }

    private static Text TypeName(Organisation unit, DateOnly day) => OrganisationTypes.LabelOf(unit.TypeAt(day));
}
