using System.ComponentModel.DataAnnotations;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.WorkItems;

/// <param name="Data">the vote's form without its day and its counts: chair, minutes taker, second person and the workflow's own fields</param>
public sealed record AskInWritingRequest(JsonElement? Data);

/// <param name="Answer"><c>agree</c>, <c>disagree</c> or <c>discuss</c></param>
/// <param name="Member">for an answer that came on paper: the id of the member who gave it</param>
public sealed record WrittenAnswerRequest([Required] string? Answer, string? Remark = null, int? Member = null);

public sealed record StopAskingRequest([Required] string? Reason);

/// <param name="Answer">visible only to the member and to those who manage the round</param>
public sealed record AskedMemberView(
    int Person,
    string Name,
    bool HasAnswered,
    string? Answer,
    string? Remark,
    bool OnPaper
);

/// <summary>A vote whose members are being asked in writing.</summary>
/// <param name="Keeps">the viewer may enter answers from paper, and cancel the request</param>
public sealed record WrittenRoundView(
    string AskedBy,
    DateOnly Until,
    bool Keeps,
    IReadOnlyList<AskedMemberView> Members
)
{
    internal static WrittenRoundView From(WrittenRound round, PersonId viewer)
    {
        var keeps = round.IsManagedBy(viewer);
        return new(round.AskedBy.Name, round.Until, keeps, [.. round.Members.Select(ViewOf)]);

        AskedMemberView ViewOf(AskedMember member)
        {
            var shown = round.ShownTo(viewer, member);
            return new(
                member.Person.Value,
                member.Name,
                member.Answer is not null,
                shown.Answer,
                shown.Remark,
                member.OnPaper
            );
        }
    }
}

/// <summary>Asks the members of a committee for a vote in writing.</summary>
[Singleton]
public sealed class WrittenVoteCommands(WorkItemCommands work)
{
    public Task<CommandResult> AskAsync(
        Viewer viewer,
        WorkItemKey key,
        AskInWritingRequest request,
        Idempotency? idempotency = null
    ) =>
        work.RunAsync(
            viewer,
            key,
            by => new AskInWriting(key.Item, request.Data ?? CaseJson.Empty) { By = by },
            idempotency
        );

    public Task<CommandResult> AnswerAsync(
        Viewer viewer,
        WorkItemKey key,
        WrittenAnswerRequest request,
        Idempotency? idempotency = null
    )
    {
        var member = request.Member is { } id ? new PersonId(id) : viewer.Person;
        return work.RunAsync(
            viewer,
            key,
            by => new AnswerInWriting(key.Item, member, request.Answer ?? "", request.Remark) { By = by },
            idempotency
        );
    }

    public Task<CommandResult> StopAsync(
        Viewer viewer,
        WorkItemKey key,
        StopAskingRequest request,
        Idempotency? idempotency = null
    ) =>
        work.RunAsync(
            viewer,
            key,
            by => new StopAskingInWriting(key.Item, request.Reason ?? "") { By = by },
            idempotency
        );
}
