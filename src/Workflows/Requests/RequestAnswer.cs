using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Requests;

/// <summary>
/// One unit's answer, as its row in the campaign stores it (<see cref="Campaigns.SubCaseProgress.Shown"/>). The row is done exactly
/// while <see cref="IsSent"/>, and is written in the same commit as the answer, its correction or its return.
/// </summary>
/// <remarks>
/// An answer that <see cref="IsPassedOn"/> has no values of its own. Its case launches a campaign at the step
/// <see cref="RequestSteps.Below"/>, whose rows are answers again, to any depth. To add up a campaign, take its sent answers: their
/// <see cref="Values"/>, or for one that is passed on the totals of its own campaign. Sums are never stored, so they are never stale, and
/// nothing counts twice. Until a committee has sent its totals upwards, nothing below it counts for the asker.
/// </remarks>
public sealed record RequestAnswer
{
    /// <summary>Whether the unit has sent it, and it was not returned since.</summary>
    public bool IsSent { get; init; }

    /// <summary>Whether it was returned, and was not sent again yet.</summary>
    public bool IsReturned { get; init; }

    /// <summary>Whether the unit has passed the questions on to the units below it.</summary>
    public bool IsPassedOn { get; init; }

    /// <summary>
    /// An object with a value for each <see cref="Question.Id"/>: a number, the id of an option, a text, a list of rows by
    /// <see cref="QuestionColumn.Id"/>, or a list of file ids. A table without rows is left out. Null unless the answer is sent and is
    /// the unit's own.
    /// </summary>
    public JsonElement? Values { get; init; }

    /// <summary>The unit's remark on an answer that is sent.</summary>
    public string? Note { get; init; }

    /// <summary>Reads the stored JSON of a campaign's row. A row without any has not answered.</summary>
    public static RequestAnswer Read(string? shown) =>
        shown is null ? new() : JsonSerializer.Deserialize<RequestAnswer>(shown, CaseJson.Options)!;

    /// <summary>Returns the answer that a case holds now.</summary>
    public static RequestAnswer FromCase(CaseState @case)
    {
        var answerVisit = @case.Visits.GetValueOrDefault(RequestSteps.Answer);
        var isPassedOn = answerVisit?.Outcome == RequestSteps.PassOn;
        var sendingVisit = isPassedOn ? @case.Visits.GetValueOrDefault(RequestSteps.SumUp) : answerVisit;
        if (sendingVisit is not { Lapsed: false })
            return new() { IsPassedOn = isPassedOn, IsReturned = sendingVisit is not null };
        return new()
        {
            IsSent = true,
            IsPassedOn = isPassedOn,
            Values = isPassedOn ? null : ValuesIn(sendingVisit.Data, AskedValues.QuestionsOf(@case)),
            Note = Value.TextAt(sendingVisit.Data, RequestFields.Note),
        };
    }

    private static JsonElement ValuesIn(JsonElement form, ImmutableArray<Question> questions) =>
        FormFields.Build(form.EnumerateObject().Where(field => questions.Any(question => question.Id == field.Name)));

    /// <summary>Returns what the campaign's row stores; null: nothing has happened yet.</summary>
    internal JsonElement? ToShown() =>
        IsSent || IsReturned || IsPassedOn ? JsonSerializer.SerializeToElement(this, CaseJson.Options) : null;
}
