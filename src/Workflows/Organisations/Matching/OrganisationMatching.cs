namespace Procedures.Organisations.Matching;

/// <summary>The result for a line about an organisation.</summary>
/// <param name="Organisation">the organisation after the import, with its id; null for a line that cannot be used</param>
public sealed record MatchedOrganisation(
    RowState State,
    Organisation? Organisation,
    ImmutableArray<FieldChange> Changes,
    Text? Reason = null,
    ImmutableArray<RowChoice> Choices = default
);

/// <summary>Finds the organisations of a list in the tree: by code, else by name below the same organisation. One that is not found is new.</summary>
public sealed class OrganisationMatching
{
    public const string Code = "code",
        Name = "name",
        NameEn = "nameEn",
        Type = "type",
        Kind = "kind",
        Area = "area",
        Flags = "flags",
        Founded = "founded",
        Parent = "parent";

    private const int MaxParentDepth = 10;
    private const int MaxCycleLength = 20;
    private const string PlaceholderProvinceCode = "000";

    private readonly IReadOnlyList<ListedOrganisation> lines;
    private readonly OrganisationDirectory directory;
    private readonly DateOnly from;
    private readonly Instant now;
    private readonly Dictionary<string, int> lineIndexByCode = new(StringComparer.Ordinal);
    private readonly Dictionary<string, OrganisationId> byCode = new(StringComparer.Ordinal);
    private readonly ILookup<(OrganisationId, string), OrganisationId> byName;
    private readonly HashSet<OrganisationId> matchedByCode;
    private readonly (OrganisationId? Id, bool Known, Text? Fault)[] matches;
    private int lastId;

    /// <param name="from">the day from which a change holds</param>
    /// <param name="now">the moment at which it is recorded</param>
    public OrganisationMatching(
        IReadOnlyList<ListedOrganisation> lines,
        OrganisationDirectory directory,
        DateOnly from,
        Instant now
    )
    {
        this.lines = lines;
        this.directory = directory;
        this.from = from;
        this.now = now;
        for (var index = 0; index < lines.Count; index++)
            lineIndexByCode.TryAdd(lines[index].Code, index);
        Organisation[] existing =
        [
            .. directory.All.Where(organisation => organisation.Dissolved is not { } end || end >= from),
        ];
        foreach (var organisation in existing)
            byCode.TryAdd(organisation.Code, organisation.Id);
        byName = existing.ToLookup(
            organisation =>
                (directory.ParentAt(organisation.Id, from) ?? default, SameWords.Normalize(organisation.Name)),
            organisation => organisation.Id
        );
        matchedByCode =
        [
            .. lines
                .Where(line => !line.Provisional && byCode.ContainsKey(line.Code))
                .Select(line => byCode[line.Code]),
        ];
        matches = new (OrganisationId?, bool, Text?)[lines.Count];
        lastId = directory.All.Max(organisation => organisation.Id.Value);
    }

    /// <summary>Returns one result for each line, in the order of the lines.</summary>
    public ImmutableArray<MatchedOrganisation> MatchAll()
    {
        var seen = new Dictionary<OrganisationId, int>();
        var results = ImmutableArray.CreateBuilder<MatchedOrganisation>(lines.Count);
        for (var index = 0; index < lines.Count; index++)
        {
            Resolve(index, 0);
            var (id, known, fault) = matches[index];
            if (fault is not null || id is not { } found)
                results.Add(Rejected(fault));
            else if (!seen.TryAdd(found, index))
                results.Add(
                    Rejected(
                        new(
                            $"“{lines[index].Name}” có hai lần trong tệp.",
                            $"“{lines[index].Name}” is in the file twice."
                        )
                    )
                );
            else
                results.Add(
                    known
                        ? Compare(lines[index], directory.Get(found), ParentOf(index))
                        : new(
                            RowState.New,
                            lines[index]
                                .CreateOrganisation(
                                    found,
                                    ParentOf(index)!.Value,
                                    directory.Get(directory.Root).Founded
                                ),
                            []
                        )
                );
        }
        return WithoutCycles(results);
    }

    /// <summary>Finds the organisation of a line, known or new. Its parent is resolved first.</summary>
    private void Resolve(int index, int depth)
    {
        if (matches[index].Id is not null || matches[index].Fault is not null)
            return;
        var line = lines[index];
        if (depth > MaxParentDepth)
            matches[index] = Unmatched(
                $"{line.Name} nằm trong chính nó.",
                $"{line.Name} cannot be subordinate to itself."
            );
        else if (!line.Provisional && byCode.TryGetValue(line.Code, out var found))
            matches[index] = (found, true, null);
        else if (line.Type == OrganisationTypes.Province)
            matches[index] = MatchProvince(line);
        else if (line.Parent is { } parent && !lineIndexByCode.ContainsKey(parent) && !byCode.ContainsKey(parent))
            matches[index] = Unmatched(
                $"Không có tổ chức cấp trên mã {parent}.",
                $"There is no parent organisation with the code {parent}."
            );
        else
        {
            if (line.Parent is { } other && lineIndexByCode.TryGetValue(other, out var above) && above != index)
            {
                Resolve(above, depth + 1);
                if (matches[above].Fault is not null)
                {
                    matches[index] = Unmatched(
                        $"Dòng của tổ chức cấp trên ({lines[above].Name}) chưa dùng được.",
                        $"The row for the parent organisation ({lines[above].Name}) cannot be used."
                    );
                    return;
                }
            }
            OrganisationId[] named =
            [
                .. byName[(ParentOf(index)!.Value, SameWords.Normalize(line.Name))]
                    .Where(organisation => line.Provisional || !matchedByCode.Contains(organisation)),
            ];
            matches[index] =
                named.Length == 1 ? (named[0], true, null)
                : named.Length > 1
                    ? Unmatched(
                        $"Trong sổ có {named.Length} tổ chức tên “{line.Name}” cùng trực thuộc; cần có mã.",
                        $"{named.Length} organisations under the same parent are named “{line.Name}”. Add "
                            + "the code."
                    )
                : (new OrganisationId(++lastId), false, null);
        }
    }

