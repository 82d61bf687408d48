namespace Procedures.Publishing;

/// <summary>Says why a release changed a shipped procedure. The notes are in the file release-notes.json beside the workflow.</summary>
/// <param name="Version">the shipped version that brought the change</param>
/// <param name="Paths">what it changed; see <see cref="DefinitionChange.Path"/></param>
/// <param name="Clause">the clause of a regulation that the earlier versions got wrong; null for any other change</param>
public sealed record ReleaseNote(int Version, ImmutableArray<string> Paths, string Vi, string En, string? Clause = null)
{
    public const string FileName = "release-notes.json";

    private static readonly JsonSerializerOptions Strict = new(JsonSerializerOptions.Strict)
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
    };

    /// <summary>Checks whether the note is about something at this path, inside it or around it.</summary>
    public bool Explains(string path) => Paths.Any(notePath => ChangePaths.Overlap(notePath, path));

    /// <exception cref="JsonException">The text is not a list of notes.</exception>
    public static ImmutableArray<ReleaseNote> ReadAll(string json) =>
        JsonSerializer.Deserialize<ImmutableArray<ReleaseNote>>(json, Strict);
}
