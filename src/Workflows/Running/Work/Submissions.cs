using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>A step's form after it was read, with everything that is wrong in it so far.</summary>
/// <param name="Step">the step with the fields that it asks for now</param>
/// <param name="Done">the command, with the values that the step fills in itself</param>
internal sealed record Submission(
    HumanStep Step,
    StepContext Context,
    CompleteWorkItem Done,
    JsonElement Data,
    Errors Errors
);

/// <summary>Reads and checks what somebody sent for a step. It collects all errors, so that one refusal names them all.</summary>
internal sealed class Submissions(Run run) : RunPart(run)
{
    internal Submission Read(WorkItem item, HumanStep step, CompleteWorkItem done)
    {
        RefuseChoiceOfComputedOutcome(item, step, done);
        var context = new StepContext(Run, step, item)
        {
            Typed = done.Data,
            Chosen = FormChecks.ChosenIn(step, done.Outcome),
            Given = step.Issues is { Rows: null } ? done.Given : null,
        };
        var unnumbered = done.IsFromPage ? Run.LateEntry.PapersWithoutNumber(item, context) : [];
        context = context with { Typed = step.Fill(context) };
        if (context.Chosen is { DidNotHappen: true })
            context = context with { Typed = OutcomeFields.Keep(context) };

        var currentStep = WithCurrentFields(context, done);
        done = done with { Data = Run.Scores.WithDefaultGrades(currentStep, context.Typed) };
        context = context with { Typed = done.Data };
        var data = Run.FormChecks.ReadForm(currentStep, context.Chosen, done, step.DayOfEvent(context), out var errors);
        foreach (var (path, sentence) in unnumbered)
            errors.Add(path, sentence);
        if (
            context.Chosen is { } chosen
            && Run.FormChecks.RefusalIfNotOffered(currentStep, chosen, data) is { } refusal
        )
            throw new RefusedException(refusal);
        return new(currentStep, context with { Typed = data }, done, data, errors);
    }

    /// <summary>Computes the step's result and checks the form against it. Without a result, the form has an error.</summary>
    /// <returns>the result, and the form's data with the computed points</returns>
    internal (Settled? Settled, JsonElement Data) Settle(HumanStep step, Submission form)
    {
        var (currentStep, context, done, data, errors) = form;
        var wrongFields = errors.Fields;
        var isFormValid = errors.IsEmpty;
        var settled = isFormValid
            ? step.Settle(context, data, errors)
            : SettleDespiteErrors(step, context, data, errors);
        if (!isFormValid)
            step.ReportMissing(context, data, errors);
        else if (settled is not null)
        {
            (data, settled) = Run.Scores.WithComputedPoints(currentStep, data, settled);
            if (done.Sitting is null)
                Run.SittingVotes.CheckAgainstMeeting(context, data, errors);
            if (done.IsFromPage || done.FromPaper is not null)
                Run.SameDayMeetings.RequireAnswer(context, settled, errors);
        }
        RefuseUnless(settled is not null || !errors.IsEmpty, Refusal.UnknownOutcome);

        var outcome = settled is null ? context.Chosen : Completion.OutcomeOf(context, settled);
        if (outcome is null || settled is { TookPlace: false })
            return (settled, data);
        Run.FormChecks.CheckOutcomeRequirements(currentStep, outcome, done, data, errors);
        // a meeting or a step in parts may yet turn out not to take place, or not to end
        if (isFormValid || settled is not null || step is { Parts.IsEmpty: true, IsMeeting: false })
            Run.FormChecks.Check(
                currentStep,
                outcome,
                done,
                data,
                errors,
                completesStep: settled?.Next is null,
                wrongFields
            );
        return (settled, data);
    }

    internal static void RefuseIfWrong(Submission form)
    {
        // without members no chair can be chosen and no count is right, so the refusal begins with that cause
        if (!form.Errors.IsEmpty && EmptyBody.FindForStep(form.Context) is { } empty)
            throw new RefusedException(form.Errors.ToRefusal() with { Sentence = empty.Sentence });
        RefuseOn(form.Errors);
    }

    private void RefuseChoiceOfComputedOutcome(WorkItem item, HumanStep step, CompleteWorkItem done)
    {
        if (!step.IsComputed || done.Outcome is not { } wanted)
            return;
        var context = new StepContext(Run, step, item) { Typed = done.Data };
        if (step.RefusalToChoose(context, wanted) is { } refusal)
            throw new RefusedException(refusal);
    }

    private HumanStep WithCurrentFields(StepContext context, CompleteWorkItem done)
    {
        var step = context.Step with { Fields = context.Step.CurrentFields(context) };
        if (done.IsFromPage)
            step = Run.LateEntry.WithDayRequired(step);
        return SameDayMeetings.WithAnswer(step, done.Data);
    }

    /// <summary>
    /// Computes the result of a wrong form, if it does not depend on the wrong fields. So a wrong count is reported together with a
    /// forgotten teller. The form is refused all the same.
    /// </summary>
    private static Settled? SettleDespiteErrors(HumanStep step, StepContext context, JsonElement data, Errors errors)
    {
        var wrongFields = errors.Fields;
        if (!wrongFields.All(step.CanSettleWithout))
            return null;
        var resultErrors = new Errors([]);
        var settled = StepContext.Try(() => step.Settle(context, data, resultErrors), out _);
        errors.Add(resultErrors.Without(path => wrongFields.Contains(Errors.FieldOf(path))));
        return settled;
    }
}
