namespace Procedures.Steps;

/// <summary>Somebody who competes for a place.</summary>
/// <param name="Row">the row of the list, from 0</param>
/// <param name="Group">the title or position; empty when all compete with each other</param>
internal sealed record Contender(int Row, string Name, FieldOption Group)
{
    /// <summary>The higher one wins. Each later number decides only between equals.</summary>
    public (decimal First, decimal Second, decimal Third) Merit { get; init; }

    /// <summary>Two contenders may have the same name. This tells them apart.</summary>
    public string Code { get; init; } = $"{Row + 1}";

    public string Label => Group.Id == "" ? $"{Code}. {Name}" : $"{Code}. {Name} – {Group.Label.Vi}";
}

/// <summary>The contenders who get the places of one group, before any tie is broken.</summary>
/// <param name="Tied">the tied contenders, when there are more of them than places left</param>
internal sealed record Shortlist(ImmutableArray<Contender> Certain, ImmutableArray<Contender> Tied, int PlacesLeft)
{
    public static Shortlist Compute(IEnumerable<Contender> qualified, int places)
    {
        ImmutableArray<Contender> ranked = [.. qualified.OrderByDescending(contender => contender.Merit)];
        if (ranked.Length <= places)
            return new(ranked, [], 0);
        var cutOffMerit = ranked[places].Merit;
        ImmutableArray<Contender> certain = [.. ranked.TakeWhile(contender => contender.Merit != cutOffMerit)];
        var placesLeft = places - certain.Length;
        return new(
            certain,
            placesLeft == 0 ? [] : [.. ranked.Where(contender => contender.Merit == cutOffMerit)],
            placesLeft
        );
    }
}
