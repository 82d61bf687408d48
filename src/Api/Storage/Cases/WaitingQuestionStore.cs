using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Schema;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases;

/// <summary>A question in somebody's inbox, without its text.</summary>
public sealed record WaitingQuestion(
    CaseId Case,
    string Id,
    PersonId Asker,
    PersonId Colleague,
    string? Step,
    Instant AskedAt,
    bool IsAnswered
);

/// <summary>Finds the questions that a person has asked or is asked, so that an inbox reads no other case.</summary>
[Singleton]
public sealed class WaitingQuestionStore(IDatabase database)
{
    private static readonly Statement Add = new(
        """
        insert into waiting_questions (case_id, question, asker, colleague, step, asked_at, after_closing, answered)
        values ($1:case, $2:text, $3:int, $4:int, $5:text, $6:long, $7:flag, false)
        """
    );
    private static readonly Statement SetAnswered = new(
        "update waiting_questions set answered = true where case_id = $1:case and question = $2:text"
    );
    private static readonly Statement Drop = new(
        "delete from waiting_questions where case_id = $1:case and question = $2:text"
    );

    // A question stops waiting when its case closes. Its row stays, so it waits again if the case is reopened.
    private static readonly Statement Read = new(
        $"""
        select q.case_id, q.question, q.asker, q.colleague, q.step, q.asked_at, q.answered
        from waiting_questions q join {CaseRows.ForSystem} c on c.id = q.case_id
        where (q.asker = $1:int or (q.colleague = $1 and not q.answered))
        and (q.answered or q.after_closing or c.closed_at is null)
        order by q.asked_at, q.question
        """
    );

    /// <summary>
    /// Returns the person's questions, the oldest first. The caller reads each case through the access filter.
    /// </summary>
    public Task<List<WaitingQuestion>> ListAsync(PersonId person) =>
        database.ListAsync(Read.With(person), row => new WaitingQuestion(
            row.Case(0),
            row.Text(1),
            row.Person(2),
            row.Person(3),
            row.TextOrNull(4),
            row.Instant(5),
            row.Flag(6)
        ));

    /// <summary>Takes questions out of the inboxes.</summary>
    public Task DropAsync(IEnumerable<WaitingQuestion> questions) =>
        database.WriteAsync([.. questions.Select(question => Drop.With(question.Case, question.Id))]);

    /// <summary>Returns the row to write together with the entry, if there is one.</summary>
    internal static Call? BuildCall(CaseId @case, CaseEntry entry) =>
        entry.Events switch
        {
            [QuestionAsked { Question: var question } asked] => Add.With(
                @case,
                question.Id,
                question.Asker,
                question.Colleague,
                question.Step,
                entry.At,
                asked.AfterClosing
            ),
            [QuestionAnswered answered] => SetAnswered.With(@case, answered.Question.Id),
            [QuestionWithdrawn withdrawn] => Drop.With(@case, withdrawn.Question.Id),
            _ => null,
        };
}
