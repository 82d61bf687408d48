using Procedures.Api.Application.Viewing;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>A person's own words and verdict.</summary>
/// <param name="By">who said it: the person with their post, or the person named in the row</param>
/// <param name="Agrees">the verdict is the one that the drawing names first</param>
/// <param name="Own">true for a comment given with an outcome; false for a text field of the form</param>
internal sealed record Saying(
    RecordedStep? Step,
    CaseEntry Entry,
    string By,
    string? Verdict,
    bool Agrees,
    string? Words,
    bool Own
)
{
    /// <summary>Returns all sayings of a case, newest first. Private fields are left out.</summary>
    public static IEnumerable<Saying> In(Recorded recorded, FieldWords words, ViewContext context) =>
        recorded
            .Steps.SelectMany(step => Of(step, words, context))
            .Concat(
                recorded.Remarks.Select(remark => new Saying(
                    null,
                    remark.Entry,
                    Author(remark.Entry, context),
                    null,
                    true,
                    remark.Words,
                    true
                ))
            )
            .OrderByDescending(saying => saying.Entry.Number);

    private static IEnumerable<Saying> Of(RecordedStep step, FieldWords words, ViewContext context)
    {
        foreach (var round in step.Rounds.Reverse())
        {
            var verdict = round.Ended is { } outcome ? context.Say(outcome.Label) : null;
            if (round.Comment is { Length: > 0 } comment)
                yield return new(
                    step,
                    round.Entry,
                    Author(round.Commenter, context),
                    verdict,
                    round.Straight,
                    comment,
                    true
                );
            if (round != step.Last)
                continue;
            foreach (var answer in Answers(step, words, context))
                yield return answer;
            foreach (var field in round.Fields.Where(field => field is { Private: false, Identity: false }))
                if (field.Type == FieldType.LongText && words.Of(field, round.Data, round) is { Length: > 0 } said)
                    yield return new(
                        step,
                        round.Entry,
                        SpeakerOf(field, round, context),
                        verdict,
                        round.Straight,
                        said,
                        false
                    );
                else if (field.Type == FieldType.Repeat && Opinion(field.Fields) is var (asked, free))
                    foreach (
                        var row in round.At(field.Id) is { ValueKind: JsonValueKind.Array } rows
                            ? rows.EnumerateArray()
                            : []
                    )
                        if (OfRow(field.Fields, asked, free, row, step, words) is { } saying)
                            yield return saying;
        }
    }

    /// <summary>Returns the answers of a consultation. Answers that disagree come first.</summary>
    public static IEnumerable<Saying> Answers(RecordedStep step, FieldWords words, ViewContext context)
    {
        if (step.Last is not { Node: Consultation asking, Record: { } record } round)
            return [];
        return from row in Value.At(record, "answers").Items.OfType<ObjectValue>()
            from answer in asking.Answers
            where answer.Id == Value.At(row.Json, GivenAnswer.Answer).Print()
            let agrees = answer.Id == asking.Answers[0].Id
            let said = string.Join(
                "; ",
                asking
                    .Form.Where(IsInWords)
                    .Select(field => words.Of(field, row.Json, round))
                    .Where(text => text.Length > 0)
            )
            orderby agrees, said.Length == 0
            select new Saying(
                step,
                round.Entry,
                Value.At(row.Json, GivenAnswer.By).Print(),
                context.Say(answer.Label),
                agrees,
                said.Length > 0 ? said : null,
                Own: false
            );
    }

    private static bool IsInWords(Field field) =>
        field.Type is FieldType.Text or FieldType.LongText
        || field.Type == FieldType.Repeat && field.Fields.All(IsInWords);

    /// <summary>Finds the two columns that hold an opinion: a choice, and a long text after it.</summary>
    private static (int Asked, int Free)? Opinion(ImmutableArray<Field> columns)
    {
        var free = columns.ToList().FindIndex(column => column is { Type: FieldType.LongText, Private: false });
        var asked =
            free < 0
                ? -1
                : columns
                    .ToList()
                    .FindLastIndex(free, column => column is { Type: FieldType.Choice, Options.IsEmpty: false });
        return asked < 0 ? null : (asked, free);
    }

    private static Saying? OfRow(
        ImmutableArray<Field> columns,
        int asked,
        int free,
        JsonElement row,
        RecordedStep step,
        FieldWords words
    )
    {
        var round = step.Last;
        var agrees =
            row.TryGetProperty(columns[asked].Id, out var chosen) && chosen.ToString() == columns[asked].Options[0].Id;
        var said = words.Of(columns[free], row, round);
        if (agrees && said.Length == 0)
            return null;
        var by = columns[..asked]
            .Where(column => column is { Type: not FieldType.Date, Private: false })
            .Select(column => words.Of(column, row, round))
            .Where(name => name.Length > 0);
        return new(
            step,
            round.Entry,
            string.Join(", ", by),
            words.Of(columns[asked], row, round),
            agrees,
            said.Length > 0 ? said : null,
            false
        );
    }

    /// <summary>At a hearing, an official writes down what somebody else says. The statement stands under the speaker's name.</summary>
    private static string SpeakerOf(Field field, Round round, ViewContext context)
    {
        var author = Author(round.Author, context);
        if (round.Node is not Hearing)
            return author;
        var heard = Value.At(round.Record ?? CaseJson.Empty, "person").Print();
        var speaker = field.Id == HearingFields.Statement && heard.Length > 0 ? heard : context.Say(field.Label);
        return context.Say($"{speaker} (người ghi: {author})", $"{speaker} (recorded by {author})");
    }

    private static string Author(CaseEntry entry, ViewContext context) =>
        entry.Role is { } role ? $"{entry.PersonName}, {context.RoleWithin(role)}" : entry.PersonName;
}
