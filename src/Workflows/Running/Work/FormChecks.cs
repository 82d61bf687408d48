using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>Reads the form of a step, and checks it with the chosen outcome.</summary>
internal sealed class FormChecks(Run run) : RunPart(run)
{
    /// <summary>Requires a reason if the event date is after a statutory deadline. Typing it in late does not count as being late.</summary>
    private void CheckLateness(HumanStep step, JsonElement data, CompleteWorkItem done, Errors errors)
    {
        var on = Run.EventDateOf(step, data);
        var taskDeadlines = State
            .WorkItems.Values.Where(item => item.Id == done.WorkItem)
            .Select(item => item.Deadline)
            .OfType<int>()
            .Select(id => State.Deadlines.GetValueOrDefault(id));
        var spans = Definition
            .Spans.Where(span =>
                (span.Until.Contains(step.Id) || span.Until.Contains($"{step.Id}.{done.Outcome}")) && !span.Watch
            )
            .Select(span => State.DeadlineOfSpan(span.Id));
        var late = taskDeadlines
            .Concat(spans)
            .OfType<Deadline>()
            .FirstOrDefault(deadline =>
                deadline.Statutory && deadline.RestingWith is null && StepDeadlines.IsLate(deadline, on)
            );
        if (late is null || BreachReason(data, done) is not null)
            return;
        errors.Add(
            "breachReason",
            new(
                $"Quá thời hạn pháp định {late.Due.Print()}. Đề nghị ghi lý do chậm.",
                $"The statutory deadline of {late.Due.Print()} has passed. Enter a reason for the delay."
            )
        );
    }

    internal static string? BreachReason(JsonElement data, CompleteWorkItem done) =>
        Value.TextAt(data, "breachReason") ?? Value.TextAt(done.Data, "breachReason");

    /// <summary>Returns the outcome that the person chose; null if the step computes it, or only a part is finished.</summary>
    internal static Outcome? ChosenIn(HumanStep step, string? id)
    {
        if (id is null)
        {
            if (step.Outcomes is [{ Computed: false } only] && step.Parts.IsEmpty)
                return only;
            RefuseUnless(step.Outcomes.Any(outcome => outcome.Computed) || !step.Parts.IsEmpty, Refusal.UnknownOutcome);
            return null;
        }
        var chosen = step.Outcomes.FirstOrDefault(outcome => outcome.Id == id);
        RefuseUnless(
            !step.IsComputed && chosen is not { Computed: true },
            new Refusal(
                "computed-outcome",
                "Kết quả này do hệ thống tính từ số liệu đã nhập, không chọn tay.",
                "This result is calculated from your entries and cannot be chosen manually."
            )
        );
        RefuseUnless(chosen is not null, Refusal.UnknownOutcome);
        return chosen;
    }

    internal JsonElement ReadForm(
        HumanStep step,
        Outcome? outcome,
        CompleteWorkItem done,
        DateOnly on,
        out Errors errors
    )
    {
        var read = FormReader.Read(
            step,
            outcome,
            done.Data,
            Values(step, done.Data, outcome?.Id),
            Today,
            new RunDirectory(Run, on)
        );
        errors = Errors.From(read);
        Run.BirthDates.CheckBirths(step, read.Data, errors);
        return Run.Scores.Score(step, read.Data, FormReader.RequiresCompleteForm(outcome), errors);
    }

    /// <summary>
    /// Checks what is required besides the fields: the comment, the return target and the dossier. These errors are
    /// reported together with those of the fields.
    /// </summary>
    internal void CheckOutcomeRequirements(
        HumanStep step,
        Outcome outcome,
        CompleteWorkItem done,
        JsonElement data,
        Errors errors
    )
    {
        var values = Values(step, data, outcome.Id);
        if (outcome.CommentRequired && string.IsNullOrWhiteSpace(done.Comment))
            errors.Add("comment", new("Đề nghị ghi lý do.", "Enter a reason."));
        if (
            outcome.SuspendsUntil is null
            && ReturnTarget(step, outcome, done.ReturnTo) is null
            && (
                done.ReturnTo is not null
                || !outcome.ReturnsTo.IsEmpty && Definition.Map.From(step.Id, outcome.Id).IsEmpty
            )
        )
            errors.Add("returnTo", new("Đề nghị chọn bước trả lại.", "Choose the step to return the case to."));
        if (
            outcome.Joins is { } joined
            && !errors.Has(joined)
            && Run.Joining.FindCaseToJoin(step, joined, data) is null
        )
            errors.Add(joined, Refusal.NoSuchCase.Sentence);
        Run.Dossier.CheckLines(done.Dossier, errors);
        foreach (var line in step.Dossier.Where(line => line.Outcomes.Contains(outcome.Id)))
        {
            if (Definition.DossierLine(line.Code)?.When is { } condition && !condition.Holds(values))
                continue;
            if (Definition.CreatesPaper(step, outcome.Id, line.Code))
                continue;
            var state = done.Dossier.TryGetValue(line.Code, out var tick)
                ? tick.State
                : State.Dossier.GetValueOrDefault(line.Code)?.State;
            if (state == DossierState.Checked)
                continue;
            var name = Definition.DossierLine(line.Code)?.Name ?? new Text(line.Code);
            errors.Add(
                $"dossier.{line.Code}",
                new($"{line.Code} ({name.Vi}) chưa được kiểm tra.", $"{line.Code} ({name.En}) has not been checked.")
            );
        }
        foreach (var (code, sentence) in AdvancesCase(outcome) ? Run.Dossier.GoneMissing(values, done.Dossier) : [])
            if (!errors.Has($"dossier.{code}"))
                errors.Add($"dossier.{code}", sentence);
    }

