using Procedures.Votes;

namespace Procedures.Api.Application.Register;

/// <summary>The home page of a cell's secretary.</summary>
/// <param name="Held">the last regular meetings, oldest first</param>
public sealed record MyCellView(
    string Name,
    ComingMeeting? Coming,
    IReadOnlyList<HeldMeeting> Held,
    IReadOnlyList<CellMember> Members
)
{
    /// <summary>Whether the cell has a meeting to enter, or will get one.</summary>
    public bool ExpectsMeeting { get; init; }

    /// <summary>The likely day of the next meeting, as long as that meeting has no case.</summary>
    public DateOnly? UsualNextDay { get; init; }
}

/// <param name="Address">the meeting's form if the viewer is assigned its task, otherwise its case</param>
public sealed record ComingMeeting(string Address, DateOnly On, string Time, string Place)
{
    /// <summary>False: the day is only the usual one, and no invitation has named it.</summary>
    public bool IsAnnounced { get; init; }
}

/// <param name="Roll">each member's state, an id of <see cref="RollStates"/></param>
public sealed record HeldMeeting(CaseId Case, DateOnly On, IReadOnlyDictionary<PersonId, string> Roll)
{
    public int Present => Roll.Values.Count(state => state == RollStates.Present);
    public int Expected => Roll.Values.Count(state => !RollStates.Known.Contains(state));
}

/// <param name="Missed">how many of the last meetings the member missed without a reason</param>
/// <param name="Notes">why the member needs attention; empty if they need none</param>
public sealed record CellMember(PersonId Id, string Name, int Missed, IReadOnlyList<string> Notes)
{
    /// <summary>Another cell keeps the member's record.</summary>
    public bool IsGuest { get; init; }
}
