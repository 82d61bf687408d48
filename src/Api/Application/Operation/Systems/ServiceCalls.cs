using System.ComponentModel.DataAnnotations;
using System.Text;
using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Operation.Systems;
using Procedures.Running;

namespace Procedures.Api.Application.Operation.Systems;

/// <param name="Message">the id of the message that this request answers</param>
/// <param name="Fields">the values for the step's form</param>
public sealed record ServiceAnswerRequest([Required] string? Message, JsonElement? Fields);

/// <param name="Repeated">the same answer was accepted before, and nothing was done again</param>
public sealed record ServiceAnswerView(bool Repeated);

/// <summary>All that another system may read of a case. It names no person.</summary>
public sealed record ServiceCaseView(
    string Id,
    string Number,
    string Procedure,
    int Organisation,
    string State,
    string? Outcome
);

/// <summary>The operations of service accounts. They have the same read access as an official of their unit who can open no restricted case.</summary>
[Singleton]
public sealed class ServiceCalls(CaseStore cases, CaseRunner runner, Connections connections, ViewContexts views)
{
    private static readonly Refusal WrongSignature = new(
        "wrong-signature",
        "Chữ ký của câu trả lời không đúng hoặc đã quá cũ.",
        "The response signature is invalid or has expired."
    );

    public async Task<Result<ServiceCaseView>> ReadAsync(ServiceAccount account, CaseId id)
    {
        if (!account.Rights.Contains(ServicePermission.ReadCases.Id))
            return Refusal.NotAllowed;
        if (await FindAsync(account, id) is not { State: var @case })
            return Refusal.NoSuchCase;
        var state = @case.Status.ToId();
        return new ServiceCaseView(
            $"{id}",
            @case.Number,
            @case.Procedure,
            @case.Organisation.Value,
            state,
            @case.Outcome
        );
    }

    /// <param name="isSignedWith">tests whether the request is signed with a given secret</param>
    public async Task<Result<ServiceAnswerView>> AnswerAsync(
        ServiceAccount account,
        ServiceAnswerRequest request,
        Func<string, bool> isSignedWith
    )
    {
        if (!account.Rights.Contains(ServicePermission.Answer.Id))
            return Refusal.NotAllowed;
        var fields = request.Fields ?? CaseJson.Empty;
        if (WebhookId.Parse(request.Message) is not { } id || fields.ValueKind != JsonValueKind.Object)
            return Refusals.BadRequest;
        if ((await FindAsync(account, id.Case))?.FindMessage(id) is not { } sent)
            return Refusal.NoSuchCase;
        if (!connections.ById.TryGetValue(sent.Connection, out var connection) || !connection.Secrets.Any(isSignedWith))
            return WrongSignature;

        var answer = new AnswerFromSystem(id.Number, fields)
        {
            By = new Actor(null, $"{account.Name} (hệ thống khác)"),
        };
        var idempotency = Idempotency.Create(
            default,
            AnswerFromSystem.How,
            $"{id}",
            Encoding.UTF8.GetBytes(fields.GetRawText())
        );
        return await runner.RunAsync(id.Case, answer, idempotency) switch
        {
            RunResult.Done done => new ServiceAnswerView(done.Repeated),
            RunResult.Refused { Refusal: var refusal } when !IsTooLate(refusal) => refusal,
            _ => AnswerFromSystem.NotAwaited,
        };
    }

    private static bool IsTooLate(Refusal refusal) =>
        refusal.Code == Refusal.CaseClosed.Code || refusal.Code == Idempotency.KeyReused.Code;

    private Task<FoundCase?> FindAsync(ServiceAccount account, CaseId id) =>
        cases.FindAsync(views.ReaderOf(account.Organisation).ForReads(), id);
}
