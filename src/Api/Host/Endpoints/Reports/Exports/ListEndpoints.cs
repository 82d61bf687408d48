using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Lists;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Reports.Exports;

/// <summary>Exports every list as a workbook. The routes use POST, so that people's names appear in no URL. Each export is logged.</summary>
internal static class ListEndpoints
{
    /// <param name="Filter">uses the parameter names of the list's page: {"procedure": "admission", "state": "running"}; "q" is the search text</param>
    /// <param name="Purpose">the reason for exporting a list of many people</param>
    public sealed record TakeListRequest(Dictionary<string, JsonElement>? Filter = null, string? Purpose = null);

    public static void MapLists(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost("/api/lists/{list}/excel", ExportForApi)
            .Describe("ExportList", "Export a list to Excel")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Excel exports");
        routes
            .MapPost("/lists/{list}/excel/file", ExportForPage)
            .RequireAuthorization(Policies.SignedIn)
            .ExcludeFromDescription();
    }

    /// <summary>
    /// <c>filter</c> uses the names of the page's query string, such as <c>{ "state": "running", "q": "mai" }</c>.
    /// Text that begins with <c>=</c>, <c>+</c>, <c>-</c> or <c>@</c> stays text. The audit log records each export
    /// as <c>list-exported</c>, with its filter, row count and purpose.
    ///
    /// | <c>list</c> | |
    /// |---|---|
    /// | <c>cases</c>, <c>deadlines</c>, <c>work</c> | cases, their deadlines, the caller's inbox |
    /// | <c>members</c>, <c>organisations</c> | the register |
    /// | <c>campaign</c>, <c>campaign-cases</c> | a campaign's board, and the list behind a number |
    /// | <c>request</c> | the answers to a request; with <c>question</c>, that question's list |
    /// | <c>ratings</c>, <c>rated</c>, <c>awards-due</c> | ratings, the people behind a number, those due for an award |
    /// | <c>figures</c>, <c>figure-list</c> | figures, and the list behind a number |
    /// | <c>report</c>, <c>step-times</c> | the two views of a procedure's report |
    /// | <c>meetings</c>, <c>papers</c>, <c>rules</c> | meetings, the paper register, rules |
    /// | <c>outbox</c>, <c>users</c>, <c>posts</c>, <c>protocol</c> | for administrators; <c>protocol</c> is the audit log |
    /// </summary>
    private static Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExportForApi(
        string list,
        TakeListRequest request,
        Caller caller,
        ListExporter lists
    ) =>
        ExportAsync(
            list,
            new(
                request.Filter?.Select(pair =>
                    KeyValuePair.Create(
                        pair.Key,
                        pair.Value.ValueKind == JsonValueKind.Null ? null : (string?)pair.Value.ToString()
                    )
                )
                    ?? []
            )
            {
                IsFromApi = true,
            },
            request.Purpose,
            caller,
            lists
        );

    public static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> ExportAsync(
        string list,
        ListFilter filter,
        string? purpose,
        Caller caller,
        ListExporter lists
    )
    {
        var file = await WriteWorkbookAsync(list, filter, purpose, caller, lists);
        return file.IsRefused ? caller.Refuse(file.Refusal) : file.Value;
    }

    /// <summary>Exports a list with the filter from the URL, as on the list's own page. An intermediate page asks for missing input.</summary>
    private static async Task<IResult> ExportForPage(
        string list,
        [FromForm] string? purpose,
        Caller caller,
        ListExporter lists,
        SearchProtector protector
    )
    {
        var file = await WriteWorkbookAsync(
            list,
            caller.Http.Request.Query.FilterOf(protector),
            purpose,
            caller,
            lists
        );
        if (!file.IsRefused)
            return file.Value;
        if (file.Refusal == Refusals.NotFound)
            return TypedResults.NotFound();
        // show no error if the user has not been asked for the purpose yet
        var errorCode = file.Refusal == ListExporter.PurposeMissing && purpose is null ? null : file.Refusal.Code;
        return TypedResults.LocalRedirect(
            Addresses.WithQuery(
                $"/lists/{Uri.EscapeDataString(list)}/excel",
                [
                    .. caller
                        .Http.Request.Query.Where(pair => pair.Key != ListAddresses.RefusalParameter)
                        .Select(pair => (pair.Key, (string?)pair.Value.ToString())),
                    (ListAddresses.RefusalParameter, errorCode),
                ]
            )
        );
    }

    private static Task<Result<FileStreamHttpResult>> WriteWorkbookAsync(
        string list,
        ListFilter filter,
        string? purpose,
        Caller caller,
        ListExporter lists
    )
    {
        caller.Http.Response.Headers.CacheControl = "private, no-store";
        return WorkbookResponses.DownloadAsync(stream =>
            lists.WriteAsync(caller.Viewer, list, filter, purpose, caller.Language, stream, caller.Aborted)
        );
    }
}
