namespace Procedures.Papers;

/// <summary>Whether a number is available for a new paper.</summary>
public enum NumberStanding
{
    Free,

    /// <summary>Reserved for a future paper. The paper being issued gets the number if the user types it.</summary>
    Held,
    Taken,
}

/// <summary>The states of a number in a register of papers.</summary>
public enum PaperState
{
    /// <summary>A case has issued the paper.</summary>
    Issued,

    /// <summary>Issued outside this program, and then recorded here.</summary>
    Outside,

    /// <summary>Reserved for a future paper.</summary>
    Held,

    /// <summary>The number was assigned, and cancelled before the paper was sent. It is never used again.</summary>
    Cancelled,

    /// <summary>The paper is no longer valid.</summary>
    Lapsed,

    /// <summary>Never given to a paper.</summary>
    Unused,
}

public static class PaperStates
{
    public static Text NameOf(PaperState state) =>
        state switch
        {
            PaperState.Issued => new("Đã cấp", "Issued"),
            PaperState.Outside => new("Ngoài hệ thống", "Outside the system"),
            PaperState.Held => new("Giữ chỗ", "Reserved"),
            PaperState.Cancelled => new("Đã hủy", "Cancelled"),
            PaperState.Unused => new("Không dùng", "Not used"),
            PaperState.Lapsed => new("Hết hiệu lực", "No longer valid"),
        };
}
