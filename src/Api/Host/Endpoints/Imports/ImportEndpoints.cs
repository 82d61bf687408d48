using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Metadata;
using Procedures.Api.Application.Imports;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Imports;

/// <summary>Imports into the register over HTTP: upload, preview, answer, confirm, undo.</summary>
internal static class ImportEndpoints
{
    private static readonly Refusal UnknownKind = Refusal.At(
        "kind",
        "invalid",
        new("Loại danh sách là organisations hoặc members.", "The kind is organisations or members.")
    );

    public sealed record AnswersRequest(Dictionary<string, string>? Answers);

    /// <param name="Version">the version of the preview that the user saw; any other version is refused</param>
    public sealed record ConfirmRequest(int? Version);

    public static void MapImports(this IEndpointRouteBuilder routes)
    {
        var imports = routes.MapGroup("/api/imports").RequireAuthorization(Policies.SignedIn).WithTags("Imports");
        imports.MapGet("", List).Describe("ListImports", "Imports, the newest first");
        imports
            .MapPost("", Upload)
            .Describe("UploadImport", "Upload a list of members or organisations")
            .WithMetadata(new NoServerLimit())
            .Accepts<Stream>("application/octet-stream");
        imports.MapGet("{number:int}", One).Describe("GetImport", "An import with its preview");
        imports.MapGet("{number:int}/rows", Rows).Describe("ListImportRows", "The lines of an import");
        imports
            .MapGet("{number:int}/errors", Errors)
            .Describe("DownloadImportErrors", "The lines that could not be taken, as a workbook");
        routes
            .MapGet("/imports/{number:int}/errors", Errors)
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
        imports
            .MapPost(
                "{number:int}/answers",
                async (int number, AnswersRequest request, Asking asking, ImportCommands acts, ImportQueries reads) =>
                    await AnswerAsync(
                        number,
                        await acts.AnswerAsync(asking.Viewer, number, request.Answers ?? []),
                        asking,
                        reads
                    )
            )
            .Describe("AnswerImport", "Answer the questions of an import")
            .WithDescription(
                "A key of `answers` is the id of a question, or the place of a line in the file: "
                    + "`{\"hidden-rows\": \"take\", \"Sheet1!20\": \"follow\"}`."
            );
        imports
            .MapPost(
                "{number:int}/confirm",
                async (int number, ConfirmRequest request, Asking asking, ImportCommands acts, ImportQueries reads) =>
                    await AnswerAsync(
                        number,
                        (await acts.ConfirmAsync(asking.Viewer, number, request.Version)).Refusal,
                        asking,
                        reads
                    )
            )
            .Describe("ConfirmImport", "Write an import into the register")
            .WithDescription("Send the `version` of the preview. A repeated request returns the first answer.");
        imports
            .MapPost("{number:int}/undo", async (int number, Asking asking, ImportCommands acts, ImportQueries reads) =>
                await AnswerAsync(number, (await acts.UndoAsync(asking.Viewer, number)).Refusal, asking, reads)
            )
            .Describe("UndoImport", "Take a confirmed import back");
        imports
            .MapPost(
                "{number:int}/leave",
                async (int number, Asking asking, ImportCommands acts, ImportQueries reads) =>
                    await AnswerAsync(number, await acts.LeaveAsync(asking.Viewer, number), asking, reads)
            )
            .Describe("LeaveImport", "Give an import up");
    }

    private static async Task<Results<Ok<Page<ImportView>>, ProblemHttpResult>> List(
        string? kind,
        Asking asking,
        ImportCommands acts,
        ImportQueries reads
    ) =>
        KindOf(kind) is not { } asked ? asking.Refuse(UnknownKind)
        : !acts.May(asking.Viewer, asked) ? asking.Refuse(Refusal.NotAllowed)
        : TypedResults.Ok(
            new Page<ImportView>([.. await reads.ListAsync(asking.Viewer, asked, asking.Language)], null)
        );

    /// <summary>
    /// Send the file as the body. Then poll <c>GET /api/imports/{number}</c> until <c>reading</c> becomes
    /// <c>read</c> or <c>refused</c>, answer its questions, and confirm it. The final states are <c>confirmed</c>,
    /// <c>undone</c> and <c>left</c>.
    /// </summary>
    /// <param name="kind">what the file lists, such as <c>members</c></param>
    /// <param name="name">the name of the file</param>
    private static async Task<Results<Created<ImportView>, ProblemHttpResult>> Upload(
        string? kind,
        string? name,
        Asking asking,
        ImportCommands acts,
        ImportQueries reads
    )
    {
        if (KindOf(kind) is not { } asked)
            return asking.Refuse(UnknownKind);
        if (asking.Http.Request.ContentLength > ListFiles.MaxBytes)
            return asking.Refuse(ImportCommands.TooLarge);
        var (number, refusal) = await acts.UploadAsync(
            asking.Viewer,
            asked,
            asking.Http.Request.Body,
            name ?? "tep",
            asking.Aborted
        );
        return refusal is not null
            ? asking.Refuse(refusal)
            : TypedResults.Created(
                $"/api/imports/{number}",
                (await reads.OneAsync(asking.Viewer, number, asking.Language))!
            );
    }

    private static Task<Results<Ok<ImportView>, ProblemHttpResult>> One(
        int number,
        Asking asking,
        ImportQueries reads
    ) => AnswerAsync(number, null, asking, reads);

    /// <param name="state">lists only the lines of this state</param>
    private static async Task<Results<Ok<Page<ImportRowView>>, ProblemHttpResult>> Rows(
        int number,
        string? state,
        string? cursor,
        Asking asking,
        ImportQueries reads
    ) =>
        await reads.RowsAsync(asking.Viewer, number, state, cursor, asking.Language) is { } page
            ? TypedResults.Ok(page)
            : asking.Refuse(Refusals.NotFound);

    /// <summary>A workbook to correct and upload again. It is there until the import is confirmed.</summary>
    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> Errors(
        int number,
        Asking asking,
        ImportCommands acts
    )
    {
        using var made = new MemoryStream();
        if (!await acts.WriteErrorsAsync(asking.Viewer, number, made, asking.Language, asking.Aborted))
            return asking.Refuse(Refusals.NotFound);
        asking.Http.Response.Headers.CacheControl = "private, no-store";
        return TypedResults.File(made.ToArray(), Workbook.ContentType, $"dong-loi-{number}.xlsx");
    }

    private static async Task<Results<Ok<ImportView>, ProblemHttpResult>> AnswerAsync(
        int number,
        Refusal? refusal,
        Asking asking,
        ImportQueries reads
    ) =>
        refusal is not null ? asking.Refuse(refusal)
        : await reads.OneAsync(asking.Viewer, number, asking.Language) is { } found ? TypedResults.Ok(found)
        : asking.Refuse(Refusals.NotFound);

    private static ListKind? KindOf(string? kind) =>
        kind switch
        {
            "organisations" => ListKind.Organisations,
            "members" => ListKind.Members,
            _ => null,
        };

    private sealed class NoServerLimit : IRequestSizeLimitMetadata
    {
        public long? MaxRequestBodySize => null;
    }
}
