using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>A part of a unit with its own numbers.</summary>
/// <param name="Id">the organisation's number, a kind or an area; empty: the cells for which it was not entered</param>
/// <param name="Before">the counts a year earlier; null if the register has no data for those days</param>
public sealed record FigurePart(string Id, Text Name, int Cells, MemberCounts Now, MemberCounts? Before);

/// <summary>The members of a unit by the organisations directly below it, by the kind of place or by area. The parts add up to the whole.</summary>
public static class FigureSplit
{
    public const string ByUnit = "unit",
        ByKind = "kind",
        ByArea = "area";

    /// <summary>The dimensions by which a figure can be broken down.</summary>
    public static readonly ImmutableArray<string> Dimensions = [ByUnit, ByKind, ByArea];

    public static ImmutableArray<FigurePart> Split(
        string dimension,
        RegisterFigures register,
        OrganisationId unit,
        FigurePeriod period
    )
    {
        var tree = register.Tree;
        var partIndexes = new Dictionary<string, int>();
        var cellCounts = new List<int>();
        // a cell belongs to the part that it was in on the day being counted
        int FindOrAddPart(OrganisationId cell, DateOnly day)
        {
            if (PartOf(dimension, cell, unit, tree, day) is not { } id)
                return -1;
            if (partIndexes.TryGetValue(id, out var at))
                return at;
            cellCounts.Add(0);
            return partIndexes[id] = cellCounts.Count - 1;
        }
        foreach (
            var organisation in TreeCounts
                .Within(unit, tree, period.Last)
                .Where(candidate => OrganisationTypes.IsCell(tree.TypeAt(candidate.Id, period.Last)))
        )
            if (FindOrAddPart(organisation.Id, period.Last) is >= 0 and var at)
                cellCounts[at]++;
        // parts that no longer exist on the last day still keep their events
        foreach (var move in register.Members.ForPeriod(period).Moves)
            FindOrAddPart(move.Cell, move.Day);
        int FindPart(OrganisationId cell, DateOnly day) =>
            PartOf(dimension, cell, unit, tree, day) is { } id ? partIndexes.GetValueOrDefault(id, -1) : -1;
        var now = MemberCounts.Count(register.Members, period, cellCounts.Count, FindPart);
        var before = MemberCounts.Count(register.Members, period.YearBefore, cellCounts.Count, FindPart);
        var isKnownBefore = register.IsKnown(unit, period.YearBefore);
        return
        [
            .. partIndexes
                .Where(part =>
                    cellCounts[part.Value]
                        + now[part.Value].Members
                        + now[part.Value].Admitted
                        + now[part.Value].StruckOff
                    > 0
                )
                .Select(part => new FigurePart(
                    part.Key,
                    NameOf(dimension, part.Key, tree),
                    cellCounts[part.Value],
                    now[part.Value],
                    isKnownBefore ? before[part.Value] : null
                )),
        ];
    }

    /// <summary>Returns the part of a unit that a cell is in on a day, or null if it is in none.</summary>
    private static string? PartOf(
        string dimension,
        OrganisationId cell,
        OrganisationId unit,
        OrganisationDirectory tree,
        DateOnly day
    )
    {
        if (tree.Find(cell) is not { } found)
            return null;
        if (dimension == ByUnit)
        {
            if (cell == unit)
                return cell.ToString();
            for (OrganisationId? at = cell; at is { } organisation; at = tree.ParentAt(organisation, day))
                if (tree.ParentAt(organisation, day) == unit)
                    return organisation.ToString();
            return null;
        }
        if (!tree.IsWithin(cell, unit, day))
            return null;
        if (dimension == ByKind)
            return TreeCounts.KindOf(found, tree, day);
        for (
            Organisation? at = found;
            at is not null;
            at = tree.ParentAt(at.Id, day) is { } above ? tree.Find(above) : null
        )
            if (at.Area is { Length: > 0 } area)
                return area;
        return "";
    }

    private static Text NameOf(string dimension, string id, OrganisationDirectory tree) =>
        dimension switch
        {
            ByUnit => tree.Find(new OrganisationId(int.Parse(id, CultureInfo.InvariantCulture))) is { } organisation
                ? new(organisation.Name, organisation.NameEn)
                : new(id),
            ByKind when id == OrganisationKinds.Unspecified => new("Chưa ghi loại hình", "Type not recorded"),
            ByKind => OrganisationKinds.LabelOf(id),
            _ => id switch
            {
                "" => new("Chưa ghi khu vực", "Area not recorded"),
                _ => OrganisationAreas.LabelOf(id),
            },
        };
}
