using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http.HttpResults;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Content;
using Procedures.Api.Application.Flowcharts;
using Procedures.Api.Application.Register;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Viewing;
using Procedures.Api.Host.Endpoints.Papers;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Portal.Shared.Http;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

/// <summary>Cases over HTTP: lists, one case, and the verbs that act on a case as a whole.</summary>
internal static class CaseEndpoints
{
    public sealed record ReasonRequest(string? Reason, DateOnly? On);

    public sealed record WithdrawRequest(string? Reason, DateOnly? On, JsonElement? Data);

    public sealed record ReassignRequest(JsonElement WorkItem, JsonElement To, string? Reason);

    public sealed record CommentRequest(string? Text);

    public sealed record MoveRequest(int Organisation, DateOnly? On, string? Reason, JsonElement? Data);

    public sealed record ExtendRequest(int Deadline, int WorkingDays, string? Reason);

    public sealed record RepairRequest(int Token, RepairAct Act, string? To, string? Reason);

    public sealed record InterruptRequest(string? Interrupt, string? Reason, DateOnly? On, JsonElement? Data);

    public sealed record VerifyAnswer(bool Whole, int Entries, int? BrokenAt);

    public static void MapCases(this IEndpointRouteBuilder routes)
    {
        var cases = routes.MapGroup("/api/cases").RequireAuthorization(Policies.SignedIn).WithTags("Cases");
        cases.MapPost("", Open).Describe("OpenCase", "Open a case");
        cases.MapGet("", List).Describe("ListCases", "Cases, the newest first");
        cases.MapGet("{id}", One).Describe("GetCase", "A case with its open work");
        cases.MapGet("{id}/events", Events).Describe("ListCaseEvents", "The entries of a case with their events");
        cases.MapGet("{id}/history", HistoryOf).Describe("GetCaseHistory", "The history of a case in sentences");
        cases.MapGet("{id}/content", ContentOf).Describe("GetCaseContent", "What was typed into a case");
        cases
            .MapGet("{id}/flowchart", FlowchartOf)
            .Describe("GetCaseFlowchart", "The drawing with the way that a case has taken");
        cases
            .MapPost(
                "{id}/withdraw",
                (
                    string id,
                    WithdrawRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    CaseClock clock,
                    HttpContext http
                ) =>
                    Act(
                        id,
                        asking,
                        acts,
                        reads,
                        http,
                        by => new Withdraw(body.Reason ?? "", body.On ?? clock.Today) { By = by, Data = body.Data },
                        may => may.Withdraw
                    )
            )
            .Describe("WithdrawCase", "Withdraw a case");
        cases
            .MapPost(
                "{id}/suspend",
                (
                    string id,
                    ReasonRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    CaseClock clock,
                    HttpContext http
                ) =>
                    Act(
                        id,
                        asking,
                        acts,
                        reads,
                        http,
                        by => new Suspend(body.Reason ?? "", body.On ?? clock.Today) { By = by },
                        may => may.Suspend
                    )
            )
            .Describe("SuspendCase", "Suspend a case and its deadlines");
        cases
            .MapPost(
                "{id}/resume",
                (
                    string id,
                    ReasonRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    CaseClock clock,
                    HttpContext http
                ) =>
                    Act(
                        id,
                        asking,
                        acts,
                        reads,
                        http,
                        by => new Resume(body.Reason ?? "", body.On ?? clock.Today) { By = by },
                        may => may.Resume
                    )
            )
            .Describe("ResumeCase", "Resume a suspended case");
        cases
            .MapPost(
                "{id}/reopen",
                (string id, Asking asking, CaseCommands acts, CaseQueries reads, HttpContext http) =>
                    Act(id, asking, acts, reads, http, by => new Reopen { By = by }, may => may.Reopen)
            )
            .Describe("ReopenCase", "Reopen the case of a period for a late entry");
        cases
            .MapPost(
                "{id}/comment",
                (
                    string id,
                    CommentRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    HttpContext http
                ) =>
                    string.IsNullOrWhiteSpace(body.Text)
                        ? Refused(Refusal.At("text", "invalid", new("Đề nghị nhập ý kiến.", "Enter the remark.")), http)
                        : Act(
                            id,
                            asking,
                            acts,
                            reads,
                            http,
                            by => new AddComment(body.Text.Trim()) { By = by },
                            may => may.Comment
                        )
            )
            .Describe("CommentOnCase", "Add a remark to the history");
        cases
            .MapPost(
                "{id}/move",
                (
                    string id,
                    MoveRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    CaseClock clock,
                    HttpContext http
                ) =>
                    Act(
                        id,
                        asking,
                        acts,
                        reads,
                        http,
                        by => new MoveCase(
                            new OrganisationId(body.Organisation),
                            body.Reason ?? "",
                            body.On ?? clock.Today
                        )
                        {
                            By = by,
                            Data = body.Data,
                        },
                        may => may.Move
                    )
            )
            .Describe("MoveCase", "Move a case to another organisation");
        cases
            .MapPost(
                "{id}/extend-deadline",
                (
                    string id,
                    ExtendRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    HttpContext http
                ) =>
                    Act(
                        id,
                        asking,
                        acts,
                        reads,
                        http,
                        by => new ExtendDeadline(body.Deadline, body.WorkingDays, body.Reason ?? "") { By = by },
                        _ => true
                    )
            )
            .Describe("ExtendDeadline", "Extend a deadline");
        cases
            .MapPost(
                "{id}/interrupt",
                (
                    string id,
                    InterruptRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    CaseClock clock,
                    HttpContext http
                ) =>
                    Act(
                        id,
                        asking,
                        acts,
                        reads,
                        http,
                        by => new RaiseInterrupt(body.Interrupt ?? "", body.Reason ?? "", body.On ?? clock.Today)
                        {
                            By = by,
                            Data = body.Data,
                        },
                        may => may.Interrupts.Any(each => each.Id == body.Interrupt)
                    )
            )
            .Describe("InterruptCase", "Record an event that may come at any time");
        cases
            .MapPost(
                "{id}/repair",
                (
                    string id,
                    RepairRequest body,
                    Asking asking,
                    CaseCommands acts,
                    CaseQueries reads,
                    HttpContext http
                ) =>
                    Act(
                        id,
                        asking,
                        acts,
                        reads,
                        http,
                        by => new Repair(body.Token, body.Act, body.To, body.Reason ?? "") { By = by },
                        may => may.Repair
                    )
            )
            .Describe("RepairCase", "Get a case going again after a fault")
            .RequireAuthorization(Policies.Administrator);
        cases.MapPost("{id}/reassign", Reassign).Describe("ReassignWork", "Give open work to somebody else");
        cases.MapPost("{id}/verify", Verify).Describe("VerifyCase", "Check the hash chain of a case");
        cases.MapPut("{id}/dossier/{code}", Tick).Describe("TickDossierLine", "Tick a line of the dossier");
        cases.MapCircle();
        cases.MapUndoing();
        cases.MapCorrections();
        cases.MapScans();
        routes
            .MapGet("/api/deadlines", Deadlines)
            .Describe("ListDeadlines", "Open deadlines, the earliest first")
            .RequireAuthorization(Policies.SignedIn)
            .WithTags("Cases");
    }

