using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Campaigns;

/// <summary>
/// Other cases that terms and conditions may read as "related.&lt;id&gt;.…", for rules such as "members first" or "the
/// pilot before the others".
/// </summary>
/// <param name="Of">
/// a place, for the cases of the same campaign at or below it; or <see cref="Subject"/>, for all cases about the same subject
/// </param>
/// <param name="When">a filter that is evaluated on each of those cases</param>
public sealed record Related(string Id, string Procedure, string Of, Condition? When)
{
    public const string Subject = "subject";
    public const string Count = "count",
        Open = "open",
        Names = "names",
        Without = "without",
        Due = "due",
        On = "on",
        Said = "said";

    /// <summary>Whether the rest of a path after the id is supported.</summary>
    internal static bool SupportsPath(ReadOnlySpan<string> segments) =>
        segments switch
        {
            [Count or Open or Names] => true,
            [Without or Due or On, { Length: > 0 }] => true,
            [Said, { Length: > 0 }, { Length: > 0 }, ..] => true,
            _ => false,
        };
}

/// <summary>One related case, with the facts about it that anybody may see.</summary>
/// <param name="Version">the version of the workflow that launched it; null: no campaign launched it</param>
/// <param name="State">planned, open, done or ended</param>
/// <param name="Case">its state, present when a condition needs to read it</param>
public sealed record RelatedCase(
    string Name,
    string? Version,
    string? Step,
    long Row,
    string State,
    ImmutableArray<MilestoneDay> Milestones,
    CaseState? Case
)
{
    public bool IsOpen => State is "planned" or "open";
}
