using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Papers;
using Procedures.Api.Application.Rules.Regulations;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;

namespace Procedures.Api.Host.Endpoints.Rules;

/// <summary>Uploaded regulations, and the check of the rule values against them.</summary>
internal static class RegulationEndpoints
{
    public static void MapRegulations(this IEndpointRouteBuilder routes)
    {
        var regulations = routes.MapGroup("/api/regulations").RequireAuthorization(Policies.Rules).WithTags("Rules");
        regulations.MapGet("", List).Describe("ListRegulations", "List the uploaded regulations");
        regulations
            .MapPost("", Upload)
            .Describe("UploadRegulation", "Upload a regulation as PDF or Word")
            .WithMetadata(new NoServerLimit())
            .Accepts<Stream>("application/octet-stream");
        regulations.MapGet("{id}", Check).Describe("CheckRegulation", "Compare the rule values with a regulation");
        regulations.MapPut("{id}", Correct).Describe("CorrectRegulation", "Correct the details of a regulation");
        regulations.MapGet("{id}/file", Download).Describe("DownloadRegulation", "Download the file of a regulation");
        routes.MapGet("/regulations/{id}/file", Download).RequireAuthorization(Policies.Rules).ExcludeFromDescription();
        regulations.MapPost("{id}/decisions", Decide).Describe("DecideRuleValues", "Confirm, change or keep values");
        regulations.MapDelete("{id}", Remove).Describe("RemoveRegulation", "Remove an uploaded regulation");
        routes
            .MapGet("/api/rules/affected-cases", ListAffectedCases)
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Rules")
            .Describe("ListAffectedCases", "List the cases that a changed value judges differently");
    }

    private static Task<IReadOnlyList<RegulationView>> List(Caller caller, RegulationUploads uploads) =>
        uploads.ListAsync(caller.Http.RequestAborted);

    /// <summary>Send the file itself as the body. A file that cannot be read, or is marked as classified, is refused.</summary>
    /// <param name="date">the day of issue, as 2026-07-26</param>
    /// <param name="replaces">the number and date of the replaced text: "294-QĐ/TW, 26-5-2025"</param>
    private static async Task<Results<Ok<RegulationView>, ProblemHttpResult>> Upload(
        Caller caller,
        RegulationUploads uploads,
        string? number,
        string? date,
        string? firstDay,
        string? replaces,
        string? type,
        string? issuer
    )
    {
        var request = new RegulationRequest(number, date, firstDay, replaces, type, issuer);
        return caller.OkOrRefuse(
            await uploads.AddAsync(caller.Viewer, request, caller.Http.Request.Body, caller.Http.RequestAborted)
        );
    }

    private static async Task<Results<Ok<RegulationCheckView>, ProblemHttpResult>> Check(
        string id,
        Caller caller,
        RegulationQueries queries
    ) => caller.OkOrNotFound(await queries.CheckAsync(caller.Viewer, id, caller.Language, caller.Http.RequestAborted));

    /// <summary>
    /// A field that is not sent stays unchanged. An empty "replaces" means that the regulation replaces no other.
    /// </summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Correct(
        string id,
        RegulationRequest request,
        Caller caller,
        RegulationUploads uploads
    ) => caller.NoContentOrRefuse(await uploads.CorrectAsync(caller.Viewer, id, request));

    private static async Task<Results<PushStreamHttpResult, ProblemHttpResult>> Download(
        string id,
        Caller caller,
        RegulationUploads uploads,
        FileCommands files
    ) => FileEndpoints.Send(await uploads.FileAsync(caller.Viewer, id, caller.Aborted), files, caller.Http);

    /// <summary>All decisions are stored, or none. A confirmed or changed value becomes an override.</summary>
    private static async Task<Results<NoContent, ProblemHttpResult>> Decide(
        string id,
        DecisionsRequest request,
        Caller caller,
        RegulationDecisions decisions
    ) => caller.NoContentOrRefuse(await decisions.DecideAsync(caller.Viewer, id, request));

    private static async Task<Results<NoContent, ProblemHttpResult>> Remove(
        string id,
        Caller caller,
        RegulationUploads uploads
    ) => caller.NoContentOrRefuse(await uploads.RemoveAsync(caller.Viewer, id));

    /// <param name="rule">the id of a rule</param>
    /// <param name="regulation">instead of a rule: the id of an uploaded regulation</param>
    private static async Task<Results<Ok<ReassessmentView>, ProblemHttpResult>> ListAffectedCases(
        Caller caller,
        Reassessments reassessments,
        string? rule,
        string? regulation
    ) =>
        caller.OkOrNotFound(
            await reassessments.FindAsync(caller.Viewer, rule, regulation, caller.Language, caller.Http.RequestAborted)
        );
}
