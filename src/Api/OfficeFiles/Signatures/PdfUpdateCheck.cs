using UglyToad.PdfPig;
using UglyToad.PdfPig.Tokens;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>Checks what an update has changed between two revisions of a PDF.</summary>
internal sealed class PdfUpdateCheck(PdfDocument before, PdfDocument after)
{
    /// <summary>Entries by which a form draws its own pages, or a field runs an action.</summary>
    private static readonly string[] ActiveEntries = ["XFA", "A", "AA"];

    private readonly PdfComparison comparison = new(before, after);

    /// <summary>Whether a PDF reader shows this signature and no other.</summary>
    public static bool ShowsOnly(SignedRange signature, PdfDocument pdf) =>
        !HasActiveForm(pdf)
        && pdf.Fields().Select(field => RangeOf(field, pdf)).OfType<SignedRange>().SequenceEqual([signature]);

    /// <summary>The update may add the field of this one signature, with its picture.</summary>
    /// <param name="room">null: the signature may have any pictures</param>
    public SignatureFault? CheckAddsOnlySignature(SignedRevision revision, RoomForSignatures? room)
    {
        if (
            FindAdditions() is not ([var field], var annotations)
            || RangeOf(field, after) != revision.Range
            || !annotations.All(annotation => IsPictureOf(revision.Range, annotation.Token))
        )
            return SignatureFault.ContentChanged;

        // anybody can get a time stamp, so it must not draw anything
        if (revision.Stamp is not null)
            return annotations.All(IsInvisible) ? null : SignatureFault.ContentChanged;
        if (room is null)
            return null;
        if (annotations.Count > 1)
            return SignatureFault.ContentChanged;
        var isInRoom = annotations.All(picture => room.Allows(picture.Page, after.NumbersAt(picture.Token, "Rect")));
        return isInRoom ? null : SignatureFault.ContentCovered;
    }

    public bool AddsOnlyValidationData() =>
        FindAdditions() is ([], [])
        && !comparison.AreSame(before.Entry(before.Catalog(), "DSS"), after.Entry(after.Catalog(), "DSS"));

    /// <summary>
    /// Returns the fields and annotations that the update adds. Null if it changes or removes something.
    /// </summary>
    private (List<IToken> Fields, List<Annotation> Annotations)? FindAdditions()
    {
        if (after.IsEncrypted || HasActiveForm(after) || !comparison.HasSameContent())
            return null;
        if (AddedTo(before.Fields(), after.Fields()) is not { } fields)
            return null;

        var annotations = new List<Annotation>();
        foreach (var (index, (oldPage, newPage)) in before.PageDictionaries().Zip(after.PageDictionaries()).Index())
        {
            if (AddedTo(before.ItemsAt(oldPage, "Annots"), after.ItemsAt(newPage, "Annots")) is not { } added)
                return null;
            annotations.AddRange(added.Select(annotation => new Annotation(index + 1, annotation)));
        }
        return (fields, annotations);
    }

    /// <summary>An empty signature field that the update has filled counts as added. Null: another item was changed or removed.</summary>
    private List<IToken>? AddedTo(IEnumerable<IToken> oldItems, IEnumerable<IToken> newItems)
    {
        var added = newItems.ToList();
        foreach (var old in oldItems)
        {
            var same = added.FindIndex(item => comparison.AreSame(old, item));
            if (same >= 0)
                added.RemoveAt(same);
            else if (!IsEmptySignature(old))
                return null;
        }
        return added;
    }

    private bool IsEmptySignature(IToken fieldOrPicture)
    {
        var field = FieldOf(fieldOrPicture, before);
        return before.NameAt(field, "FT") == "Sig" && before.Entry(field, "V") is null or NullToken;
    }

    private bool IsPictureOf(SignedRange signature, IToken annotation) =>
        after.NameAt(annotation, "Subtype") == "Widget"
        && !IsActive(annotation, after)
        && RangeOf(FieldOf(annotation, after), after) == signature;

    private bool IsInvisible(Annotation annotation) =>
        after.NumbersAt(annotation.Token, "Rect") is [var x1, var y1, var x2, var y2] && (x1 == x2 || y1 == y2);

    /// <summary>A field and its only picture may be one dictionary. It then has the field's name.</summary>
    private static IToken FieldOf(IToken picture, PdfDocument pdf) =>
        pdf.Entry(picture, "T") is null ? pdf.Entry(picture, "Parent") ?? picture : picture;

    /// <summary>
    /// Returns the signed bytes of a signature field. Null if the field is of another type, is unsigned, or has an
    /// action.
    /// </summary>
    private static SignedRange? RangeOf(IToken field, PdfDocument pdf)
    {
        if (pdf.NameAt(field, "FT") != "Sig" || IsActive(field, pdf))
            return null;
        return pdf.NumbersAt(pdf.Entry(field, "V"), "ByteRange") is [0, var gapStart, var gapEnd, var rest]
            ? new((int)gapStart, (int)gapEnd, (int)(gapEnd + rest))
            : null;
    }

    private static bool HasActiveForm(PdfDocument pdf) => IsActive(pdf.Entry(pdf.Catalog(), "AcroForm"), pdf);

    private static bool IsActive(IToken? dictionary, PdfDocument pdf) =>
        ActiveEntries.Any(key => pdf.Entry(dictionary, key) is not null);

    /// <param name="Page">counted from 1</param>
    private sealed record Annotation(int Page, IToken Token);
}
