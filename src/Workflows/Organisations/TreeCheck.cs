namespace Procedures.Organisations;

/// <summary>Checks a backdated change against the tree of that day and of every later day.</summary>
internal static class TreeCheck
{
    /// <summary>Returns what would be impossible on some day, or null. A day that already had a problem before is no reason to refuse.</summary>
    public static Text? FindProblem(OrganisationDirectory directory, ImmutableArray<Organisation> changed)
    {
        var changedById = changed.ToDictionary(organisation => organisation.Id);
        Organisation? FindAfterChange(OrganisationId id) => changedById.GetValueOrDefault(id) ?? directory.Find(id);

        var children = directory.All.Where(child =>
            child.Parents.Any(row => row.Value is { } parent && changedById.ContainsKey(parent))
        );
        foreach (var id in changed.Concat(children).Select(organisation => organisation.Id).Distinct())
        foreach (var day in DaysOfChange(id, FindAfterChange).Union(DaysOfChange(id, directory.Find)).Order())
            if (FindProblemOn(id, day, FindAfterChange) is { } fault && FindProblemOn(id, day, directory.Find) is null)
                return fault;
        return null;
    }

    public static Text DescribeFounding(Organisation organisation) =>
        new(
            $"{organisation.Name} thành lập ngày {organisation.Founded.Print()}.",
            $"{organisation.NameEn} was established on {organisation.Founded.Print()}."
        );

    public static Text DescribeEnd(Organisation organisation) =>
        new(
            $"{organisation.Name} đã kết thúc hoạt động ngày {organisation.Dissolved.Print()}.",
            $"{organisation.NameEn} ceased to operate on {organisation.Dissolved.Print()}."
        );

    /// <summary>
    /// The days on which something changes about an organisation, or about any organisation that was ever above it.
    /// </summary>
    private static HashSet<DateOnly> DaysOfChange(OrganisationId id, Func<OrganisationId, Organisation?> find)
    {
        var days = new HashSet<DateOnly>();
        var seen = new HashSet<OrganisationId> { id };
        var waiting = new Queue<OrganisationId>([id]);
        while (waiting.TryDequeue(out var next))
        {
            if (find(next) is not { } organisation)
                continue;
            days.Add(organisation.Founded);
            if (organisation.Dissolved is { } lastDay)
                days.Add(lastDay.AddDays(1));
            days.UnionWith(organisation.Parents.Select(row => row.From));
            days.UnionWith(organisation.Types.Select(row => row.From));
            foreach (
                var parent in organisation.Parents.Select(row => row.Value).OfType<OrganisationId>().Where(seen.Add)
            )
                waiting.Enqueue(parent);
        }
        return days;
    }

    private static Text? FindProblemOn(OrganisationId id, DateOnly day, Func<OrganisationId, Organisation?> find)
    {
        Organisation? ParentOf(Organisation child) => child.Parents.RowAt(day)?.Value is { } above ? find(above) : null;

        if (find(id) is not { } organisation || !organisation.Exists(day) || ParentOf(organisation) is not { } parent)
            return null;
        if (day < parent.Founded)
            return DescribeFounding(parent);
        if (!parent.Exists(day) || OrganisationTypes.IsCell(parent.Types.RowAt(day)!.Value))
            return new(
                $"Ngày {day.Print()}, {organisation.Name} trực thuộc {parent.Name} và sẽ không còn cấp trên hợp lệ.",
                $"On {day.Print()}, {organisation.NameEn} reports to {parent.NameEn} and would be left "
                    + "without a valid parent."
            );
        var seen = new HashSet<OrganisationId> { id };
        for (var above = parent; above is not null; above = ParentOf(above))
            if (!seen.Add(above.Id))
                return new(
                    $"Ngày {day.Print()}, {above.Name} sẽ nằm trong chính mình.",
                    $"On {day.Print()}, {above.NameEn} would be subordinate to itself."
                );
        return null;
    }
}
