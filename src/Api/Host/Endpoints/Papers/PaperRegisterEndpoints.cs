using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Papers.Books;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Running;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>
/// Registers of issued papers over HTTP, for the people who keep them.
/// A request names the book by issuer and series, and an earlier book also by its beginning.
/// </summary>
internal static class PaperRegisterEndpoints
{
    /// <param name="Numbers">"30", "28a" or "19–21"</param>
    /// <param name="State">outside, cancelled, unused or before</param>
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
        papers.MapGet("", Page).Describe("ListPapers", "A page of a book of papers");
        papers.MapGet("books", Books).Describe("ListPaperBooks", "The books of papers of an issuer");
        papers
            .MapPost("note", (NoteRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.NoteAsync(
                        asking.Viewer,
                        Place(of.Organisation, of.Series, of.Book),
                        new(
                            of.Numbers ?? "",
                            of.State ?? "",
                            of.Date,
                            of.Kind,
                            of.About,
                            of.Signer,
                            of.Recipients,
                            of.KeptAt,
                            of.Remark,
                            of.Sure
                        ),
                        asking.Idempotency()
                    ),
                    asking.Http
                )
            )
            .Describe("NotePaper", "Note what became of numbers")
            .Idempotent();
        papers
            .MapPost("hold", (HoldRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.HoldAsync(
                        asking.Viewer,
                        Place(of.Organisation, of.Series, null),
                        of.Reason,
                        asking.Idempotency()
                    ),
                    asking.Http
                )
            )
            .Describe("HoldPaperNumber", "Hold the next number")
            .WithDescription("The rule `papers.hold` says how long the number is held.")
            .Idempotent();
        papers
            .MapPost("cancel", (NumberRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.CancelAsync(asking.Viewer, Place(of), of.Number ?? "", of.Reason, asking.Idempotency()),
                    asking.Http
                )
            )
            .Describe("CancelPaper", "Cancel a paper that has not gone out")
            .Idempotent();
        papers
            .MapPost("correct", (NumberRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.CorrectAsync(
                        asking.Viewer,
                        Place(of),
                        of.Number ?? "",
                        new(of.About, of.Recipients, of.KeptAt, of.Reason),
                        of.Version,
                        asking.Idempotency()
                    ),
                    asking.Http
                )
            )
            .Describe("CorrectPaperLine", "Correct a line of a book")
            .Idempotent();
        papers
            .MapPost("revoke", (NumberRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.RevokeAsync(asking.Viewer, Place(of), of.Number ?? "", of.By, asking.Idempotency()),
                    asking.Http
                )
            )
            .Describe("RevokePaper", "Note that another paper revokes one")
            .Idempotent();
        papers
            .MapPost("drop", (NumberRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.DropAsync(asking.Viewer, Place(of), of.Number ?? "", of.Reason, asking.Idempotency()),
                    asking.Http
                )
            )
            .Describe("DropPaperLine", "Drop a line that was written by mistake")
            .Idempotent();
        papers
            .MapPost("scan", (NumberRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.AttachAsync(asking.Viewer, Place(of), of.Number ?? "", of.File, asking.Idempotency()),
                    asking.Http
                )
            )
            .Describe("AttachPaperScan", "Attach the scan of a paper from elsewhere")
            .Idempotent();
        papers.MapGet("scan", Scan).Describe("DownloadPaperScan", "The scan of a paper from elsewhere");
        routes.MapGet("/papers/scan", Scan).RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        var files = routes.MapGroup("/papers/print").RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        files.MapGet("word", Printed);
        files.MapGet("pdf", Printed).WithMetadata(PaperFormat.Pdf);
        papers
            .MapPost("close", (CloseRequest of, Asking asking, PaperCommands acts) =>
                AnswerAsync(
                    acts.CloseAsync(asking.Viewer, Place(of.Organisation, of.Series, of.Book), asking.Idempotency()),
                    asking.Http
                )
            )
            .Describe("ClosePaperBook", "Close a book of papers")
            .Idempotent();
    }

    private static async Task<Results<Ok<PaperBookPage>, ProblemHttpResult>> Page(
        int? organisation,
        string? series,
        int? book,
        string? state,
        string? q,
        DateOnly? from,
        DateOnly? to,
        string? cursor,
        int? size,
        Asking asking,
        PaperRegisterQueries reads
    ) =>
        await reads.PageAsync(
            asking.Viewer,
            new(organisation, series, book, state, q, from, to),
            cursor,
            size ?? 50,
            asking.Language,
            asking.Aborted
        )
            is { } found
            ? TypedResults.Ok(found)
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<PushStreamHttpResult, ProblemHttpResult>> Scan(
        int? organisation,
        string? series,
        int? book,
        string? number,
        Asking asking,
        PaperRegisterQueries reads,
        FileCommands files
    )
    {
        var file = await reads.ScanAsync(asking.Viewer, new(organisation, series, book), number ?? "", asking.Aborted);
        return FileEndpoints.Send(file, files, asking.Http);
    }

    /// <summary>The book as it is printed, as a Word file.</summary>
    private static async Task<Results<FileStreamHttpResult, NotFound>> Printed(
        int? organisation,
        string? series,
        int? book,
        string? from,
        string? to,
        Asking asking,
        PaperRegisterQueries reads
    )
    {
        var query = new PaperQuery(organisation, series, book);
        if (await reads.PageAsync(asking.Viewer, query, null, 1, Language.Vietnamese, asking.Aborted) is not { } found)
            return TypedResults.NotFound();
        var first = PostedForm.ParseDate(from);
        var last = PostedForm.ParseDate(to);
        var lines = await reads
            .AllAsync(
                asking.Viewer,
                query with
                {
                    From = first,
                    To = last,
                },
                descending: false,
                Language.Vietnamese,
                asking.Aborted
            )
            .ToListAsync(asking.Aborted);
        return await PaperFiles.DownloadAsync<PrintedBook>(
            asking.Http,
            $"Sổ văn bản đi {found.Book.Name}",
            new()
            {
                [nameof(PrintedBook.Book)] = found,
                [nameof(PrintedBook.Lines)] = lines,
                [nameof(PrintedBook.Today)] = asking.Viewer.Today,
                [nameof(PrintedBook.First)] = first,
                [nameof(PrintedBook.Last)] = last,
            }
        );
    }

    private static async Task<Results<Ok<IReadOnlyList<PaperBookName>>, ProblemHttpResult>> Books(
        int? organisation,
        Asking asking,
        PaperRegisterQueries reads
    ) =>
        await reads.ChosenAsync(asking.Viewer, new(organisation), asking.Aborted) is { } chosen
            ? TypedResults.Ok(await reads.BooksAsync(chosen.Issuer, asking.Language, asking.Aborted))
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<PaperActAnswer>, ProblemHttpResult>> AnswerAsync(
        Task<(PaperActAnswer? Answer, Refusal? Refusal)> act,
        HttpContext http
    )
    {
        var (answer, refusal) = await act;
        return refusal is null ? TypedResults.Ok(answer!) : Problems.Of(refusal, http);
    }

    private static PaperPlace Place(NumberRequest of) => Place(of.Organisation, of.Series, of.Book);

    private static PaperPlace Place(int organisation, string? series, int? book) =>
        new(new(organisation), series?.Trim() ?? "", book);
}
