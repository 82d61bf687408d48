namespace Procedures.Api.Application.Rules.Regulations.Texts;

/// <summary>A numbered part of a regulation, without the parts below it. Clauses are stored as JSON.</summary>
/// <param name="Label">its citation, guessed from the numbering: "điểm 3.5.1b", "khoản 2 Điều 5"</param>
/// <param name="Path">its numbers from the top: "3.5.1.b", "5.2"; empty for a chapter and for the preamble</param>
/// <param name="Marker">its number as the text writes it: "b)"</param>
/// <param name="Text">what follows the marker, with a line for each paragraph</param>
/// <param name="Parent">the index of the clause above it</param>
public sealed record Clause(string Label, string Path, string Marker, string Text, int Page, int? Parent)
{
    /// <summary>Whether it is the clause with this path, or is below it.</summary>
    public bool IsWithin(string path) => Path == path || Path.StartsWith($"{path}.", StringComparison.Ordinal);
}
