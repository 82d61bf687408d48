using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>An arrival, a departure, or a move from one cell to another.</summary>
/// <param name="Who">for an arrival, the member after it; for a departure, the member as last counted</param>
/// <param name="Day">for an admission, the day of the ceremony; otherwise the day on which the move took effect</param>
/// <param name="Kind">one of <see cref="MemberMoves"/></param>
/// <param name="From">the cell that counted the member; null: none did</param>
/// <param name="To">the cell that counts the member; null: none does</param>
public readonly record struct MemberMove(
    CountedMember Who,
    DateOnly Day,
    string Kind,
    OrganisationId? From,
    OrganisationId? To
)
{
    public PersonId Person => Who.Person;

    /// <summary>The cell in which the move is counted.</summary>
    public OrganisationId Cell => To ?? From ?? default;
}

/// <summary>Why the number of members changes.</summary>
public static class MemberMoves
{
    public const string Admitted = "admitted",
        Arrived = "arrived",
        Restored = "restored";

    /// <summary>From one cell of the province to another.</summary>
    public const string Moved = "moved";
    public const string Departed = "departed",
        OffList = "off-list";

    // a move that ends a membership has the id of the resulting state
    public const string StruckOff = MemberStates.StruckOff,
        StruckOffProbationary = MemberStates.StruckOffProbationary,
        AdmissionCancelled = MemberStates.AdmissionCancelled,
        Left = MemberStates.Left,
        Expelled = MemberStates.Expelled,
        Deceased = MemberStates.Deceased;

    public static readonly ImmutableArray<string> Increases = [Admitted, Arrived, Restored],
        Decreases = [Deceased, Expelled, StruckOff, StruckOffProbationary, AdmissionCancelled, Left, Departed, OffList];

    /// <summary>Returns the kind of departure, from the person's state after it.</summary>
    internal static string KindOfDeparture(CountedMember after) =>
        MemberStates.HasEnded(after.State) ? after.State
        : after.State == MemberStates.Elsewhere || after.TemporaryHere ? Departed
        : OffList;
}
