using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Procedures.Running;

/// <summary>What members hear of a meeting to come. Names on disk never change.</summary>
public enum MeetingNews
{
    Convened,
    Postponed,
    CalledOff,
}

/// <summary>Those who belong to a body hear when it meets, that it meets on another day, or that it does not meet; their calendars follow.</summary>
/// <param name="On">the day of the meeting; of one that is called off, the day it would have been</param>
/// <param name="To">who can be written to; the others get it on paper</param>
public sealed record MeetingCalled(string Step, MeetingNews News, DateOnly On, ImmutableArray<Recipient> To) : CaseEvent
{
    public string? Time { get; init; }
    public string? Place { get; init; }
    public string? Agenda { get; init; }

    /// <summary>What is another than in the invitation before, in words; null: it is the first.</summary>
    public Text? Changed { get; init; }
    public string? Reason { get; init; }

    /// <summary>The news in few words: "Mời họp 03/01/2027".</summary>
    [JsonIgnore]
    public Text Words =>
        News switch
        {
            MeetingNews.Convened when Changed is null => new(
                $"Mời họp {On:dd/MM/yyyy}",
                $"Invitation for {On:dd/MM/yyyy}"
            ),
            MeetingNews.Convened => new(
                $"Thay đổi giấy mời họp {On:dd/MM/yyyy}",
                $"Changed invitation for {On:dd/MM/yyyy}"
            ),
            MeetingNews.Postponed => new($"Hoãn họp đến {On:dd/MM/yyyy}", $"Postponed to {On:dd/MM/yyyy}"),
            MeetingNews.CalledOff => new($"Không họp {On:dd/MM/yyyy}", $"No meeting on {On:dd/MM/yyyy}"),
        };

    public override CaseState ApplyTo(CaseState @case) => @case with { Last = null };
}
