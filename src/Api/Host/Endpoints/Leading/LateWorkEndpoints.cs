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

/// <summary>Urging late work and handing it over. A leader acts only on people whom he leads, and everybody answers his own urgings.</summary>
internal static class LateWorkEndpoints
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

    public static void MapLateWork(this IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api").RequireAuthorization(Policies.SignedIn).WithTags("Overdue work");
        api.MapGet("late/urge", PreviewUrging).Describe("PreviewUrging", "Who would get a follow-up, and about what");
        api.MapPost("late/urge", Urge).Describe("Urge", "Follow up overdue work");
        api.MapGet("urgings", Own)
            .Describe("ListOwnUrgings", "The follow-ups that the caller has received and whose work is still overdue");
        api.MapPost("urgings/{day}/answer", Answer).Describe("AnswerUrging", "Answer the follow-up of a day");
        api.MapGet("late/hand-over", PreviewHandOver)
            .Describe("PreviewLateHandOver", "An assignee's overdue work, and who could take it");
        api.MapPost("late/hand-over", HandOver)
            .Describe("HandOverLateWork", "Give an assignee's overdue work to somebody else");
    }

    private static async Task<Results<Ok<UrgingPreview>, ProblemHttpResult>> PreviewUrging(
        [AsParameters] LateWorkQuery query,
        Asking asking,
        LateQueries late,
        UrgingQueries urgings
    ) =>
        FilterOf(query, asking, late) is { } filter
            ? TypedResults.Ok(await urgings.PreviewAsync(asking.Viewer, filter, asking.Language))
            : asking.Refuse(Refusals.NotFound);

    private static async Task<Results<Ok<UrgedView>, ProblemHttpResult>> Urge(
        [AsParameters] LateWorkQuery query,
        UrgeRequest body,
        Asking asking,
        LateQueries late,
        UrgingCommands commands
    )
    {
        if (FilterOf(query, asking, late) is not { } filter)
            return asking.Refuse(Refusals.NotFound);
        var people = (body.People ?? []).Select(id => new PersonId(id)).ToHashSet();
        var (urged, refusal) = await commands.UrgeAsync(asking.Viewer, new(filter, people, body.Asks, body.Message));
        return refusal is null ? TypedResults.Ok(new UrgedView(urged)) : asking.Refuse(refusal);
    }

    private static async Task<Ok<Page<OwnUrging>>> Own(Asking asking, UrgingQueries urgings) =>
        TypedResults.Ok(new Page<OwnUrging>(await urgings.OwnAsync(asking.Viewer, asking.Language), null));

    /// <param name="day">the day of the follow-up</param>
    private static async Task<Reply> Answer(
        DateOnly day,
        AnswerUrgingRequest body,
        Asking asking,
        UrgingCommands commands
    ) => ResultOf(await commands.AnswerAsync(asking.Viewer, day, body.Answer, body.PromisedDay), asking);

    private static async Task<Results<Ok<LateHandOverView>, ProblemHttpResult>> PreviewHandOver(
        [AsParameters] LateWorkQuery query,
        Asking asking,
        LateQueries late,
        LateHandOver handOver
    ) =>
        FilterOf(query, asking, late) is { } filter
        && await handOver.PreviewAsync(asking.Viewer, filter, asking.Language) is { } view
            ? TypedResults.Ok(view)
            : asking.Refuse(Refusals.NotFound);

    /// <summary>The query selects the work, and must name its <c>holder</c>.</summary>
    private static async Task<Reply> HandOver(
        [AsParameters] LateWorkQuery query,
        HandOverLateWorkRequest body,
        Asking asking,
        LateQueries late,
        LateHandOver handOver,
        People people
    )
    {
        if (FilterOf(query, asking, late) is not { } filter)
            return asking.Refuse(Refusals.NotFound);
        var receiver = await people.FindAsync(body.To);
        return ResultOf(await handOver.DoAsync(asking.Viewer, filter, receiver, body.Reason), asking);
    }

    private static LateFilter? FilterOf(LateWorkQuery query, Asking asking, LateQueries late) =>
        late.FilterFor(asking.Viewer, query.Organisation) is { } ofUnit
            ? ofUnit with
            {
                Holder = query.Holder is { } person ? new PersonId(person) : null,
                Case = query.Case is { } id ? new CaseId(id) : null,
                Step = query.Step,
                ToHolders = query.Holders == true,
            }
            : null;

    private static Reply ResultOf(Refusal? refusal, Asking asking) =>
        refusal is null ? TypedResults.NoContent() : asking.Refuse(refusal);
}
