namespace Procedures.Running;

/// <summary>
/// Gives a restricted vote the changed form of its sitting. The system gives this command in its own name, and it is
/// never refused, so whoever has changed the sitting learns nothing. A case without such a vote ignores it.
/// </summary>
public sealed record FollowSitting(CaseId Sitting, JsonElement Before, JsonElement After, string Reason) : CaseCommand;
