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
public static class PaperStates
{
    /// <summary>A case has issued the paper.</summary>
    public const string Issued = "issued";

    /// <summary>Issued outside this program, and then recorded here.</summary>
    public const string Outside = "outside";

    /// <summary>Reserved for a future paper.</summary>
    public const string Held = "held";

    /// <summary>Given, and taken back before the paper went out. Never given again.</summary>
    public const string Cancelled = "cancelled";

    /// <summary>Never given to a paper.</summary>
    public const string Unused = "unused";

    /// <summary>The paper is no longer valid.</summary>
    public const string Lapsed = "lapsed";

    public static IReadOnlyList<string> All { get; } = [Issued, Outside, Held, Cancelled, Lapsed, Unused];

    public static Text NameOf(string state) =>
        state switch
        {
            Issued => new("Đã cấp", "Issued"),
            Outside => new("Ngoài hệ thống", "Outside the system"),
            Held => new("Giữ chỗ", "Reserved"),
            Cancelled => new("Đã hủy", "Cancelled"),
            Unused => new("Không dùng", "Not used"),
            Lapsed => new("Hết hiệu lực", "No longer valid"),
            _ => new(state),
        };
}
