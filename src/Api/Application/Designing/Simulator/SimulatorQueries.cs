using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>Finds the workflow under test, runs a scenario through it, and shows the result.</summary>
[Singleton]
public sealed class SimulatorQueries(
    Simulations simulations,
    DefinitionStore definitions,
    ReferenceDataCache referenceData,
    MailLinks addresses,
    TemplateCatalogue catalogue
)
{
    private static readonly Refusal NoSteps = new(
        "no-steps",
        "Quy trình chưa có bước nào để chạy thử.",
        "The procedure has no steps to simulate."
    );

    /// <summary>The workflow from the designer or a stored version, with the problems found while reading it.</summary>
    public sealed record WorkflowUnderTest(Definition Definition, ImmutableArray<DefinitionProblem> Problems);

    public async Task<Result<WorkflowUnderTest>> FindWorkflowAsync(
        string procedure,
        JsonElement? unsaved,
        string? version,
        CancellationToken cancel
    )
    {
        if (unsaved is { ValueKind: JsonValueKind.Object })
            return UnsavedWorkflow.Read(unsaved, out var document) is { } refusal ? refusal : Read(document!);
        if (version is null)
            return referenceData.Current.Definitions.LatestEvenIfOff(procedure) is { } latest
                ? new WorkflowUnderTest(latest, [])
                : Refusals.NotFound;
        return await definitions.JsonAsync(version, cancel) is { } json
            ? Read(WorkflowDocument.Parse(json))
            : Refusals.NotFound;
    }

    private static Result<WorkflowUnderTest> Read(WorkflowDocument document)
    {
        var definition = document.ToDefinition();
        return definition.Nodes.Count == 0 ? NoSteps : new WorkflowUnderTest(definition, document.Problems);
    }

    public Task<Result<Simulations.Simulation>> RunAsync(
        Scenario scenario,
        ScenarioCase variant,
        WorkflowUnderTest workflow,
        CancellationToken cancel
    ) =>
        simulations.RunAsync(
            scenario with
            {
                Procedure = workflow.Definition.Id,
            },
            variant,
            workflow.Definition,
            cancel
        );

    public SimulationView BuildView(
        Simulations.Simulation simulation,
        WorkflowUnderTest workflow,
        Viewer viewer,
        Language language
    ) =>
        new SimulationViews(
            simulation.Run,
            workflow.Definition,
            simulation.UserNames,
            viewer,
            language,
            addresses,
            simulations.DataFor(workflow.Definition),
            catalogue
        ).Build(workflow.Problems);
}
