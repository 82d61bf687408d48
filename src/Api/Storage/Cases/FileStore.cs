using System.Buffers;
using System.Security.Cryptography;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>An uploaded file. A step names it by its id.</summary>
public sealed record StoredFile(string Id, string Name, long Size, string Sha256, string Type);

/// <summary>The result of an upload.</summary>
public abstract record UploadResult
{
    private UploadResult() { }

    public sealed record Saved(StoredFile File) : UploadResult;

    public sealed record TooLarge : UploadResult;

    /// <summary>The sender has uploaded too much recently.</summary>
    public sealed record TooMuch : UploadResult;

    /// <summary>The content is not of an accepted type. The file's name is ignored.</summary>
    public sealed record WrongType : UploadResult;
}

/// <summary>
/// Stores files as rows, so they share the backup and the transactions. An upload is staged in parts, and belongs to a case once a step
/// links it.
/// </summary>
[Singleton]
public sealed class FileStore(IDatabase database, CaseStore cases, UploadAllowances allowances, TimeProvider time)
{
    private const int PartSize = 256 * 1024;
    private static readonly TimeSpan OrphanAge = TimeSpan.FromDays(1);

    private static readonly Statement Begin = new(
        "insert into files (id, name, type, size, sha256, uploaded_by, uploaded_at, class) values ($1:text, $2:text, $3:text, -1, '', $4:int, $5:long, 0)"
    );
    private static readonly Statement AddPart = new(
        "insert into file_parts (file_id, number, content) values ($1:text, $2:int, $3:bytes)"
    );
    private static readonly Statement Finish = new(
        "update files set size = $2:long, sha256 = $3:text where id = $1:text"
    );
    private static readonly Statement DropParts = new(
        "delete from file_parts where file_id = $1:text and not exists (select 1 from files where id = $1)"
    );
    private static readonly Statement Drop = new("delete from files where id = $1:text and case_id is null");
    private static readonly Statement Find = new(
        "select name, type, size, sha256, uploaded_by, case_id from files where id = $1:text and size >= 0"
    );
    private static readonly Statement OfCase = new("select id, name from files where case_id = $1:case and size >= 0");
    private static readonly Statement ReadPart = new(
        "select content from file_parts where file_id = $1:text and number = $2:int"
    );
    private static readonly Statement Orphans = new(
        "select id from files where case_id is null and uploaded_at < $1:long and not exists (select 1 from imports where file = files.id) and not exists (select 1 from papers where file = files.id) and not exists (select 1 from regulations where regulations.id = files.id) limit 100"
    );

    /// <summary>Stores an upload as a stream, without holding all of it in memory.</summary>
    /// <param name="anyType">accept any type, because the code that reads the file checks the format</param>
    public async Task<UploadResult> SaveAsync(
        Stream content,
        string name,
        PersonId by,
        long maxSize,
        bool anyType = false,
        CancellationToken cancel = default
    )
    {
        var buffer = ArrayPool<byte>.Shared.Rent(PartSize);
        try
        {
            var bytesRead = await ReadPartAsync();
            if ((FileTypes.Detect(buffer.AsSpan(0, bytesRead)) ?? (anyType ? FileTypes.Any : null)) is not { } type)
                return new UploadResult.WrongType();
            var id = Guid.CreateVersion7().ToString("N");
            name = anyType ? FileTypes.CleanName(name) : FileTypes.WithExtension(name, type);
            await database.WriteAsync(
                [Begin.With(id, Concealed.Text(name), type, by, Instant.From(time.GetUtcNow()))],
                cancel
            );
            using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
            long size = 0;
            for (var number = 0; bytesRead > 0; number++)
            {
                size += bytesRead;
                var isTooLarge = size > maxSize;
                if (isTooLarge || !allowances.TryTake(by, bytesRead))
                {
                    await database.WriteAsync(BuildDeleteCalls(id), cancel);
                    return isTooLarge ? new UploadResult.TooLarge() : new UploadResult.TooMuch();
                }
                hash.AppendData(buffer, 0, bytesRead);
                var part = database.Cipher.Encrypt(buffer[..bytesRead]);
                await database.WriteAsync([AddPart.With(id, number, part)], cancel);
                bytesRead = await ReadPartAsync();
            }
            var sha256 = Convert.ToHexStringLower(hash.GetHashAndReset());
            await database.WriteAsync([Finish.With(id, size, sha256)], cancel);
            return new UploadResult.Saved(new StoredFile(id, name, size, sha256, type));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }

        ValueTask<int> ReadPartAsync() =>
            content.ReadAtLeastAsync(buffer.AsMemory(0, PartSize), PartSize, throwOnEndOfStream: false, cancel);
    }