    private static async Task<Results<Created<CaseView>, ProblemHttpResult>> Open(
        OpenCaseRequest request,
        Asking asking,
        CaseCommands acts,
        CaseQueries reads,
        MemberQueries members,
        HttpContext http
    )
    {
        var result = await acts.OpenAsync(asking.Viewer, request, http.IdempotencyOf(asking.Viewer));
        if (result.Refusal is { } refusal)
        {
            var other = result.Other is { } open ? await reads.CaseAsync(asking.Viewer, open, asking.Language) : null;
            // load the details that distinguish the known person, as far as the viewer may see them
            var known = result.Known is { } person
                ? (await members.MemberAsync(asking.Viewer, person, asking.Language))?.Member
                : null;
            return Problems.Of(
                refusal,
                http,
                other is not null
                        ? new Dictionary<string, object?>
                        {
                            ["case"] = new
                            {
                                other.Id,
                                other.Number,
                                other.Title,
                                other.Organisation,
                                other.OpenedOn,
                            },
                        }
                    : known is not null
                        ? new Dictionary<string, object?>
                        {
                            ["person"] = new
                            {
                                known.Id,
                                known.Name,
                                known.BirthDate,
                                known.Cell,
                            },
                        }
                    : null
            );
        }
        return await reads.CaseAsync(asking.Viewer, result.Case!.Value, asking.Language) is { } opened
            ? TypedResults.Created($"/api/cases/{opened.Id}", opened)
            : Problems.Of(Refusal.NoSuchCase, http);
    }

    private static async Task<Ok<Page<CaseRowView>>> List(
        Asking asking,
        CaseQueries reads,
        string? procedure,
        int? organisation,
        string? state,
        string? q,
        string? cursor,
        bool? inTrouble
    ) =>
        TypedResults.Ok(
            await reads.ListAsync(
                asking.Viewer,
                new CaseQuery(procedure, organisation, state, q, cursor, InTrouble: inTrouble ?? false),
                asking.Language
            )
        );

    private static async Task<Ok<Page<DeadlineRowView>>> Deadlines(
        Asking asking,
        CaseQueries reads,
        int? organisation,
        string? state,
        string? cursor,
        bool? itself
    ) =>
        TypedResults.Ok(
            await reads.DeadlinesAsync(
                asking.Viewer,
                new DeadlineQuery(organisation, state, cursor) { Itself = itself == true },
                asking.Language
            )
        );

    private static async Task<Results<Ok<CaseView>, ProblemHttpResult>> One(
        string id,
        Asking asking,
        CaseQueries reads,
        HttpContext http
    ) =>
        Id(id) is { } @case && await reads.CaseAsync(asking.Viewer, @case, asking.Language) is { } found
            ? TypedResults.Ok(found)
            : Problems.Of(Refusal.NoSuchCase, http);

