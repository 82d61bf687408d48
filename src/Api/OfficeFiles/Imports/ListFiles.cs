using System.Text;
using System.Xml;
using Procedures.Api.OfficeFiles.Csv;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Opens an uploaded list: Excel, an HTML table or delimited text. The format is detected from the content, never from the name.</summary>
public static class ListFiles
{
    public const long MaxBytes = 50_000_000,
        MaxUnpacked = 1_000_000_000;
    public const int MaxRows = 300_000;
    internal const int MaxDepth = 64;

    /// <summary>Scans the whole file. Bad content gives a refusal, never an exception.</summary>
    /// <param name="path">the file's location; its lines are read from there on every pass</param>
    /// <param name="fileName">the original name; in a file without sheets it names the only table</param>
    public static IListFile Open(string path, string fileName, ListKind expected, ReadContext context)
    {
        try
        {
            return ReadOrAsk(path, fileName, expected, context);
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

    private static IListFile ReadOrAsk(string path, string fileName, ListKind kind, ReadContext context)
    {
        var reading = TextReading.Find(context.Answers.GetValueOrDefault(EncodingQuestion.Id)) ?? TextReading.Unicode;
        try
        {
            return ListFile.Read(FileKinds.Open(path, fileName, reading), kind, context);
        }
        catch (DecoderFallbackException)
        {
            return new RefusedFile(kind, ReadRefusals.NotUnicode, question: EncodingQuestion.Create(path, kind));
        }
    }
}

/// <summary>A refused file. It has a reason and no lines.</summary>
internal sealed class RefusedFile(
    ListKind kind,
    Refusal refusal,
    ImmutableArray<ReadSheet> sheets = default,
    ImmutableArray<ImmutableArray<string>> firstRows = default,
    ImmutableArray<ReadColumn> columns = default,
    ReadQuestion? question = null
) : IListFile
{
    public ReadHead Outline => Head;

    public ReadHead Head { get; } =
        new(
            kind,
            refusal,
            sheets.IsDefault ? [] : sheets,
            null,
            null,
            [],
            question is null ? [] : [question],
            columns.IsDefault ? [] : columns,
            0,
            firstRows.IsDefault ? [] : firstRows
        );

    public IEnumerable<OrganisationLine> Organisations() => [];

    public IEnumerable<MemberLine> Members() => [];

    public IEnumerable<ListRow> Rows(Func<LinePlace, bool> wanted) => [];
}
