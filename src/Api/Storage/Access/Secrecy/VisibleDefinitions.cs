using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <param name="ShowsSecrets">the reader has access to the secret steps; other readers get workflows without the secret steps</param>
/// <param name="Disclosed">steps that were secret for a time but have since been disclosed</param>
public sealed record VisibleDefinitions(
    DefinitionCatalogue Catalogue,
    bool ShowsSecrets,
    IReadOnlyCollection<string>? Disclosed = null
)
{
    /// <summary>The only steps of a restricted case that the reader may know; null if there is no such limit.</summary>
    public IReadOnlyCollection<string>? Only { get; init; }

    public Definition? Find(string versionId)
    {
        var definition = Catalogue.Find(versionId)?.WithDisclosedSteps(Disclosed);
        if (definition is null || ShowsSecrets)
            return definition;
        return (Only is null ? definition : definition.WithOnlyVisibleSteps(Only)).ForOutsiders();
    }
}
