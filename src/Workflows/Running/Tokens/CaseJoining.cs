using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Two cases about one subject become one, or about one thing get one answer.</summary>
internal sealed class CaseJoining(Run run) : RunPart(run)
{
    /// <summary>Other open cases of this procedure about the same subject of which whoever asks may know.</summary>
    internal IEnumerable<CaseState> OpenAboutSameSubject() =>
        Run
            .Periods.Others(null)
            .Where(earlier => earlier.Outcome is null)
            .Select(earlier => Facts.OtherCase(earlier.Id))
            .Where(other => !other.IsClosed && new Run(other, Definition, Facts, By, Now).Circle.Knows(By.Person));

    /// <summary>Other cases of this procedure that wait at a step with whoever asks.</summary>
    /// <param name="step">null: where this one waits</param>
    internal ImmutableArray<WaitingCase> WaitingAtSameStep(string? step) =>
        By.Person is not { } person
            ? []
            :
            [
                .. (step is null ? State.WorkItems.Values.Select(item => item.Step).Distinct() : [step]).SelectMany(
                    at => Facts.Waiting(new(State.Procedure, at, person, State.Id))
                ),
            ];

    /// <summary>The open case whose number stands in a field; null: whoever asks has no such choice.</summary>
    internal CaseId? JoinedAt(HumanStep step, string field, JsonElement data)
    {
        var number = Value.At(data, field).Print();
        var others = IsAlike(step, field)
            ? WaitingAtSameStep(step.Id).Select(other => (other.Id, other.Number))
            : OpenAboutSameSubject().Select(other => (other.Id, other.Number));
        return others.Where(other => other.Number == number).Select(other => (CaseId?)other.Id).FirstOrDefault();
    }

    /// <summary>Cases of others may be chosen there: they hear what this one is about, and from whom, not all that was typed in it.</summary>
    private static bool IsAlike(HumanStep step, string field) => step.Field(field)?.OptionsFrom == FormReader.Alike;

    internal void HandOver(HumanStep step, string field, JsonElement data)
    {
        if (JoinedAt(step, field, data) is { } other)
            Emit(
                new PapersHandedOver(
                    other,
                    Value.At(data, field).Print(),
                    IsAlike(step, field)
                        ? $"{Facts.Organisations.NameOf(State.Organisation)}: {State.Name}"
                        : EntriesInWords()
                )
            );
    }

    /// <summary>What was typed, field by field; rows and files stay where they are.</summary>
    private string EntriesInWords() =>
        string.Join(
            "; ",
            State
                .Visits.OrderBy(visit => visit.Value.Number)
                .SelectMany(visit =>
                    Definition.Nodes.GetValueOrDefault(visit.Key) is HumanStep step
                        ? EntriesInWords(step, visit.Value.Data)
                        : []
                )
        );

    private IEnumerable<string> EntriesInWords(HumanStep step, JsonElement data) =>
        from field in step.Fields
        where
            field
                is {
                    Private: false,
                    Identity: false,
                    Type: not (FieldType.Repeat or FieldType.File or FieldType.Scores)
                }
            && step.Outcomes.All(outcome => outcome.Joins != field.Id)
        let words = Run.Names.WordsOf(field, Value.At(data, field.Id))
        where words.Length > 0
        select $"{field.Label.Vi}: {words}";

    internal Decision TakeOver(TakeOverPapers papers)
    {
        Emit(new CommentAdded($"Gộp hồ sơ {papers.From} vào hồ sơ này. {papers.Words}".TrimEnd()));
        foreach (
            var (code, line) in papers.Lines.Where(line =>
                line.Value.State != DossierState.None
                && State.Dossier.GetValueOrDefault(line.Key)?.State == DossierState.None
            )
        )
            Emit(
                new DossierTicked(
                    code,
                    line with
                    {
                        Scan = line.Scan is { } scan && Facts.FileExists(scan) ? scan : null,
                    }
                )
            );
        if (papers.Joined is { } joined && State.Joined?.Contains(joined) != true)
            Emit(new CaseJoined(joined));
        return Accept(Nothing);
    }

    /// <summary>Where it no longer waits at that step it was answered by itself meanwhile.</summary>
    internal Decision FollowAnswer(AnswerAlike alike)
    {
        if (
            State.WorkItems.Values.FirstOrDefault(item => item.Step == alike.Step && item.Pending is null)
            is not { } item
        )
            return Accept(Nothing);
        var (step, data) = (Definition.Step(alike.Step), JsonNode.Parse(alike.Data.GetRawText())!.AsObject());
        // a file belongs to its case
        foreach (var file in step.Fields.Where(field => field.Type == FieldType.File))
            data.Remove(file.Id);
        // it may have come before the other one, and be late by itself
        if (
            step.Deadline?.BreachReason is { } late
            && data[late] is null
            && Run.Deadlines.LateDeadline(item, step) is not null
        )
            data[late] = $"Trả lời cùng hồ sơ {alike.With}.";
        return Run.Completion.Complete(
            new CompleteWorkItem(
                item.Id,
                null,
                alike.Outcome,
                JsonSerializer.SerializeToElement(data),
                ImmutableSortedDictionary<string, DossierTick>.Empty,
                alike.Comment,
                null
            )
            {
                By = By,
            }
        );
    }
}
