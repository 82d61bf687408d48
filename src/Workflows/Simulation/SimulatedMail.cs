using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>An email that a case would have sent.</summary>
/// <param name="On">The date on which it was sent.</param>
/// <param name="Of">The step or span that it is about, or the step of a notice.</param>
/// <param name="Rung">The reminder, given as its distance from the due date (−10, 0, 1); null for a notice.</param>
/// <param name="Due">The due date of a reminder.</param>
public sealed record SimulatedMail(
    SimulatedCase Case,
    DateOnly On,
    string Of,
    int? Rung,
    DateOnly? Due,
    ImmutableArray<Recipient> To,
    Text? Subject
)
{
    /// <summary>The event that caused the email.</summary>
    public required CaseEvent Event { get; init; }

    /// <summary>The state of the case when the email was sent.</summary>
    public required CaseState State { get; init; }
}

/// <summary>What happened while the clock moved.</summary>
/// <param name="Deadlines">Deadlines, reminders and waits that came up.</param>
/// <param name="Opened">Cases that were opened automatically because of the register.</param>
public sealed record SimulatedRun(
    int Deadlines,
    ImmutableArray<SimulatedCase> Opened,
    ImmutableArray<SimulatedMail> Mails
);

/// <summary>A deadline that another calendar would move.</summary>
public sealed record MovedDeadline(SimulatedCase Case, string Of, DateOnly From, DateOnly To);
