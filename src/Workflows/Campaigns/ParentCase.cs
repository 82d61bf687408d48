namespace Procedures.Campaigns;

/// <summary>The step of another case that opened or adopted this one, and the progress that it counts for this one.</summary>
/// <param name="Version">the version on which the campaign was launched; its milestones apply to this case until the case ends</param>
/// <param name="Row">for whom it was opened: a <see cref="ScopeKey"/></param>
public sealed record ParentCase(CaseId Case, string Version, string Step, long Row)
{
    /// <summary>What the campaign is called.</summary>
    public string Name { get; init; } = "";

    /// <summary>The unit to which the campaign is limited; null: it has no such limit.</summary>
    public OrganisationId? Unit { get; init; }

    /// <summary>The case goes on, but this campaign no longer counts it.</summary>
    public bool HasLeft { get; init; }

    /// <summary>The values from the launching case that the milestones' due dates are computed from, by path.</summary>
    public ImmutableSortedDictionary<string, JsonElement>? Given { get; init; }

    /// <summary>The day since which this case accepts no answer; null: it still accepts one, or none was requested.</summary>
    public DateOnly? AnswersClosed { get; init; }

    /// <summary>The progress of this case; null: the campaign counts only whether it is finished.</summary>
    public SubCaseProgress? Progress { get; init; }
}

/// <summary>The progress of a sub-case, as its campaign counts it.</summary>
/// <param name="Milestones">in the order of the workflow</param>
/// <param name="Done">since when it counts as done; null: it does not</param>
/// <param name="Result">the result column of the board in which it is also counted</param>
public sealed record SubCaseProgress(
    ImmutableArray<MilestoneDay> Milestones,
    DateOnly? Done = null,
    string? Result = null
)
{
    /// <summary>The progress of a sub-case for which nothing is counted yet.</summary>
    internal static readonly SubCaseProgress Empty = new([]);

    /// <summary>The structure conditions that it meets, as a <see cref="StructureMark"/>; 0 if it is not done.</summary>
    public int Structure { get; init; }

    /// <summary>The step after which it stopped being done; null: it is done, or never was.</summary>
    public string? UndoneBy { get; init; }

    /// <summary>The values shown beside it in its unit's table, by column.</summary>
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

    /// <summary>The earliest due date of the milestones that are not reached yet; null: there is none.</summary>
    public DateOnly? NextDue => Milestones.Where(day => day is { Due: not null, Reached: null }).Min(day => day.Due);

    /// <summary>Whether a milestone was reached after its due date.</summary>
    public bool WasLate => Milestones.Any(day => day.Reached > day.Due);
}

public readonly record struct MilestoneDay(DateOnly? Due, DateOnly? Reached);

/// <summary>
/// The key of one case in a step's scope. It is the same for the same organisation, member or row, however often the launch is started.
/// </summary>
/// <param name="Opens">which of the step's procedures, from 0</param>
/// <param name="Id">the id of the organisation or person, or the number of the row from 1</param>
public readonly record struct ScopeKey(int Opens, int Id)
{
    public long Row => ((long)Opens << 32) | (uint)Id;

    public static ScopeKey From(long row) => new((int)(row >> 32), (int)(row & uint.MaxValue));
}
