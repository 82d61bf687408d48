namespace Procedures.Papers;

/// <summary>Says how the words for a paper's blanks are kept among the passages of its step.</summary>
public static class BlankIds
{
    /// <summary>The id of every blank begins with it.</summary>
    public const string Prefix = "blank:";

    /// <summary>Replaces the words when somebody has chosen to leave a blank for handwriting.</summary>
    public const string LeftBlank = "……";

    /// <summary>Whether an id names a blank, and not a free passage.</summary>
    public static bool IsOfBlank(string id) => id.StartsWith(Prefix, StringComparison.Ordinal);
}
