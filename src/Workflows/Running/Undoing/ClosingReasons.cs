namespace Procedures.Running;

/// <summary>
/// Why an officer closes cases in bulk. The reason becomes the outcome of each case, and none of them counts as done.
/// The stored names never change.
/// </summary>
public static class ClosingReasons
{
    /// <summary>The work was done outside the system, which knows neither its day nor its result.</summary>
    public const string DoneOnPaper = "done-on-paper";

    /// <summary>The work was not done, and nobody will do it any more.</summary>
    public const string Lapsed = "lapsed";

    /// <summary>The case counts nowhere. Unlike a discarded case, it keeps its occasion, so it is not opened automatically again.</summary>
    public const string OpenedByMistake = "opened-by-mistake";

    public static ImmutableArray<string> All { get; } = [DoneOnPaper, Lapsed, OpenedByMistake];

    /// <summary>The refusal of a reason that is missing or unknown.</summary>
    public static Refusal Unknown { get; } =
        Refusal.ForField("reason", Refusal.ReasonMissing.Code, new("Đề nghị chọn một lý do.", "Choose a reason."));

    /// <summary>Returns null if the outcome is no reason for closing.</summary>
    public static Text? NameOf(string? outcome) =>
        outcome switch
        {
            DoneOnPaper => new("Đã làm trên giấy", "Done on paper"),
            Lapsed => new("Không thực hiện", "Not carried out"),
            OpenedByMistake => new("Lập nhầm", "Opened by mistake"),
            _ => null,
        };

    /// <summary>Returns the reason with which the case is closed in bulk; null if it is open or has ended in another way.</summary>
    public static string? Find(CaseState @case) =>
        @case is { Status: CaseStatus.Withdrawn, Outcome: { } outcome } && All.Contains(outcome) ? outcome : null;
}
