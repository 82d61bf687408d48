namespace Procedures.Api.Storage.Database;

/// <summary>Reads paths through the tree, such as "/1/12/4/".</summary>
public static class UnitPaths
{
    public static OrganisationId Last(string path)
    {
        var number = path.AsSpan(path.LastIndexOf('/', path.Length - 2) + 1).TrimEnd('/');
        return new(int.Parse(number, CultureInfo.InvariantCulture));
    }

    /// <summary>Returns the organisation at the end of a path, or null for "/".</summary>
    public static OrganisationId? LastOrNull(string path) =>
        path.AsSpan().TrimEnd('/') is var numbers
        && int.TryParse(
            numbers[(numbers.LastIndexOf('/') + 1)..],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var id
        )
            ? new OrganisationId(id)
            : null;

    /// <summary>
    /// Returns the path of the unit directly below <paramref name="top"/> that a path passes through. The top's own path is returned
    /// unchanged.
    /// </summary>
    public static string ChildPathTowards(string top, string path) =>
        path.Length > top.Length ? path[..(path.IndexOf('/', top.Length) + 1)] : top;

    /// <summary>Returns the first text that sorts after a path and all paths below it: "0" follows "/".</summary>
    public static string EndOf(string path) => string.Concat(path.AsSpan(0, path.Length - 1), "0");
}
