using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Questions;

/// <summary>Asks, answers and withdraws questions. Each action commits its entry, inbox row and email together.</summary>
[Singleton]
public sealed class QuestionCommands(
    QuestionQueries questions,
    WaitingQuestionStore waiting,
    CaseRunner runner,
    ViewContexts views
)
{
    /// <param name="to">one of the colleagues that the viewer may ask</param>
    /// <param name="request">the correcting paper that the question asks for</param>
    public async Task<Refusal?> AskAsync(
        Viewer viewer,
        CaseId id,
        PersonId? to,
        string? text,
        Idempotency? idempotency = null,
        PaperRequest? request = null
    )
    {
        if (await questions.FindAsync(viewer, id, Language.Vietnamese) is not { } conversation)
            return Refusal.NoSuchCase;
        if (conversation.Colleagues.FirstOrDefault(offered => offered.Person == to?.Value) is not { } colleague)
            return ColleagueRefusals.CannotBeAsked;
        var question = Guid.CreateVersion7().ToString("N");
        var step = conversation.Work is [var first, ..] ? first.Step.Id : null;
        var ask = new AskColleague(question, new(colleague.Person), colleague.Name, text ?? "", step)
        {
            By = ActorIn(conversation, viewer),
            Request = request,
        };
        return await RunAsync(id, ask, idempotency);
    }

    public async Task<Refusal?> AnswerAsync(
        Viewer viewer,
        CaseId id,
        string question,
        string? text,
        Idempotency? idempotency = null
    )
    {
        if (await questions.FindAsync(viewer, id, Language.Vietnamese) is not { } conversation)
            return Refusal.NoSuchCase;
        if (conversation.Questions.FirstOrDefault(candidate => candidate.Id == question) is not { } questionView)
            return ColleagueRefusals.NoSuchQuestion;
        if (questionView.State == QuestionStates.AskerGone)
            return ColleagueRefusals.AskerGone;
        return await RunAsync(
            id,
            new AnswerQuestion(question, text ?? "") { By = ActorIn(conversation, viewer) },
            idempotency
        );
    }

    public async Task<Refusal?> WithdrawAsync(
        Viewer viewer,
        CaseId id,
        string question,
        Idempotency? idempotency = null
    )
    {
        if (await questions.FindAsync(viewer, id, Language.Vietnamese) is not { } conversation)
            return Refusal.NoSuchCase;
        if (conversation.Questions.All(candidate => candidate.Id != question))
            return ColleagueRefusals.NoSuchQuestion;
        return await RunAsync(id, new WithdrawQuestion(question) { By = ActorIn(conversation, viewer) }, idempotency);
    }

    /// <summary>Takes the answers that the viewer is shown out of the viewer's inbox. An answer that came in the meantime stays.</summary>
    public async Task MarkReadAsync(Viewer viewer, TalkView conversation)
    {
        var shown = conversation
            .Questions.Where(question => question is { Mine: true, Answer: not null })
            .Select(question => question.Id)
            .ToHashSet();
        if (shown.Count == 0)
            return;
        var unread = (await waiting.ListAsync(viewer.Person)).FindAll(question => shown.Contains(question.Id));
        if (unread.Count > 0)
            await waiting.DropAsync(unread);
    }

    private Actor ActorIn(TalkView conversation, Viewer viewer) =>
        Actors.FromViewer(viewer, new(conversation.Case.Organisation.Id), views.Context(viewer, Language.Vietnamese));

    private async Task<Refusal?> RunAsync(CaseId id, Command command, Idempotency? idempotency) =>
        CaseCommands.Result(await runner.RunAsync(id, command, idempotency)).Refusal;
}
