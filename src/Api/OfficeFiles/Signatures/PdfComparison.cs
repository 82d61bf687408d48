using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Walks two revisions of a PDF side by side, through all pages, fonts and pictures.</summary>
internal sealed class PdfComparison(PdfDocument original, PdfDocument revised)
{
    /// <summary>A tool that writes a page's dictionary again may round its measures.</summary>
    private const double Rounding = 0.001;

    // Signing tools write these entries. PdfRevisions checks the form and the annotations; the others draw nothing.
    private static readonly string[] FreeInCatalog = ["AcroForm", "DSS", "Extensions", "Metadata", "Perms", "Version"];
    private static readonly string[] FreeInPage = ["Annots", "Tabs"];

    private readonly HashSet<(IndirectReference, IndirectReference)> visited = [];

    public bool HasSameContent() =>
        AreSame(original.Structure.Catalog.CatalogDictionary, revised.Structure.Catalog.CatalogDictionary);

    private bool AreSame(IToken? before, IToken? after)
    {
        if (
            before is IndirectReferenceToken first
            && after is IndirectReferenceToken second
            && !visited.Add((first.Data, second.Data))
        )
            return true;

        return (original.Resolve(before), revised.Resolve(after)) switch
        {
            (DictionaryToken old, DictionaryToken now) => HaveSameEntries(old, now),
            (ArrayToken old, ArrayToken now) => old.Length == now.Length
                && old.Data.Zip(now.Data).All(pair => AreSame(pair.First, pair.Second)),
            (StreamToken old, StreamToken now) => old.Data.Span.SequenceEqual(now.Data.Span)
                && HaveSameEntries(old.StreamDictionary, now.StreamDictionary),
            (NumericToken old, NumericToken now) => Math.Abs(old.Double - now.Double) < Rounding,
            (IDataToken<string> old, IDataToken<string> now) => old.Data == now.Data
                && (old is NameToken) == (now is NameToken),
            (BooleanToken old, BooleanToken now) => old.Data == now.Data,
            (null or NullToken, null or NullToken) => true,
            _ => false,
        };
    }

    private bool HaveSameEntries(DictionaryToken before, DictionaryToken after)
    {
        var free = original.NameAt(before, "Type") switch
        {
            "Catalog" => FreeInCatalog,
            "Page" => FreeInPage,
            _ => [],
        };
        var keys = before.Data.Keys.Union(after.Data.Keys).Except(free);
        return keys.All(key => AreSame(before.Data.GetValueOrDefault(key), after.Data.GetValueOrDefault(key)));
    }
}
