using System.Collections.Immutable;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Campaigns;

/// <summary>Other cases that terms and conditions may ask about, as "related.&lt;id&gt;.…": "members first", "the pilot before the others".</summary>
/// <param name="Of">the place at or below which cases of the same campaign are meant, or <see cref="Subject"/>: all cases about the same subject</param>
/// <param name="When">which of them, by what their own steps say</param>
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

    /// <summary>Whether the rest of a path behind the id is one that is answered.</summary>
    internal static bool Answers(ReadOnlySpan<string> asked) =>
        asked switch
        {
            [Count or Open or Names] => true,
            [Without or Due or On, { Length: > 0 }] => true,
            [Said, { Length: > 0 }, { Length: > 0 }, ..] => true,
            _ => false,
        };
}

/// <summary>One of them, as far as everybody may know of it.</summary>
/// <param name="Version">the drawing that launched it; null: nobody has</param>
/// <param name="State">planned, open, done or ended</param>
/// <param name="Case">when a condition looks into it</param>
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