    /// <summary>Returns a file of a case that the reader may see, or the reader's own upload that no step has linked yet.</summary>
    /// <param name="redact">removes the values of an event that the reader may not see, and so the files that they name</param>
    public async Task<StoredFile?> FindAsync(
        ReadScope scope,
        string id,
        Func<CaseEvent, FoundCase, CaseEvent>? redact = null,
        CancellationToken cancel = default
    )
    {
        StoredFile? file = null;
        CaseId? @case = null;
        var by = default(PersonId);
        await database.ReadAsync(cancel, new Query(Find.With(id), row =>
            {
                file = new(id, row.DecryptedText(0), row.Long(2), row.Text(3), row.Text(1));
                (by, @case) = (row.Person(4), row.CaseOrNull(5));
            }));
        if (file is null)
            return null;
        if (@case is not { } linked)
            return by == scope.Person ? file : null;
        if (await cases.FindAsync(scope, linked, cancel) is not { } found)
            return null;
        // whoever may read the event that names the file may read the file
        var events = found
            .Entries.SelectMany(entry => entry.Events)
            .Select(@event => redact?.Invoke(@event, found) ?? @event);
        return IsInUse(id, events) ? file : null;
    }

    /// <summary>Whether the events name the file. A scan that was taken off all its lines no longer counts.</summary>
    private static bool IsInUse(string id, IEnumerable<CaseEvent> events)
    {
        var lines = new HashSet<PaperLine>();
        foreach (var @event in events)
        {
            if (@event is PaperScanned scanned && scanned.Files.Contains(id))
                lines.Add(scanned.Line);
            else if (@event is ScanTakenOff removal && removal.File == id)
                lines.Remove(removal.Line);
            else if (CaseJson.Write([@event]).Contains(id, StringComparison.Ordinal))
                return true;
        }
        return lines.Count > 0;
    }

    /// <summary>Returns a scan from a register of papers, or the file of a regulation. The caller checks first who may read it.</summary>
    public async Task<StoredFile?> FindRegisterFileAsync(string id, CancellationToken cancel = default) =>
        await database.OneAsync<StoredFile?>(
            Find.With(id),
            row => new(id, row.DecryptedText(0), row.Long(2), row.Text(3), row.Text(1)),
            cancel
        );

    /// <summary>
    /// Returns the names of a case's files by id. The caller must show only the names of files that the reader has seen
    /// through the access filter.
    /// </summary>
    public async Task<IReadOnlyDictionary<string, string>> NamesAsync(CaseId @case, CancellationToken cancel = default)
    {
        var names = await database.ListAsync(OfCase.With(@case), row => (row.Text(0), row.DecryptedText(1)), cancel);
        return names.ToDictionary();
    }

    /// <summary>Writes the content, part by part. Check access with <see cref="FindAsync"/> first.</summary>
    public async Task CopyToAsync(StoredFile file, Stream to, CancellationToken cancel = default)
    {
        for (long sent = 0, number = 0; sent < file.Size; number++)
        {
            var part = await database.OneAsync(
                ReadPart.With(file.Id, (int)number),
                row => row.DecryptedBytes(0),
                cancel
            );
            if (part is null or [])
                throw new InvalidDataException($"Part {number} of file {file.Id} is missing.");
            await to.WriteAsync(part, cancel);
            sent += part.Length;
        }
    }

