namespace Procedures.Running;

/// <summary>Handles questions to colleagues and their answers. They change no task, deadline or access.</summary>
internal sealed class ColleagueQuestions(Run run) : RunPart(run)
{
    /// <summary>
    /// Within this time, the same question counts as a form that was submitted twice, even if it has been answered.
    /// </summary>
    private static readonly TimeSpan DuplicateWindow = TimeSpan.FromHours(1);

    internal Decision Ask(AskColleague ask)
    {
        if (By.Person is not { } asker)
            return Decision.Refuse(Refusal.NotAllowed);
        var mayBeAsked = ask.Colleague != asker && ask.Colleague != Concerned && Run.Access.HasAccess(ask.Colleague);
        RefuseUnless(mayBeAsked, ColleagueRefusals.CannotBeAsked);
        var text = RequireText(ask.Text, new("Đề nghị viết câu hỏi.", "Enter a question."));

        var question = new CaseQuestion(ask.Id, asker, By.Name, ask.Colleague, ask.ColleagueName, ask.Step);
        var asked = new QuestionAsked(question, text, State.IsClosed) { Request = ask.Request };
        var isRepeated = Exchange.List(Facts.History()).Any(earlier => IsRepeatOf(asked, earlier));
        return isRepeated ? Accept(Nothing) : Run.AcceptOnly(asked);
    }

    internal Decision Answer(AnswerQuestion answer)
    {
        var exchange = RequireExchange(answer.Question, question => question.Colleague == By.Person);
        var text = RequireText(answer.Text, new("Đề nghị viết câu trả lời.", "Enter an answer."));
        if (exchange.Answer == text)
            return Accept(Nothing);
        RefuseUnless(exchange.Answer is null, ColleagueRefusals.Answered);
        RefuseUnless(!exchange.IsWithdrawn, ColleagueRefusals.Withdrawn);
        return Run.AcceptOnly(new QuestionAnswered(exchange.Question, text));
    }

    internal Decision Close(ClosePaperRequest close) =>
        RequireExchange(close.Question, _ => true) is { IsOpen: true, Asked.Request: not null } exchange
            ? Run.AcceptOnly(new QuestionAnswered(exchange.Question, "Đã ban hành văn bản đính chính."))
            : Accept(Nothing);

    internal Decision Withdraw(WithdrawQuestion withdraw)
    {
        var exchange = RequireExchange(withdraw.Question, question => question.Asker == By.Person);
        RefuseUnless(exchange.Answer is null, ColleagueRefusals.Answered);
        return exchange.IsWithdrawn ? Accept(Nothing) : Run.AcceptOnly(new QuestionWithdrawn(exchange.Question));
    }

    private bool IsRepeatOf(QuestionAsked asked, Exchange earlier)
    {
        var hasSamePeople =
            earlier.Question.Asker == asked.Question.Asker && earlier.Question.Colleague == asked.Question.Colleague;
        var hasSameWords = earlier.Asked.Text == asked.Text;
        var stillWaits = earlier.IsOpen && earlier.Asked.AfterClosing == asked.AfterClosing;
        var wasJustAnswered = earlier.Answer is not null && Now < earlier.AskedAt + DuplicateWindow;
        return hasSamePeople && hasSameWords && (stillWaits || wasJustAnswered);
    }

    private Exchange RequireExchange(string id, Func<CaseQuestion, bool> isAllowed) =>
        Exchange
            .List(Facts.History())
            .FirstOrDefault(exchange => exchange.Question.Id == id && isAllowed(exchange.Question))
        ?? throw new RefusedException(ColleagueRefusals.NoSuchQuestion);

    private static string RequireText(string text, Text missing) =>
        text.TrimOrNull() ?? throw new RefusedException(Refusal.ForField("text", "invalid", missing));
}