    private static async Task<Results<Ok<Page<CaseEntryView>>, ProblemHttpResult>> Events(
        string id,
        Asking asking,
        CaseQueries reads,
        HttpContext http
    ) =>
        Id(id) is { } @case && await reads.EventsAsync(asking.Viewer, @case, asking.Language) is { } found
            ? TypedResults.Ok(found)
            : Problems.Of(Refusal.NoSuchCase, http);

    private static async Task<Results<Ok<HistoryView>, ProblemHttpResult>> HistoryOf(
        string id,
        Asking asking,
        CaseQueries reads,
        HttpContext http
    ) =>
        Id(id) is { } @case && await reads.HistoryAsync(asking.Viewer, @case, asking.Language) is { } found
            ? TypedResults.Ok(found)
            : Problems.Of(Refusal.NoSuchCase, http);

    private static async Task<Results<Ok<ContentView>, ProblemHttpResult>> ContentOf(
        string id,
        Asking asking,
        ContentQueries reads,
        HttpContext http
    ) =>
        Id(id) is { } @case && await reads.OfAsync(asking.Viewer, @case, asking.Language) is { } found
            ? TypedResults.Ok(found)
            : Problems.Of(Refusal.NoSuchCase, http);

    private static async Task<Results<Ok<FlowchartView>, ProblemHttpResult>> FlowchartOf(
        string id,
        Asking asking,
        CaseQueries reads,
        HttpContext http
    ) =>
        Id(id) is { } @case && await reads.FlowchartAsync(asking.Viewer, @case, asking.Language) is { } found
            ? TypedResults.Ok(found)
            : Problems.Of(Refusal.NoSuchCase, http);

    private static async Task<Results<Ok<CaseView>, NoContent, ProblemHttpResult>> Act(
        string id,
        Asking asking,
        CaseCommands acts,
        CaseQueries reads,
        HttpContext http,
        Func<Actor, Command> command,
        Func<CaseActsView, bool> may
    )
    {
        if (Id(id) is not { } @case)
            return Problems.Of(Refusal.NoSuchCase, http);
        var result = await acts.DoAsync(asking.Viewer, @case, command, may, http.IdempotencyOf(asking.Viewer));
        if (result.Refusal is { } refusal)
            return Problems.Of(refusal, http);
        // after the act, the viewer may no longer be allowed to see the case
        return await reads.CaseAsync(asking.Viewer, @case, asking.Language) is { } after
            ? TypedResults.Ok(after)
            : TypedResults.NoContent();
    }

    private static async Task<Results<Ok<CaseView>, NoContent, ProblemHttpResult>> Reassign(
        string id,
        ReassignRequest body,
        Asking asking,
        CaseCommands acts,
        CaseQueries reads,
        AccountStore accounts,
        HttpContext http
    )
    {
        var item =
            body.WorkItem.ValueKind == JsonValueKind.Number && body.WorkItem.TryGetInt32(out var number) ? number
            : body.WorkItem.ValueKind == JsonValueKind.String
            && WorkItemKey.TryParse(body.WorkItem.GetString(), out var key)
            && key.Case == Id(id)
                ? key.Item
            : (int?)null;
        if (item is not { } workItem)
            return Problems.Of(
                Refusal.At(
                    "workItem",
                    "invalid",
                    new("Đề nghị chọn việc cần giao lại.", "Choose the work to reassign.")
                ),
                http
            );
        if (await People.FindAsync(body.To, accounts) is not { } to)
            return Problems.Of(People.Unknown, http);
        return await Act(
            id,
            asking,
            acts,
            reads,
            http,
            by => new Reassign(workItem, to, body.Reason ?? "") { By = by },
            may => may.Reassign
        );
    }

    private static async Task<Results<Ok<CaseView>, NoContent, ProblemHttpResult>> Tick(
        string id,
        string code,
        DossierTickRequest body,
        Asking asking,
        CaseCommands acts,
        CaseQueries reads,
        HttpContext http
    ) =>
        body.Wrong() is { } wrong
            ? Problems.Of(wrong, http)
            : await Act(
                id,
                asking,
                acts,
                reads,
                http,
                by => new TickDossier(code, body.ToTick()) { By = by },
                may => may.TickDossier
            );

    private static async Task<Results<Ok<VerifyAnswer>, ProblemHttpResult>> Verify(
        string id,
        Asking asking,
        CaseStore cases,
        HttpContext http
    )
    {
        if (Id(id) is not { } @case || await cases.VerifyChainAsync(asking.Viewer.ForReads(), @case) is not { } report)
            return Problems.Of(Refusal.NoSuchCase, http);
        return TypedResults.Ok(new VerifyAnswer(report.Whole, report.Entries, report.BrokenAt));
    }

    private static Task<Results<Ok<CaseView>, NoContent, ProblemHttpResult>> Refused(
        Refusal refusal,
        HttpContext http
    ) => Task.FromResult<Results<Ok<CaseView>, NoContent, ProblemHttpResult>>(Problems.Of(refusal, http));

    internal static CaseId? Id(string text) =>
        Guid.TryParse(text, CultureInfo.InvariantCulture, out var id) ? new CaseId(id) : null;
}
