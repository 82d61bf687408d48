using Procedures.Api.Storage.Cases;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Reports.Years;

/// <summary>The progress of an entry of the year.</summary>
public enum YearState
{
    /// <summary>It has no case yet.</summary>
    Ahead,

    /// <summary>It has no case, and its procedure is not in use there.</summary>
    NotInUse,
    Open,
    Done,
    NotHeld,
    NoEntry,
}

/// <summary>Entries of one kind in one month or period.</summary>
/// <param name="Definition">null: no workflow handles it</param>
internal sealed record YearLine(string Key, Text Name, Definition? Definition, IReadOnlyList<YearEntry> Entries)
{
    public Period? Period { get; init; }

    /// <summary>The campaign that opens all its cases at once.</summary>
    public Definition? Campaign { get; init; }

    /// <summary>The day that places the line in a month.</summary>
    public DateOnly Due() => Entries.Min(entry => entry.Due);
}

/// <summary>One thing that an organisation has to do.</summary>
/// <param name="Due">its day, or else the last day of its period</param>
internal sealed record YearEntry(OrganisationId Place, DateOnly Due, YearState State)
{
    /// <summary>False if only the period is known.</summary>
    public bool HasDay { get; init; }

    /// <summary>The day from which its case can be started. Null: at any time.</summary>
    public DateOnly? Opens { get; init; }

    /// <summary>The last day on which its case can be started. Null: it stays due.</summary>
    public DateOnly? Closes { get; init; }

    public IReadOnlyList<YearCase> Cases { get; init; } = [];

    /// <summary>The member whom it is about.</summary>
    public PersonId? Person { get; init; }

    /// <summary>The member's name, or the title of the case.</summary>
    public string? Name { get; init; }

    /// <summary>The members whom its case lists. Null if it has no such list, or if they were not looked for.</summary>
    public IReadOnlyList<ExpectedMember>? Members { get; init; }

    /// <summary>Its page, if that is not its case.</summary>
    public string? Address { get; init; }

    public bool IsPending => State is YearState.Ahead or YearState.NotInUse or YearState.Open;
}
