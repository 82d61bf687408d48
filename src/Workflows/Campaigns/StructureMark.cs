using System.Collections.Immutable;
using Procedures.Definitions;

namespace Procedures.Campaigns;

/// <summary>
/// What a done sub-case is like, in one number, so that a board adds up numbers and never reads a case: a bit for each condition of the campaign's structure, and above them
/// how many people there are for those that count people.
/// </summary>
public static class StructureMark
{
    /// <summary>So many conditions may count people, and so many people of one case.</summary>
    public const int MostOfPeople = 2,
        MostPeople = (1 << Width) - 1;

    private const int Width = 7;

    internal static int Of(ImmutableArray<Named> structure, Func<Condition, bool> holds, Func<Term, int> count)
    {
        var (mark, place) = (0, Campaign.MostOfStructure);
        foreach (var (at, named) in structure.Index())
        {
            var applies = holds(named.When);
            if (applies)
                mark |= 1 << at;
            if (named.People is not { } people)
                continue;
            if (applies)
                mark |= Math.Clamp(count(people), 0, MostPeople) << place;
            place += Width;
        }
        return mark;
    }

    /// <summary>What a case with this mark adds to each column.</summary>
    public static IEnumerable<int> Read(int mark, ImmutableArray<Named> structure)
    {
        var place = Campaign.MostOfStructure;
        foreach (var (at, named) in structure.Index())
        {
            if (named.People is null)
            {
                yield return mark >> at & 1;
                continue;
            }
            yield return mark >> place & MostPeople;
            place += Width;
        }
    }
}
