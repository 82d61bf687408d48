namespace Procedures.Running;

/// <summary>Discards a case that should not have been opened. It counts nowhere afterwards and bars nothing.</summary>
/// <param name="Reason">the opener needs no reason if nobody else has acted in the case</param>
public sealed record Discard(string? Reason) : CaseCommand;

/// <summary>The level above voids a step and all that followed it. The step is due again, in a closed case too.</summary>
public sealed record ReopenFrom(string Step, string? Reason) : Command
{
    public override bool RefersOnlyToItemsIn(CaseState seen) => seen.Visits.ContainsKey(Step);
}

/// <summary>The register has noted the death of the case's subject, or has undone that note. The state decides which.</summary>
public sealed record FollowLife : CaseCommand;

/// <summary>The register has another name or other dates for the subject, or for somebody in the case's title.</summary>
public sealed record FollowDetails : CaseCommand;

/// <summary>The subject was in the register twice. The case is linked to the entry that is kept.</summary>
public sealed record JoinSubject(PersonId Person) : CaseCommand;

/// <summary>A person's whole history in the register: an array of <see cref="Organisations.MemberRow"/>.</summary>
public sealed record MemberRowsFact(PersonId Person) : FactKey;

/// <summary>The outcomes with which any case may end, whatever its workflow says. The stored names never change.</summary>
public static class CaseEnds
{
    public const string Discarded = "discarded",
        SubjectDied = "subject-died";
}
