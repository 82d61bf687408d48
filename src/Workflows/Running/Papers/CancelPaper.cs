namespace Procedures.Running;

/// <summary>Gives up a paper before it goes out.</summary>
/// <param name="Code">of the paper, as it is drawn</param>
/// <param name="Number">as the case has it</param>
public sealed record CancelPaper(string Code, string Number, string Reason) : Command
{
    public override bool FitsIn(CaseState seen) =>
        seen.Papers.Any(paper => paper.Code == Code && paper.Number == Number);
}

/// <summary>Whether an entry has changed nothing but its own case: a boolean.</summary>
public sealed record StaysInsideFact(int Entry) : FactKey
{
    public static bool Of(CaseEntry entry) => PaperCancellation.StaysInside(entry);
}