    /// <summary>Drops an upload that no step has linked.</summary>
    // the row goes first: a file that a step has linked meanwhile keeps its row, and therefore its content
    public static IReadOnlyList<Call> BuildDeleteCalls(string id) => [Drop.With(id), DropParts.With(id)];

    /// <summary>Drops uploads of more than a day ago that no step has linked.</summary>
    public async Task<int> DropOrphansAsync(CancellationToken cancel = default)
    {
        var dropped = 0;
        while (true)
        {
            var orphans = await database.ListAsync(
                Orphans.With(Instant.From(time.GetUtcNow() - OrphanAge)),
                row => row.Text(0),
                cancel
            );
            foreach (var id in orphans)
                await database.WriteAsync(BuildDeleteCalls(id), cancel);
            dropped += orphans.Count;
            if (orphans.Count < 100)
                return dropped;
        }
    }
}

/// <summary>Detects the allowed file types by their first bytes. Names and headers are not trusted, because the sender controls them.</summary>
public static class FileTypes
{
    public const string Docx = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
    public const string Xlsx = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    public const string Odt = "application/vnd.oasis.opendocument.text";

    public const string Any = "application/octet-stream";

    /// <summary>Scanners write a few bytes before the PDF header. PDF readers search this many bytes for it.</summary>
    private const int PdfHeaderSearchLength = 1024;
    private const int MaxNameLength = 150;

    private static readonly Dictionary<string, string[]> Extensions = new()
    {
        ["application/pdf"] = [".pdf"],
        ["image/png"] = [".png"],
        ["image/jpeg"] = [".jpg", ".jpeg"],
        [Docx] = [".docx"],
        [Xlsx] = [".xlsx"],
        [Odt] = [".odt"],
    };

    /// <summary>
    /// Appends the extension of the file's real type, unless the name has it. A computer opens a download by its
    /// extension, and a script can
    /// begin like a PDF.
    /// </summary>
    public static string WithExtension(string name, string type)
    {
        var clean = CleanName(name);
        var hasExtension = Extensions[type]
            .Any(extension => clean.EndsWith(extension, StringComparison.OrdinalIgnoreCase));
        return hasExtension ? clean : CleanName(clean + Extensions[type][0]);
    }

    public static string? Detect(ReadOnlySpan<byte> start)
    {
        if (start.StartsWith((ReadOnlySpan<byte>)[0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A]))
            return "image/png";
        if (start.StartsWith((ReadOnlySpan<byte>)[0xFF, 0xD8, 0xFF]))
            return "image/jpeg";
        if (start.StartsWith("PK\u0003\u0004"u8))
            return start.IndexOf("mimetypeapplication/vnd.oasis.opendocument.text"u8) >= 0 ? Odt
                : start.IndexOf("word/"u8) >= 0 ? Docx
                : start.IndexOf("xl/"u8) >= 0 ? Xlsx
                : null;
        return start[..Math.Min(start.Length, PdfHeaderSearchLength)].IndexOf("%PDF-"u8) >= 0
            ? "application/pdf"
            : null;
    }

    /// <summary>Returns the last part of a file name, without the characters that file systems reject.</summary>
    public static string CleanName(string name)
    {
        var last = name.Replace('\\', '/').Split('/')[^1];
        var clean = new string([
            .. Spelling
                .Normalize(last)
                .Where(letter =>
                    !char.IsControl(letter) && letter is not ('<' or '>' or ':' or '"' or '|' or '?' or '*')
                ),
        ]).Trim(' ', '.');
        return clean.Length == 0 ? "tep" : Spelling.Shorten(clean, MaxNameLength);
    }
}