    /// <summary>Checks the form as a whole: the workflow's checks, and the reason for being late.</summary>
    /// <param name="wrongFields">a check that reads one of these fields waits until it is corrected</param>
    /// <param name="completesStep">whether this form completes the step, so that no other part follows</param>
    internal void Check(
        HumanStep step,
        Outcome outcome,
        CompleteWorkItem done,
        JsonElement data,
        Errors errors,
        bool completesStep,
        ImmutableHashSet<string>? wrongFields = null
    )
    {
        wrongFields ??= [];
        // the rules and the deadlines depend on the day
        if (step.EventDate is { } day && wrongFields.Contains(day))
            return;
        var values = Values(step, data, outcome.Id);
        var checks = step.Checks.Where(check =>
            (check.Outcomes.IsEmpty || check.Outcomes.Contains(outcome.Id))
            && (wrongFields.IsEmpty || !wrongFields.Overlaps(FieldsReadBy(check, step)))
        );
        Apply(checks, values, errors);
        if (
            State.WorkItems.TryGetValue(done.WorkItem, out var item)
            && Run.LateEntry.OrderFault(step, item, data) is { } early
            && !errors.Has(step.EventDate!)
        )
            errors.Add(step.EventDate!, early);
        var advancesCase = AdvancesCase(outcome);
        if (advancesCase)
            Run.Bars.CheckNominations(step, data, errors);
        if (
            errors.IsEmpty
            && step.Foresees is { } later
            && advancesCase
            && !outcome.Computed
            && Run.Effects.Preview(later, values).Trouble is { } error
        )
            throw new RefusedException(new Refusal("register-refuses", error.Vi, error.En));
        if (completesStep && Run.Periods.PeriodError(step, data) is { } outside)
            errors.Add(step.EventDate!, outside);
        if (completesStep)
            CheckLateness(step, data, done, errors);
    }

    /// <summary>Adds an error for each check that does not hold, unless it only warns.</summary>
    internal static void Apply(IEnumerable<OutcomeCheck> checks, IValues values, Errors errors)
    {
        foreach (var check in checks.Where(check => !check.Warns && !check.EffectiveCondition.Holds(values)))
        {
            var row = check.That.FailingRow(values);
            errors.Add(
                row is { } index ? check.Path.Replace("[]", $"[{index}]", StringComparison.Ordinal) : check.Path,
                Merge.Fill(check.Sentence, check.That.ValuesAtFailure(values))
            );
        }
    }

    private static bool AdvancesCase(Outcome outcome) =>
        outcome is { Unfinished: false, ReturnsTo.IsEmpty: true, CommentRequired: false };

    private static IEnumerable<string> FieldsReadBy(OutcomeCheck check, HumanStep step)
    {
        var stepPrefix = $"{step.Id}.";
        return check
            .That.References.Where(reference => !reference.IsRule)
            .SelectMany(reference => reference.Rows.Add(reference.Name))
            .Append(check.Path)
            .Select(path => path.StartsWith(stepPrefix, StringComparison.Ordinal) ? path[stepPrefix.Length..] : path)
            .Select(Errors.FieldOf);
    }

    /// <summary>Returns a refusal if the case does not offer the outcome now.</summary>
    internal Refusal? RefusalIfNotOffered(HumanStep step, Outcome outcome, JsonElement data) =>
        outcome.When is null || outcome.When.Holds(Values(step, data, outcome.Id))
            ? null
            : Refusal.ForField(
                "outcome",
                "outcome-not-offered",
                outcome.Otherwise is { } sentence
                    ? Merge.Fill(sentence, Values(step, data, outcome.Id))
                    : new Text(
                        $"Hiện chưa chọn được “{outcome.Label.Vi}”.",
                        $"“{outcome.Label.En}” is not available at the moment."
                    )
            );

    internal string? ReturnTarget(HumanStep step, Outcome outcome, string? requested)
    {
        var visited = outcome
            .ReturnsTo.Where(target => State.Visits.ContainsKey(target) || target == step.Id)
            .ToArray();
        if (requested is not null)
            return visited.Contains(requested) ? requested : null;
        return visited.Length == 1 && Definition.Map.From(step.Id, outcome.Id).IsEmpty ? visited[0] : null;
    }
}
