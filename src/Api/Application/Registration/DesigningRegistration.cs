using Procedures.Api.Application.Designing;
using Procedures.Api.Application.Designing.Bundles;
using Procedures.Api.Application.Designing.Descriptions;
using Procedures.Api.Application.Designing.Rehearsing;
using Procedures.Api.Application.Designing.Simulator;

namespace Procedures.Api.Application.Registration;

public static class DesigningRegistration
{
    /// <summary>Registers the services that design, simulate and publish procedures.</summary>
    public static IServiceCollection AddDesigning(this IServiceCollection services) =>
        services
            .AddSingleton<ProcedureQueries>()
            .AddSingleton<ProcedureDescriptions>()
            .AddSingleton<Retiring>()
            .AddSingleton<VersionInForce>()
            .AddSingleton<DefinitionWork>()
            .AddSingleton<PublishingWork>()
            .AddSingleton<VersionComparison>()
            .AddSingleton<Patterns>()
            .AddSingleton<DraftChecks>()
            .AddSingleton<DraftPapers>()
            .AddSingleton<DraftReminders>()
            .AddSingleton<BundleExport>()
            .AddSingleton<BundleImport>()
            .AddSingleton<ScenarioReview>()
            .AddSingleton<Simulations>()
            .AddSingleton<Rehearsals>()
            .AddSingleton<SimulatorDesk>()
            .AddSingleton<ScenarioShelf>()
            .AddSingleton<EditingLocks>()
            .AddSingleton<VersionQueries>()
            .AddSingleton<InstanceQueries>();
}
