using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Cases.Questions;

/// <summary>The viewer's own questions and answers in one case, and whom the viewer can ask.</summary>
/// <param name="Questions">the oldest first</param>
/// <param name="Colleagues">the likeliest first</param>
/// <param name="Work">the viewer's open work in the case; a new question is about the first of it</param>
/// <param name="IsRestricted">the case or that work is restricted, so only people with access can be asked</param>
public sealed record TalkView(
    CaseReference Case,
    IReadOnlyList<QuestionView> Questions,
    IReadOnlyList<ColleagueView> Colleagues,
    IReadOnlyList<TalkWorkView> Work,
    bool IsRestricted
);

/// <param name="Mine">the viewer has asked it; otherwise the viewer is asked</param>
/// <param name="State">waiting, answered, withdrawn, case-closed, colleague-gone or asker-gone</param>
public sealed record QuestionView(
    string Id,
    bool Mine,
    string Asker,
    string Colleague,
    string Text,
    DateTimeOffset AskedAt,
    string State
)
{
    public string? Answer { get; init; }
    public DateTimeOffset? AnsweredAt { get; init; }

    /// <summary>The name of a third person who has answered a request by issuing its correcting paper.</summary>
    public string? AnsweredBy { get; init; }

    /// <summary>The id of the paper whose correction is requested; null for an ordinary question.</summary>
    public string? Paper { get; init; }
    public bool MayAnswer { get; init; }
    public bool MayWithdraw { get; init; }
}

/// <param name="Post">"Cán bộ tổ chức, Đảng bộ xã A"; null for a person without a post</param>
/// <param name="AwayUntil">the last day of the person's present absence</param>
public sealed record ColleagueView(int Person, string Name, string? Post, DateOnly? AwayUntil);

/// <param name="Id">the id of the task</param>
public sealed record TalkWorkView(string Id, StepReference Step);

/// <summary>A question in an inbox. Its text is shown only in the case.</summary>
/// <param name="Mine">the viewer has asked it; otherwise the viewer is asked</param>
/// <param name="With">the name of the other person</param>
/// <param name="State">waiting, answered or colleague-gone</param>
public sealed record InboxQuestionView(
    string Id,
    CaseReference Case,
    bool Mine,
    string With,
    DateTimeOffset AskedAt,
    string State
)
{
    /// <summary>Whether the next move is the viewer's: to answer, to read the answer, or to ask somebody else.</summary>
    public bool NeedsViewer => !Mine || State != QuestionStates.Waiting;
}

public static class QuestionStates
{
    public const string Waiting = "waiting",
        Answered = "answered",
        Withdrawn = "withdrawn";

    /// <summary>The case closed before the answer came. The question is in no inbox, but it can still be answered.</summary>
    public const string CaseClosed = "case-closed";

    /// <summary>That person has no active account any more, or no longer sees the case.</summary>
    public const string ColleagueGone = "colleague-gone",
        AskerGone = "asker-gone";
}
