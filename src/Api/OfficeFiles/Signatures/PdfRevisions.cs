using System.Text;
using System.Text.RegularExpressions;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;

namespace Procedures.Api.OfficeFiles.Signatures;

/// <summary>
/// A signature is appended to a PDF as an update, and an update can replace any object.
/// So every revision is compared with the one before: each signer must have seen the same paper.
/// </summary>
internal static partial class PdfRevisions
{
    public static SignatureFault? CheckAfterOriginal(
        byte[] file,
        byte[] originalFile,
        List<SignedRevision> revisions,
        IReadOnlyList<string> signatureBlocks
    )
    {
        using var original = PdfDocument.Open(originalFile);
        var room = new RoomForSignatures(original, signatureBlocks);
        return CheckOrUnreadable(() =>
            CheckUpdates(file, originalFile.Length, revisions, room) ?? CheckUnsignedEnd(file, revisions[^1].Range.End)
        );
    }

    /// <summary>
    /// For a file from another system. Pictures are allowed anywhere, because its number and date are added as pictures
    /// too. <see cref="PdfWords"/> reports which words they cover.
    /// </summary>
    public static SignatureFault? CheckAfterFirstSignature(byte[] file, List<SignedRevision> revisions) =>
        CheckOrUnreadable(() =>
        {
            var first = revisions[0].Range;
            using var signed = Open(file, first.End);
            if (signed.IsEncrypted)
                return SignatureFault.Unreadable;
            if (!PdfUpdateCheck.ShowsOnly(first, signed))
                return SignatureFault.ContentChanged;
            return CheckUpdates(file, first.End, revisions[1..], room: null)
                ?? CheckUnsignedEnd(file, revisions[^1].Range.End);
        });

    private static SignatureFault? CheckUpdates(
        byte[] file,
        int start,
        List<SignedRevision> revisions,
        RoomForSignatures? room
    )
    {
        foreach (var revision in revisions)
        {
            using var before = Open(file, start);
            using var after = Open(file, revision.Range.End);
            if (new PdfUpdateCheck(before, after).CheckAddsOnlySignature(revision, room) is { } fault)
                return fault;
            start = revision.Range.End;
        }
        return null;
    }

    /// <summary>After its last signature a file may get validation data (PAdES B-LT), and nothing else.</summary>
    private static SignatureFault? CheckUnsignedEnd(byte[] file, int signedLength)
    {
        var end = Encoding.Latin1.GetString(file.AsSpan(signedLength)).TrimEnd('\0', '\t', '\n', '\r', ' ');
        if (end.Length == 0)
            return null;
        if (!end.EndsWith("%%EOF", StringComparison.Ordinal))
            return SignatureFault.AddedAfterSigning;

        using var signed = Open(file, signedLength);
        using var whole = Open(file, file.Length);
        var isAllowed =
            new PdfUpdateCheck(signed, whole).AddsOnlyValidationData() && AreAllObjectsListed(end, signedLength, whole);
        return isAllowed ? null : SignatureFault.AddedAfterSigning;
    }

    /// <summary>Our parser skips an object that the table of objects does not list, but a reader that repairs files would show it.</summary>
    private static bool AreAllObjectsListed(string end, int signedLength, PdfDocument whole)
    {
        var lastPlaces = new Dictionary<long, int>();
        foreach (Match head in ObjectHead().Matches(end))
            lastPlaces[long.Parse(head.Groups["number"].ValueSpan, CultureInfo.InvariantCulture)] = head.Index;
        return whole
            .Structure.CrossReferenceTable.ObjectOffsets.Where(listed =>
                lastPlaces.ContainsKey(listed.Key.ObjectNumber)
            )
            .All(listed => IsAt(listed.Value, signedLength + lastPlaces[listed.Key.ObjectNumber]));

        // a table may point at the line break before an object
        static bool IsAt(XrefLocation location, int place) =>
            location.Type == XrefEntryType.File && place - location.Value1 is >= 0 and <= 2;
    }

    private static PdfDocument Open(byte[] file, int length) => UploadedPdf.Open(file[..length], allowsRepair: false);

    private static SignatureFault? CheckOrUnreadable(Func<SignatureFault?> check)
    {
        try
        {
            return check();
        }
#pragma warning disable CA1031 // the parser throws exceptions of many types for a damaged file
        catch (Exception)
#pragma warning restore CA1031
        {
            return SignatureFault.Unreadable;
        }
    }

    [GeneratedRegex(@"(?<number>[0-9]{1,10})\s+[0-9]{1,5}\s+obj", RegexOptions.NonBacktracking)]
    private static partial Regex ObjectHead();
}
