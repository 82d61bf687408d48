using Procedures.Definitions;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Storage.Access.Secrecy;

/// <summary>A case as one person may see it. Secret steps are removed everywhere if that person has no access to them.</summary>
/// <param name="Definitions">the versions of its procedure, as far as the same person may know them</param>
public sealed record FoundCase(
    CaseState State,
    ImmutableArray<CaseEntry> Entries,
    string UnitPath,
    VisibleDefinitions Definitions
)
{
    /// <summary>The neutral name of a secret step, shown as waiting when no visible step waits.</summary>
    public Text? HiddenStepName { get; init; }

    /// <summary>The version on which the case runs.</summary>
    public Definition Definition =>
        FindVersion(State.DefinitionVersion)
        ?? throw new KeyNotFoundException($"There is no version {State.DefinitionVersion} of {State.Procedure}.");

    /// <summary>Returns a version of the case's procedure, with the forms that this case has.</summary>
    public Definition? FindVersion(string versionId) => Definitions.Find(versionId)?.ForCase(State);
}
