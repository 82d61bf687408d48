namespace Procedures.Definitions;

/// <summary>A group of steps that makes a procedure easier to read. It has no effect on a case.</summary>
/// <param name="Number">from 1</param>
/// <param name="Steps">each step of the main path is followed by the steps that branch off from it</param>
public sealed record Phase(int Number, Text Name, ImmutableArray<NumberedStep> Steps)
{
    private static readonly string[] RomanOnes = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"];

    /// <summary>"II. Thẩm tra"</summary>
    public Text Title
    {
        get
        {
            var numeral = new string('X', Number / 10) + RomanOnes[Number % 10];
            return new($"{numeral}. {Name.Vi}", $"{numeral}. {Name.En}");
        }
    }
}

/// <param name="Number">"8" on the main path, "8a" on a side path</param>
/// <param name="Next">the step that follows on the same path</param>
/// <param name="Branch">for a step with a letter: the line by which its branch leaves the main path</param>
public sealed record NumberedStep(string Id, string Number, string? Next, Line? Branch)
{
    public bool IsMain => Branch is null;
}
