using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>Cases over HTTP: opening one, lists, and the views of one case.</summary>
internal static class CaseEndpoints
{
    public sealed record VerifyAnswer(bool Whole, int Entries, int? BrokenAt);

    public static void MapCases(this IEndpointRouteBuilder routes)
    {
        var cases = routes.MapGroup("/api/cases").RequireAuthorization(Policies.SignedIn).WithTags("Cases");
        cases.MapPost("", Open).Describe("OpenCase", "Open a case").Idempotent();
        cases.MapGet("", List).Describe("ListCases", "List cases, newest first");
        cases.MapGet("{id}", Get).Describe("GetCase", "Get a case and its open work items");
        cases.MapGet("{id}/events", Events).Describe("ListCaseEvents", "List a case's entries and their events");
        cases.MapGet("{id}/history", HistoryOf).Describe("GetCaseHistory", "Get a case's history as text");
        cases.MapGet("{id}/content", ContentOf).Describe("GetCaseContent", "Get the data entered in a case");
        cases
            .MapGet("{id}/flowchart", FlowchartOf)
            .Describe("GetCaseFlowchart", "Get the diagram and the path a case has taken");
        cases.MapActs();
        cases.MapPost("{id}/verify", Verify).Describe("VerifyCase", "Verify a case's hash chain");
        cases.MapCaseAccess();
        var corrections = cases.MapGroup("").WithTags("Corrections");
        corrections.MapUndoing();
        corrections.MapCorrections();
        cases.MapGroup("").WithTags("Questions").MapQuestions();
        cases.MapGroup("").WithTags("Papers").MapScans();
        routes
            .MapGet("/api/deadlines", Deadlines)
            .Describe("ListDeadlines", "List open deadlines, earliest first")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Cases");
    }

    /// <summary>
    /// The response lists the first steps in <c>openWorkItems</c>. Returns 409 <c>not-in-use</c> if the procedure's
    /// group is turned off.
    /// </summary>
    private static async Task<Results<Created<CaseView>, ProblemHttpResult>> Open(
        OpenCaseRequest request,
        Caller caller,
        CaseCommands commands,
        CaseQueries queries,
        MemberQueries members
    )
    {
        var result = await commands.OpenAsync(caller.Viewer, request, caller.Idempotency());
        if (result.Refusal is { } refusal)
        {
            var existingCase = result.ExistingCase is { } existingId
                ? await queries.CaseAsync(caller.Viewer, existingId, caller.Language)
                : null;
            // load the details that distinguish the known person, as far as the viewer may see them
            var knownPerson = result.KnownPerson is { } person
                ? (await members.MemberAsync(caller.Viewer, person, caller.Language))?.Member
                : null;
            var details = new Dictionary<string, object?>();
            if (existingCase is not null)
                details["case"] = new
                {
                    existingCase.Id,
                    existingCase.Number,
                    existingCase.Title,
                    existingCase.Organisation,
                    existingCase.OpenedOn,
                };
            else if (knownPerson is not null)
                details["person"] = new
                {
                    knownPerson.Id,
                    knownPerson.Name,
                    knownPerson.BirthDate,
                    knownPerson.Cell,
                };
            return Problems.Create(refusal, caller.Http, details);
        }
        return await queries.CaseAsync(caller.Viewer, result.Case!.Value, caller.Language) is { } opened
            ? TypedResults.Created($"/api/cases/{opened.Id}", opened)
            : caller.Refuse(Refusal.NoSuchCase);
    }

    /// <param name="state">
    /// <c>running</c>, <c>suspended</c>, <c>finished</c>, <c>withdrawn</c>, or the reason for a bulk closure
    /// </param>
    private static async Task<Ok<Page<CaseRowView>>> List(
        Caller caller,
        CaseQueries queries,
        string? procedure,
        int? organisation,
        string? state,
        string? q,
        string? cursor,
        bool? inTrouble
    ) =>
        TypedResults.Ok(
            await queries.ListAsync(
                caller.Viewer,
                new CaseQuery(procedure, organisation, state, q, cursor, InTrouble: inTrouble ?? false),
                caller.Language
            )
        );

