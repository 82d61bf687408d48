using Procedures.Organisations;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Finds organisations by what files call them: a code with or without dots, or a name as people write it.</summary>
public sealed class OrganisationNames
{
    private readonly OrganisationDirectory directory;
    private readonly DateOnly on;
    private readonly Dictionary<string, List<OrganisationId>> byName = [];
    private readonly Dictionary<string, OrganisationId> byCode = [];
    private readonly Dictionary<(OrganisationId, string, bool), ImmutableArray<OrganisationId>> cache = [];

    private readonly OrganisationId reach;

    /// <param name="reach">the search is limited to this organisation and those below it</param>
    public OrganisationNames(OrganisationDirectory directory, DateOnly on, OrganisationId reach)
    {
        (this.directory, this.on, this.reach) = (directory, on, reach);
        foreach (
            var organisation in directory.All.Where(candidate =>
                candidate.Dissolved is null || candidate.Dissolved >= on
            )
        )
        {
            byCode.TryAdd(NormaliseCode(organisation.Code) ?? organisation.Code, organisation.Id);
            if (!byName.TryGetValue(Key(organisation.Name), out var same))
                byName[Key(organisation.Name)] = same = [];
            same.Add(organisation.Id);
        }
    }

    public bool IsCell(OrganisationId organisation) => OrganisationTypes.IsCell(directory.TypeAt(organisation, on));

    public OrganisationId? ParentOf(OrganisationId organisation) => directory.ParentAt(organisation, on);

    public bool IsWithin(OrganisationId organisation, OrganisationId scope)
    {
        for (OrganisationId? at = organisation; at is { } current; at = directory.ParentAt(current, on))
            if (current == scope)
                return true;
        return false;
    }

    public OrganisationId? ByCode(string code, bool wasNumber = false) =>
        byCode.TryGetValue(NormaliseCode(code, wasNumber) ?? code, out var organisation)
        && IsWithin(organisation, reach)
            ? organisation
            : null;

    /// <summary>Returns all organisations with this name in the whole register.</summary>
    public IReadOnlyList<OrganisationId> FindAnywhere(string name) => byName.GetValueOrDefault(Key(name)) ?? [];

    /// <summary>Returns all organisations with this name in the scope and below it.</summary>
    public ImmutableArray<OrganisationId> FindWithin(OrganisationId scope, string name, bool cellsOnly)
    {
        var key = Key(name);
        if (cache.TryGetValue((scope, key, cellsOnly), out var known))
            return known;
        var all = byName.GetValueOrDefault(key) ?? byName.GetValueOrDefault($"chi bo {key}") ?? [];
        ImmutableArray<OrganisationId> within =
        [
            .. all.Where(candidate =>
                (!cellsOnly || IsCell(candidate)) && IsWithin(candidate, scope) && IsWithin(candidate, reach)
            ),
        ];
        // "Hùng" and "Hưng" have the same key, so prefer the exact spelling if both exist
        if (
            within.Length > 1
            && within
                .Where(candidate =>
                    string.Equals(directory.NameOf(candidate), name, StringComparison.OrdinalIgnoreCase)
                )
                .ToImmutableArray()
                is { Length: > 0 } exact
        )
            within = exact;
        return cache[(scope, key, cellsOnly)] = within;
    }

    /// <summary>
    /// Returns a key for comparing names. The committee "ĐẢNG ỦY XÃ MẪU 201" gets the key of its organisation, "Đảng bộ xã Mẫu 201".
    /// </summary>
    public static string Key(string name)
    {
        var key = CellText.Key(name);
        foreach (var (prefix, replacement) in Prefixes)
            if (
                key.StartsWith(prefix, StringComparison.Ordinal)
                && (key.Length == prefix.Length || key[prefix.Length] == ' ')
            )
                return replacement + key[prefix.Length..];
        return key;
    }

    private static readonly (string Prefix, string Replacement)[] Prefixes =
    [
        ("ban chap hanh dang bo", "dang bo"),
        ("bch dang bo", "dang bo"),
        ("ban thuong vu dang uy", "dang bo"),
        ("dang uy", "dang bo"),
        ("db", "dang bo"),
        ("du", "dang bo"),
        ("tinh uy", "dang bo tinh"),
        ("thanh uy", "dang bo thanh pho"),
        ("chi uy chi bo", "chi bo"),
        ("chi uy", "chi bo"),
        ("cb", "chi bo"),
    ];

    /// <summary>Whether a text begins as names of organisations do.</summary>
    public static bool IsName(string text) =>
        Key(text) is var key
        && (
            key.StartsWith("chi bo ", StringComparison.Ordinal) || key.StartsWith("dang bo ", StringComparison.Ordinal)
        );

    /// <summary>
    /// Normalises a code to the register's form: 52.201.001.000.001.
    /// The input may lack the dots, leading zeros and trailing levels of zeros. Returns null if it is not such a code.
    /// </summary>
    /// <param name="wasNumber">the spreadsheet cell held a number, which loses trailing zeros: 52.21 was 52.210</param>
    public static string? NormaliseCode(string text, bool wasNumber = false)
    {
        var parts = text.Split('.', ' ', '-');
        if (!parts.All(part => part.Length > 0 && part.All(char.IsAsciiDigit)))
            return null;
        if (parts.Length == 1)
        {
            var digits = text.Length % 3 == 1 ? $"0{text}" : text;
            if (digits is "000")
                return "000";
            if (digits.Length is > 14 or < 2 || digits.Length % 3 != 2)
                return null;
            parts = [digits[..2], .. digits[2..].Chunk(3).Select(level => new string(level))];
        }
        if (parts.Length > 5)
            return null;
        var levels = parts
            .Select(
                (part, level) =>
                    level == 0 ? part.PadLeft(2, '0')
                    : wasNumber ? part.PadRight(3, '0')
                    : part.PadLeft(3, '0')
            )
            .ToList();
        while (levels.Count > 1 && levels[^1] == "000")
            levels.RemoveAt(levels.Count - 1);
        return levels.Select((part, level) => part.Length == (level == 0 ? 2 : 3)).All(fits => fits)
            ? string.Join('.', levels)
            : null;
    }

    /// <summary>Names an organisation with its parent, for a user who must choose: "Chi bộ thôn 1, Đảng bộ khu Trung tâm xã Mẫu 201".</summary>
    public Text Describe(OrganisationId organisation) =>
        directory.ParentAt(organisation, on) is { } above
            ? new Text(
                $"{directory.NameOf(organisation)}, {directory.NameOf(above)}",
                $"{directory.LabelOf(organisation).En}, {directory.LabelOf(above).En}"
            )
            : directory.LabelOf(organisation);
}
