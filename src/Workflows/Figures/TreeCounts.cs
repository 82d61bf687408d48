using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>Organisations below a unit on a day, each by the type that it had that day.</summary>
public static class TreeCounts
{
    /// <summary>
    /// Returns the organisations below the unit that exist on the day. The unit itself is included only if it is a
    /// cell.
    /// </summary>
    public static IEnumerable<Organisation> Within(OrganisationId unit, OrganisationDirectory tree, DateOnly day) =>
        tree.WithinAt(unit, day)
            .Select(tree.Get)
            .Where(organisation =>
                organisation.Exists(day)
                && (organisation.Id != unit || OrganisationTypes.IsCell(tree.TypeAt(unit, day)))
            );

    /// <summary>The figures in which an organisation is counted below a unit.</summary>
    public static IEnumerable<string> CountedIn(
        Organisation organisation,
        OrganisationId unit,
        OrganisationDirectory tree,
        DateOnly day,
        IReadOnlyDictionary<OrganisationId, CellProfile> profiles
    )
    {
        var type = tree.TypeAt(organisation.Id, day);
        if (OrganisationTypes.IsGrassroots(type))
            yield return Figure.Grassroots;
        if (!OrganisationTypes.IsCell(type))
        {
            if (tree.ParentAt(organisation.Id, day) == unit)
                yield return Figure.Committees;
            yield break;
        }
        yield return Figure.Cells;
        yield return Figure.KindPrefix + KindOf(organisation, tree, day);
        if (!CellProfile.IsResidential(profiles.GetValueOrDefault(organisation.Id), organisation.Name))
            yield break;
        yield return Figure.VillageCells;
        if (tree.Body(organisation.Id, Bodies.CellCommittee, day).Length >= 2)
            yield return Figure.VillageCommittees;
    }

    /// <summary>All figures that count organisations.</summary>
    public static Dictionary<string, FigureNumber> Count(
        OrganisationId unit,
        OrganisationDirectory tree,
        DateOnly day,
        IReadOnlyDictionary<OrganisationId, CellProfile> profiles
    )
    {
        var counts = new Dictionary<string, long>();
        var villages = new List<Village>();
        var hasSeats = false;
        foreach (var organisation in Within(unit, tree, day))
        {
            foreach (var figure in CountedIn(organisation, unit, tree, day, profiles))
                counts[figure] = counts.GetValueOrDefault(figure) + 1;
            villages.AddRange(profiles.GetValueOrDefault(organisation.Id)?.Villages ?? []);
            hasSeats = hasSeats || !tree.Body(organisation.Id, Bodies.CellCommittee, day).IsEmpty;
        }
        var cells = counts.GetValueOrDefault(Figure.Cells);
        var villageCells = counts.GetValueOrDefault(Figure.VillageCells);
        // without any village data the figure is unknown, not zero
        FigureNumber CountVillages(string figure) =>
            villages.Count == 0
                ? FigureNumber.Unknown
                : new(villages.Count(village => village.IsCountedIn(figure)), villages.Count);
        var figures = new Dictionary<string, FigureNumber>
        {
            [Figure.Committees] = new(counts.GetValueOrDefault(Figure.Committees)),
            [Figure.Grassroots] = new(counts.GetValueOrDefault(Figure.Grassroots)),
            [Figure.Cells] = new(cells),
            // an office may begin without entering the seats of any cell
            [Figure.VillageCommittees] =
                hasSeats || villageCells == 0
                    ? new(counts.GetValueOrDefault(Figure.VillageCommittees), villageCells)
                    : FigureNumber.Unknown,
            [Figure.VillageHeads] = CountVillages(Figure.VillageHeads),
            [Figure.VillageSecretaries] = CountVillages(Figure.VillageSecretaries),
        };
        foreach (var (figure, count) in counts)
            if (figure.StartsWith(Figure.KindPrefix, StringComparison.Ordinal))
                figures[figure] = new(count, cells);
        return figures;
    }

    /// <summary>Returns a cell's kind of place: its own, or else that of the nearest organisation above that has one.</summary>
    public static string KindOf(Organisation cell, OrganisationDirectory tree, DateOnly day)
    {
        for (
            Organisation? at = cell;
            at is not null;
            at = tree.ParentAt(at.Id, day) is { } above ? tree.Find(above) : null
        )
            if (at.KindAt(day) is { Length: > 0 } kind)
                return kind;
        return OrganisationKinds.Unspecified;
    }
}
