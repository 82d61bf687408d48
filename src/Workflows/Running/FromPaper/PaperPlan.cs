using Procedures.Definitions;
using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>What an officer has typed about the steps that were done on paper.</summary>
/// <param name="Until">the last step that was done; null: all that may be entered</param>
/// <param name="Forms">the form of each step, by the step's id</param>
/// <param name="ArePapersChecked">the officer has checked all papers that these steps need</param>
public sealed record PaperEntry(string? Until, JsonElement Forms, bool ArePapersChecked)
{
    /// <summary>The fields that each form has besides those of its step.</summary>
    public const string DoneBy = PaperEntries.DoneByPath,
        Outcome = "paperOutcome";

    /// <summary>In place of an outcome: this step of a parallel path was not done yet.</summary>
    public const string NotDone = "not-done-yet";
}

/// <summary>One step of an entry from paper.</summary>
/// <param name="Case">the case as the earlier steps leave it</param>
/// <param name="Form">what was typed, over the values that follow from earlier steps</param>
/// <param name="Command">null: the step was not done</param>
public sealed record PaperStep(CaseState Case, WorkItem Item, Offer Offer, JsonElement Form, CompleteWorkItem? Command)
{
    /// <summary>Why the step cannot be recorded as it is typed.</summary>
    public Refusal? Refusal { get; init; }

    /// <summary>The result that follows from the form, such as that of a vote.</summary>
    public Text? Result { get; init; }
}

/// <summary>The steps that an entry from paper covers, in the order in which they are recorded.</summary>
/// <param name="Papers">the papers of the dossier that these steps need checked</param>
public sealed record PaperPlan(ImmutableArray<PaperStep> Steps, ImmutableArray<DossierLine> Papers) : OfferResult
{
    /// <summary>Returns the plan, or the facts that must be loaded first. It changes nothing.</summary>
    public static OfferResult Preview(
        CaseState @case,
        Definition definition,
        Facts facts,
        Actor by,
        PaperEntry entry,
        Instant now
    ) =>
        Compute(
            () => new PaperPlanner(definition, facts, by, entry, now).Plan(@case),
            onRuleFault: _ => new PaperPlan([], [])
        );
}
