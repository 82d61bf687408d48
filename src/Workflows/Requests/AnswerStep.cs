using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>The form of a unit's answer. The questions are data of the case, so <see cref="WithQuestions"/> adds their fields.</summary>
internal sealed record AnswerStep : TaskStep
{
    internal AnswerStep(TaskStep configured)
        : base(configured) { }

    internal bool HasQuestions { get; private init; }

    // these cannot be corrected, because the units below already have the request and its due date
    internal override ImmutableArray<string> Uncorrectable => [RequestFields.PassTo, RequestFields.PassDue];

    /// <summary>Returns the step with a field for each question that is asked, after the guidance.</summary>
    internal AnswerStep WithQuestions(ImmutableArray<Question> questions) =>
        this with
        {
            HasQuestions = true,
            Fields = Fields.InsertRange(
                Fields.TakeWhile(guidance => guidance.ReadOnly).Count(),
                questions.Where(question => question.IsAsked).Select(question => question.ToField())
            ),
        };

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        if (context.Chosen?.Id != RequestSteps.PassOn)
            return base.Settle(context, data, errors);
        var units = UnitRequest
            .PassedOn(context.Case, data)
            .UnitsOf(context.Case.Organisation, context.Facts.Organisations, context.Today);
        if (units.Any())
            return base.Settle(context, data, errors);
        errors.Add(RequestFields.PassTo, RequestIntake.NoUnitBelow);
        return null;
    }

    /// <summary>What was typed before the unit decided to pass the request on is not its answer.</summary>
    internal override JsonElement DataToStore(JsonElement data, Settled settled) =>
        settled.Outcome == RequestSteps.PassOn
            ? FormFields.Build(data.EnumerateObject().Where(value => Uncorrectable.Contains(value.Name)))
            : data;
}
