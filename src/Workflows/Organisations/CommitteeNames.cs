namespace Procedures.Organisations;

/// <summary>Names the issuer of an organisation's papers. The issuer is its committee, not the organisation itself.</summary>
public static class CommitteeNames
{
    private const string Organisation = "Đảng bộ ",
        Province = "Đảng bộ tỉnh ";

    /// <summary>"Đảng bộ xã Mẫu" → "Đảng ủy xã Mẫu", "Đảng bộ tỉnh Mẫu" → "Tỉnh ủy Mẫu"; a cell issues in its own name.</summary>
    public static string GetName(string organisation) =>
        organisation.StartsWith(Province, StringComparison.Ordinal) ? $"Tỉnh ủy {organisation[Province.Length..]}"
        : organisation.StartsWith(Organisation, StringComparison.Ordinal)
            ? $"Đảng ủy {organisation[Organisation.Length..]}"
        : organisation;

    /// <summary>
    /// Returns the place name for the date line of an organisation's papers. This is the place that the office entered, or else the name of
    /// the commune or office whose committee is directly under the province.
    /// </summary>
    /// <param name="knownAt">the names of this moment are used, and later changes are ignored</param>
    public static string PlaceOf(OrganisationId unit, OrganisationDirectory tree, DateOnly on, Instant knownAt)
    {
        var direct = tree.Get(tree.AncestorsAt(unit, on).Prepend(unit).LastOrDefault(up => up != tree.Root, tree.Root))
            .Named(knownAt);
        if ((tree.Get(unit).Named(knownAt).Place ?? direct.Place) is { } written)
            return written;
        var name = direct.Name.StartsWith(Organisation, StringComparison.Ordinal)
            ? direct.Name[Organisation.Length..]
            : direct.Name;
        return name.UpperFirst();
    }
}
