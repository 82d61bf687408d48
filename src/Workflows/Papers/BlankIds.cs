namespace Procedures.Papers;

/// <summary>The ids under which a step stores the text typed into a paper's blanks.</summary>
public static class BlankIds
{
    /// <summary>The id of every blank begins with it.</summary>
    public const string Prefix = "blank:";

    /// <summary>Replaces the text when somebody has chosen to leave a blank for handwriting.</summary>
    public const string LeftBlank = "……";

    /// <summary>Whether an id names a blank, and not a free passage.</summary>
    public static bool IsOfBlank(string id) => id.StartsWith(Prefix, StringComparison.Ordinal);
}
