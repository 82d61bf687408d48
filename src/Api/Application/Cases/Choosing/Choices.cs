namespace Procedures.Api.Application.Cases.Choosing;

/// <summary>An organisation or a person in the chooser.</summary>
/// <param name="Place">the organisation itself, or the person's cell</param>
/// <param name="Parent">the names of the organisations above it</param>
/// <param name="Note">details that distinguish it from others with the same name</param>
public sealed record Choice(int Id, OrganisationId Place, string Name, string Parent, string Note)
{
    /// <summary>The id of a row that leaves the field empty.</summary>
    public const int NoId = 0;

    /// <summary>Why it cannot be chosen; null when it can.</summary>
    public Hindrance? Hindrance { get; init; }
}

/// <param name="Case">the case that exists already, if the viewer may see it</param>
public sealed record Hindrance(string Words, CaseId? Case = null)
{
    /// <summary>A higher organisation's campaign that already covers the unit.</summary>
    public CaseId? Campaign { get; init; }

    /// <summary>The page of the existing case or campaign; null if the viewer may see neither.</summary>
    public string? Address =>
        (Case, Campaign) switch
        {
            ({ } @case, _) => $"/cases/{@case}",
            (_, { } campaign) => $"/campaigns/{campaign}",
            _ => null,
        };
}

/// <summary>What a search of the chooser has found.</summary>
/// <param name="Total">the number of matches; null if there are more than are shown and they were not counted</param>
public sealed record Choices(IReadOnlyList<Choice> Items, int? Total)
{
    public static readonly Choices None = new([], 0);

    /// <summary>There are more matches than are shown.</summary>
    public bool IsCut => Total != Items.Count;

    public Choices Without(int? id) =>
        Items.Any(choice => choice.Id == id) ? new([.. Items.Where(choice => choice.Id != id)], Total - 1) : this;
}
