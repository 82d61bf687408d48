using System.Text.Json.Serialization;
using Procedures.Deadlines;
using Procedures.Definitions;
using Procedures.Rules.Forms;
using Procedures.Votes;

namespace Procedures.Rules;

/// <summary>
/// The content of a rule value. A new kind needs a derived record, an attribute here, and a form in
/// <see cref="RuleForms"/>.
/// </summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(ThresholdRule), "threshold")]
[JsonDerivedType(typeof(DurationRule), "duration")]
[JsonDerivedType(typeof(CountRule), "count")]
[JsonDerivedType(typeof(FlagRule), "flag")]
[JsonDerivedType(typeof(ListRule), "list")]
[JsonDerivedType(typeof(DateRule), "date")]
[JsonDerivedType(typeof(ExtensionRule), "extension")]
[JsonDerivedType(typeof(ReminderScheduleRule), "ladder")]
[JsonDerivedType(typeof(CapRule), "cap")]
[JsonDerivedType(typeof(GradesRule), "grades")]
[JsonDerivedType(typeof(BandsRule), "bands")]
[JsonDerivedType(typeof(GatesRule), "gates")]
[JsonDerivedType(typeof(CriteriaRule), "criteria")]
[JsonDerivedType(typeof(RecordRule), "record")]
public abstract record RuleContent
{
    private protected RuleContent() { }

    /// <summary>The form in which it is edited in the browser.</summary>
    internal abstract RuleForm Form { get; }

    /// <summary>The ids of the other rules that this one depends on.</summary>
    internal virtual IEnumerable<string> ReferencedRuleIds => [];

    /// <summary>The values of a case that it reads.</summary>
    internal virtual IEnumerable<Reference> References => [];

    /// <summary>Returns the list unchanged. Refuses an empty list, and a list with the same id twice.</summary>
    private protected static ImmutableArray<T> RequireValidList<T>(ImmutableArray<T> items, Func<T, string> id) =>
        items.IsDefaultOrEmpty ? throw new FormatException($"{typeof(T).Name}: the list is empty")
        : items.GroupBy(id).FirstOrDefault(same => same.Count() > 1) is { } duplicate
            ? throw new FormatException($"{typeof(T).Name} {duplicate.Key} appears twice in a list")
        : items;
}

/// <summary>A share of a base: votes for, or members present.</summary>
/// <param name="Base">"vote.base.cell" (that rule says who counts) or "members-of-body" (all members of the body)</param>
public sealed record ThresholdRule(Threshold Threshold, string Base) : RuleContent
{
    internal override RuleForm Form => RuleForms.Threshold;
    internal override IEnumerable<string> ReferencedRuleIds => [Base];
}

/// <summary>A time limit.</summary>
/// <param name="CountedFrom">the name of the start date ("resolutionDate"); null: the step chooses it</param>
/// <param name="ChosenBy">the name of the date on which this rule is looked up, if that is not the start date</param>
public sealed record DurationRule(Duration Duration, string? CountedFrom = null, string? ChosenBy = null) : RuleContent
{
    internal override RuleForm Form => RuleForms.Duration;
}

/// <summary>A whole number: members, rounds, completed months. The rule's sentence says what is counted.</summary>
public sealed record CountRule(int Count) : RuleContent
{
    /// <summary>The least that an office may enter; null: zero.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Min { get; init; }

    /// <summary>The most that an office may enter; null: there is no limit.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Max { get; init; }

    internal override RuleForm Form => RuleForms.Count;
}

/// <summary>Yes or no.</summary>
public sealed record FlagRule(bool On) : RuleContent
{
    internal override RuleForm Form => RuleForms.Flag;
}

/// <summary>A list of ids or texts. The rule's sentence explains what they mean.</summary>
public sealed record ListRule(ImmutableArray<string> Items) : RuleContent
{
    internal override RuleForm Form => RuleForms.List;
}

/// <summary>Names the date of a case from which something is counted, such as "decisionDate".</summary>
public sealed record DateRule(string Date) : RuleContent
{
    internal override RuleForm Form => RuleForms.Date;
}

/// <summary>How a statutory deadline may be extended: asked for before it has run out, with a reason.</summary>
/// <param name="AtMost">the longest extension</param>
/// <param name="Times">how often in one case</param>
/// <param name="By">the post that extends, as role@place</param>
public sealed record ExtensionRule(Duration AtMost, int Times, string By) : RuleContent
{
    internal override RuleForm Form => RuleForms.Extension;
}

/// <summary>A reminder schedule, which files call a ladder.</summary>
public sealed record ReminderScheduleRule(ReminderSchedule Ladder) : RuleContent
{
    internal override RuleForm Form => RuleForms.ReminderSchedule;
}

/// <summary>An upper limit as a share of a number: three tenths of the seats, a fifth of those with a lower grade.</summary>
/// <param name="AtLeast">the number that is always allowed, even if the share gives less</param>
/// <param name="Of">"others": the share is taken of the people outside the limited group; null: of all</param>
/// <param name="JoinBelow">groups with fewer members are counted with the next one, the last one with the one before</param>
public sealed record CapRule(int Part, int Whole, int AtLeast = 0, string? Of = null, int JoinBelow = 0) : RuleContent
{
    public const string Others = "others";

    internal override RuleForm Form => RuleForms.Cap;

    /// <summary>
    /// Returns the allowed number, rounded down: 3/10 of 7 is 2. For "others": the greatest x with x ≤ part × (count − x) / whole.
    /// </summary>
    public int Allowed(int count) =>
        Math.Max(AtLeast, (int)((long)Part * Math.Max(0, count) / (Of == Others ? Whole + Part : Whole)));

    /// <summary>
    /// Merges the groups that are smaller than <see cref="JoinBelow"/>. Returns the indexes in each merged group.
    /// </summary>
    public ImmutableArray<ImmutableArray<int>> MergeSmallGroups(IReadOnlyList<int> sizes)
    {
        var merged = new List<ImmutableArray<int>>();
        ImmutableArray<int> pending = [];
        for (var position = 0; position < sizes.Count; position++)
        {
            pending = pending.Add(position);
            if (pending.Sum(index => sizes[index]) < JoinBelow)
                continue;
            merged.Add(pending);
            pending = [];
        }
        if (pending.IsEmpty)
            return [.. merged];
        if (merged.Count == 0)
            return [pending];
        merged[^1] = merged[^1].AddRange(pending);
        return [.. merged];
    }
}
