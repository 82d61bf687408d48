using UglyToad.PdfPig;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Reads the objects of a PDF, whether they are direct or indirect.</summary>
internal static class PdfObjects
{
    /// <summary>No real tree of pages or fields is deeper. A deeper one may contain a cycle.</summary>
    private const int MaxTreeDepth = 32;

    public static DictionaryToken Catalog(this PdfDocument pdf) => pdf.Structure.Catalog.CatalogDictionary;

    /// <summary>The dictionaries of the pages, in their order. This does not parse what they draw.</summary>
    public static IEnumerable<IToken> PageDictionaries(this PdfDocument pdf) =>
        Leaves(pdf.ItemsAt(pdf.Entry(pdf.Catalog(), "Pages"), "Kids"), node => pdf.ItemsAt(node, "Kids"), MaxTreeDepth);

    /// <summary>
    /// The fields of the form. An entry of /Kids without a name is only the widget (picture) of its field.
    /// </summary>
    public static IEnumerable<IToken> Fields(this PdfDocument pdf) =>
        Leaves(
            pdf.ItemsAt(pdf.Entry(pdf.Catalog(), "AcroForm"), "Fields"),
            field => [.. pdf.ItemsAt(field, "Kids").Where(kid => pdf.Entry(kid, "T") is not null)],
            MaxTreeDepth
        );

    public static IToken? Resolve(this PdfDocument pdf, IToken? token) =>
        token is IndirectReferenceToken reference ? pdf.Structure.GetObject(reference.Data).Data : token;

    public static IToken? Entry(this PdfDocument pdf, IToken? dictionary, string key) =>
        pdf.Resolve((pdf.Resolve(dictionary) as DictionaryToken)?.Data.GetValueOrDefault(key));

    public static string? NameAt(this PdfDocument pdf, IToken? dictionary, string key) =>
        (pdf.Entry(dictionary, key) as NameToken)?.Data;

    public static IReadOnlyList<IToken> ItemsAt(this PdfDocument pdf, IToken? dictionary, string key) =>
        pdf.Entry(dictionary, key) switch
        {
            null or NullToken => [],
            ArrayToken array => array.Data,
            _ => throw new InvalidDataException($"/{key} is not an array."),
        };

    public static double[] NumbersAt(this PdfDocument pdf, IToken? dictionary, string key) =>
        [.. pdf.ItemsAt(dictionary, key).Select(pdf.Resolve).Cast<NumericToken>().Select(number => number.Double)];

    private static IEnumerable<IToken> Leaves(
        IEnumerable<IToken> nodes,
        Func<IToken, IReadOnlyList<IToken>> kidsOf,
        int levelsLeft
    ) =>
        levelsLeft == 0
            ? throw new InvalidDataException("The tree is too deep.")
            : nodes.SelectMany(node =>
                kidsOf(node) is { Count: > 0 } kids ? Leaves(kids, kidsOf, levelsLeft - 1) : [node]
            );
}
