using System.Collections.Immutable;
using System.Text.Json;

namespace Procedures.Campaigns;

/// <summary>The step of another case that opened this one, and what it counts of it.</summary>
/// <param name="Version">the drawing on which it was launched: its milestones hold for this case as long as it runs</param>
/// <param name="Row">for whom it was opened: a <see cref="ScopeKey"/></param>
public sealed record ParentCase(CaseId Case, string Version, string Step, long Row)
{
    /// <summary>What the campaign is called.</summary>
    public string Name { get; init; } = "";

    /// <summary>What the milestones' days are computed from and the launching case alone knows, by path.</summary>
    public ImmutableSortedDictionary<string, JsonElement>? Given { get; init; }

    /// <summary>Since when no answer is taken here any more; null: one is, or none was asked for.</summary>
    public DateOnly? AnswersClosed { get; init; }

    /// <summary>How far it is; null: nothing is counted of it but whether it is finished.</summary>
    public SubCaseProgress? Progress { get; init; }
}

/// <summary>How far a sub-case is, as its campaign counts it.</summary>
/// <param name="Milestones">in the order of the drawing</param>
/// <param name="Done">since when it counts as done; null: it does not</param>
/// <param name="Result">the column of the board in which it stands beside</param>
public sealed record SubCaseProgress(
    ImmutableArray<MilestoneDay> Milestones,
    DateOnly? Done = null,
    string? Result = null
)
{
    /// <summary>Nothing is counted of it yet.</summary>
    internal static readonly SubCaseProgress Begun = new([]);

    /// <summary>What it is like by the campaign's structure, as a <see cref="StructureMark"/>; of what is not done nothing.</summary>
    public int Structure { get; init; }

    /// <summary>The step after which it stopped being done; null: it is done, or never was.</summary>
    public string? UndoneBy { get; init; }

    /// <summary>What stands beside it in its unit's table, by column.</summary>
    public JsonElement? Shown { get; init; }

    public bool Equals(SubCaseProgress? other) =>
        other is not null
        && Milestones.SequenceEqual(other.Milestones)
        && Done == other.Done
        && Result == other.Result
        && Structure == other.Structure
        && UndoneBy == other.UndoneBy
        && (Shown is { } shown ? other.Shown is { } same && JsonElement.DeepEquals(shown, same) : other.Shown is null);

    public override int GetHashCode() => HashCode.Combine(Milestones.Length, Done, Result, Structure, UndoneBy);

    /// <summary>The first day on which something will be late; null: nothing will.</summary>
    public DateOnly? NextDue => Milestones.Where(day => day is { Due: not null, Reached: null }).Min(day => day.Due);

    /// <summary>Something was reached after its day.</summary>
    public bool WasLate => Milestones.Any(day => day.Reached > day.Due);
}

public readonly record struct MilestoneDay(DateOnly? Due, DateOnly? Reached);

/// <summary>The place of one case in the scope of a step: the same for the same organisation, member or row, however often the launch is begun.</summary>
/// <param name="Opens">which of the step's procedures, from 0</param>
/// <param name="Id">of the organisation or person, or the number of the row from 1</param>
public readonly record struct ScopeKey(int Opens, int Id)
{
    public long Row => ((long)Opens << 32) | (uint)Id;

    public static ScopeKey Of(long row) => new((int)(row >> 32), (int)(row & uint.MaxValue));
}
