namespace Procedures.Running;

/// <summary>Cancels a paper before it is sent out.</summary>
/// <param name="Code">the paper's code in the workflow</param>
/// <param name="Number">the paper's number, as stored in the case</param>
public sealed record CancelPaper(string Code, string Number, string Reason) : Command
{
    /// <summary>The paper's date. Null: the latest paper with this number is meant.</summary>
    public DateOnly? Date { get; init; }

    public override bool RefersOnlyToItemsIn(CaseState seen) =>
        seen.Papers.Any(paper => paper.Matches(Code, Number, Date));
}

/// <summary>Whether an entry has changed nothing but its own case: a boolean.</summary>
public sealed record StaysInsideFact(int Entry) : FactKey
{
    public static bool IsTrueOf(CaseEntry entry) => PaperCancellation.AffectsOnlyItsCase(entry);
}
