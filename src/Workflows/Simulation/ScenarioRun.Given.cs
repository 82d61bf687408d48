using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Simulation;

/// <summary>Adds the records that the register has before the scenario begins.</summary>
public sealed partial class ScenarioRun
{
    private void AddRecord(ScenarioRecord record)
    {
        var name = record.Of?.TrimStart('@');
        var isOfPerson = name is null
            ? setting.Subject is not null
            : name == "helper"
                || name.StartsWith("official-", StringComparison.Ordinal)
                || name.StartsWith("person-", StringComparison.Ordinal);
        var values = record.Values is { } given
            ? JsonSerializer.SerializeToElement(ResolveNames(given))
            : CaseJson.Empty;
        var row = new RegisterRecord(0, record.Record, record.From, record.To, values);
        if (isOfPerson)
            Province.Register.AddRecord(name is null ? setting.Subject : new PersonId(IdOf(name)), null, row);
        else
            Province.Register.AddRecord(null, name is null ? subjectOrganisation : Place(name), row);
    }
}
