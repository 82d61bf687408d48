namespace Procedures.Running;

/// <summary>
/// Asks a colleague about an open or closed case. The subject and people without access cannot be asked. The host checks that
/// the colleague has an account and sees the case. A repeated question is accepted and not asked again.
/// </summary>
/// <param name="Id">a new id, from the host</param>
/// <param name="Step">the step that is assigned to the asker, if any</param>
public sealed record AskColleague(string Id, PersonId Colleague, string ColleagueName, string Text, string? Step)
    : CaseCommand
{
    /// <summary>As <see cref="QuestionAsked.Request"/>.</summary>
    public PaperRequest? Request { get; init; }
}

/// <summary>
/// Answers a request for a correcting paper, whoever was asked. The host sends this command when it issues the paper. A
/// request that is no
/// longer open stays as it is.
/// </summary>
public sealed record ClosePaperRequest(string Question) : CaseCommand;

/// <summary>Answers a question once. For anybody but the colleague who was asked, the question does not exist.</summary>
public sealed record AnswerQuestion(string Question, string Text) : CaseCommand;

/// <summary>Withdraws a question that has no answer. For anybody but the asker, the question does not exist.</summary>
public sealed record WithdrawQuestion(string Question) : CaseCommand;
