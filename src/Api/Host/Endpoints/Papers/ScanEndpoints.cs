using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Papers;
using Procedures.Api.Host.Endpoints.Cases;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Papers;

/// <summary>Photos and scans on the lines of a case's papers. Files are uploaded first.</summary>
internal static class ScanEndpoints
{
    /// <param name="Files">the IDs of uploaded files</param>
    public sealed record AddScansRequest([Required] IReadOnlyList<string>? Files);

    public sealed record TakeOffRequest([Required] string? File, string? Reason);

    public static void MapScans(this RouteGroupBuilder cases)
    {
        cases
            .MapPost(
                "{id}/scans/{of}",
                (string id, string of, AddScansRequest body, Caller caller, ScanCommands commands) =>
                    RespondAsync(
                        commands.AddAsync(
                            caller.Viewer,
                            CaseEndpoints.ParseId(id),
                            of,
                            body.Files ?? [],
                            caller.Idempotency()
                        ),
                        id,
                        caller
                    )
            )
            .Describe("AddScans", "Attach scans to a paper")
            .WithDescription("`of` is a paper ID or a dossier item code. `files` contains IDs from `POST /api/files`.")
            .Idempotent();
        cases
            .MapPost(
                "{id}/scans/{of}/take-off",
                (string id, string of, TakeOffRequest body, Caller caller, ScanCommands commands) =>
                    RespondAsync(
                        commands.RemoveAsync(
                            caller.Viewer,
                            CaseEndpoints.ParseId(id),
                            of,
                            body.File ?? "",
                            body.Reason ?? "",
                            caller.Idempotency()
                        ),
                        id,
                        caller
                    )
            )
            .Describe("TakeOffScan", "Remove a scan from a paper")
            .Idempotent();
    }

    private static async Task<Results<Ok<CaseView>, ProblemHttpResult>> RespondAsync(
        Task<CommandResult> act,
        string id,
        Caller caller
    )
    {
        if ((await act).Refusal is { } refusal)
            return caller.Refuse(refusal);
        var cases = caller.Http.RequestServices.GetRequiredService<CaseQueries>();
        var updated = await cases.CaseAsync(caller.Viewer, CaseEndpoints.ParseId(id)!.Value, caller.Language);
        return updated is null ? caller.Refuse(Refusal.NoSuchCase) : TypedResults.Ok(updated);
    }
}
