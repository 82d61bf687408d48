using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>The case is discarded. Its end follows as a separate event.</summary>
public sealed record CaseDiscarded(string? Reason) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) => @case;
}

/// <summary>The case returns to its state before an entry. That entry and later ones are void, but stay in the history.</summary>
/// <param name="Step">the step that is due again; null: a death or a closing was undone</param>
public sealed record CaseRewound(string? Step, int Entry, string Reason, CaseState Before) : CaseEvent
{
    /// <summary>
    /// Whether later corrections of earlier steps and papers stay valid; <see cref="Before"/> then has them.
    /// False only in events of earlier releases.
    /// </summary>
    public bool KeepsCorrections { get; init; }

    public override CaseState ApplyTo(CaseState @case) => TakenBack.Restore(Before, @case);
}

/// <summary>
/// The register undoes what the case wrote from an entry on. The host adds its rows in the same transaction.
/// </summary>
public sealed record RegisterUndone(
    int Entry,
    ImmutableArray<PersonId> People,
    ImmutableArray<OrganisationId> Organisations
) : CaseEvent
{
    /// <summary>The later entries whose rows stay, because they correct an earlier step; null: there are none.</summary>
    public ImmutableArray<int>? Kept { get; init; }

    public override CaseState ApplyTo(CaseState @case) => @case;

    /// <summary>The causes of the rows that are undone.</summary>
    /// <param name="last">the last entry before this event</param>
    public HashSet<string> Causes(CaseId @case, int last) =>
        [
            .. Enumerable
                .Range(Entry, last - Entry + 1)
                .Except(Kept ?? [])
                .Select(entry => MemberRow.CauseOf(@case, entry)),
        ];
}

/// <summary>The register says that the case's subject has died, or that this was a mistake.</summary>
public sealed record DeathNoted(bool IsUndone) : CaseEvent
{
    public const string Name = "death-noted";

    public override CaseState ApplyTo(CaseState @case) => @case;
}

/// <summary>The case is linked to another register entry of the same person.</summary>
public sealed record SubjectJoined(PersonId Person, string Name) : CaseEvent
{
    public override CaseState ApplyTo(CaseState @case) =>
        @case with
        {
            Subject = @case.Subject with { Person = Person, Name = Name },
        };
}

/// <summary>An officer has closed the case together with others. Its end follows as a separate event.</summary>
/// <param name="Reason">one of <see cref="ClosingReasons"/></param>
public sealed record ClosedInBulk(Guid Closing, string Reason, string? Note) : CaseEvent
{
    public const string Name = "closed-in-bulk";

    public override CaseState ApplyTo(CaseState @case) => @case;
}

/// <summary>The closing is undone. The case's return to its earlier state follows as a separate event.</summary>
public sealed record ClosingUndone(Guid Closing) : CaseEvent
{
    public const string Name = "closing-undone";

    public override CaseState ApplyTo(CaseState @case) => @case;
}