    /// <param name="state"><c>open</c>, <c>late</c>, or <c>near</c> for statutory deadlines that end within a week</param>
    /// <param name="itself"><c>true</c> excludes subordinate organisations</param>
    private static async Task<Ok<Page<DeadlineRowView>>> Deadlines(
        Caller caller,
        CaseQueries queries,
        int? organisation,
        string? state,
        string? cursor,
        bool? itself
    ) =>
        TypedResults.Ok(
            await queries.DeadlinesAsync(
                caller.Viewer,
                new DeadlineQuery(organisation, state, cursor) { Itself = itself == true },
                caller.Language
            )
        );

    /// <summary>
    /// <c>may</c> lists what the caller may do with the case, such as <c>correct</c>, <c>reopenFrom</c> and
    /// <c>discard</c>.
    /// </summary>
    private static async Task<Results<Ok<CaseView>, ProblemHttpResult>> Get(
        string id,
        Caller caller,
        CaseQueries queries
    ) =>
        ParseId(id) is { } @case && await queries.CaseAsync(caller.Viewer, @case, caller.Language) is { } found
            ? TypedResults.Ok(found)
            : caller.Refuse(Refusal.NoSuchCase);

    /// <summary>
    /// The entry for a reminder or notice has <c>deliveries</c>. Their <c>state</c> is <c>waiting</c>,
    /// <c>sent</c>, <c>failed</c>, <c>not-sent</c> or <c>unknown</c>.
    /// </summary>
    private static async Task<Results<Ok<Page<CaseEntryView>>, ProblemHttpResult>> Events(
        string id,
        Caller caller,
        CaseQueries queries
    ) =>
        ParseId(id) is { } @case && await queries.EventsAsync(caller.Viewer, @case, caller.Language) is { } found
            ? TypedResults.Ok(found)
            : caller.Refuse(Refusal.NoSuchCase);

    private static async Task<Results<Ok<HistoryView>, ProblemHttpResult>> HistoryOf(
        string id,
        Caller caller,
        CaseQueries queries
    ) =>
        ParseId(id) is { } @case && await queries.HistoryAsync(caller.Viewer, @case, caller.Language) is { } found
            ? TypedResults.Ok(found)
            : caller.Refuse(Refusal.NoSuchCase);

    private static async Task<Results<Ok<ContentView>, ProblemHttpResult>> ContentOf(
        string id,
        Caller caller,
        ContentQueries queries
    ) =>
        ParseId(id) is { } @case && await queries.FindAsync(caller.Viewer, @case, caller.Language) is { } found
            ? TypedResults.Ok(found)
            : caller.Refuse(Refusal.NoSuchCase);

    private static async Task<Results<Ok<FlowchartView>, ProblemHttpResult>> FlowchartOf(
        string id,
        Caller caller,
        FlowchartQueries flowcharts
    ) =>
        ParseId(id) is { } @case
        && await flowcharts.FindForCaseAsync(caller.Viewer, @case, caller.Language) is { } found
            ? TypedResults.Ok(found.ToView())
            : caller.Refuse(Refusal.NoSuchCase);

    private static async Task<Results<Ok<VerifyAnswer>, ProblemHttpResult>> Verify(
        string id,
        Caller caller,
        CaseQueries queries
    )
    {
        if (ParseId(id) is not { } @case || await queries.VerifyAsync(caller.Viewer, @case) is not { } report)
            return caller.Refuse(Refusal.NoSuchCase);
        return TypedResults.Ok(new VerifyAnswer(report.Whole, report.Entries, report.BrokenAt));
    }

    internal static CaseId? ParseId(string text) =>
        Guid.TryParse(text, CultureInfo.InvariantCulture, out var id) ? new CaseId(id) : null;
}
