using UglyToad.PdfPig;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>
/// A signature is appended to a PDF as an update, and an update can replace any object.
/// So every signed revision is compared with the original: each signer must have seen the same paper.
/// </summary>
internal static class PdfRevisions
{
    private static readonly ParsingOptions Strict = new() { UseLenientParsing = false };

    /// <summary>Entries by which a form draws its own pages, or a field runs an action.</summary>
    private static readonly string[] ActiveEntries = ["XFA", "A", "AA"];

    public static SignatureFault? Check(
        byte[] originalFile,
        byte[] file,
        List<SignedRange> ranges,
        IReadOnlyList<string> signatureBlocks
    )
    {
        using var original = PdfDocument.Open(originalFile);
        var room = new RoomForSignatures(original, signatureBlocks);
        try
        {
            foreach (var (index, range) in ranges.Index())
            {
                using var revision = PdfDocument.Open(file[..range.End], Strict);
                if (
                    revision.IsEncrypted
                    || !new PdfComparison(original, revision).HasSameContent()
                    || !FormHoldsOnly(ranges[..(index + 1)], revision)
                )
                    return SignatureFault.ContentChanged;
                if (CheckAnnotations(revision, room) is { } fault)
                    return fault;
            }
            return null;
        }
#pragma warning disable CA1031 // the parser throws exceptions of many types for a damaged file
        catch (Exception)
#pragma warning restore CA1031
        {
            return SignatureFault.ContentChanged;
        }
    }

    /// <summary>Whether the fields that a PDF reader shows are the signatures that were verified.</summary>
    private static bool FormHoldsOnly(List<SignedRange> verified, PdfDocument pdf)
    {
        var form = pdf.Entry(pdf.Structure.Catalog.CatalogDictionary, "AcroForm");
        var shown = pdf.ItemsAt(form, "Fields").Select(field => RangeOf(field, pdf));
        return !IsActive(form, pdf) && shown.OrderBy(range => range?.End).SequenceEqual(verified);
    }

    /// <summary>Each signature may have one picture. No other annotation is allowed.</summary>
    private static SignatureFault? CheckAnnotations(PdfDocument pdf, RoomForSignatures room)
    {
        var form = pdf.Entry(pdf.Structure.Catalog.CatalogDictionary, "AcroForm");
        var withoutPicture = pdf.ItemsAt(form, "Fields").Select(field => RangeOf(field, pdf)).ToHashSet();
        foreach (var page in pdf.GetPages())
        foreach (var annotation in pdf.ItemsAt(page.Dictionary, "Annots"))
        {
            var field = pdf.Entry(annotation, "Parent") ?? annotation;
            var isPlainWidget = pdf.NameAt(annotation, "Subtype") == "Widget" && !IsActive(annotation, pdf);
            if (!isPlainWidget || !withoutPicture.Remove(RangeOf(field, pdf)))
                return SignatureFault.ContentChanged;
            if (!room.Allows(page.Number, pdf.NumbersAt(annotation, "Rect")))
                return SignatureFault.ContentCovered;
        }
        return null;
    }

    /// <summary>Null: the field is anything but a plain, signed signature field.</summary>
    private static SignedRange? RangeOf(IToken field, PdfDocument pdf)
    {
        if (pdf.NameAt(field, "FT") != "Sig" || IsActive(field, pdf))
            return null;
        return pdf.NumbersAt(pdf.Entry(field, "V"), "ByteRange") is [0, var gapStart, var gapEnd, var rest]
            ? new((int)gapStart, (int)gapEnd, (int)(gapEnd + rest))
            : null;
    }

    private static bool IsActive(IToken? dictionary, PdfDocument pdf) =>
        ActiveEntries.Any(key => pdf.Entry(dictionary, key) is not null);
}
