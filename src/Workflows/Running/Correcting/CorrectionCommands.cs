namespace Procedures.Running;

/// <summary>
/// Corrects what was sent at a finished step, even in a closed case. A correction that would change an outcome is
/// refused. The correction takes effect at once, or waits for the officer above.
/// </summary>
/// <param name="Data">the fields that were wrong, with their right values; null empties a field</param>
public sealed record CorrectStep(string Step, JsonElement Data, string? Reason) : Command
{
    /// <summary>The code of the refusal of a correction that would change an outcome, or what has followed.</summary>
    public const string ChangesOutcomeCode = "correction-decides";

    /// <summary>
    /// The refusal when a meeting is corrected while the count of one of its votes still waits for confirmation.
    /// </summary>
    public static readonly Refusal ResultUnconfirmed = new(
        Refusal.StaleVersion.Code,
        "Kết quả của hồ sơ đó đang chờ xác nhận; xác nhận xong mới sửa được.",
        "Its result is waiting to be confirmed. Make the correction after that."
    );

    /// <summary>
    /// The step is done again, and its form starts with the right values. This may change an outcome. Whoever may
    /// reopen the case does so at once. Anybody else proposes it.
    /// </summary>
    public bool Reopens { get; init; }

    /// <summary>
    /// The officer above must agree even while the author may still correct alone, for example if somebody else's paper states the value.
    /// </summary>
    public bool NeedsConsent { get; init; }

    /// <summary>
    /// It follows an approved correction in another case of the same meeting, so it needs no permission and no approval
    /// of its own. It
    /// writes nothing if the step already agrees.
    /// </summary>
    public bool IsFollowUp { get; init; }

    /// <summary>For the follow-up in a vote: the change of the meeting at which the vote was taken.</summary>
    public MeetingChange? Meeting { get; init; }

    /// <summary>
    /// For the follow-up in a vote that was entered separately: its meeting, as <c>VoteSheetFields.MeetingOf</c>
    /// returns it.
    /// </summary>
    public JsonElement? SameDayMeeting { get; init; }

    /// <summary>As <see cref="StepCorrected.Counts"/>.</summary>
    public JsonElement? Counts { get; init; }

    /// <summary>For a dry run only: the form is read and checked, but its effects on later steps are not.</summary>
    public bool IsPreview { get; init; }

    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.Visits.ContainsKey(Step);
}

/// <summary>A meeting's form before and after a change, for one of its votes.</summary>
/// <param name="Before">null: the meeting was entered again, and the vote takes all its values</param>
/// <param name="Place">the vote's number at the meeting</param>
/// <param name="WithoutObjection">everybody present has voted in favour</param>
public sealed record MeetingChange(JsonElement? Before, JsonElement After, int Place, bool WithoutObjection);

/// <summary>The officer above agrees to the proposed correction of a step, or declines it with a reason.</summary>
public sealed record AnswerCorrection(string Step, bool Agrees, string? Reason) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.Visits.ContainsKey(Step);
}

/// <summary>Issues a paper that corrects the wording of an issued one. Both stay readable.</summary>
/// <param name="Wrong">the words as they are printed on the paper</param>
public sealed record CorrectPaper(string Code, string Number, string? Wrong, string? Right, string? Reason) : Command
{
    /// <summary>The number that another system has given to the correcting paper. Null: it takes the next one of its book.</summary>
    public string? GivenNumber { get; init; }

    /// <summary>The paper's date. Null: the latest paper with this number is meant.</summary>
    public DateOnly? Date { get; init; }

    public override bool RefersOnlyToItemsIn(CaseState seen) =>
        seen.Papers.Any(paper => paper.Matches(Code, Number, Date));
}
