using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Host.Http;
using Procedures.Api.Portal.Shared.Callers;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Host.Endpoints.Cases;

using Answer = Results<Ok<CaseView>, NoContent, ProblemHttpResult>;

/// <summary>The commands on a case as a whole. Each returns the case as it is afterwards.</summary>
internal static class CaseActEndpoints
{
    public sealed record ReasonRequest([Required] string? Reason, DateOnly? On);

    public sealed record WithdrawRequest([Required] string? Reason, DateOnly? On, JsonElement? Data);

    /// <param name="To">the colleague's ID or username</param>
    /// <param name="WorkItem">the work item's ID, or its number within the case</param>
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
        cases.MapPost("{id}/suspend", Suspend).Describe("SuspendCase", "Suspend a case").Idempotent();
        cases.MapPost("{id}/resume", Resume).Describe("ResumeCase", "Resume a suspended case").Idempotent();
        cases
            .MapPost("{id}/reopen", Reopen)
            .Describe("ReopenCase", "Reopen a period's case for a late entry")
            .Idempotent();
        cases.MapPost("{id}/comment", Comment).Describe("CommentOnCase", "Add a comment to the history").Idempotent();
        cases.MapPost("{id}/move", Move).Describe("MoveCase", "Move a case to another organisation").Idempotent();
        cases.MapPost("{id}/extend-deadline", Extend).Describe("ExtendDeadline", "Extend a deadline").Idempotent();
        cases
            .MapPost("{id}/interrupt", Interrupt)
            .Describe("InterruptCase", "Record an event that can occur at any time")
            .Idempotent();
        cases
            .MapPost("{id}/repair", Repair)
            .Describe("RepairCase", "Recover a case after an error")
            .Idempotent()
            .RequireAuthorization(Policies.Administrator);
        cases.MapPost("{id}/reassign", Reassign).Describe("ReassignWork", "Reassign an open work item").Idempotent();
        cases.MapPut("{id}/dossier/{code}", Tick).Describe("TickDossierLine", "Tick a dossier item");
    }

    private static Task<Answer> Withdraw([AsParameters] CaseTarget target, WithdrawRequest body) =>
        target.DoAsync(
            actor => new Withdraw(body.Reason ?? "", target.DateOrToday(body.On)) { By = actor, Data = body.Data },
            permissions => permissions.Withdraw
        );

    private static Task<Answer> Suspend([AsParameters] CaseTarget target, ReasonRequest body) =>
        target.DoAsync(
            actor => new Suspend(body.Reason ?? "", target.DateOrToday(body.On)) { By = actor },
            permissions => permissions.Suspend
        );

    private static Task<Answer> Resume([AsParameters] CaseTarget target, ReasonRequest body) =>
        target.DoAsync(
            actor => new Resume(body.Reason ?? "", target.DateOrToday(body.On)) { By = actor },
            permissions => permissions.Resume
        );

    private static Task<Answer> Reopen([AsParameters] CaseTarget target) =>
        target.DoAsync(actor => new Reopen { By = actor }, permissions => permissions.Reopen);

    private static async Task<Answer> Comment([AsParameters] CaseTarget target, CommentRequest body) =>
        string.IsNullOrWhiteSpace(body.Text)
            ? target.Caller.Refuse(Refusal.Invalid("text", "Đề nghị nhập ý kiến.", "Enter a comment."))
            : await target.DoAsync(
                actor => new AddComment(body.Text.Trim()) { By = actor },
                permissions => permissions.Comment
            );

    private static Task<Answer> Move([AsParameters] CaseTarget target, MoveRequest body)
    {
        var to = new OrganisationId(body.Organisation);
        return target.DoAsync(
            actor => new MoveCase(to, body.Reason ?? "", target.DateOrToday(body.On)) { By = actor, Data = body.Data },
            permissions => permissions.Move
        );
    }

    private static Task<Answer> Extend([AsParameters] CaseTarget target, ExtendRequest body) =>
        target.DoAsync(
            actor => new ExtendDeadline(body.Deadline, body.WorkingDays, body.Reason ?? "") { By = actor },
            _ => true
        );

    private static Task<Answer> Interrupt([AsParameters] CaseTarget target, InterruptRequest body) =>
        target.DoAsync(
            actor => new RaiseInterrupt(body.Interrupt ?? "", body.Reason ?? "", target.DateOrToday(body.On))
            {
                By = actor,
                Data = body.Data,
            },
            permissions => permissions.Interrupts.Any(offered => offered.Id == body.Interrupt)
        );

    private static Task<Answer> Repair([AsParameters] CaseTarget target, RepairRequest body) =>
        target.DoAsync(
            actor => new Repair(body.Token, body.Act, body.To, body.Reason ?? "") { By = actor },
            permissions => permissions.Repair
        );

    private static async Task<Answer> Reassign(
        [AsParameters] CaseTarget target,
        ReassignRequest body,
        PersonLookup people
    )
    {
        if (ItemOf(body.WorkItem, target.Id) is not { } item)
        {
            var sentence = new Text("Đề nghị chọn việc cần giao lại.", "Select the task to reassign.");
            return target.Caller.Refuse(Refusal.ForField("workItem", "invalid", sentence));
        }
        return await people.FindAsync(body.To) is { } to
            ? await target.DoAsync(
                actor => new Reassign(item, to, body.Reason ?? "") { By = actor },
                permissions => permissions.Reassign
            )
            : target.Caller.Refuse(PersonLookup.Unknown);
    }

    /// <summary>A request names a work item by its number in the case, or by its whole id.</summary>
    private static int? ItemOf(JsonElement reference, string @case)
    {
        if (reference.ValueKind == JsonValueKind.Number)
            return reference.TryGetInt32(out var number) ? number : null;
        var id = reference.ValueKind == JsonValueKind.String ? reference.GetString() : null;
        return WorkItemKey.TryParse(id, out var key) && key.Case == CaseEndpoints.ParseId(@case) ? key.Item : null;
    }

    private static async Task<Answer> Tick([AsParameters] CaseTarget target, string code, DossierTickRequest body) =>
        body.Validate() is { } refusal
            ? target.Caller.Refuse(refusal)
            : await target.DoAsync(
                actor => new TickDossier(code, body.ToTick()) { By = actor },
                permissions => permissions.TickDossier
            );

    /// <summary>The case that a route names, with what every command needs.</summary>
    internal sealed record CaseTarget(
        [FromRoute(Name = "id")] string Id,
        Caller Caller,
        [FromServices] CaseCommands Commands,
        [FromServices] CaseQueries Queries,
        [FromServices] CaseClock Clock
    )
    {
        public DateOnly DateOrToday(DateOnly? given) => given ?? Clock.Today;

        public async Task<Answer> DoAsync(Func<Actor, Command> command, Func<CaseActsView, bool> isAllowed)
        {
            if (CaseEndpoints.ParseId(Id) is not { } @case)
                return Caller.Refuse(Refusal.NoSuchCase);
            var result = await Commands.RunAsync(Caller.Viewer, @case, command, isAllowed, Caller.Idempotency());
            if (result.Refusal is { } refusal)
                return Caller.Refuse(refusal);
            // after the command, the viewer may no longer be allowed to see the case
            return await Queries.CaseAsync(Caller.Viewer, @case, Caller.Language) is { } after
                ? TypedResults.Ok(after)
                : TypedResults.NoContent();
        }
    }
}
