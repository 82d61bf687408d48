using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Host.Endpoints.Reports.Leading;

using Reply = Results<NoContent, ProblemHttpResult>;

/// <summary>
/// Following up overdue tasks and reassigning them. Leaders act only on people whom they lead. The routes call a
/// follow-up an "urging".
/// </summary>
internal static class OverdueTaskEndpoints
{
    /// <summary>Selects the overdue work items that an action applies to.</summary>
    public sealed class LateWorkQuery
    {
        /// <summary>An organisation ID. The default is the highest one that you can access.</summary>
        [FromQuery(Name = "organisation")]
        public int? Organisation { get; set; }

        /// <summary>The id of the assignee.</summary>
        [FromQuery(Name = "holder")]
        public int? Holder { get; set; }

        /// <summary>A case ID. If none of its selected work items is overdue, a follow-up covers those that are not due yet.</summary>
        [FromQuery(Name = "case")]
        public Guid? Case { get; set; }

        /// <summary>A procedure and a step, such as "admission/appraisal".</summary>
        [FromQuery(Name = "step")]
        public string? Step { get; set; }

        /// <summary><c>true</c> follows up with each assignee instead of the heads of their units.</summary>
        [FromQuery(Name = "holders")]
        public bool? Holders { get; set; }
    }

    /// <param name="People">the IDs of recipients from the preview</param>
    /// <param name="Asks">"nothing", "reason" or "new-day"</param>
    public sealed record OverdueFollowUpRequest([Required] int[]? People, string? Message, string? Asks);

    public sealed record FollowUpsSentView(int Urged);

    public sealed record FollowUpReplyRequest(string? Answer, string? PromisedDay);

    /// <param name="To">the new assignee's ID or username</param>
    public sealed record HandOverLateWorkRequest(JsonElement To, string? Reason);

    public static void MapOverdueTasks(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api").RequireAuthorization(Policies.SignedIn).WithTags("Overdue work");
        api.MapGet("late/urge", PreviewFollowUp).Describe("PreviewUrging", "Preview a follow-up and its recipients");
        api.MapPost("late/urge", FollowUp).Describe("Urge", "Follow up on overdue work items, or on those of one case");
        api.MapGet("urgings", ListReceived)
            .Describe("ListOwnUrgings", "List follow-ups you have received on work items that are still open");
        api.MapPost("urgings/{day}/answer", Answer)
            .Describe("AnswerUrging", "Reply to the follow-up sent on a given date");
        api.MapGet("late/hand-over", PreviewHandOver)
            .Describe("PreviewLateHandOver", "List an assignee's overdue work items and who could take them over");
        api.MapPost("late/hand-over", HandOver).Describe("HandOverLateWork", "Reassign a person's overdue work items");
    }

    private static async Task<Results<Ok<FollowUpPreview>, ProblemHttpResult>> PreviewFollowUp(
        [AsParameters] LateWorkQuery query,
        Caller caller,
        OverdueQueries overdue,
        FollowUpQueries followUps
    ) =>
        FilterOf(query, caller, overdue) is { } filter
            ? TypedResults.Ok(await followUps.PreviewAsync(caller.Viewer, filter, caller.Language))
            : caller.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<FollowUpsSentView>, ProblemHttpResult>> FollowUp(
        [AsParameters] LateWorkQuery query,
        OverdueFollowUpRequest body,
        Caller caller,
        OverdueQueries overdue,
        FollowUpCommands commands
    )
    {
        if (FilterOf(query, caller, overdue) is not { } filter)
            return caller.Refuse(Refusals.NotFound);
        var people = (body.People ?? []).Select(id => new PersonId(id)).ToHashSet();
        var recipientCount = await commands.FollowUpAsync(
            caller.Viewer,
            new(filter, people, EnumIds.ParseOrNull<FollowUpReply>(body.Asks), body.Message)
        );
        return caller.OkOrRefuse(recipientCount.Map(count => new FollowUpsSentView(count)));
    }

    private static async Task<Ok<Page<ReceivedFollowUp>>> ListReceived(Caller caller, FollowUpQueries followUps) =>
        TypedResults.Ok(
            new Page<ReceivedFollowUp>(await followUps.ReceivedAsync(caller.Viewer, caller.Language), null)
        );

    /// <param name="day">the date of the follow-up</param>
    private static async Task<Reply> Answer(
        DateOnly day,
        FollowUpReplyRequest body,
        Caller caller,
        FollowUpCommands commands
    ) => caller.NoContentOrRefuse(await commands.AnswerAsync(caller.Viewer, day, body.Answer, body.PromisedDay));

    private static async Task<Results<Ok<LateHandOverView>, ProblemHttpResult>> PreviewHandOver(
        [AsParameters] LateWorkQuery query,
        Caller caller,
        OverdueQueries overdue,
        OverdueReassignment handOver
    ) =>
        FilterOf(query, caller, overdue) is { } filter
        && await handOver.PreviewAsync(caller.Viewer, filter, caller.Language) is { } view
            ? TypedResults.Ok(view)
            : caller.Refuse(Refusals.NotFound);

    /// <summary>The query selects the work items and must include <c>holder</c>.</summary>
    private static async Task<Reply> HandOver(
        [AsParameters] LateWorkQuery query,
        HandOverLateWorkRequest body,
        Caller caller,
        OverdueQueries overdue,
        OverdueReassignment handOver,
        PersonLookup people
    )
    {
        if (FilterOf(query, caller, overdue) is not { } filter)
            return caller.Refuse(Refusals.NotFound);
        var receiver = await people.FindAsync(body.To);
        return caller.NoContentOrRefuse(await handOver.ReassignAsync(caller.Viewer, filter, receiver, body.Reason));
    }

    private static OverdueFilter? FilterOf(LateWorkQuery query, Caller caller, OverdueQueries overdue) =>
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
