namespace Procedures.Api.Portal.Register;

/// <summary>A field of a form on the register.</summary>
public sealed record RegisterField(string Id, string Label, string? Value = null, string? Help = null)
{
    /// <summary>The options to choose from. The first is shown when nothing is chosen.</summary>
    public IReadOnlyList<(string Id, string Name)>? Options { get; init; }

    /// <summary>The user chooses an organisation by searching for its name.</summary>
    public bool IsOrganisation { get; init; }
    public bool CellsOnly { get; init; }
    public bool IsYesNo { get; init; }
    public bool IsLong { get; init; }
    public bool IsDay { get; init; }

    /// <summary>The value is the register's current one, so leaving it is no change. In other fields the value is only a suggestion.</summary>
    public bool IsStoredValue { get; init; }

    /// <summary>The user chooses a member by searching for their name.</summary>
    public bool IsMember { get; init; }

    /// <summary>The id of a member to leave out of the search results.</summary>
    public int? Except { get; init; }
}
