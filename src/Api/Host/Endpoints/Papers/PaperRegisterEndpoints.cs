using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Papers.Books;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Storage.Cases.Running;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>
/// Registers of issued papers over HTTP, for the people who maintain them.
/// A request names a register by issuer and series. The parameter "book" chooses an earlier register.
/// </summary>
internal static class PaperRegisterEndpoints
{
    /// <param name="Numbers">"30", "28a" or "19–21"</param>
    /// <param name="State">outside, cancelled, unused or before; after a restore, last</param>
    public sealed record NoteRequest(
        int Organisation,
        string? Series,
        int? Book,
        [Required] string? Numbers,
        [Required] string? State,
        DateOnly? Date,
        string? Kind,
        string? About,
        string? Signer,
        string? Recipients,
        string? KeptAt,
        string? Remark,
        bool Sure = false
    );

    public sealed record HoldRequest(int Organisation, string? Series, [Required] string? Reason);

    /// <param name="Version">the version of the line that the user saw; without it, concurrent changes are not checked</param>
    /// <param name="Number">as it is written in the register</param>
    public sealed record NumberRequest(
        int Organisation,
        string? Series,
        int? Book,
        [Required] string? Number,
        string? Reason,
        int? Version = null,
        string? About = null,
        string? Recipients = null,
        string? KeptAt = null,
        string? By = null,
        string? File = null
    );

    public sealed record CloseRequest(int Organisation, string? Series, int? Book);

    public static void MapPaperRegister(this IEndpointRouteBuilder routes)
    {
        var papers = routes.MapGroup("/api/papers").RequireAuthorization(Policies.SignedIn).WithTags("Papers");
        papers.MapGet("", GetPage).Describe("ListPapers", "Get a page of a paper register");
        papers.MapGet("books", ListBooks).Describe("ListPaperBooks", "List an issuer's paper registers");
        papers
            .MapPost("note", async (NoteRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.NoteAsync(
                        caller.Viewer,
                        PlaceOf(body.Organisation, body.Series, body.Book),
                        new(
                            body.Numbers ?? "",
                            body.State ?? "",
                            body.Date,
                            body.Kind,
                            body.About,
                            body.Signer,
                            body.Recipients,
                            body.KeptAt,
                            body.Remark,
                            body.Sure
                        ),
                        caller.Idempotency()
                    )
                )
            )
            .Describe("NotePaper", "Account for missing numbers")
            .Idempotent();
        papers
            .MapPost("hold", async (HoldRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.ReserveAsync(
                        caller.Viewer,
                        PlaceOf(body.Organisation, body.Series, null),
                        body.Reason,
                        caller.Idempotency()
                    )
                )
            )
            .Describe("HoldPaperNumber", "Reserve the next number")
            .WithDescription("The `papers.hold` rule sets how long the number is reserved.")
            .Idempotent();
        papers
            .MapPost("close", async (CloseRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.CloseAsync(
                        caller.Viewer,
                        PlaceOf(body.Organisation, body.Series, body.Book),
                        caller.Idempotency()
                    )
                )
            )
            .Describe("ClosePaperBook", "Close a paper register")
            .Idempotent();
        MapLineCommands(papers);
        MapDownloads(routes, papers);
    }

    private static void MapLineCommands(RouteGroupBuilder papers)
    {
        papers
            .MapPost("cancel", async (NumberRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.CancelAsync(
                        caller.Viewer,
                        PlaceOf(body),
                        body.Number ?? "",
                        body.Reason,
                        caller.Idempotency()
                    )
                )
            )
            .Describe("CancelPaper", "Cancel a paper that has not been sent")
            .Idempotent();
        papers
            .MapPost("correct", async (NumberRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.CorrectAsync(
                        caller.Viewer,
                        PlaceOf(body),
                        body.Number ?? "",
                        new(body.About, body.Recipients, body.KeptAt, body.Reason),
                        body.Version,
                        caller.Idempotency()
                    )
                )
            )
            .Describe("CorrectPaperLine", "Correct a register entry")
            .Idempotent();
        papers
            .MapPost("revoke", async (NumberRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.RevokeAsync(
                        caller.Viewer,
                        PlaceOf(body),
                        body.Number ?? "",
                        body.By,
                        caller.Idempotency()
                    )
                )
            )
            .Describe("RevokePaper", "Record that one paper revokes another")
            .Idempotent();
        papers
            .MapPost("drop", async (NumberRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.DropAsync(
                        caller.Viewer,
                        PlaceOf(body),
                        body.Number ?? "",
                        body.Reason,
                        caller.Idempotency()
                    )
                )
            )
            .Describe("DropPaperLine", "Delete an entry made by mistake")
            .Idempotent();
        papers
            .MapPost("scan", async (NumberRequest body, Caller caller, PaperCommands commands) =>
                caller.OkOrRefuse(
                    await commands.AttachAsync(
                        caller.Viewer,
                        PlaceOf(body),
                        body.Number ?? "",
                        body.File,
                        caller.Idempotency()
                    )
                )
            )
            .Describe("AttachPaperScan", "Attach a scan of a paper issued outside the system")
            .Idempotent();
    }

