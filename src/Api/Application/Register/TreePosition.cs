using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>
/// A position in the tree of organisations: the ids on the path from the top. It stays valid when the organisation is gone, so the next
/// page of a list can begin right after it.
/// </summary>
internal static class TreePosition
{
    private static readonly DirectoryCache<OrganisationId, int[]> Positions = new(
        (directory, day, id) => [.. directory.AncestorsAt(id, day).Reverse().Append(id).Select(unit => unit.Value)]
    );

    public static int[] Compute(OrganisationId id, OrganisationDirectory directory, DateOnly day) =>
        Positions.Get(directory, day, id);

    public static IComparer<OrganisationId> OrderIn(OrganisationDirectory directory, DateOnly day) =>
        Comparer<OrganisationId>.Create(
            (a, b) => Compute(a, directory, day).AsSpan().SequenceCompareTo(Compute(b, directory, day))
        );

    public static bool IsAfter(this int[] position, int[] other) => position.AsSpan().SequenceCompareTo(other) > 0;

    public static string Write(int[] position) => Cursor.Write(string.Join('/', position));

    /// <summary>Returns null for the first page.</summary>
    public static int[]? Read(string? cursor)
    {
        if (Cursor.Read(cursor, 1) is not [var path])
            return null;
        var ids = path.Split('/');
        var position = new int[ids.Length];
        for (var i = 0; i < position.Length; i++)
            if (!int.TryParse(ids[i], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out position[i]))
                throw Cursor.Invalid();
        return position;
    }
}
