using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Rules;

namespace Procedures.Api.Application.Operation.Setup;

[Singleton]
public sealed class GroupAssumptions(ReferenceDataCache referenceData, DefinitionStore definitions)
{
    /// <summary>
    /// Returns, for each procedure of the group, the rule values in force that it uses and that nobody has confirmed.
    /// </summary>
    public async Task<IReadOnlyDictionary<string, RuleValue[]>> ListAsync(Topic group, DateOnly today)
    {
        var assumed = referenceData
            .Current.Rules.All.Where(rule => rule.State == Confidence.Assumed && rule.CoversDay(today))
            .ToArray();
        var found = new Dictionary<string, RuleValue[]>();
        foreach (var procedure in definitions.Published.Where(procedure => procedure.Topic == group))
        {
            var json = await definitions.JsonAsync(procedure.VersionId) ?? "";
            var named = assumed.Where(rule => json.Contains($"\"{rule.Id}\"", StringComparison.Ordinal));
            found[procedure.Id] = [.. named];
        }
        return found;
    }
}
