using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Forms;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Access;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

using Answer = Results<Ok<CaseView>, NoContent, ProblemHttpResult>;

/// <summary>The verbs that act on a case as a whole. Each returns the case as it is afterwards.</summary>
internal static class CaseActEndpoints
{
    public sealed record ReasonRequest([Required] string? Reason, DateOnly? On);

    public sealed record WithdrawRequest([Required] string? Reason, DateOnly? On, JsonElement? Data);

    /// <param name="To">the colleague's id or user name</param>
    /// <param name="WorkItem">the id of the work item, or its number in the case</param>
    public sealed record ReassignRequest(JsonElement WorkItem, JsonElement To, [Required] string? Reason);

    public sealed record CommentRequest([Required] string? Text);

    public sealed record MoveRequest(int Organisation, DateOnly? On, [Required] string? Reason, JsonElement? Data);

    public sealed record ExtendRequest(int Deadline, int WorkingDays, [Required] string? Reason);

    public sealed record RepairRequest(int Token, RepairAct Act, string? To, [Required] string? Reason);

    public sealed record InterruptRequest(
        [Required] string? Interrupt,
        [Required] string? Reason,
        DateOnly? On,
        JsonElement? Data
    );

    public static void MapActs(this RouteGroupBuilder cases)
    {
        cases.MapPost("{id}/withdraw", Withdraw).Describe("WithdrawCase", "Withdraw a case").Idempotent();
        cases.MapPost("{id}/suspend", Suspend).Describe("SuspendCase", "Suspend a case and its deadlines").Idempotent();
        cases.MapPost("{id}/resume", Resume).Describe("ResumeCase", "Resume a suspended case").Idempotent();
        cases
            .MapPost("{id}/reopen", Reopen)
            .Describe("ReopenCase", "Reopen the case of a period for a late entry")
            .Idempotent();
        cases.MapPost("{id}/comment", Comment).Describe("CommentOnCase", "Add a remark to the history").Idempotent();
        cases.MapPost("{id}/move", Move).Describe("MoveCase", "Move a case to another organisation").Idempotent();
        cases.MapPost("{id}/extend-deadline", Extend).Describe("ExtendDeadline", "Extend a deadline").Idempotent();
        cases
            .MapPost("{id}/interrupt", Interrupt)
            .Describe("InterruptCase", "Record an event that may come at any time")
            .Idempotent();
        cases
            .MapPost("{id}/repair", Repair)
            .Describe("RepairCase", "Get a case going again after a fault")
            .Idempotent()
            .RequireAuthorization(Policies.Administrator);
        cases
            .MapPost("{id}/reassign", Reassign)
            .Describe("ReassignWork", "Give open work to somebody else")
            .Idempotent();
        cases.MapPut("{id}/dossier/{code}", Tick).Describe("TickDossierLine", "Tick a line of the dossier");
    }

    private static Task<Answer> Withdraw([AsParameters] OnCase on, WithdrawRequest body) =>
        on.DoAsync(
            by => new Withdraw(body.Reason ?? "", on.Day(body.On)) { By = by, Data = body.Data },
            may => may.Withdraw
        );

    private static Task<Answer> Suspend([AsParameters] OnCase on, ReasonRequest body) =>
        on.DoAsync(by => new Suspend(body.Reason ?? "", on.Day(body.On)) { By = by }, may => may.Suspend);

    private static Task<Answer> Resume([AsParameters] OnCase on, ReasonRequest body) =>
        on.DoAsync(by => new Resume(body.Reason ?? "", on.Day(body.On)) { By = by }, may => may.Resume);

    private static Task<Answer> Reopen([AsParameters] OnCase on) =>
        on.DoAsync(by => new Reopen { By = by }, may => may.Reopen);

