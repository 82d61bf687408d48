using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>What the register knows before the story begins.</summary>
public sealed partial class ScenarioRun
{
    private void Note(ScenarioRecord noted)
    {
        var name = noted.Of?.TrimStart('@');
        var isOfPerson = name is null
            ? ground.Subject is not null
            : name == "helper"
                || name.StartsWith("official-", StringComparison.Ordinal)
                || name.StartsWith("person-", StringComparison.Ordinal);
        var values = noted.Values is { } given ? JsonSerializer.SerializeToElement(Named(given)) : CaseJson.Empty;
        Province.Register.Note(
            isOfPerson
                ? name is null
                    ? ground.Subject
                    : new PersonId(IdOf(name))
                : null,
            isOfPerson ? null
                : name is null ? about
                : Place(name),
            new RegisterRecord(0, noted.Record, noted.From, noted.To, values)
        );
    }
}
