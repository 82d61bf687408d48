using Procedures.Api.Application.WorkItems;
using Procedures.Api.Host.Endpoints.WorkItems;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;

namespace Procedures.Api.Host.Endpoints.Sittings;

/// <summary>A vote in writing. Each call returns the updated work item.</summary>
internal static class WrittenRoundEndpoints
{
    public static void MapWrittenRounds(this IEndpointRouteBuilder routes)
    {
        var round = routes
            .MapGroup("/api/work-items/{id}/written")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Work items");
        round
            .MapPost(
                "",
                ([AsParameters] WorkItemTarget target, AskInWritingRequest request, WrittenVoteCommands rounds) =>
                    target.DoAsync((viewer, key, idempotency) => rounds.AskAsync(viewer, key, request, idempotency))
            )
            .Describe("AskInWriting", "Ask the members of a committee for a vote in writing")
            .WithDescription(
                "Answers close after the rule `sitting.written`, and the vote is recorded as `written-opinion`."
            )
            .Idempotent();
        round
            .MapPost(
                "answer",
                ([AsParameters] WorkItemTarget target, WrittenAnswerRequest request, WrittenVoteCommands rounds) =>
                    target.DoAsync((viewer, key, idempotency) => rounds.AnswerAsync(viewer, key, request, idempotency))
            )
            .Describe("AnswerInWriting", "Answer a question that was asked in writing")
            .Idempotent();
        round
            .MapPost(
                "stop",
                ([AsParameters] WorkItemTarget target, StopAskingRequest request, WrittenVoteCommands rounds) =>
                    target.DoAsync((viewer, key, idempotency) => rounds.StopAsync(viewer, key, request, idempotency))
            )
            .Describe("StopAskingInWriting", "Stop asking in writing")
            .Idempotent();
    }
}
