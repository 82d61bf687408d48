using Procedures.Overrides;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// How the code words the merge fields that many templates share. An edition names its revision in <c>templates/revision.txt</c>, so that
/// its papers keep their words after an upgrade.
/// </summary>
public enum MergeFieldRevision
{
    /// <summary>The editions without that file.</summary>
    First = 1,

    /// <summary>
    /// Letterhead and signature follow the issuer, a congress numbers its minutes, a list needs no campaign, and a
    /// correction names each cell.
    /// The minutes of a count take their heading from all their rows.
    /// </summary>
    ByIssuer = 2,

    /// <summary>
    /// The person concerned does not sign, and the sender is not an addressee. A number that was typed as digits has its series.
    /// </summary>
    OneIdentity = 3,

    /// <summary>
    /// People with the same name are distinguished wherever a paper names them, including as its subject and in its
    /// rows. Shares are rounded. A case's title is printed.
    /// </summary>
    Namesakes = 4,
}

internal static class MergeFieldRevisions
{
    public static MergeFieldRevision Detect(Shipped files) =>
        files.ReadFolder("templates", ".txt").FirstOrDefault(file => file.Name == "revision").Text is { } number
            ? (MergeFieldRevision)int.Parse(number, CultureInfo.InvariantCulture)
            : MergeFieldRevision.First;
}
