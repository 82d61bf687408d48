using System.Text.Json.Serialization;

namespace Procedures.Running;

/// <summary>The kinds of news that members get about a coming meeting. The stored names never change.</summary>
public enum MeetingNews
{
    Convened,
    Postponed,
    CalledOff,
}

/// <summary>The members of a body are notified that a meeting is convened, postponed or called off. Their calendars are updated.</summary>
/// <param name="On">the day of the meeting; if it is called off, the day on which it was planned</param>
/// <param name="To">the members who can get an email; the others get it on paper</param>
public sealed record MeetingCalled(string Step, MeetingNews News, DateOnly On, ImmutableArray<Recipient> To) : CaseEvent
{
    public string? Time { get; init; }
    public string? Place { get; init; }
    public string? Agenda { get; init; }

    /// <summary>What changed since the previous invitation, in words; null: this is the first invitation.</summary>
    public Text? Changed { get; init; }
    public string? Reason { get; init; }

    /// <summary>The news in few words: "Mời họp 03/01/2027".</summary>
    [JsonIgnore]
    public Text Words =>
        News switch
        {
            MeetingNews.Convened when Changed is null => new($"Mời họp {On.Print()}", $"Invitation for {On.Print()}"),
            MeetingNews.Convened => new($"Thay đổi giấy mời họp {On.Print()}", $"Updated invitation for {On.Print()}"),
            MeetingNews.Postponed => new($"Hoãn họp đến {On.Print()}", $"Postponed to {On.Print()}"),
            MeetingNews.CalledOff => new($"Không họp {On.Print()}", $"Meeting on {On.Print()} cancelled"),
        };

    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}
