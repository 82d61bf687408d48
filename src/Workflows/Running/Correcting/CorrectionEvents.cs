using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>What was sent at a step is corrected. The entry that finished the step stays as it is.</summary>
/// <param name="Entry">the entry that finished the step</param>
/// <param name="Before">the whole form before the correction</param>
/// <param name="Data">the whole form after the correction</param>
public sealed record StepCorrected(string Step, int Entry, JsonElement Before, JsonElement Data, string Reason)
    : CaseEvent
{
    /// <summary>The step's result data for the corrected form, as in <see cref="WorkItemCompleted"/>.</summary>
    public JsonElement? Record { get; init; }
    public Text? Words { get; init; }
    public VoteRecord? Vote { get; init; }

    /// <summary>The day on which the step really happened; null: its date is unchanged.</summary>
    public DateOnly? On { get; init; }

    /// <summary>The name of the person who asked for it; null: the author of the entry did.</summary>
    public string? ProposedBy { get; init; }

    /// <summary>It follows a change in another case of the same meeting. A proposal that waits at the step stays.</summary>
    public bool IsFollowUp { get; init; }

    /// <summary>The items of a meeting that have changed in their own cases.</summary>
    public ImmutableArray<ItemCorrected>? Items { get; init; }

    /// <summary>
    /// The same user action has just corrected the meeting's form, so both corrections share one sheet.
    /// </summary>
    public bool? JoinsPrevious { get; init; }

    /// <summary>The counts of a meeting's votes that are corrected with its roll, as a form with the rows "items".</summary>
    public JsonElement? Counts { get; init; }

    public override CaseState ApplyTo(CaseState @case)
    {
        var visit = @case.Visits[Step];
        // a visit also holds the fields of the step's earlier parts
        var kept = visit.Data.EnumerateObject().Where(field => !Before.TryGetProperty(field.Name, out _));
        var corrected = visit with
        {
            Data = FormFields.Build([.. kept, .. Data.EnumerateObject()]),
            Record = Record,
            Words = Words,
            Vote = Vote,
            EventDate = On ?? visit.EventDate,
        };
        var visits = @case.Visits.SetItem(Step, corrected);
        var movesLatestDay = On is not null && (visit.EventDate == @case.EventDate || On > @case.EventDate);
        var latestDay = movesLatestDay ? visits.Values.Max(done => done.EventDate) : @case.EventDate;
        return @case with { Visits = visits, EventDate = latestDay };
    }
}

/// <summary>A correction waits for an officer above. It replaces an earlier proposal for the same step.</summary>
/// <param name="Effects">what the register would record</param>
/// <param name="To">the officers who are asked</param>
public sealed record CorrectionProposed(
    StepCorrected Correction,
    ImmutableArray<RegisterEffect> Effects,
    ImmutableArray<Recipient> To
) : CaseEvent
{
    /// <summary>
    /// The case would be reopened from the step, whose form would start with the corrected values.
    /// The correction then holds only the fields that change.
    /// </summary>
    public bool Reopens { get; init; }

    public override CaseState ApplyTo(CaseState @case) => @case;
}

/// <summary>The officer above has declined a proposed correction.</summary>
public sealed record CorrectionDeclined(string Step, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}

/// <summary>What a correcting paper says of the paper that it corrects.</summary>
/// <param name="Number">the number of the corrected paper</param>
public sealed record PaperAmendment(string Number, string Wrong, string Right, string Reason)
{
    /// <summary>The day of the corrected paper. Null in the entries of earlier releases, which name it by its number alone.</summary>
    public DateOnly? Date { get; init; }
}