    private static (OrganisationId?, bool, Text?) Unmatched(string vi, string en) => (null, false, new(vi, en));

    private static MatchedOrganisation Rejected(Text? reason) => new(RowState.Error, null, [], reason);

    /// <summary>Matches a line to the province. An installation has exactly one province, which starts without a real name.</summary>
    private (OrganisationId?, bool, Text?) MatchProvince(ListedOrganisation line)
    {
        var root = directory.Get(directory.Root);
        return
            root.Code == PlaceholderProvinceCode
            || root.ProvisionalCode
            || line.Provisional
            || SameWords.AreEqual(root.Name, line.Name)
            ? (root.Id, true, null)
            : Unmatched(
                $"Hệ thống này là của {root.Name}; mỗi hệ thống có một đảng bộ tỉnh.",
                $"This system belongs to {root.NameEn} and can hold only one province."
            );
    }

    /// <summary>Returns the parent for a line. A new organisation without one goes under the province. Null for the province itself.</summary>
    private OrganisationId? ParentOf(int index)
    {
        var line = lines[index];
        if (matches[index].Id == directory.Root || line.Type == OrganisationTypes.Province)
            return null;
        if (line.Parent is not { } parent)
            return matches[index] is { Known: true, Id: { } known } ? directory.ParentAt(known, from) : directory.Root;
        return lineIndexByCode.TryGetValue(parent, out var above) && above != index && matches[above].Id is { } placed
                ? placed
            : byCode.TryGetValue(parent, out var id) ? id
            : directory.Root;
    }

    private MatchedOrganisation Compare(ListedOrganisation line, Organisation known, OrganisationId? above)
    {
        var updated = line.ApplyTo(known, above, from, now);
        ImmutableArray<FieldChange> changes = [.. ChangesBetween(known, updated)];
        return changes.IsEmpty ? new(RowState.Same, known, []) : new(RowState.Changed, updated, changes);
    }

    private IEnumerable<FieldChange> ChangesBetween(Organisation before, Organisation after)
    {
        if (before.Code != after.Code)
            yield return new(Code, before.Code, after.Code);
        if (before.Name != after.Name)
            yield return new(Name, before.Name, after.Name);
        if (before.NameEn != after.NameEn)
            yield return new(NameEn, before.NameEn, after.NameEn);
        if (before.Types.RowAt(from)?.Value is var type && after.Types.RowAt(from)?.Value is { } other && type != other)
            yield return new(Type, type, other);
        if (
            before.Parents.RowAt(from)?.Value is var above
            && after.Parents.RowAt(from)?.Value is { } parent
            && above != parent
        )
            yield return new(Parent, above?.ToString(), parent.ToString());
        if (before.Kind != after.Kind)
            yield return new(Kind, before.Kind, after.Kind);
        if (before.Area != after.Area)
            yield return new(Area, before.Area, after.Area);
        if (before.Founded != after.Founded)
            yield return new(Founded, before.Founded.Print(), after.Founded.Print());
        if (FlagsOf(before) is var flags && FlagsOf(after) is var newFlags && flags != newFlags)
            yield return new(Flags, flags, newFlags);
    }

    private string? FlagsOf(Organisation organisation) =>
        string.Join(',', organisation.FlagsAt(from).Order(StringComparer.Ordinal)) is { Length: > 0 } flags
            ? flags
            : null;

    /// <summary>Refuses each line that would create a cycle in the tree.</summary>
    private ImmutableArray<MatchedOrganisation> WithoutCycles(ImmutableArray<MatchedOrganisation>.Builder results)
    {
        var parents = results
            .Where(organisation => organisation.Organisation is not null)
            .ToDictionary(
                organisation => organisation.Organisation!.Id,
                organisation => organisation.Organisation!.Parents.RowAt(from)?.Value
            );
        for (var index = 0; index < results.Count; index++)
        {
            if (results[index] is not { State: RowState.Changed, Organisation: { } moved })
                continue;
            var above = parents[moved.Id];
            for (var steps = 0; above is { } ancestor && steps < MaxCycleLength; steps++)
            {
                if (ancestor == moved.Id)
                {
                    results[index] = Rejected(
                        new($"{moved.Name} nằm trong chính nó.", $"{moved.Name} cannot be subordinate to itself.")
                    );
                    parents[moved.Id] = directory.ParentAt(moved.Id, from);
                    break;
                }
                above =
                    parents.TryGetValue(ancestor, out var listed) ? listed
                    : directory.Find(ancestor) is null ? null
                    : directory.ParentAt(ancestor, from);
            }
        }
        return results.ToImmutable();
    }
}
