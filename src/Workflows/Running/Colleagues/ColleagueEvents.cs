namespace Procedures.Running;

/// <summary>Identifies a question of a case, with the asker and the colleague. Only these two people read it.</summary>
/// <param name="Id">random, so that it does not reveal how many questions other people have asked</param>
/// <param name="Step">the step that was assigned to the asker; a person without access to that step cannot read the
/// question</param>
public sealed record CaseQuestion(
    string Id,
    PersonId Asker,
    string AskerName,
    PersonId Colleague,
    string ColleagueName,
    string? Step
)
{
    /// <summary>Whether the person is the asker or the colleague.</summary>
    public bool IsReadBy(PersonId person) => person == Asker || person == Colleague;
}

/// <summary>Something that was said between two colleagues. It is the only event of its entry, and it changes nothing in the case.</summary>
public abstract record ColleagueEvent(CaseQuestion Question) : CaseEvent
{
    public sealed override CaseState ApplyTo(CaseState @case) => @case;
}

/// <summary>Somebody has asked a colleague about the case.</summary>
/// <param name="AfterClosing">the case was already closed</param>
public sealed record QuestionAsked(CaseQuestion Question, string Text, bool AfterClosing) : ColleagueEvent(Question)
{
    /// <summary>Null unless the colleague is asked to issue a correcting paper.</summary>
    public PaperRequest? Request { get; init; }
}

/// <summary>What a correcting paper should say. A text is empty if the asker has not given it.</summary>
/// <param name="Paper">the host's id of the wrong paper</param>
public sealed record PaperRequest(string Paper, string Wrong, string Right, string Reason);

/// <summary>The colleague has answered, or somebody has issued the correcting paper that was asked for.</summary>
public sealed record QuestionAnswered(CaseQuestion Question, string Text) : ColleagueEvent(Question);

/// <summary>The asker needs no answer any more.</summary>
public sealed record QuestionWithdrawn(CaseQuestion Question) : ColleagueEvent(Question);
