using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>
/// Packs the structure of a done sub-case into one number, so that a board adds up numbers and never reads a case. There is one bit for
/// each condition of the campaign's structure. The higher bits hold the counts for the conditions that count people.
/// </summary>
public static class StructureMark
{
    /// <summary>The maximum number of conditions that count people, and of people counted for one case.</summary>
    public const int MaxPeopleConditions = 2,
        MaxPeople = (1 << BitsPerCount) - 1;

    private const int BitsPerCount = 7;

    internal static int Compute(ImmutableArray<Named> structure, Func<Condition, bool> holds, Func<Term, int> count)
    {
        var mark = 0;
        var bitOffset = Campaign.MaxStructureConditions;
        foreach (var (index, named) in structure.Index())
        {
            var applies = holds(named.When);
            if (applies)
                mark |= 1 << index;
            if (named.People is not { } people)
                continue;
            if (applies)
                mark |= Math.Clamp(count(people), 0, MaxPeople) << bitOffset;
            bitOffset += BitsPerCount;
        }
        return mark;
    }

    /// <summary>What a case with this mark adds to each column.</summary>
    public static IEnumerable<int> Read(int mark, ImmutableArray<Named> structure)
    {
        var bitOffset = Campaign.MaxStructureConditions;
        foreach (var (index, named) in structure.Index())
        {
            if (named.People is null)
            {
                yield return mark >> index & 1;
                continue;
            }
            yield return mark >> bitOffset & MaxPeople;
            bitOffset += BitsPerCount;
        }
    }
}
