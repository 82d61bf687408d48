using Procedures.Api.Application.Papers;
using Procedures.Api.Application.WorkItems;
using Procedures.Api.Host.Endpoints.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.OfficeFiles.Word;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Rules;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Portal.WorkItems.Steps;
using Procedures.Api.Storage.Running;
using Procedures.Api.Storage.WorkItems;
using Procedures.Papers;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>Every paper that a page shows, as a Word file: who sees the one may have the other.</summary>
internal static class WordEndpoints
{
    public static void MapWordFiles(this IEndpointRouteBuilder routes)
    {
        routes
            .MapGet("/api/cases/{id}/papers/{paper}/word", OfCase)
            .Describe("DownloadPaperAsWord", "A paper of a case as a Word file")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Cases");
        var pages = routes.MapGroup("").RequireAuthorization(Policies.SignedIn).ExcludeFromDescription();
        pages.MapGet("/cases/{id}/papers/{paper}/word", OfCase);
        pages.MapGet("/work-items/{id}/preview/word", OfDraft);
        pages.MapGet("/work-items/{id}/pack/word", OfMeeting);
        pages.MapPost("/rules/template/word", OfTemplate).RequireAuthorization(Policies.Rules);
    }

    private static async Task<IResult> OfCase(
        string id,
        string paper,
        Asking asking,
        PaperQueries papers,
        HttpContext http
    ) =>
        CaseEndpoints.Id(id) is { } @case
        && await papers.OneAsync(asking.Viewer, @case, paper, asking.Language) is { } printed
            ? WordAnswers.Download(http, printed.FileName, [new(printed.Sheet, printed.Code)])
        : http.IsApi() ? Problems.Of(Refusals.NotFound, http)
        : TypedResults.NotFound();

    /// <summary>The papers that a step would issue as it is typed.</summary>
    private static async Task<IResult> OfDraft(
        string id,
        Asking asking,
        PaperQueries papers,
        WorkItemCommands acts,
        HttpContext http
    )
    {
        if (!WorkItemKey.TryParse(id, out var key) || await acts.DraftedAsync(asking.Viewer, key) is not { } drafted)
            return TypedResults.NotFound();
        var printed = (await papers.PreviewAsync(asking.Viewer, key, drafted, asking.Language)).Papers;
        return printed.Count == 0
            ? TypedResults.NotFound()
            : WordAnswers.Download(
                http,
                printed[0].FileName,
                [.. printed.Select(paper => new WordPaper(paper.Sheet, paper.Code))]
            );
    }

    /// <summary>What is taken to a meeting on paper.</summary>
    private static async Task<IResult> OfMeeting(string id, Asking asking, WorkItemQueries work, HttpContext http)
    {
        if (
            !WorkItemKey.TryParse(id, out var key)
            || await work.WorkItemAsync(asking.Viewer, key, Language.Vietnamese) is not { } item
            || !MeetingPack.IsFor(item)
        )
            return TypedResults.NotFound();
        return await WordAnswers.DownloadAsync<MeetingPack>(
            http,
            $"{item.Step.Name} {item.Case.Organisation.Name}",
            new() { [nameof(MeetingPack.Item)] = item }
        );
    }

    /// <summary>A template that somebody is writing, as he tries it. While there are mistakes in it there is no paper, and his page stays as it is.</summary>
    private static async Task<IResult> OfTemplate(
        IFormCollection form,
        string? key,
        Asking asking,
        TemplateTrials trials,
        HttpContext http
    )
    {
        var text = form[FieldPath.Name(FieldPath.Under(OverrideSheet.Prefix, TemplateKind.Html))].ToString();
        var tried = await trials.OfAsync(
            asking.Viewer,
            key,
            text,
            CaseEndpoints.Id(form["on"].ToString()),
            asking.Language,
            http.RequestAborted
        );
        return tried.Html is { } html
            ? WordAnswers.Download(http, key is null ? "" : trials.NameOf(key, asking.Language), [new(html)])
            : TypedResults.NoContent();
    }
}
