using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Joins cases: two cases about one subject become one, or two cases about the same thing get one answer.</summary>
internal sealed class CaseJoining(Run run) : RunPart(run)
{
    /// <summary>Returns the other open cases of this procedure about the same subject that the actor may know of.</summary>
    internal IEnumerable<CaseState> OpenAboutSameSubject() =>
        Run
            .Periods.OtherCases(null)
            .Where(earlier => earlier.Outcome is null)
            .Select(earlier => Facts.OtherCase(earlier.Id))
            .Where(other => !other.IsClosed && new Run(other, Definition, Facts, By, Now).Access.HasAccess(By.Person));

    /// <summary>Returns the other cases of this procedure that wait for the actor at a step.</summary>
    /// <param name="step">null: the steps at which this case waits</param>
    internal ImmutableArray<WaitingCase> WaitingAtSameStep(string? step) =>
        By.Person is not { } person
            ? []
            :
            [
                .. (step is null ? State.WorkItems.Values.Select(item => item.Step).Distinct() : [step]).SelectMany(
                    at => Facts.Waiting(new(State.Procedure, at, person, State.Id))
                ),
            ];

    /// <summary>Returns the open case whose number is in a field; null if the actor may not choose that case.</summary>
    internal CaseId? FindCaseToJoin(HumanStep step, string field, JsonElement data)
    {
        var number = Value.GetValue(data, field).Print();
        var others = OffersOtherSubjects(step, field)
            ? WaitingAtSameStep(step.Id).Select(other => (other.Id, other.Number))
            : OpenAboutSameSubject().Select(other => (other.Id, other.Number));
        return others.Where(other => other.Number == number).Select(other => (CaseId?)other.Id).FirstOrDefault();
    }

    /// <summary>
    /// Whether the field offers cases of other subjects. The chosen case gets only this case's name and organisation,
    /// not everything that was typed.
    /// </summary>
    private static bool OffersOtherSubjects(HumanStep step, string field) =>
        step.Field(field)?.OptionsFrom == FormReader.AlikeCasesSource;

    internal void HandOver(HumanStep step, string field, JsonElement data)
    {
        if (FindCaseToJoin(step, field, data) is { } other)
            Emit(
                new PapersHandedOver(
                    other,
                    Value.GetValue(data, field).Print(),
                    OffersOtherSubjects(step, field)
                        ? $"{Facts.Organisations.NameOf(State.Organisation)}: {State.Name}"
                        : EntriesAsText()
                )
            );
    }

    /// <summary>Returns what was typed as text, field by field. Rows and files are left out.</summary>
    private string EntriesAsText() =>
        string.Join(
            "; ",
            State
                .Visits.OrderBy(visit => visit.Value.Number)
                .SelectMany(visit =>
                    Definition.Nodes.GetValueOrDefault(visit.Key) is HumanStep step
                        ? EntriesAsText(step, visit.Value.Data)
                        : []
                )
        );

    private IEnumerable<string> EntriesAsText(HumanStep step, JsonElement data) =>
        from field in step.Fields
        where
            field
                is {
                    Private: false,
                    Identity: false,
                    Type: not (FieldType.Repeat or FieldType.File or FieldType.Scores)
                }
            && step.Outcomes.All(outcome => outcome.Joins != field.Id)
        let words = Run.Names.FormatValue(field, Value.GetValue(data, field.Id))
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

    /// <summary>
    /// Applies the answer of the joined case. If this case no longer waits at that step, it was answered separately and nothing happens.
    /// </summary>
    internal Decision FollowAnswer(AnswerAlike alike)
    {
        if (
            State.WorkItems.Values.FirstOrDefault(item => item.Step == alike.Step && item.Pending is null)
            is not { } item
        )
            return Accept(Nothing);
        var step = Definition.Step(alike.Step);
        var data = JsonObject.Create(alike.Data)!;
        // a file belongs to its case
        foreach (var file in step.Fields.Where(field => field.Type == FieldType.File))
            data.Remove(file.Id);
        // this case may be older than the other one, and so be late when the other is not
        if (
            step.Deadline?.BreachReason is { } reasonField
            && data[reasonField] is null
            && Run.Deadlines.OverdueStatutoryDeadline(item, step) is not null
        )
            data[reasonField] = $"Trả lời cùng hồ sơ {alike.With}.";
        var completion = CompleteWorkItem.Create(item.Id, alike.Outcome, JsonSerializer.SerializeToElement(data), By);
        return Run.Completion.Complete(completion with { Comment = alike.Comment });
    }
}
