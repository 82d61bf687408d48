using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>A simulated case after its last step, as the officials would see it. Nothing is stored.</summary>
public sealed record SimulationView
{
    /// <summary>The simulated time.</summary>
    public required DateTimeOffset Now { get; init; }
    public required SimulatedCaseView? Case { get; init; }
    public required IReadOnlyList<SimulatedWorkItemView> WorkItems { get; init; }
    public required IReadOnlyList<SimulatedMailView> Mails { get; init; }
    public required IReadOnlyList<SimulatedPaperView> Papers { get; init; }
    public required IReadOnlyList<SimulatedLineView> History { get; init; }
    public required IReadOnlyList<DeadlineView> Deadlines { get; init; }

    /// <summary>What may be raised now beside the work itself: withdrawal, moves, events.</summary>
    public required IReadOnlyList<SimulatedInterruptView> Interrupts { get; init; }

    /// <summary>The outcomes taken, in order.</summary>
    public required IReadOnlyList<PassedView> Path { get; init; }
    public required IReadOnlyList<TokenView> Tokens { get; init; }
    public required CoverageView Coverage { get; init; }

    /// <summary>The step at which the simulation stopped; null if all steps were done.</summary>
    public required SimulatedRefusalView? Refused { get; init; }
    public required IReadOnlyList<CheckView> Problems { get; init; }
}

/// <param name="Waiting">the steps it waits at</param>
/// <param name="Faults">steps that have failed, each with the reason</param>
public sealed record SimulatedCaseView(
    string Number,
    string Title,
    OrganisationReference Organisation,
    string State,
    string StateWords,
    string? Outcome,
    string? OutcomeWords,
    IReadOnlyList<StepReference> Waiting,
    IReadOnlyList<FaultView> Faults
);

/// <summary>The page of a step, as its first assignee will see it.</summary>
public sealed record SimulatedWorkItemView(
    string Id,
    string Step,
    string Name,
    string Kind,
    string Why,
    IReadOnlyList<AssigneeView> Assignees,
    ReturnedView? Returned,
    string? Instructions,
    string? Basis,
    FormView Form,
    IReadOnlyList<DossierLineView> Dossier,
    IReadOnlyList<OutcomeView> Outcomes,
    DeadlineView? Deadline,
    VoteView? Vote,
    IReadOnlyDictionary<string, JsonElement> Examples
)
{
    /// <summary>The information beside the form, for any kind of step; null if there is none.</summary>
    public SheetView? Sheet { get; init; }

    /// <summary>If no outcome is sent, the step computes one from the entered data, or finishes one of its parts.</summary>
    public bool FindsOutcome { get; init; }

    /// <summary>The label of the submit button; null for the default label.</summary>
    public string? Act { get; init; }

    /// <summary>
    /// The system ends this step. In the simulator it ends when it is submitted empty, as if everything it waits for were done.
    /// </summary>
    public bool EndsByItself { get; init; }
}

public sealed record SimulatedMailView(DateOnly On, string To, string Subject, string Text, string Step);

public sealed record SimulatedPaperView(
    string Code,
    string Name,
    string Number,
    DateOnly Date,
    string Issuer,
    string Step,
    bool Lapsed,
    string? Html
);

public sealed record SimulatedLineView(DateOnly On, string By, string Text, string? Note, string? Step);

public sealed record SimulatedInterruptView(
    string Id,
    string Command,
    string Name,
    string? Consequence,
    IReadOnlyList<FieldView> Fields
);

public sealed record PassedView(string Node, string Outcome, DateOnly On);

/// <param name="Fault">why the case has stopped here; null when it runs</param>
public sealed record TokenView(string Node, string? Fault);

public sealed record CoverageView(IReadOnlyDictionary<string, int> Nodes, IReadOnlyDictionary<string, int> Ports);

/// <param name="Step">the step's place in the scenario, from 0</param>
/// <param name="Errors">sentences by the path of the field</param>
public sealed record SimulatedRefusalView(
    int Step,
    string Code,
    string Sentence,
    IReadOnlyDictionary<string, string[]> Errors
);
