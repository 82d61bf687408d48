namespace Procedures.Organisations;

/// <summary>Names the issuer of an organisation's papers. The issuer is its committee, not the organisation itself.</summary>
public static class CommitteeNames
{
    private const string OrganisationPrefix = "Đảng bộ ",
        ProvincePrefix = "Đảng bộ tỉnh ";

    /// <summary>"Đảng bộ xã Mẫu" → "Đảng ủy xã Mẫu", "Đảng bộ tỉnh Mẫu" → "Tỉnh ủy Mẫu"; a cell issues in its own name.</summary>
    public static string GetName(string organisation) =>
        organisation.StartsWith(ProvincePrefix, StringComparison.Ordinal)
            ? $"Tỉnh ủy {organisation[ProvincePrefix.Length..]}"
        : organisation.StartsWith(OrganisationPrefix, StringComparison.Ordinal)
            ? $"Đảng ủy {organisation[OrganisationPrefix.Length..]}"
        : organisation;

    /// <summary>
    /// Returns the place name for the date line of an organisation's papers. This is the place that the office entered, or else the name of
    /// the commune or office whose committee is directly under the province.
    /// </summary>
    /// <param name="knownAt">the names of this moment are used, and later changes are ignored</param>
    public static string PlaceOf(OrganisationId unit, OrganisationDirectory tree, DateOnly on, Instant knownAt)
    {
        var underProvince = tree.Get(
                tree.AncestorsAt(unit, on).Prepend(unit).LastOrDefault(up => up != tree.Root, tree.Root)
            )
            .WithNameAt(knownAt);
        if ((tree.Get(unit).WithNameAt(knownAt).Place ?? underProvince.Place) is { } enteredPlace)
            return enteredPlace;
        var name = underProvince.Name.StartsWith(OrganisationPrefix, StringComparison.Ordinal)
            ? underProvince.Name[OrganisationPrefix.Length..]
            : underProvince.Name;
        return name.UpperFirst();
    }
}
