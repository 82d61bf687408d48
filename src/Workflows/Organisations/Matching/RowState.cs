namespace Procedures.Organisations.Matching;

/// <summary>What an import does with a line of a list. Every line has one.</summary>
public enum RowState
{
    /// <summary>No matching person was found, so the person is added.</summary>
    New,

    /// <summary>Some values differ.</summary>
    Changed,

    /// <summary>The register has the same values. Nothing is written.</summary>
    Same,

    /// <summary>A user has to choose. Until then the line is left out.</summary>
    Conflict,

    /// <summary>The line cannot be used as it is.</summary>
    Error,

    /// <summary>The file itself says that the line does not count.</summary>
    Skipped,

    /// <summary>Not a line: a person who is in the register, but missing from a list that covers nearly all of their organisation.</summary>
    Missing,
}

/// <summary>The names of the states in columns and in the API.</summary>
public static class RowStates
{
    /// <summary>In the order in which they are shown.</summary>
    public static readonly IReadOnlyList<RowState> All = [.. Enum.GetValues<RowState>()];

    public static string Id(this RowState state) =>
        state switch
        {
            RowState.New => "new",
            RowState.Changed => "changed",
            RowState.Same => "same",
            RowState.Conflict => "conflict",
            RowState.Error => "error",
            RowState.Skipped => "skipped",
            RowState.Missing => "missing",
        };

    public static RowState? Find(string? id) =>
        All.Where(state => state.Id() == id).Select(state => (RowState?)state).FirstOrDefault();

    public static Text NameOf(RowState state) =>
        state switch
        {
            RowState.New => new("Mới", "New"),
            RowState.Changed => new("Thay đổi", "Changed"),
            RowState.Same => new("Giống", "Unchanged"),
            RowState.Conflict => new("Cần chọn", "To review"),
            RowState.Error => new("Lỗi", "Errors"),
            RowState.Skipped => new("Bỏ qua", "Skipped"),
            RowState.Missing => new("Vắng trong tệp", "Not in the file"),
        };
}
