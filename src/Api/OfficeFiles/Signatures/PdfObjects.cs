using UglyToad.PdfPig;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Reads the objects of a PDF, whether they are direct or indirect.</summary>
internal static class PdfObjects
{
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
            _ => throw new InvalidDataException($"/{key} is no array."),
        };

    public static double[] NumbersAt(this PdfDocument pdf, IToken? dictionary, string key) =>
        [.. pdf.ItemsAt(dictionary, key).Select(pdf.Resolve).Cast<NumericToken>().Select(number => number.Double)];
}
