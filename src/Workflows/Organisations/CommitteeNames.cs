namespace Procedures.Organisations;

/// <summary>Who issues an organisation's papers: its committee, not the organisation.</summary>
public static class CommitteeNames
{
    private const string Organisation = "Đảng bộ ",
        Province = "Đảng bộ tỉnh ";

    /// <summary>"Đảng bộ xã Mẫu" → "Đảng ủy xã Mẫu", "Đảng bộ tỉnh Mẫu" → "Tỉnh ủy Mẫu"; a cell issues in its own name.</summary>
    public static string Of(string organisation) =>
        organisation.StartsWith(Province, StringComparison.Ordinal) ? $"Tỉnh ủy {organisation[Province.Length..]}"
        : organisation.StartsWith(Organisation, StringComparison.Ordinal)
            ? $"Đảng ủy {organisation[Organisation.Length..]}"
        : organisation;

    /// <summary>Where its papers are dated: as the office has written it, else after the commune or office whose committee stands directly under the province.</summary>
    /// <param name="knownAt">as it was called then, whatever was recorded since</param>
    public static string PlaceOf(OrganisationId unit, OrganisationDirectory tree, DateOnly on, Instant knownAt)
    {
        var direct = tree.Get(tree.AncestorsAt(unit, on).Prepend(unit).LastOrDefault(up => up != tree.Root, tree.Root))
            .Named(knownAt);
        if ((tree.Get(unit).Named(knownAt).Place ?? direct.Place) is { } written)
            return written;
        var name = direct.Name.StartsWith(Organisation, StringComparison.Ordinal)
            ? direct.Name[Organisation.Length..]
            : direct.Name;
        return char.ToUpperInvariant(name[0]) + name[1..];
    }
}
