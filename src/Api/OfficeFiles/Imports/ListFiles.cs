using System.Collections.Immutable;
using System.Xml;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Opens what people drop on the page: Excel, a table of a web page, or text with separators; by what is in the file, never by its name.</summary>
public static class ListFiles
{
    public const long MaxBytes = 50_000_000,
        MaxUnpacked = 1_000_000_000;
    public const int MaxRows = 300_000;
    internal const int MaxDepth = 64;

    /// <summary>Reads the whole file once or twice, so that <see cref="IListFile.Head"/> can tell of all of it. Never throws for what is in the file: it is refused in words.</summary>
    /// <param name="path">where the file lies while it is read; its lines are taken from there each time anew</param>
    /// <param name="fileName">as it was called; a file without sheets gives it to its one table</param>
    public static IListFile Open(string path, string fileName, ListKind expected, ReadContext context)
    {
        try
        {
            return ListFile.Read(FileKinds.Open(path, fileName), expected, context);
        }
        catch (UnreadableException unreadable)
        {
            return new RefusedFile(expected, unreadable.Refusal);
        }
        catch (Exception damaged) when (damaged is XmlException or InvalidDataException or EndOfStreamException)
        {
            return new RefusedFile(expected, ReadRefusals.Damaged);
        }
    }
}

/// <summary>A file that gives nothing but the reason.</summary>
internal sealed class RefusedFile(
    ListKind kind,
    Refusal refusal,
    ImmutableArray<ReadSheet> sheets = default,
    ImmutableArray<ImmutableArray<string>> firstRows = default
) : IListFile
{
    public ReadHead Head { get; } =
        new(
            kind,
            refusal,
            sheets.IsDefault ? [] : sheets,
            null,
            null,
            [],
            [],
            [],
            0,
            firstRows.IsDefault ? [] : firstRows
        );

    public IEnumerable<OrganisationLine> Organisations() => [];

    public IEnumerable<MemberLine> Members() => [];

    public IEnumerable<ListRow> Rows(Func<LinePlace, bool> wanted) => [];
}
