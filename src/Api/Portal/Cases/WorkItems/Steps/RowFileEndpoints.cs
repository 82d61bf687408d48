using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Cases.WorkItems.RowFiles;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Portal.Cases.WorkItems.Steps;

/// <summary>Downloads one list of a step's posted form as a workbook. The browser stays on the page.</summary>
internal static class RowFileEndpoints
{
    public static void MapRowFiles(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/work-items/{id}/rows", Download).RequireAuthorization(Policies.SignedIn);

    private static async Task<IResult> Download(
        string id,
        IFormCollection form,
        Caller caller,
        WorkItemQueries work,
        RowExport export,
        HttpContext http
    )
    {
        if (
            !WorkItemKey.TryParse(id, out var key)
            || await work.WorkItemAsync(caller.Viewer, key, caller.Language) is not { Mine: true } item
            || item.Form.Fields.FirstOrDefault(field => field.Id == form["list"] && RowUploads.CanImport(field))
                is not { } list
        )
            return Problems.Create(Refusals.NotFound, http);

        var typed = list with { Value = PostedForm.Read([list], form).Property(list.Id) };
        using var file = new MemoryStream();
        var name = await export.WriteAsync(caller.Viewer, key, typed, caller.Language, file);
        return name.IsRefused
            ? Problems.Create(name.Refusal, http)
            : TypedResults.File(file.ToArray(), Workbook.ContentType, name.Value);
    }
}
