using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Host.Http;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Reports.Exports;

/// <summary>Sends workbooks as HTTP responses.</summary>
internal static class WorkbookResponses
{
    /// <summary>
    /// Writes the workbook to a temporary file that is deleted after the response.
    /// A workbook is valid only when it is complete, and a large one should not be held in memory.
    /// </summary>
    /// <param name="write">writes the workbook, and returns its file name or a refusal</param>
    public static async Task<Result<FileStreamHttpResult>> DownloadAsync(Func<Stream, Task<Result<string>>> write)
    {
        var file = Responses.CreateTemporaryFile();
        var isSent = false;
        try
        {
            var name = await write(file);
            file.Position = 0;
            isSent = !name.IsRefused;
            return name.Map(fileName => TypedResults.File(file, Workbook.ContentType, fileName));
        }
        finally
        {
            if (!isSent)
                await file.DisposeAsync();
        }
    }
}
