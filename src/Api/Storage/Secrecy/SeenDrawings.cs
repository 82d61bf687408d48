using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Secrecy;

/// <param name="Whole">the reader belongs to the case's circle; other readers get drawings without the secret steps</param>
/// <param name="Disclosed">steps that were secret for a time and are so no more</param>
public sealed record SeenDrawings(DefinitionBook Book, bool Whole, IReadOnlyCollection<string>? Disclosed = null)
{
    /// <summary>The only steps of a need-to-know case that the reader may know; null if there is no such limit.</summary>
    public IReadOnlyCollection<string>? Only { get; init; }

    public Definition? Find(string versionId) =>
        Book.Find(versionId)?.Disclosing(Disclosed) is { } drawn
            ? Whole
                ? drawn
                : (Only is null ? drawn : drawn.Showing(Only)).ForOutsiders()
            : null;
}
