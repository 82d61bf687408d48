using Procedures.Api.Application.Shared.Viewing;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>A person's own words and verdict.</summary>
/// <param name="By">who said it: the person with their post, or the person named in the row</param>
/// <param name="Agrees">the verdict is the one that the workflow names first</param>
/// <param name="IsComment">true for a comment given with an outcome; false for a text field of the form</param>
internal sealed record Opinion(
    RecordedStep? Step,
    CaseEntry Entry,
    string By,
    string? Verdict,
    bool Agrees,
    string? Words,
    bool IsComment
)
{
    /// <summary>Returns all opinions in a case, newest first. Private fields are left out.</summary>
    public static IEnumerable<Opinion> ListInCase(RecordedContent recorded, FieldWords words, ViewContext context) =>
        recorded
            .Steps.SelectMany(step => ListForStep(step, words, context))
            .Concat(
                recorded.Remarks.Select(remark => new Opinion(
                    null,
                    remark.Entry,
                    Author(remark.Entry, context),
                    null,
                    true,
                    remark.Words,
                    true
                ))
            )
            .OrderByDescending(opinion => opinion.Entry.Number);

    private static IEnumerable<Opinion> ListForStep(RecordedStep step, FieldWords words, ViewContext context)
    {
        foreach (var submission in step.Submissions.Reverse())
        {
            var verdict = submission.ChosenOutcome is { } outcome ? context.Say(outcome.Label) : null;
            // whoever corrects a step has not chosen its outcome
            if (submission.Comment is { Length: > 0 } comment)
                yield return OpinionOf(Author(submission.Commenter, context), comment, isComment: true) with
                {
                    Verdict = submission.IsCorrection ? null : verdict,
                };
            if (submission != step.Last)
                continue;
            foreach (var answer in Answers(step, words, context))
                yield return answer;
            foreach (var field in submission.Fields.Where(field => field is { Private: false, Identity: false }))
                if (
                    field.Type == FieldType.LongText
                    && words.Format(field, submission.Data, submission) is { Length: > 0 } text
                )
                    yield return OpinionOf(SpeakerOf(field, submission, context), text, isComment: false);
                else if (
                    field.Type == FieldType.Repeat
                    && OpinionColumns(field.Fields) is var (choiceColumn, textColumn)
                )
                    foreach (var row in submission.RowsOf(field))
                        if (FromRow(field.Fields, choiceColumn, textColumn, row, step, words) is { } opinion)
                            yield return opinion;

            Opinion OpinionOf(string by, string quote, bool isComment) =>
                new(step, submission.Entry, by, verdict, submission.IsOnMainPath, quote, isComment);
        }
    }

    /// <summary>Returns the answers of a consultation. Answers that disagree come first.</summary>
    public static IEnumerable<Opinion> Answers(RecordedStep step, FieldWords words, ViewContext context)
    {
        if (step.Last is not { Node: Consultation consultation, Record: { } record } submission)
            return [];
        return from row in Value.GetValue(record, "answers").Items.OfType<ObjectValue>()
            from answer in consultation.Answers
            where answer.Id == Value.GetValue(row.Json, GivenAnswer.AnswerKey).Print()
            let agrees = answer.Id == consultation.Answers[0].Id
            let text = string.Join(
                "; ",
                consultation
                    .Form.Where(IsText)
                    .Select(field => words.Format(field, row.Json, submission))
                    .Where(text => text.Length > 0)
            )
            orderby agrees, text.Length == 0
            select new Opinion(
                step,
                submission.Entry,
                Value.GetValue(row.Json, GivenAnswer.WhoKey).Print(),
                context.Say(answer.Label),
                agrees,
                text.Length > 0 ? text : null,
                IsComment: false
            );
    }

    private static bool IsText(Field field) =>
        field.Type is FieldType.Text or FieldType.LongText
        || field.Type == FieldType.Repeat && field.Fields.All(IsText);

    /// <summary>Finds the two columns that hold an opinion: a choice, and a long text after it.</summary>
    private static (int ChoiceColumn, int TextColumn)? OpinionColumns(ImmutableArray<Field> columns)
    {
        var textColumn = columns.ToList().FindIndex(column => column is { Type: FieldType.LongText, Private: false });
        if (textColumn < 0)
            return null;
        var choiceColumn = columns
            .ToList()
            .FindLastIndex(textColumn, column => column is { Type: FieldType.Choice, Options.IsEmpty: false });
        return choiceColumn < 0 ? null : (choiceColumn, textColumn);
    }

    private static Opinion? FromRow(
        ImmutableArray<Field> columns,
        int choiceColumn,
        int textColumn,
        JsonElement row,
        RecordedStep step,
        FieldWords words
    )
    {
        var submission = step.Last;
        var agrees =
            row.TryGetProperty(columns[choiceColumn].Id, out var chosen)
            && chosen.ToString() == columns[choiceColumn].Options[0].Id;
        var text = words.Format(columns[textColumn], row, submission);
        if (agrees && text.Length == 0)
            return null;
        var by = columns[..choiceColumn]
            .Where(column => column is { Type: not FieldType.Date, Private: false })
            .Select(column => words.Format(column, row, submission))
            .Where(name => name.Length > 0);
        return new(
            step,
            submission.Entry,
            string.Join(", ", by),
            words.Format(columns[choiceColumn], row, submission),
            agrees,
            text.Length > 0 ? text : null,
            false
        );
    }

    /// <summary>At a hearing, an official records what somebody else says. It is shown under the speaker's name.</summary>
    private static string SpeakerOf(Field field, StepSubmission submission, ViewContext context)
    {
        var author = Author(submission.Author, context);
        if (submission.Node is not Hearing)
            return author;
        var heard = Value.GetValue(submission.Record ?? CaseJson.Empty, "person").Print();
        var speaker = field.Id == HearingFields.Statement && heard.Length > 0 ? heard : context.Say(field.Label);
        return context.Say($"{speaker} (người ghi: {author})", $"{speaker} (recorded by {author})");
    }

    private static string Author(CaseEntry entry, ViewContext context) =>
        entry.Role is { } role ? $"{entry.PersonName}, {context.RoleInSentence(role)}" : entry.PersonName;
}
