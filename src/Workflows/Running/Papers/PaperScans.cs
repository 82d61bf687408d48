using System.Text.Json.Serialization;

namespace Procedures.Running;

/// <summary>The line to which photos and scans of a paper are attached: a line of the dossier, or a paper that the case produced.</summary>
/// <param name="Code">the paper's code</param>
/// <param name="Paper">for a paper that the case produced: the step and the paper's index, "cell-vote-1"; null: a line of the dossier</param>
public readonly record struct PaperLine(string Code, string? Paper = null)
{
    /// <summary>The step that made the paper.</summary>
    [JsonIgnore]
    public string? Step => Paper?[..Math.Max(Paper.LastIndexOf('-'), 0)];

    internal bool IsIn(CaseState seen) =>
        Step is { } step ? seen.Written.ContainsKey(step) : seen.Dossier.ContainsKey(Code);
}

/// <summary>Attaches photos or scans of a signed and stamped paper to its line. A closed case accepts them too.</summary>
public sealed record AddScans(PaperLine Line, ImmutableArray<string> Files) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => Line.IsIn(seen);
}

/// <summary>Removes a wrong photo from the line. The history still shows that it was there.</summary>
public sealed record TakeOffScan(PaperLine Line, string File, string Reason) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => Line.IsIn(seen);
}

public sealed record PaperScanned(PaperLine Line, ImmutableArray<string> Files) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}

public sealed record ScanTakenOff(PaperLine Line, string File, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}
