using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Procedures.Running;

/// <summary>The line on which photos and scans of a paper lie: one of the dossier, or a paper that the case has made itself.</summary>
/// <param name="Code">the paper's</param>
/// <param name="Paper">of one that the case has made: the step and which of its papers it is, "cell-vote-1"; null: a line of the dossier</param>
public readonly record struct PaperLine(string Code, string? Paper = null)
{
    /// <summary>The step that made the paper.</summary>
    [JsonIgnore]
    public string? Step => Paper?[..Math.Max(Paper.LastIndexOf('-'), 0)];

    internal bool IsIn(CaseState seen) =>
        Step is { } step ? seen.Written.ContainsKey(step) : seen.Dossier.ContainsKey(Code);
}

/// <summary>Photos or scans of a paper as it lies before somebody, signed and stamped, are put on its line. A case that is closed takes them too.</summary>
public sealed record AddScans(PaperLine Line, ImmutableArray<string> Files) : Command
{
    public override bool FitsIn(CaseState seen) => Line.IsIn(seen);
}

/// <summary>A photo of something else is taken off the line. The history keeps that it was there.</summary>
public sealed record TakeOffScan(PaperLine Line, string File, string Reason) : Command
{
    public override bool FitsIn(CaseState seen) => Line.IsIn(seen);
}

public sealed record PaperScanned(PaperLine Line, ImmutableArray<string> Files) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}

public sealed record ScanTakenOff(PaperLine Line, string File, string Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}