    private static void MapDownloads(IEndpointRouteBuilder routes, RouteGroupBuilder papers)
    {
        papers
            .MapGet("scan", DownloadScan)
            .Describe("DownloadPaperScan", "Download the scan of a paper issued outside the system");
        routes.MapGet("/papers/scan", DownloadScan).RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        var files = routes.MapGroup("/papers/print").RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        files.MapGet("word", DownloadRegister);
        files.MapGet("pdf", DownloadRegister).WithMetadata(PaperFormat.Pdf);
    }

    private static async Task<Results<Ok<PaperBookPage>, ProblemHttpResult>> GetPage(
        int? organisation,
        string? series,
        int? book,
        string? state,
        string? q,
        DateOnly? from,
        DateOnly? to,
        string? cursor,
        int? size,
        Caller caller,
        PaperRegisterQueries queries
    ) =>
        caller.OkOrNotFound(
            await queries.PageAsync(
                caller.Viewer,
                new(organisation, series, book, state, q, from, to),
                cursor,
                size ?? 50,
                caller.Language,
                caller.Aborted
            )
        );

    private static async Task<Results<PushStreamHttpResult, ProblemHttpResult>> DownloadScan(
        int? organisation,
        string? series,
        int? book,
        string? number,
        Caller caller,
        PaperRegisterQueries queries,
        FileCommands files
    )
    {
        var file = await queries.ScanAsync(
            caller.Viewer,
            new(organisation, series, book),
            number ?? "",
            caller.Aborted
        );
        return FileEndpoints.Send(file, files, caller.Http);
    }

    /// <summary>The register as it is printed, as a Word or PDF file.</summary>
    private static async Task<Results<FileStreamHttpResult, NotFound>> DownloadRegister(
        int? organisation,
        string? series,
        int? book,
        string? from,
        string? to,
        Caller caller,
        PaperRegisterQueries queries
    )
    {
        var query = new PaperQuery(organisation, series, book);
        if (
            await queries.PageAsync(caller.Viewer, query, null, 1, Language.Vietnamese, caller.Aborted) is not { } found
        )
            return TypedResults.NotFound();
        var first = PostedForm.ParseDate(from);
        var last = PostedForm.ParseDate(to);
        var lines = await queries
            .AllAsync(
                caller.Viewer,
                query with
                {
                    From = first,
                    To = last,
                },
                descending: false,
                Language.Vietnamese,
                caller.Aborted
            )
            .ToListAsync(caller.Aborted);
        return await PaperFiles.DownloadAsync<PrintedBook>(
            caller.Http,
            $"Sổ văn bản đi {found.Book.Name}",
            new()
            {
                [nameof(PrintedBook.Book)] = found,
                [nameof(PrintedBook.Lines)] = lines,
                [nameof(PrintedBook.Today)] = caller.Viewer.Today,
                [nameof(PrintedBook.First)] = first,
                [nameof(PrintedBook.Last)] = last,
            }
        );
    }

    private static async Task<Results<Ok<IReadOnlyList<PaperBookName>>, ProblemHttpResult>> ListBooks(
        int? organisation,
        Caller caller,
        PaperRegisterQueries queries
    ) =>
        await queries.FindBookAsync(caller.Viewer, new(organisation), caller.Aborted) is { } chosen
            ? TypedResults.Ok(await queries.BooksAsync(chosen.Issuer, caller.Language, caller.Aborted))
            : caller.Refuse(Refusals.NotFound);

    private static PaperPlace PlaceOf(NumberRequest body) => PlaceOf(body.Organisation, body.Series, body.Book);

    private static PaperPlace PlaceOf(int organisation, string? series, int? book) =>
        new(new(organisation), series?.Trim() ?? "", book);
}