    private static async Task<Answer> Comment([AsParameters] OnCase on, CommentRequest body) =>
        string.IsNullOrWhiteSpace(body.Text)
            ? on.Asking.Refuse(Refusal.At("text", "invalid", new("Đề nghị nhập ý kiến.", "Enter the remark.")))
            : await on.DoAsync(by => new AddComment(body.Text.Trim()) { By = by }, may => may.Comment);

    private static Task<Answer> Move([AsParameters] OnCase on, MoveRequest body)
    {
        var to = new OrganisationId(body.Organisation);
        return on.DoAsync(
            by => new MoveCase(to, body.Reason ?? "", on.Day(body.On)) { By = by, Data = body.Data },
            may => may.Move
        );
    }

    private static Task<Answer> Extend([AsParameters] OnCase on, ExtendRequest body) =>
        on.DoAsync(by => new ExtendDeadline(body.Deadline, body.WorkingDays, body.Reason ?? "") { By = by }, _ => true);

    private static Task<Answer> Interrupt([AsParameters] OnCase on, InterruptRequest body) =>
        on.DoAsync(
            by => new RaiseInterrupt(body.Interrupt ?? "", body.Reason ?? "", on.Day(body.On))
            {
                By = by,
                Data = body.Data,
            },
            may => may.Interrupts.Any(offered => offered.Id == body.Interrupt)
        );

    private static Task<Answer> Repair([AsParameters] OnCase on, RepairRequest body) =>
        on.DoAsync(by => new Repair(body.Token, body.Act, body.To, body.Reason ?? "") { By = by }, may => may.Repair);

    private static async Task<Answer> Reassign([AsParameters] OnCase on, ReassignRequest body, People people)
    {
        if (ItemOf(body.WorkItem, on.Id) is not { } item)
        {
            var sentence = new Text("Đề nghị chọn việc cần giao lại.", "Choose the work to reassign.");
            return on.Asking.Refuse(Refusal.At("workItem", "invalid", sentence));
        }
        return await people.FindAsync(body.To) is { } to
            ? await on.DoAsync(by => new Reassign(item, to, body.Reason ?? "") { By = by }, may => may.Reassign)
            : on.Asking.Refuse(People.Unknown);
    }

    /// <summary>A request names a work item by its number in the case, or by its whole id.</summary>
    private static int? ItemOf(JsonElement named, string @case)
    {
        if (named.ValueKind == JsonValueKind.Number)
            return named.TryGetInt32(out var number) ? number : null;
        var id = named.ValueKind == JsonValueKind.String ? named.GetString() : null;
        return WorkItemKey.TryParse(id, out var key) && key.Case == CaseEndpoints.Id(@case) ? key.Item : null;
    }

    private static async Task<Answer> Tick([AsParameters] OnCase on, string code, DossierTickRequest body) =>
        body.Wrong() is { } wrong
            ? on.Asking.Refuse(wrong)
            : await on.DoAsync(by => new TickDossier(code, body.ToTick()) { By = by }, may => may.TickDossier);

    /// <summary>The case that a route names, with what every verb needs.</summary>
    internal sealed record OnCase(
        [FromRoute(Name = "id")] string Id,
        Asking Asking,
        [FromServices] CaseCommands Acts,
        [FromServices] CaseQueries Reads,
        [FromServices] CaseClock Clock
    )
    {
        public DateOnly Day(DateOnly? given) => given ?? Clock.Today;

        public async Task<Answer> DoAsync(Func<Actor, Command> command, Func<CaseActsView, bool> may)
        {
            if (CaseEndpoints.Id(Id) is not { } @case)
                return Asking.Refuse(Refusal.NoSuchCase);
            var result = await Acts.DoAsync(Asking.Viewer, @case, command, may, Asking.Idempotency());
            if (result.Refusal is { } refusal)
                return Asking.Refuse(refusal);
            // after the act, the viewer may no longer be allowed to see the case
            return await Reads.CaseAsync(Asking.Viewer, @case, Asking.Language) is { } after
                ? TypedResults.Ok(after)
                : TypedResults.NoContent();
        }
    }
}
