using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;

namespace Procedures.Api.Application.Designing.Flowcharts;

/// <summary>Reads the diagram of a case, with the path that it has taken.</summary>
[Singleton]
public sealed class FlowchartQueries(CaseStore cases, ViewContexts views)
{
    public async Task<Flowchart?> FindForCaseAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        return CaseFlowchart.Build(found.State, found.Entries, found.Definition, views.Context(viewer, language));
    }
}
