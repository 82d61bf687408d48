using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Register.Imports;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Register.Imports;

using Reply = Results<Ok<ImportView>, ProblemHttpResult>;

/// <summary>Imports into the register over HTTP: upload, preview, answer, confirm, undo.</summary>
internal static class ImportEndpoints
{
    private static readonly Refusal UnknownKind = Refusal.Invalid(
        "kind",
        "Loại danh sách là organisations hoặc members.",
        "The kind must be “organisations” or “members”."
    );

    private static readonly Refusal UnknownEncoding = Refusal.Invalid(
        "encoding",
        "Bảng mã là utf-8, windows-1258, tcvn3, vni hoặc windows-1252.",
        "The encoding must be “utf-8”, “windows-1258”, “tcvn3”, “vni” or “windows-1252”."
    );

    public sealed record AnswersRequest(Dictionary<string, string>? Answers);

    /// <param name="Version">the version of the preview that the user saw; any other version is refused</param>
    public sealed record ConfirmRequest(int? Version);

    public static void MapImports(this IEndpointRouteBuilder routes)
    {
        var imports = routes.MapGroup("/api/imports").RequireAuthorization(Policies.SignedIn).WithTags("Imports");
        imports.MapGet("", List).Describe("ListImports", "List imports, newest first");
        imports
            .MapPost("", Upload)
            .Describe("UploadImport", "Upload a list of members or organisations")
            .WithMetadata(new NoServerLimit())
            .Accepts<Stream>("application/octet-stream");
        imports.MapGet("{number:int}", Get).Describe("GetImport", "Get an import and its preview");
        imports.MapGet("{number:int}/rows", ListRows).Describe("ListImportRows", "List an import's rows");
        imports
            .MapGet("{number:int}/errors", DownloadErrors)
            .Describe("DownloadImportErrors", "Export the rejected rows to Excel");
        routes
            .MapGet("/imports/{number:int}/errors", DownloadErrors)
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        imports
            .MapPost("{number:int}/answers", Answer)
            .Describe("AnswerImport", "Answer an import's questions")
            .WithDescription(
                "Each key in `answers` is a question ID or a row's position in the file: "
                    + "`{\"hidden-rows\": \"take\", \"Sheet1!20\": \"follow\"}`."
            );
        imports
            .MapPost("{number:int}/confirm", Confirm)
            .Describe("ConfirmImport", "Confirm an import and update the register")
            .WithDescription("Send the preview's `version`. A repeated request returns the original response.");
        imports.MapPost("{number:int}/undo", Undo).Describe("UndoImport", "Undo a confirmed import");
        imports.MapPost("{number:int}/leave", Cancel).Describe("LeaveImport", "Cancel an import");
    }

    private static async Task<Results<Ok<Page<ImportView>>, ProblemHttpResult>> List(
        string? kind,
        Caller caller,
        ImportCommands commands,
        ImportQueries queries
    )
    {
        if (KindOf(kind) is not { } listKind)
            return caller.Refuse(UnknownKind);
        if (!commands.MayImport(caller.Viewer, listKind))
            return caller.Refuse(Refusal.NotAllowed);
        var imports = await queries.ListAsync(caller.Viewer, listKind, caller.Language);
        return TypedResults.Ok(new Page<ImportView>([.. imports], null));
    }

    /// <summary>
    /// Send the file as the body. Then poll <c>GET /api/imports/{number}</c> until <c>reading</c> becomes
    /// <c>read</c> or <c>refused</c>, answer its questions, and confirm it. The final states are <c>confirmed</c>,
    /// <c>undone</c> and <c>left</c>.
    /// </summary>
    /// <param name="kind">what the file lists, such as <c>members</c></param>
    /// <param name="name">the name of the file</param>
    /// <param name="encoding">the encoding of a text file that is not Unicode: windows-1258, tcvn3, vni or
    /// windows-1252</param>
    private static async Task<Results<Created<ImportView>, ProblemHttpResult>> Upload(
        string? kind,
        string? name,
        string? encoding,
        Caller caller,
        ImportCommands commands,
        ImportQueries queries
    )
    {
        if (KindOf(kind) is not { } listKind)
            return caller.Refuse(UnknownKind);
        if (encoding is not null && !EncodingQuestion.IsChoice(encoding))
            return caller.Refuse(UnknownEncoding);
        if (caller.Http.Request.ContentLength > ListFiles.MaxBytes)
            return caller.Refuse(ReadRefusals.TooLarge);
        var number = await commands.UploadAsync(
            caller.Viewer,
            listKind,
            caller.Http.Request.Body,
            name ?? "tep",
            encoding,
            caller.Aborted
        );
        return number.IsRefused
            ? caller.Refuse(number.Refusal)
            : TypedResults.Created(
                $"/api/imports/{number.Value}",
                (await queries.FindAsync(caller.Viewer, number.Value, caller.Language))!
            );
    }

    private static Task<Reply> Get(int number, Caller caller, ImportQueries queries) =>
        RespondAsync(number, null, caller, queries);

    /// <param name="state">only the rows in this state</param>
    private static async Task<Results<Ok<Page<ImportRowView>>, ProblemHttpResult>> ListRows(
        int number,
        string? state,
        string? cursor,
        Caller caller,
        ImportQueries queries
    ) => caller.OkOrNotFound(await queries.RowsAsync(caller.Viewer, number, state, cursor, caller.Language));

    /// <summary>A workbook to correct and upload again. It is available until the import is confirmed.</summary>
    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> DownloadErrors(
        int number,
        Caller caller,
        ImportCommands commands
    )
    {
        using var workbook = new MemoryStream();
        if (!await commands.WriteErrorsAsync(caller.Viewer, number, workbook, caller.Language, caller.Aborted))
            return caller.Refuse(Refusals.NotFound);
        caller.Http.Response.Headers.CacheControl = "private, no-store";
        return TypedResults.File(workbook.ToArray(), Workbook.ContentType, $"dong-loi-{number}.xlsx");
    }

    private static async Task<Reply> Answer(
        int number,
        AnswersRequest request,
        Caller caller,
        ImportCommands commands,
        ImportQueries queries
    )
    {
        var refusal = await commands.AnswerAsync(caller.Viewer, number, request.Answers ?? []);
        return await RespondAsync(number, refusal, caller, queries);
    }

    private static async Task<Reply> Confirm(
        int number,
        ConfirmRequest request,
        Caller caller,
        ImportCommands commands,
        ImportQueries queries
    )
    {
        var result = await commands.ConfirmAsync(caller.Viewer, number, request.Version);
        return await RespondAsync(number, result.Refusal, caller, queries);
    }

    private static async Task<Reply> Undo(int number, Caller caller, ImportCommands commands, ImportQueries queries) =>
        await RespondAsync(number, (await commands.UndoAsync(caller.Viewer, number)).Refusal, caller, queries);

    private static async Task<Reply> Cancel(
        int number,
        Caller caller,
        ImportCommands commands,
        ImportQueries queries
    ) => await RespondAsync(number, await commands.AbandonAsync(caller.Viewer, number), caller, queries);

    private static async Task<Reply> RespondAsync(int number, Refusal? refusal, Caller caller, ImportQueries queries)
    {
        if (refusal is not null)
            return caller.Refuse(refusal);
        var import = await queries.FindAsync(caller.Viewer, number, caller.Language);
        return caller.OkOrNotFound(import);
    }

    private static ListKind? KindOf(string? kind) =>
        kind switch
        {
            "organisations" => ListKind.Organisations,
            "members" => ListKind.Members,
            _ => null,
        };
}
