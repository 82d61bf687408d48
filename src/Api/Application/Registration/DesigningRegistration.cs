using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Application.Designing.Descriptions;
using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Api.Application.Designing.Simulator;
using Procedures.Api.Application.Designing.Updates;

namespace Procedures.Api.Application.Registration;

public static class DesigningRegistration
{
    /// <summary>Registers the services that design, simulate and publish procedures.</summary>
    public static IServiceCollection AddDesigning(this IServiceCollection services) =>
        services
            .AddSingleton<ProcedureQueries>()
            .AddSingleton<ProcedureDescriptions>()
            .AddSingleton<RetirementCommands>()
            .AddSingleton<VersionInForce>()
            .AddSingleton<DefinitionCommands>()
            .AddSingleton<PublishingCommands>()
            .AddSingleton<RunningCases>()
            .AddSingleton<VersionMoves>()
            .AddSingleton<MoveForecasts>()
            .AddSingleton<WaitingUpdates>()
            .AddSingleton<CorrectedVersions>()
            .AddSingleton<UpdateQueries>()
            .AddSingleton<UpdateCommands>()
            .AddSingleton<CorrectedCaseCommands>()
            .AddSingleton<CaseDecisionLog>()
            .AddSingleton<VersionComparison>()
            .AddSingleton<Patterns>()
            .AddSingleton<DraftChecks>()
            .AddSingleton<DraftPapers>()
            .AddSingleton<DraftReminders>()
            .AddSingleton<BundleExport>()
            .AddSingleton<BundleImport>()
            .AddSingleton<ScenarioReview>()
            .AddSingleton<ScenarioRuns>()
            .AddSingleton<Simulations>()
            .AddSingleton<Rehearsals>()
            .AddSingleton<SimulatorQueries>()
            .AddSingleton<ScenarioLibrary>()
            .AddSingleton<EditingLocks>()
            .AddSingleton<VersionQueries>()
            .AddSingleton<InstanceQueries>();
}
