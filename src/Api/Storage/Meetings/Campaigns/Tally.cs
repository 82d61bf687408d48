using Procedures.Campaigns;
using Procedures.Rules;

namespace Procedures.Api.Storage.Meetings.Campaigns;

/// <summary>The counts of some sub-cases on a date: sums of what <see cref="SubCaseStatements"/> writes.</summary>
/// <param name="procedureIndex">the index of one procedure that the step opens, from 0; null for all together</param>
public sealed class Tally(DateOnly today, int? procedureIndex = null)
{
    public int Planned { get; private set; }
    public int Open { get; private set; }
    public int Done { get; private set; }
    public int Ended { get; private set; }
    public int Excluded { get; private set; }
    public int Removed { get; private set; }
    public int Added { get; private set; }

    /// <summary>The cases in which something is or was late.</summary>
    public int Late { get; private set; }

    /// <summary>For each milestone, the number of cases that have reached it.</summary>
    public int[] Reached { get; } = new int[Campaign.MaxMilestones];

    /// <summary>For each milestone, the number of cases that reached it late or are overdue for it.</summary>
    public int[] LateAt { get; } = new int[Campaign.MaxMilestones];

    /// <summary>For each milestone, the number of overdue cases that have still not reached it.</summary>
    public int[] Missed { get; } = new int[Campaign.MaxMilestones];
    public SortedDictionary<string, int> Results { get; } = new(StringComparer.Ordinal);

    /// <summary>The results, split by the groups in which they are capped.</summary>
    public Dictionary<(string Result, string Group), int> Groups { get; } = [];

    /// <summary>The allowed number of each capped result.</summary>
    public SortedDictionary<string, int> Allowed { get; } = new(StringComparer.Ordinal);

    /// <summary>The number of done cases for each <see cref="StructureMark"/>.</summary>
    public Dictionary<int, int> Marks { get; } = [];

    /// <summary>The cases that were done but no longer are, by the step after which that changed.</summary>
    public SortedDictionary<string, int> Undone { get; } = new(StringComparer.Ordinal);

    /// <summary>The subjects in the scope who got no case, by reason.</summary>
    public SortedDictionary<string, int> Reasons { get; } = new(StringComparer.Ordinal);

    public int Scope => Planned + Open + Done + Ended;
    public int ScopeAtLaunch => Scope + Removed - Added;
    public Share Share => new(Done, Scope);

    /// <summary>Counts cases and people for each column of the campaign's structure.</summary>
    public int[] StructureOf(Campaign campaign)
    {
        var counts = new int[campaign.Structure.Length];
        foreach (var (mark, amount) in Marks)
        foreach (var (at, count) in StructureMark.Read(mark, campaign.Structure).Index())
            counts[at] += count * amount;
        return counts;
    }

    /// <summary>
    /// Calculates the allowed number of each capped result. Call it for one grassroots organisation, whose committee decides.
    /// </summary>
    public void CalculateAllowed(Campaign campaign, Func<string, RuleValue> ruleOf)
    {
        foreach (var result in campaign.Results)
        {
            if (result.Most is not { } limit || ruleOf(limit.Rule).Content is not CapRule cap)
                continue;
            var sizes = Groups
                .Where(group => limit.Among.Contains(group.Key.Result))
                .GroupBy(group => group.Key.Group)
                .ToDictionary(group => group.Key, group => group.Sum(pair => pair.Value));
            Allowed[result.Id] = Allowance.Compute(
                cap,
                sizes,
                campaign.Groups is { } order && ruleOf(order).Content is ListRule list ? list.Items : []
            );
        }
    }

    public void Add(string countKey, int amount)
    {
        if (
            countKey.Length > 1
            && char.IsAsciiDigit(countKey[0])
            && countKey.IndexOf(':', StringComparison.Ordinal) is > 0 and var end
        )
        {
            if (
                procedureIndex is null
                || procedureIndex == int.Parse(countKey.AsSpan(0, end), CultureInfo.InvariantCulture)
            )
                AddUnprefixed(countKey[(end + 1)..], amount);
        }
        else if (procedureIndex is null or 0)
            AddUnprefixed(countKey, amount);
    }

    private void AddUnprefixed(string countKey, int amount)
    {
        switch (countKey)
        {
            case "planned":
                Planned += amount;
                break;
            case "open":
                Open += amount;
                break;
            case "done":
                Done += amount;
                break;
            case "ended":
                Ended += amount;
                break;
            case "excluded":
                Excluded += amount;
                break;
            case "removed":
                Removed += amount;
                break;
            case "added":
                Added += amount;
                break;
            case "late":
                Late += amount;
                break;
            default:
                AddNamed(countKey, amount);
                break;
        }
    }

    public void Add(Tally other)
    {
        Planned += other.Planned;
        Open += other.Open;
        Done += other.Done;
        Ended += other.Ended;
        Excluded += other.Excluded;
        Removed += other.Removed;
        Added += other.Added;
        Late += other.Late;
        for (var i = 0; i < Reached.Length; i++)
        {
            Reached[i] += other.Reached[i];
            LateAt[i] += other.LateAt[i];
            Missed[i] += other.Missed[i];
        }
        AddCounts(Results, other.Results);
        AddCounts(Groups, other.Groups);
        AddCounts(Allowed, other.Allowed);
        AddCounts(Marks, other.Marks);
        AddCounts(Undone, other.Undone);
        AddCounts(Reasons, other.Reasons);
    }

    private static void AddCounts<TKey>(IDictionary<TKey, int> sums, IDictionary<TKey, int> added)
    {
        foreach (var (key, amount) in added)
            sums[key] = sums.TryGetValue(key, out var sum) ? sum + amount : amount;
    }

    private void AddNamed(string countKey, int amount)
    {
        var dot = countKey.IndexOf('.', StringComparison.Ordinal);
        if (dot < 0)
            return;
        var kind = countKey[..dot];
        var argument = countKey.AsSpan(dot + 1);
        switch (kind)
        {
            case "r":
                var key = ResultKey.Read(argument.ToString());
                Results[key.Result] = Results.GetValueOrDefault(key.Result) + amount;
                Groups[key] = Groups.GetValueOrDefault(key) + amount;
                break;
            case "x":
                Reasons[argument.ToString()] = Reasons.GetValueOrDefault(argument.ToString()) + amount;
                break;
            case "u":
                Undone[argument.ToString()] = Undone.GetValueOrDefault(argument.ToString()) + amount;
                break;
            case "s":
                var mark = int.Parse(argument, CultureInfo.InvariantCulture);
                Marks[mark] = Marks.GetValueOrDefault(mark) + amount;
                break;
            case "next":
                if (IsPast(argument))
                    Late += amount;
                break;
            case "m":
                Reached[MilestoneIndex(argument)] += amount;
                break;
            case "l":
                LateAt[MilestoneIndex(argument)] += amount;
                break;
            case "w":
                if (!IsPast(argument[2..]))
                    break;
                LateAt[MilestoneIndex(argument[..1])] += amount;
                Missed[MilestoneIndex(argument[..1])] += amount;
                break;
        }
    }

    private bool IsPast(ReadOnlySpan<char> day) => Dates.ParseIso(day) < today;

    private static int MilestoneIndex(ReadOnlySpan<char> number) => int.Parse(number, CultureInfo.InvariantCulture) - 1;
}
