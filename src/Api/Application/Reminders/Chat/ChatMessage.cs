namespace Procedures.Api.Application.Reminders.Chat;

public enum ChatMessageKind
{
    Invitation,
    FollowUp,
    HandOver,
    AwaitedUnits,
    AwaitedMembers,
}

/// <summary>A text that an official sends through a chat app of their own. Only <see cref="ChatMessages"/> writes one.</summary>
public sealed class ChatMessage
{
    internal ChatMessage(ChatMessageKind kind, string words) => (Kind, Words) = (kind, words);

    public ChatMessageKind Kind { get; }
    public string Words { get; }
}
