namespace Procedures.Running;

/// <summary>Another system fills in the form of the step that asked it. The host has checked who answers.</summary>
public sealed record AnswerFromSystem(int WorkItem, JsonElement Data) : WorkItemCommand(WorkItem)
{
    /// <summary>The value of <see cref="WorkItemCompleted.How"/> for such an answer.</summary>
    public const string How = "other-system";

    public static readonly Refusal NotAwaited = new(
        "answer-not-awaited",
        "Hồ sơ không chờ trả lời này: bước đã xong hoặc đã hết hạn.",
        "The case is no longer waiting for this answer: the step is complete or its deadline has passed."
    );
}
