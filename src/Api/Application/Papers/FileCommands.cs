using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Papers;

/// <summary>Stores the files that people upload. A file belongs to no case until a step refers to it.</summary>
[Singleton]
public sealed class FileCommands(FileStore files, IConfiguration configuration)
{
    private const long DefaultMaxBytes = 20 * 1024 * 1024;
    private static readonly Refusal WrongType = new(
        "wrong-file-type",
        "Chỉ nhận tệp PDF, ảnh (PNG, JPEG) và văn bản (DOCX, XLSX, ODT).",
        "Only PDFs, images (PNG, JPEG) and documents (DOCX, XLSX, ODT) are accepted."
    );

    public long MaxBytes => configuration.GetValue("Files:MaxBytes", DefaultMaxBytes);

    public async Task<Result<StoredFile>> SaveAsync(
        Viewer viewer,
        Stream content,
        string name,
        CancellationToken cancel = default
    ) =>
        await files.SaveAsync(content, name, viewer.Person, MaxBytes, cancel: cancel) switch
        {
            UploadResult.Saved { File: var stored } => stored,
            UploadResult.TooLarge => Refusals.TooLarge(MaxBytes),
            UploadResult.TooMuch => UploadAllowances.LimitReached,
            _ => WrongType,
        };

    /// <summary>Returns the names of a case's files. The caller has already checked that its viewer may see the case.</summary>
    public Task<IReadOnlyDictionary<string, string>> NamesAsync(CaseId @case) => files.NamesAsync(@case);

    /// <summary>Finds a file that the viewer may read. A file in a private field is as private as the field.</summary>
    public Task<StoredFile?> FindAsync(Viewer viewer, string id) =>
        files.FindAsync(viewer.ForReads(), id, (@event, found) =>
            PrivateFields.Visible(@event, found.Definition, viewer.Person, found.State)
        );

    /// <summary>Writes the content of a file that was found for its viewer.</summary>
    public Task CopyToAsync(StoredFile file, Stream to, CancellationToken cancel) =>
        files.CopyToAsync(file, to, cancel);
}
