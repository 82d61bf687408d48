using Procedures.Api.Application.Cases.Questions;
using Procedures.Api.Storage.Cases.WorkItems;

namespace Procedures.Api.Application.Cases.Corrections;

/// <summary>The mechanism by which a mistake is corrected.</summary>
public enum FixMethod
{
    /// <summary>The value is corrected at once.</summary>
    Correct,

    /// <summary>An officer above is asked to agree to the correction.</summary>
    Propose,

    /// <summary>The step that was just sent is open again, with the right values.</summary>
    TakeBack,

    /// <summary>The step and all later ones become void.</summary>
    Reopen,

    /// <summary>An officer above is asked to agree to the reopening.</summary>
    ProposeReopening,

    /// <summary>Somebody else has to do it.</summary>
    Ask,
}

/// <summary>How a mistake will be corrected, and what follows from that.</summary>
public sealed record FixPlan(FixMethod Way, CorrectionPreview Preview)
{
    /// <summary>For <see cref="FixMethod.Ask"/>: who can do it.</summary>
    public FixHelp? Help { get; init; }

    /// <summary>The task that is taken back.</summary>
    internal WorkItemKey? Item { get; init; }

    /// <summary>As <see cref="StepCorrection.NeedsConsent"/>.</summary>
    internal bool NeedsConsent { get; init; }
}

/// <summary>Who can correct a mistake that the viewer cannot.</summary>
/// <param name="Why">why the viewer cannot</param>
/// <param name="Colleagues">those who can, and who can be asked in the case</param>
/// <param name="Others">names and posts of those who can, but must be asked in person</param>
/// <param name="Request">the words with which a question to them starts</param>
public sealed record FixHelp(
    string Why,
    IReadOnlyList<ColleagueView> Colleagues,
    IReadOnlyList<string> Others,
    string Request
)
{
    /// <summary>The case is restricted, so the others must first ask for access.</summary>
    public bool IsRestricted { get; init; }

    /// <summary>The case has ended, so nobody can ask for access any more.</summary>
    public bool IsClosed { get; init; }

    /// <summary>The viewer may make the correction without help.</summary>
    public bool IsOwn { get; init; }
}
