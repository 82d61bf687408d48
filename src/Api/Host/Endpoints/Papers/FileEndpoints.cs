using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>The files of cases. An upload is staged, then linked by the step that names it. Files are sent as attachments, never inline.</summary>
internal static class FileEndpoints
{
    public static readonly Refusal EmptyFile = new("empty-file", "Tệp này trống.", "The file is empty.");

    public static void MapFiles(this IEndpointRouteBuilder routes)
    {
        var files = routes.MapGroup("/api/files").RequireAuthorization(Policies.SignedIn).WithTags("Files");
        // Files:MaxBytes is checked while the body is read. The server's general limit is off, or it would apply first.
        files
            .MapPost("", Upload)
            .Describe("UploadFile", "Upload a file to attach to a step")
            .WithMetadata(new NoServerLimit())
            .Accepts<Stream>("application/octet-stream");
        files.MapGet("{id}", Download).Describe("DownloadFile", "Download a case attachment");
        routes.MapGet("/files/{id}", Download).RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
    }

    /// <summary>Send the file itself as the body.</summary>
    /// <param name="name">the name of the file</param>
    private static async Task<Results<Created<StoredFile>, ProblemHttpResult>> Upload(
        Caller caller,
        FileCommands files,
        string? name
    )
    {
        if (caller.Http.Request.ContentLength > files.MaxBytes)
            return caller.Refuse(Refusals.TooLarge(files.MaxBytes));
        if (caller.Http.Request.ContentLength == 0)
            return caller.Refuse(EmptyFile);
        var fileName = name
            ?? (
                caller.Http.Request.Headers["X-File-Name"].ToString() is { Length: > 0 } header
                    ? Uri.UnescapeDataString(header)
                    : "tep"
            );
        var file = await files.SaveAsync(caller.Viewer, caller.Http.Request.Body, fileName, caller.Aborted);
        return file.IsRefused
            ? caller.Refuse(file.Refusal)
            : TypedResults.Created($"/api/files/{file.Value.Id}", file.Value);
    }

    private static async Task<Results<PushStreamHttpResult, ProblemHttpResult>> Download(
        string id,
        Caller caller,
        FileCommands files
    ) => Send(await files.FindAsync(caller.Viewer, id), files, caller.Http);

    internal static Results<PushStreamHttpResult, ProblemHttpResult> Send(
        StoredFile? file,
        FileCommands files,
        HttpContext http
    )
    {
        if (file is null)
            return Problems.Create(Refusals.NotFound, http);
        http.Response.Headers.CacheControl = "private, no-store";
        http.Response.Headers.ContentSecurityPolicy = "sandbox; default-src 'none'";
        http.Response.ContentLength = file.Size;
        return TypedResults.Stream(body => files.CopyToAsync(file, body, http.RequestAborted), file.Type, file.Name);
    }
}
