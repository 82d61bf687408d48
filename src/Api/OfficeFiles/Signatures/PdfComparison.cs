using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Walks two revisions of a PDF side by side, through all pages, fonts and pictures.</summary>
internal sealed class PdfComparison(PdfDocument original, PdfDocument revised)
{
    /// <summary>A tool that writes a page's dictionary again may round its measures.</summary>
    private const double RoundingTolerance = 0.001;

    // Signing tools write these entries. PdfUpdateCheck checks the form and the annotations; the others draw nothing.
    private static readonly string[] IgnoredInCatalog =
    [
        "AcroForm",
        "DSS",
        "Extensions",
        "Metadata",
        "Perms",
        "Version",
    ];
    private static readonly string[] IgnoredInPage = ["Annots", "Tabs"];

    private readonly HashSet<(IndirectReference, IndirectReference)> provedSame = [];

    public bool HasSameContent() => AreSame(original.Catalog(), revised.Catalog());

    /// <summary>Compares two objects with all that they refer to. Such chains can be long, so it does not recurse.</summary>
    public bool AreSame(IToken? before, IToken? after)
    {
        var visited = new HashSet<(IndirectReference, IndirectReference)>();
        var pending = new Queue<(IToken? Before, IToken? After)>([(before, after)]);
        while (pending.TryDequeue(out var pair))
        {
            if (
                pair is (IndirectReferenceToken first, IndirectReferenceToken second)
                && (provedSame.Contains((first.Data, second.Data)) || !visited.Add((first.Data, second.Data)))
            )
                continue;
            if (PartsToCompare(original.Resolve(pair.Before), revised.Resolve(pair.After)) is not { } parts)
                return false;
            foreach (var part in parts)
                pending.Enqueue(part);
        }
        provedSame.UnionWith(visited);
        return true;
    }

    /// <summary>
    /// Returns the pairs of children that must still be compared. Null if the objects themselves differ.
    /// </summary>
    private IEnumerable<(IToken?, IToken?)>? PartsToCompare(IToken? before, IToken? after) =>
        (before, after) switch
        {
            (DictionaryToken old, DictionaryToken now) => EntriesOf(old, now),
            (ArrayToken old, ArrayToken now) when old.Length == now.Length => old.Data.Zip<IToken?, IToken?>(now.Data),
            (StreamToken old, StreamToken now) when old.Data.Span.SequenceEqual(now.Data.Span) => EntriesOf(
                old.StreamDictionary,
                now.StreamDictionary
            ),
            _ => AreSameValues(before, after) ? [] : null,
        };

    private static bool AreSameValues(IToken? before, IToken? after) =>
        (before, after) switch
        {
            (NumericToken old, NumericToken now) => Math.Abs(old.Double - now.Double) < RoundingTolerance,
            (IDataToken<string> old, IDataToken<string> now) => old.Data == now.Data
                && (old is NameToken) == (now is NameToken),
            (BooleanToken old, BooleanToken now) => old.Data == now.Data,
            (null or NullToken, null or NullToken) => true,
            _ => false,
        };

    private IEnumerable<(IToken?, IToken?)> EntriesOf(DictionaryToken before, DictionaryToken after)
    {
        var ignored = original.NameAt(before, "Type") switch
        {
            "Catalog" => IgnoredInCatalog,
            "Page" => IgnoredInPage,
            // in a tagged PDF, a tool adds its signature to the tags
            "StructTreeRoot" => before.Data.Keys.Union(after.Data.Keys),
            _ => [],
        };
        var keys = before.Data.Keys.Union(after.Data.Keys).Except(ignored);
        return keys.Select(key => (before.Data.GetValueOrDefault(key), after.Data.GetValueOrDefault(key)));
    }
}
