using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Application.Operation.Systems;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Checks;
using Procedures.Definitions;

namespace Procedures.Api.Application.Designing;

/// <summary>Checks a workflow against the office's rules and templates, as they will be when it is published.</summary>
[Singleton]
public sealed class DraftChecks(ReferenceDataCache referenceData, Connections connections, CaseClock clock)
{
    /// <summary>Every problem that the administrator can fix in the workflow.</summary>
    public ImmutableArray<DefinitionProblem> Defects(WorkflowDocument document)
    {
        var pending = PendingIn(document);
        var facts = ReferenceDataCache.CheckFacts(pending.Applied, clock.Today) with { Connections = connections.Ids };
        return [.. ErrorsOf(pending), .. DefinitionChecks.Defects(document, facts)];
    }

    /// <summary>What keeps the workflow from being published.</summary>
    public ImmutableArray<DefinitionProblem> Errors(WorkflowDocument document)
    {
        var pending = PendingIn(document);
        var facts = ReferenceDataCache.CheckFacts(pending.Applied, today: null);
        return [.. ErrorsOf(pending), .. DefinitionChecks.Errors(document, facts)];
    }

    private PendingOverrides PendingIn(WorkflowDocument document) =>
        new(document.ToDefinition(), referenceData.Current, clock.Today);

    private static IEnumerable<DefinitionProblem> ErrorsOf(PendingOverrides pending) =>
        pending.Faults.Select(fault =>
            DefinitionProblem.Error(PendingOverrides.Property, fault.Vi, fault.En) with
            {
                Check = "unreadable",
            }
        );
}
