using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Leading;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.Running;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Leading;

using Reply = Results<NoContent, ProblemHttpResult>;

/// <summary>
/// Following up overdue tasks and reassigning them. Leaders act only on people whom they lead. The routes call a
/// follow-up an "urging".
/// </summary>
internal static class OverdueTaskEndpoints
{
    /// <summary>The part of the late work that an act is about.</summary>
    public sealed class LateWorkQuery
    {
        /// <summary>The id of an organisation. The default is the highest one that the caller sees.</summary>
        [FromQuery(Name = "organisation")]
        public int? Organisation { get; set; }

        /// <summary>The id of the assignee.</summary>
        [FromQuery(Name = "holder")]
        public int? Holder { get; set; }

        [FromQuery(Name = "case")]
        public Guid? Case { get; set; }

        /// <summary>A procedure with a step: "admission/appraisal".</summary>
        [FromQuery(Name = "step")]
        public string? Step { get; set; }

        /// <summary><c>true</c> follows up with each assignee, and not with the heads of their units.</summary>
        [FromQuery(Name = "holders")]
        public bool? Holders { get; set; }
    }

    /// <param name="People">receivers of the preview, by number</param>
    /// <param name="Asks">"nothing", "reason" or "new-day"</param>
    public sealed record UrgeRequest([Required] int[]? People, string? Message, string? Asks);

    public sealed record UrgedView(int Urged);

    public sealed record AnswerUrgingRequest(string? Answer, string? PromisedDay);

    /// <param name="To">the receiver's number or sign-in name</param>
    public sealed record HandOverLateWorkRequest(JsonElement To, string? Reason);

    public static void MapOverdueTasks(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api").RequireAuthorization(Policies.SignedIn).WithTags("Overdue work");
        api.MapGet("late/urge", PreviewFollowUp).Describe("PreviewUrging", "Who would get a follow-up, and about what");
        api.MapPost("late/urge", FollowUp).Describe("Urge", "Follow up overdue work");
        api.MapGet("urgings", ListOwn)
            .Describe("ListOwnUrgings", "The follow-ups that the caller has received and whose work is still overdue");
        api.MapPost("urgings/{day}/answer", Answer).Describe("AnswerUrging", "Answer the follow-up of a day");
        api.MapGet("late/hand-over", PreviewHandOver)
            .Describe("PreviewLateHandOver", "An assignee's overdue work, and who could take it");
        api.MapPost("late/hand-over", HandOver)
            .Describe("HandOverLateWork", "Give an assignee's overdue work to somebody else");
    }

    private static async Task<Results<Ok<UrgingPreview>, ProblemHttpResult>> PreviewFollowUp(
        [AsParameters] LateWorkQuery query,
        Caller caller,
        LateQueries overdue,
        FollowUpQueries followUps
    ) =>
        FilterOf(query, caller, overdue) is { } filter
            ? TypedResults.Ok(await followUps.PreviewAsync(caller.Viewer, filter, caller.Language))
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<UrgedView>, ProblemHttpResult>> FollowUp(
        [AsParameters] LateWorkQuery query,
        UrgeRequest body,
        Caller caller,
        LateQueries overdue,
        FollowUpCommands commands
    )
    {
        if (FilterOf(query, caller, overdue) is not { } filter)
            return caller.Refuse(Refusals.NotFound);
        var people = (body.People ?? []).Select(id => new PersonId(id)).ToHashSet();
        var (recipientCount, refusal) = await commands.FollowUpAsync(
            caller.Viewer,
            new(filter, people, body.Asks, body.Message)
        );
        return refusal is null ? TypedResults.Ok(new UrgedView(recipientCount)) : caller.Refuse(refusal);
    }

    private static async Task<Ok<Page<OwnUrging>>> ListOwn(Caller caller, FollowUpQueries followUps) =>
        TypedResults.Ok(new Page<OwnUrging>(await followUps.OwnAsync(caller.Viewer, caller.Language), null));

    /// <param name="day">the day of the follow-up</param>
    private static async Task<Reply> Answer(
        DateOnly day,
        AnswerUrgingRequest body,
        Caller caller,
        FollowUpCommands commands
    ) => caller.NoContentOrRefuse(await commands.AnswerAsync(caller.Viewer, day, body.Answer, body.PromisedDay));

    private static async Task<Results<Ok<LateHandOverView>, ProblemHttpResult>> PreviewHandOver(
        [AsParameters] LateWorkQuery query,
        Caller caller,
        LateQueries overdue,
        LateHandOver handOver
    ) =>
        FilterOf(query, caller, overdue) is { } filter
        && await handOver.PreviewAsync(caller.Viewer, filter, caller.Language) is { } view
            ? TypedResults.Ok(view)
            : caller.Refuse(Refusals.NotFound);

    /// <summary>The query selects the work, and must name its <c>holder</c>.</summary>
    private static async Task<Reply> HandOver(
        [AsParameters] LateWorkQuery query,
        HandOverLateWorkRequest body,
        Caller caller,
        LateQueries overdue,
        LateHandOver handOver,
        PersonLookup people
    )
    {
        if (FilterOf(query, caller, overdue) is not { } filter)
            return caller.Refuse(Refusals.NotFound);
        var receiver = await people.FindAsync(body.To);
        return caller.NoContentOrRefuse(await handOver.ReassignAsync(caller.Viewer, filter, receiver, body.Reason));
    }

    private static LateFilter? FilterOf(LateWorkQuery query, Caller caller, LateQueries overdue) =>
        overdue.FilterFor(caller.Viewer, query.Organisation) is { } unitFilter
            ? unitFilter with
            {
                Holder = query.Holder is { } person ? new PersonId(person) : null,
                Case = query.Case is { } id ? new CaseId(id) : null,
                Step = query.Step,
                ToHolders = query.Holders == true,
            }
            : null;
}
